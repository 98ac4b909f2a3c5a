// Stryker's settings for `npm run soak -- mutants www`. Paths are relative to the project's root.

export default {
  testRunner: 'vitest',
  plugins: [import.meta.resolve('@stryker-mutator/vitest-runner')],
  vitest: { configFile: 'tests/mutation/vitest.config.mjs', related: false },
  mutate: [
    'www/shared/{host,links,observer,practice,stress}/**/*.ts',
    'www/shared/{csv,exact-number,position-labels}.ts',
    'www/src/narrator/*.ts',
    'www/src/state/ring-address.ts',
    'www/src/state/guide/*.ts',
    '!**/{*.test,*test-support}.ts',
  ],
  // Texts and tables are no decisions.
  mutator: { excludedMutations: ['StringLiteral', 'ObjectLiteral', 'ArrayDeclaration', 'Regex'] },
  ignoreStatic: true,
  ignorePatterns: [
    '/target',
    '/dist',
    '/lib',
    '/test-results',
    '/tests/{scenarios,vectors}',
    '/.dynamo',
  ],
  disableTypeChecks: false,
  // Stryker would rewrite a tsconfig.json with an API that TypeScript 7 does not have.
  tsconfigFile: 'none',
  tempDirName: 'target/mutants/sandbox',
  dryRunTimeoutMinutes: 30,
  incremental: true,
  incrementalFile: 'target/mutants/www.json',
  reporters: ['progress-append-only', 'clear-text'],
  clearTextReporter: { logTests: false, reportTests: false },
};
