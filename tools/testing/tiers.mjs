// @ts-check
// The tier of every test. `npm test` fails if a test is missing here, or if a row matches none.

/** @typedef {'quick' | 'ci' | 'release'} Tier */
/** @typedef {Record<Tier, Record<string, string[]>>} Table */

/** Returns the row of a browser test file or, with `title`, of its tests whose title contains it. */
const spec = (/** @type {string} */ name, title = '') =>
  `tests/e2e/${name}.spec.ts${title && ` › ${title}`}`;

/**
 * Lists each tier's parts, and each part's folders, files and browser tests. Within a part, the
 * most specific row decides a test's tier. A part without rows has no test files, like a linter.
 * @type {Table}
 */
export const TIERS = {
  // For every change: `npm test`. It compiles no release module and no native test program.
  quick: {
    lint: [],
    tools: ['tests/tools/'],
    wasm: ['tests/wasm/'],
    types: [],
    www: ['www/'],
    edge: ['tests/edge/smoke.test.mjs'],
    e2e: [
      spec('accessibility/keyboard'),
      spec('explore/inspect'),
      spec('explore/story'),
      spec('real-rings/tabs-kept'),
      spec('released/released-links'),
    ],
    rust: ['src/', 'tests/rust/tidy/'],
  },

  // What guards the users of a release. `.ci/run` runs it with the quick tier.
  ci: {
    www: [
      'www/shared/practice/kinds.test.ts',
      'www/shared/practice/paste/random-rings.test.ts',
      'www/src/features/lessons/tasks.test.ts',
      'www/src/state/lesson-runner.test.ts',
      'www/src/state/open-guide.test.ts',
    ],
    stack: ['tests/stack/'],
    screen: ['tests/screen/'],
    sizes: [],
    package: ['tests/package/'],
    edge: ['tests/edge/'],
    e2e: [
      'tests/e2e/',
      // Of these files, CI keeps the main path, and the release tier has the variants.
      spec('accessibility/adapt', 'messages are drawn by a worker'),
      spec('accessibility/axe', 'at 1440 pixels, in every theme'),
      spec('accessibility/fit', 'on opening'),
      spec('accessibility/touch', 'a node is tapped'),
      spec('exercises/lab', 'the four solutions get their grades'),
      spec('explore/large', 'with 200 nodes'),
      spec('explore/next', 'who acts in the past can return'),
      spec('learn/first', 'at 1280 by 720'),
      spec('real-rings/tabs', 'what is put in one tab'),
      spec('real-rings/tabs-identity', 'nobody lives twice'),
      spec('real-rings/tabs-nodes', 'a tab and two Node processes'),
      spec('real-rings/tabs-recovery', 'deletes nothing'),
      spec('site/origins', 'an element ignores'),
    ],
    // Firefox repeats the tests of features in which browsers differ.
    firefox: [
      spec('accessibility/keyboard'),
      spec('explore/golden'),
      spec('real-rings/tabs-kept'),
      spec('scenarios/export'),
    ],
    rust: [
      'docs/examples/',
      'src/cli/',
      'tests/rust/allocation/',
      'tests/rust/bad_input/',
      'tests/rust/cli.rs',
      'tests/rust/conformance/',
      'tests/rust/golden.rs',
      'tests/rust/host/',
      'tests/rust/lessons/',
      'tests/rust/properties/',
      'tests/rust/released.rs',
      'tests/rust/scenarios.rs',
      'tests/rust/simulation/',
      'tests/rust/vectors/',
    ],
    doctests: [],
    clippy: [],
    reference: ['tests/rust/reference/signatures.rs'],
    'wasm-pack': ['src/'],
  },

  // Needed only before a release: `npm run verify`.
  release: {
    // CI runs these with fewer seeds.
    seeds: ['tests/screen/', 'www/shared/practice/paste/random-rings.test.ts'],
    package: ['tests/package/git-address.test.mjs'],
    edge: [
      'tests/edge/clients.test.mjs',
      'tests/edge/offline.test.mjs',
      'tests/edge/stress.test.mjs',
      'tests/edge/tls.test.mjs',
      'tests/edge/wrangler.test.mjs',
    ],
    e2e: [
      spec('accessibility/adapt'),
      spec('accessibility/axe'),
      spec('accessibility/fit'),
      spec('accessibility/keyboard-story'),
      spec('accessibility/touch'),
      spec('exercises/lab'),
      spec('exercises/practice', 'is done by clicks on a phone'),
      spec('exercises/practice', 'Watch it runs the explanation'),
      spec('exercises/puzzles', 'delays make a read go back'),
      spec('explore/branches', 'with the tasks that are done'),
      spec('explore/large'),
      spec('explore/next'),
      spec('learn/first'),
      spec('learn/guided'),
      spec('learn/learn', 'whichever node is killed'),
      spec('lessons/class', 'without HTTPS'),
      spec('lessons/explore-lessons'),
      spec('lessons/phone-tasks'),
      spec('real-rings/live', 'keeps the settings of Start over'),
      spec('real-rings/live-edge', 'on a mixed ring'),
      spec('real-rings/tabs'),
      spec('real-rings/tabs-identity'),
      spec('real-rings/tabs-look', 'the node of a closed tab'),
      spec('real-rings/tabs-nodes'),
      spec('real-rings/tabs-recovery'),
      spec('scenarios/scenarios-figures'),
      spec('scenarios/scenarios-legible'),
      spec('site/origins'),
      spec('site/single'),
      spec('views/experiments', 'three to thirty machines'),
      spec('views/futures', 'keys go from dot to dot'),
    ],
    firefox: [
      spec('accessibility/adapt'),
      spec('accessibility/fit'),
      spec('exercises/lab'),
      spec('explore/branches'),
      spec('lessons/present'),
      spec('real-rings/live'),
      spec('real-rings/tabs-identity'),
      spec('scenarios/own'),
      spec('scenarios/share'),
      spec('site/embed'),
      spec('site/offline'),
      spec('site/single'),
    ],
    rust: [
      'src/protocol/membership/balance_tests.rs',
      'tests/rust/saboteurs/',
      'tests/rust/search/',
    ],
    rustdoc: [],
    reference: ['tests/rust/reference/porcupine.rs'],
    engines: ['src/', 'tests/rust/node.rs'],
    instructions: [],
  },
};
