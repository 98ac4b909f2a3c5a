// @ts-check
// For `node --import`: the process cannot open its journal while the file `HOLD_JOURNAL` exists,
// and cannot flush it while the file `HOLD_FLUSH` does.

import { existsSync, promises } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';

const { open } = promises;
const { HOLD_JOURNAL = '', HOLD_FLUSH = '' } = process.env;
promises.open = async (path, ...rest) => {
  while (String(path).endsWith('journal') && existsSync(HOLD_JOURNAL)) await sleep(20);
  const file = await open(path, ...rest);
  const flush = file.datasync.bind(file);
  file.datasync = async () => {
    while (existsSync(HOLD_FLUSH)) await sleep(20);
    await flush();
  };
  return file;
};
syncBuiltinESMExports();
