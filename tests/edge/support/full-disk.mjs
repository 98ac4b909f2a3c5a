// @ts-check
// Preloaded into a host: after SIGUSR2, every disk reports that it has no free block.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

process.on('SIGUSR2', () => {
  Object.assign(fs, { statfsSync: () => ({ blocks: 1_000, bavail: 0, frsize: 4_096 }) });
  syncBuiltinESMExports();
});
