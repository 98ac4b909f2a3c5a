/** `npm run node`. */

import { main, usage } from './commands/node.ts';
import { endWith } from './ending.ts';

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h')) console.log(usage('npm run node --'));
else main(args).catch(endWith);
