// @ts-check
// For `node --import`: blocks every TCP connection to another machine before its name is resolved.
// The file `CONNECTION_LOG` gets a line for each blocked host, and for each guarded program.

import { appendFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { basename } from 'node:path';

/** @param {string} line */
const log = (line) => appendFileSync(process.env.CONNECTION_LOG, `${line}\n`);

log(`guarding ${basename(process.argv[1] ?? 'node')}`);
const { connect } = Socket.prototype;
/** @param {any[]} args */
Socket.prototype.connect = function (...args) {
  // `net.connect` passes its arguments as one array.
  const [first, second] = args.flat();
  const host = typeof first === 'object' ? first.host : second;
  if (typeof host !== 'string' || /^(localhost|127\.0\.0\.1|::1)$/.test(host)) {
    return connect.apply(this, args);
  }
  log(`blocked ${host}`);
  process.nextTick(() => this.destroy(new Error(`the test blocks connections to ${host}`)));
  return this;
};
