/** Published addresses of the manual whose text is now elsewhere. Never remove an entry. */

/** Where each removed page went. A link's fragment replaces the one here. */
export const MOVED_PAGES: Record<string, string> = {
  'code-map.html': 'architecture.html#code-map',
  'fuzzing.html': 'writing-tests.html#testing-the-wire-format',
  'package.html': 'command-line.html#the-npm-package',
  'rust.html': 'command-line.html#the-rust-crate',
  'scripting.html': 'embedding.html#scripting-the-page',
  'storage.html': 'protocol.html#the-durability-rule',
  'swarm.html': 'writing-tests.html#swarm-testing',
};

/** By old page and anchor: the sections that were renamed, or that left a page that remains. */
export const MOVED_SECTIONS: Record<string, Record<string, string>> = {
  'classes.html': {
    protocol: 'servers.html#classroom-protocol',
    'tokens-and-passes': 'servers.html#tokens-and-passes',
    storage: 'servers.html#classroom-storage',
  },
  'index.html': {
    'learn-and-teach': 'contents.html#learn-and-teach',
    simulate: 'contents.html#simulate',
    'embed-and-publish': 'contents.html#embed-and-publish',
    'run-a-real-ring': 'contents.html#run-a-real-ring',
    develop: 'contents.html#develop',
  },
  'layouts.html': { code: 'architecture.html#the-page' },
  'operations.html': { 'change-n-r-or-w': 'operations.html#change-a-setting' },
  'package.html': { 'the-command': 'command-line.html#commands' },
  'performance.html': { 'an-hour-of-faults': 'testing.html#soak-tests' },
  'rust.html': { 'the-native-command': 'command-line.html#the-rust-crate' },
  'storage.html': { storage: 'protocol.html#the-durability-rule' },
};
