/** `npm run node`. */

import { endWith } from '../ending.ts';
import { main, usage } from './node.ts';

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) console.log(usage('npm run node --'));
else main(args).catch(endWith);
