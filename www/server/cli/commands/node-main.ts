/** `npm run node`. */

import { endWith } from '../ending.ts';
import { userShell } from '../shell.mjs';
import { main, usage } from './node.ts';

const args = process.argv.slice(2);
if (args.includes('--help') || args.includes('-h'))
  console.log(usage(`${userShell().npm} run node --`));
else main(args).catch(endWith);
