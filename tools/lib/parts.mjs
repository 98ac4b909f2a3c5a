// @ts-check
// Runs named parts one after another and says at the end how each did and how long it took. It goes
// on after a failure, unless nothing that follows could work: a part with `{ needed: true }`.

import { Trouble } from './trouble.mjs';

/** @type {string[]} */
const omissions = [];

/** The result of a part that has checked nothing. It is no failure, but its row gets no tick. */
export const SKIPPED = Symbol('skipped');

/**
 * Reports a check that cannot run on this machine, now and again in the summary.
 * @param {string} reason
 * @returns {typeof SKIPPED} For a part to return, if that check was all its work.
 */
export function skip(reason) {
  omissions.push(reason);
  console.log(`– skipped: ${reason}`);
  return SKIPPED;
}

/**
 * `parts` are `[name, work, options]`; the work gives an exit status, or nothing for success. A row
 * shows how long the run waited for its part, and then what `options.note` returns.
 */
export async function runParts(parts) {
  const rows = [];
  for (const [name, work, { needed = false, note = () => '' } = {}] of parts) {
    heading(name);
    const began = performance.now();
    const result = await attempt(work);
    const code = result === SKIPPED ? 0 : result;
    const mark = result === SKIPPED ? '–' : code === 0 ? '✓' : '✕';
    rows.push({ name, code, mark, seconds: (performance.now() - began) / 1000, remark: note() });
    if (needed && code !== 0) break;
  }
  heading('Summary');
  for (const { name, mark, seconds, remark } of rows) {
    const row = `${mark} ${name.padEnd(24)} ${duration(seconds).padStart(12)}`;
    console.log(`${row}  ${remark}`.trimEnd());
  }
  const failed = rows.filter((row) => row.code !== 0).map((row) => row.name);
  const skipped = parts.slice(rows.length).map(([name]) => name);
  const total = rows.reduce((sum, row) => sum + row.seconds, 0);
  console.log(`  ${'in all'.padEnd(24)} ${duration(total).padStart(12)}`);
  for (const reason of omissions.splice(0)) console.log(`– skipped: ${reason}`);
  if (failed.length > 0) console.error(`\n✕ failed: ${failed.join(', ')}`);
  if (skipped.length > 0) console.error(`  skipped because of that failure: ${skipped.join(', ')}`);
  return failed.length === 0 ? 0 : 1;
}

async function attempt(work) {
  try {
    return (await work()) ?? 0;
  } catch (error) {
    if (!(error instanceof Trouble)) throw error;
    console.error(`✕ ${error.message}`);
    return error.status;
  }
}

export function heading(text) {
  console.log(`\n── ${text} ${'─'.repeat(Math.max(3, 72 - text.length))}`);
}

export function duration(seconds) {
  return seconds < 60 ? `${seconds.toFixed(1)} s` : `${(seconds / 60).toFixed(1)} min`;
}
