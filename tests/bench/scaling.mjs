// Runs each command and call of the package at a usual size and at ten times that, and compares
// their processor time. Linux only.

import { commandCases } from './scaling/commands.mjs';
import { ringCases } from './scaling/ring.mjs';
import { simulatorCases } from './scaling/simulator.mjs';

const FACTOR = 10;
const RATIO_MAX = 15;
/** The fastest run counts. Other work on the machine can only make a run slower. */
const ATTEMPTS_MAX = 3;

/**
 * A case is `{ name, size, unit, seconds(size) }`, where `seconds` returns processor time. One that
 * `isKnownQuadratic` is listed, but does not fail the benchmark.
 * `only` is a regular expression that selects cases by name.
 */
export async function measure({ only = '' }) {
  const ends = [];
  const t = { after: (end) => ends.push(end) };
  const rows = [];
  try {
    const cases = [...(await simulatorCases()), ...commandCases(t), ...(await ringCases(t))];
    for (const one of cases.filter(({ name }) => new RegExp(only).test(name))) {
      rows.push(await compare(one));
      console.error(`${one.name}: ${rows.at(-1).ratio.toFixed(1)}`);
    }
  } finally {
    for (const end of ends.reverse()) await end();
  }
  return rows;
}

async function compare({ seconds, ...row }) {
  const { size } = row;
  const usual = Math.min(await seconds(size), await seconds(size));
  let tenfold = Number.POSITIVE_INFINITY;
  for (let attempt = 0; attempt < ATTEMPTS_MAX && tenfold > RATIO_MAX * usual; attempt++) {
    tenfold = Math.min(tenfold, await seconds(FACTOR * size));
    // Noise does not explain so much.
    if (tenfold > 2 * RATIO_MAX * usual) break;
  }
  return { ...row, usual, tenfold, ratio: tenfold / usual };
}

export function tableOf(rows) {
  const lines = rows.map(({ name, size, unit, usual, tenfold, ratio }) => {
    const cells = [name, `${size} ${unit}`, usual.toFixed(3), tenfold.toFixed(3), ratio.toFixed(1)];
    return `| ${cells.join(' | ')} |`;
  });
  const head = '| | usual size | seconds | at ten times | ratio |';
  return [head, '|---|---|---|---|---|', ...lines].join('\n');
}

export const complaints = (rows) =>
  rows
    .filter(({ ratio, isKnownQuadratic }) => !isKnownQuadratic && !(ratio <= RATIO_MAX))
    .map(({ name, ratio }) => `${name} takes ${ratio.toFixed(1)} times as long, over ${RATIO_MAX}`);
