/** `npm run node`. */

import { endWith } from './ending.ts';
import { startNode } from './node-start.ts';

startNode(process.argv.slice(2), 'npm run node --').catch(endWith);
