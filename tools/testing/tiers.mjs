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
      spec('released/released-links'),
    ],
    rust: ['src/', 'tests/rust/tidy/'],
  },

  // What guards the users of a release. `.ci/run` runs it with the quick tier.
  ci: {
    www: [
      'www/shared/lab/grade.test.ts',
      'www/shared/practice/kinds.test.ts',
      'www/shared/practice/paste/random-rings.test.ts',
      'www/src/features/compare/designs.test.ts',
      'www/src/features/health/health.test.ts',
      'www/src/features/history/oracle.test.ts',
      'www/src/features/lessons/tasks.test.ts',
      'www/src/features/puzzles/puzzles.test.ts',
      'www/src/features/stories/',
      'www/src/state/lesson-runner.test.ts',
      'www/src/state/open-guide.test.ts',
    ],
    stack: ['tests/stack/'],
    screen: ['tests/screen/'],
    sizes: [],
    package: ['tests/package/'],
    edge: ['tests/edge/'],
    // Every lesson, released data, the scripting API, and the main path of each feature.
    e2e: [
      spec('accessibility/adapt', 'messages are drawn by a worker'),
      spec('accessibility/axe', 'in a load, in its figures'),
      spec('accessibility/touch', 'a node is tapped'),
      spec('exercises/lab', 'the four solutions get their grades'),
      spec('exercises/practice', 'a set of twenty is done by keyboard'),
      spec('exercises/practice', 'a progress file is merged'),
      spec('exercises/problem', 'a link shows the student'),
      spec('exercises/puzzles', 'a stale read ends before read repair'),
      spec('explore/branches', 'the old future keeps a lane'),
      spec('explore/designs', 'a partition leads to the table'),
      spec('explore/golden'),
      spec('explore/join', 'a node is added by keyboard'),
      spec('explore/load', 'a load is started by keyboard'),
      spec('explore/settings', 'by keyboard a ring of five nodes'),
      spec('explore/shop'),
      spec('explore/shop-views', 'opens on the same affected cart'),
      spec('explore/trouble', 'a module that cannot be fetched'),
      spec('explore/why', 'a hint is traced to the crash'),
      spec('learn/first-frame', 'chosen while'),
      spec('learn/learn', 'five clicks lead to lesson 1'),
      spec('lessons/class', 'a phone votes'),
      spec('lessons/class', 'follows a figure'),
      spec('lessons/course', 'Continue resumes the step'),
      spec('lessons/figures'),
      spec('lessons/lessons', 'lesson 2 by keyboard'),
      spec('lessons/lessons-legible'),
      spec('lessons/present', 'window follows the wall'),
      spec('real-rings/live', 'the first minute runs on six workers'),
      spec('real-rings/live', 'that an earlier release stored'),
      spec('real-rings/live-edge', 'runs on six Durable Objects'),
      spec('real-rings/live-edge', 'a forgotten page'),
      spec('real-rings/live-health', 'a worker is killed under load'),
      spec('real-rings/stress', 'leaving in the middle of a run'),
      spec('real-rings/tabs-kept'),
      spec('real-rings/tabs-recovery', 'deletes nothing'),
      spec('released/released-storage'),
      spec('scenarios/own', 'a file is dropped'),
      spec('scenarios/share', 'whoever opens the link'),
      spec('scenarios/share', 'a link of an earlier release opens'),
      spec('site/embed', 'three elements and a frame'),
      spec('site/face'),
      spec('site/webkit'),
      spec('views/compare', 'sloppy beside strict'),
      spec('views/experiments', 'can be cancelled'),
      spec('views/futures', '400 futures answer'),
      spec('views/history', 'the verdict follows time travel'),
      spec('views/membership'),
      spec('views/merkle', 'at 1280 pixels the trees'),
      spec('views/sequence'),
      spec('views/tables', 'the tables are opened by keyboard'),
      spec('views/versions'),
    ],
    // Firefox repeats the tests of features in which browsers differ.
    firefox: [spec('explore/golden'), spec('real-rings/tabs-kept')],
    rust: [
      'docs/examples/',
      'src/cli/',
      'src/host/tests/removal.rs',
      'src/sim/world/health/tests.rs',
      'src/sim/world/outcomes/tests.rs',
      'tests/rust/allocation/',
      'tests/rust/bad_input/',
      'tests/rust/cli.rs',
      'tests/rust/conformance/',
      'tests/rust/golden.rs',
      'tests/rust/host/',
      'tests/rust/lessons/',
      'tests/rust/properties/',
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
    stack: ['tests/stack/slow-links.test.mjs'],
    package: ['tests/package/git-address.test.mjs'],
    edge: [
      'tests/edge/broken-objects.test.mjs',
      'tests/edge/clients.test.mjs',
      'tests/edge/offline.test.mjs',
      'tests/edge/secrets.test.mjs',
      'tests/edge/stress.test.mjs',
      'tests/edge/tls.test.mjs',
      'tests/edge/upgrade.test.mjs',
      'tests/edge/wrangler.test.mjs',
    ],
    e2e: ['tests/e2e/'],
    firefox: [
      spec('accessibility/adapt'),
      spec('accessibility/fit'),
      spec('accessibility/keyboard'),
      spec('exercises/lab'),
      spec('explore/branches'),
      spec('lessons/present'),
      spec('real-rings/live'),
      spec('real-rings/tabs-identity'),
      spec('scenarios/export'),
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
    'clippy-tools': [],
    rustdoc: [],
    reference: ['tests/rust/reference/porcupine.rs'],
    engines: ['src/', 'tests/rust/node.rs'],
    instructions: [],
  },
};
