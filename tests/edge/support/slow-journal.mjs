// @ts-check
// For `node --import`: the process cannot open its journal while the file `HOLD_JOURNAL` exists.

import { existsSync, promises } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const { open } = promises;
promises.open = async (path, ...rest) => {
  while (String(path).endsWith('journal') && existsSync(process.env.HOLD_JOURNAL)) await sleep(20);
  return open(path, ...rest);
};
syncBuiltinESMExports();
