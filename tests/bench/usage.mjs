// What the descendants of this process use. Linux only.

import { readdirSync, readFileSync } from 'node:fs';

const TICKS_PER_SECOND = 100;

/** A process may end at any time. */
function read(pid, file) {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

/** Returns the processor time of the children that have ended. */
export function childrenSeconds() {
  const fields = read('self', 'stat').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) / TICKS_PER_SECOND;
}

/** Returns the processor time so far, and the memory (PSS), of those with this command line. */
export function usageOf(pattern) {
  const all = readdirSync('/proc')
    .filter(Number)
    .map((pid) => {
      const fields = read(pid, 'stat').split(') ')[1]?.split(' ') ?? [];
      return { pid, parent: fields[1], ticks: Number(fields[11]) + Number(fields[12]) };
    });
  const below = (pid) => all.flatMap((one) => (one.parent === pid ? [one, ...below(one.pid)] : []));
  const chosen = below(`${process.pid}`).filter(({ pid }) => pattern.test(read(pid, 'cmdline')));
  const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);
  const sizes = chosen.map(
    ({ pid }) => Number(/Pss:\s+(\d+)/.exec(read(pid, 'smaps_rollup'))?.[1]) >> 10,
  );
  const seconds = sum(chosen.map(({ ticks }) => ticks)) / TICKS_PER_SECOND;
  return { seconds, mib: sum(sizes), largestMib: Math.max(0, ...sizes) };
}
