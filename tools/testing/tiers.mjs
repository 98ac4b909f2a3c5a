// @ts-check
// The tier of every test. `inventory.mjs` fails the run if a test file is missing here.

/** @typedef {'quick' | 'ci' | 'release'} Tier */
/** @typedef {Record<Tier, Record<string, string[]>>} Table */

/**
 * Lists each tier's parts, and each part's files and folders. Within a part, the longest path that
 * matches a file decides its tier. A part with an empty list has no test files, like a linter.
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
      'tests/e2e/accessibility/keyboard.spec.ts',
      'tests/e2e/explore/inspect.spec.ts',
      'tests/e2e/explore/story.spec.ts',
      'tests/e2e/real-rings/tabs-kept.spec.ts',
      'tests/e2e/released/released-links.spec.ts',
    ],
    rust: ['src/', 'tests/rust/tidy/'],
  },

  // What guards the users of a release: `.ci/run`.
  ci: {
    modules: ['tests/wasm/'],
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
    e2e: ['tests/e2e/'],
    // Firefox repeats the tests of features in which browsers differ.
    firefox: [
      'tests/e2e/accessibility/keyboard.spec.ts',
      'tests/e2e/explore/golden.spec.ts',
      'tests/e2e/real-rings/tabs-kept.spec.ts',
      'tests/e2e/scenarios/export.spec.ts',
      'tests/e2e/site/offline.spec.ts',
    ],
    rust: [
      'docs/examples/',
      'src/cli/',
      'src/protocol/membership/balance_tests.rs',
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
      'tests/rust/search/',
      'tests/rust/simulation/',
      'tests/rust/vectors/',
    ],
    doctests: [],
    clippy: [],
    rustdoc: [],
    reference: ['tests/rust/reference/signatures.rs'],
    'wasm-pack': ['src/'],
  },

  // Needed only before a release: `npm run verify`.
  release: {
    e2e: [
      'tests/e2e/lessons/explore-lessons.spec.ts',
      'tests/e2e/lessons/phone-tasks.spec.ts',
      'tests/e2e/scenarios/scenarios-figures.spec.ts',
    ],
    firefox: [
      'tests/e2e/accessibility/adapt.spec.ts',
      'tests/e2e/accessibility/fit.spec.ts',
      'tests/e2e/exercises/lab.spec.ts',
      'tests/e2e/explore/branches.spec.ts',
      'tests/e2e/lessons/present.spec.ts',
      'tests/e2e/real-rings/live.spec.ts',
      'tests/e2e/real-rings/tabs-identity.spec.ts',
      'tests/e2e/scenarios/own.spec.ts',
      'tests/e2e/scenarios/share.spec.ts',
      'tests/e2e/site/embed.spec.ts',
      'tests/e2e/site/single.spec.ts',
    ],
    rust: ['tests/rust/saboteurs/'],
    reference: ['tests/rust/reference/porcupine.rs'],
    engines: ['src/', 'tests/rust/node.rs'],
    instructions: [],
  },
};
