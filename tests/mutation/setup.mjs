// Thousands of mutants cannot each wait for a whole property test, or for its shrinking.

import * as fc from 'fast-check';

fc.configureGlobal({ endOnFailure: true });
fc.installGlobalPlugin(fc.interruptAfterTimeLimit(400));
