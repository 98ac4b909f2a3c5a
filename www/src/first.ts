/** The first script of the built page. It runs while the other scripts are still loading. */

import { isSupported, showTooOld } from './ui/supported';

// The build inlines this import. An unsupported browser must not join a class.
if (isSupported()) void import('./features/classroom/first');
else showTooOld();
