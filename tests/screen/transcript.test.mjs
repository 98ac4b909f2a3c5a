// Runs the what-ifs of transcript.txt, judges each account, and compares it with the file.
// `TRANSCRIPT=write` rewrites the file. `FACTS=path` also writes it there, with the facts of each run.

import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test, vi } from 'vitest';
import { plainText } from '../../www/src/state/node-marks';
import { factsOf, PLACES } from './what-ifs.mjs';

const FILE = new URL('transcript.txt', import.meta.url);
const { TRANSCRIPT, FACTS } = process.env;

vi.stubGlobal('requestAnimationFrame', (draw) => setTimeout(() => draw(performance.now())));
vi.stubGlobal('cancelAnimationFrame', clearTimeout);

const entries = readFileSync(FILE, 'utf8')
  .trimEnd()
  .split(/\r?\n\r?\n/);
const told = [...entries];
const withFacts = [];

/** An entry has comments, a place, and moves. What the page says after a move is indented. */
const cases = entries.flatMap((entry, at) => {
  const lines = entry.split(/\r?\n/);
  const [place, ...moves] = lines.filter((line) => /^[^\s#]/.test(line));
  const comments = lines.filter((line) => line.startsWith('#'));
  return place ? { at, lines, comments, place, moves } : [];
});

test.each(cases.map((one) => [`${one.place}: ${one.moves.join(' ')}`, one]))(
  '%s',
  async (_, { at, lines, comments, place, moves }) => {
    vi.stubGlobal('dynamoAnimations', place.startsWith('lesson') ? 'hold' : 'skip');
    const [pattern, open] = PLACES.find(([it]) => it.test(place));
    const { app, move } = await open(...pattern.exec(place).slice(1));
    const said = [...comments, place];
    withFacts[at] = [place];
    for (const words of moves) {
      const { lines, witness, flaws } = await move(words.replace(/^> /, ''));
      const indented = lines.map((line) => `    ${plainText(line)}`);
      said.push(words, ...indented);
      if (FACTS)
        withFacts[at].push(words, ...indented, ...factsOf(witness).map((it) => `        | ${it}`));
      expect.soft(flaws, indented.join('\n')).toEqual([]);
    }
    app.playback.player.stop();
    app.session.stop();
    told[at] = said.join('\n');
    if (TRANSCRIPT !== 'write') expect(told[at]).toBe(lines.join('\n'));
  },
);

afterAll(() => {
  if (TRANSCRIPT === 'write') writeFileSync(FILE, `${told.join('\n\n')}\n`);
  const numbered = withFacts.filter(Boolean).map((lines, i) => `[${i + 1}] ${lines.join('\n')}\n`);
  if (FACTS) writeFileSync(FACTS, numbered.join('\n'));
});
