/** Published addresses of the manual whose text is now elsewhere. Never remove an entry. */

/** Where each removed page went. A link's fragment replaces the one here. */
export const MOVED_PAGES: Record<string, string> = {
  'capacity.html': 'explore.html#serve-a-rush',
  'code-map.html': 'architecture.html#code-map',
  'example-scenarios.html': 'scenarios.html#examples',
  'fuzzing.html': 'writing-tests.html#testing-the-wire-format',
  'guides.html': 'writing-lessons.html#writing-a-lesson',
  'layouts.html': 'explore.html#explore-the-simulated-shop',
  'package.html': 'install.html#the-npm-package',
  'rust.html': 'install.html#the-rust-crate',
  'scripting.html': 'embedding.html#scripting-the-page',
  'storage.html': 'protocol.html#the-durability-rule',
  'stories.html': 'explore.html#see-how-it-happened',
  'swarm.html': 'writing-tests.html#swarm-testing',
};

/** By old page and anchor: the sections that were renamed, or that left a page that remains. */
export const MOVED_SECTIONS: Record<string, Record<string, string>> = {
  'architecture.html': {
    'the-node': 'architecture.html#code-map',
    'the-simulator': 'architecture.html#code-map',
    'the-page': 'architecture.html#code-map',
  },
  'capacity.html': {
    'a-rush-and-more-machines': 'explore.html#serve-a-rush',
    'load-shedding': 'protocol.html#load-shedding',
    'how-nodes-find-out': 'gossip.html#joins-removals-and-earlier-faults',
  },
  'classes.html': {
    protocol: 'servers.html#classroom-protocol',
    'tokens-and-passes': 'servers.html#tokens-and-passes',
    storage: 'servers.html#classroom-storage',
  },
  'command-line.html': {
    'command-line-and-packages': 'command-line.html#command-line',
    'the-npm-package': 'install.html#the-npm-package',
    'the-rust-crate': 'install.html#the-rust-crate',
    'the-library': 'install.html#the-library',
  },
  'consistency.html': { 'how-it-works': 'consistency.html#the-check' },
  'contents.html': {
    'learn-and-teach': 'contents.html#guides-learn-and-teach',
    simulate: 'contents.html#reference',
    'embed-and-publish': 'contents.html#guides-write-and-publish',
    'run-a-real-ring': 'contents.html#guides-run-real-nodes',
    specifications: 'contents.html#design',
    develop: 'contents.html#for-contributors',
  },
  'deviations.html': {
    'd19-an-observer-checks-the-vector-clocks':
      'deviations.html#d19-a-checker-verifies-the-vector-clocks',
  },
  'embedding.html': { 'supported-browsers': 'testing.html#supported-browsers' },
  'example-scenarios.html': { 'example-scenarios': 'scenarios.html#examples' },
  'index.html': {
    'learn-and-teach': 'contents.html#guides-learn-and-teach',
    simulate: 'contents.html#reference',
    'embed-and-publish': 'contents.html#guides-write-and-publish',
    'run-a-real-ring': 'contents.html#guides-run-real-nodes',
    'on-the-command-line': 'command-line.html#commands',
    'a-ring-at-the-edge': 'index.html#kill-real-nodes',
    'limits-and-figures': 'index.html#limits',
    develop: 'contents.html#for-contributors',
  },
  'lab.html': { 'watch-it': 'lab.html#set-it-as-homework' },
  'layouts.html': {
    code: 'page.html#layers',
    explore: 'explore.html#explore-the-simulated-shop',
    'learn-and-explore': 'addresses.html#layouts',
    addresses: 'addresses.html#addresses-of-the-page',
  },
  'live-ring.html': { 'the-observer': 'servers.html#observers' },
  'operations.html': {
    upgrade: 'upgrading.html#upgrading',
    'change-n-r-or-w': 'operations.html#change-a-setting',
  },
  'outcomes.html': {
    'what-availability-costs': 'explore.html#see-what-it-costs',
    'compare-designs': 'explore.html#compare-designs',
    'how-to-read-it': 'explore.html#read-the-table',
  },
  'package.html': { 'the-command': 'command-line.html#commands' },
  'page.html': { 'the-lesson-runner': 'page.html#layers', views: 'contributing.html#add-a-part' },
  'performance.html': {
    instructions: 'performance.html#the-standard-workloads',
    'an-hour-of-faults': 'testing.html#soak-tests',
  },
  'practice.html': { 'adding-a-kind': 'practice.html#questions' },
  'protocol.html': { 'a-full-or-failing-disk': 'deviations.html#d24-full-and-failing-disks' },
  'publishing.html': { 'the-manual': 'contributing.html#conventions' },
  'real-rings.html': { 'stopping-and-leaving': 'operations.html#remove-a-node' },
  'rust.html': { 'the-native-command': 'install.html#the-rust-crate' },
  'search.html': {
    'how-it-works': 'search.html#the-question',
    'writing-a-puzzle': 'writing-tests.html#puzzles',
  },
  'servers.html': { 'add-a-route-or-a-command': 'contributing.html#add-a-part' },
  'storage.html': { storage: 'protocol.html#the-durability-rule' },
  'stories.html': {
    'what-a-story-shows': 'explore.html#see-how-it-happened',
    'what-a-story-claims': 'explore.html#see-how-it-happened',
  },
  'teaching.html': {
    'studying-alone-2': 'teaching.html#studying-alone',
    'table-1-in-the-course': 'teaching.html#teaching',
    'writing-your-own-lesson': 'writing-lessons.html#writing-a-lesson',
  },
  'testing.html': { parts: 'testing.html#tiers', 'set-up': 'install.html#from-a-clone' },
  'upgrading.html': { 'releases-and-formats': 'formats.html#releases-and-formats' },
  'wire.html': { errors: 'wire.html#rules', exports: 'http-api.html#the-export-format' },
  'writing-tests.html': { 'unit-tests-in-webassembly': 'writing-tests.html#writing-tests' },
};
