// The commands that need no ring.

import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { folder } from '../../edge/support/programs.mjs';
import { SECRET } from '../../edge/support/ring.mjs';
import { childrenSeconds } from '../usage.mjs';
import { PREDICATES, put, ROUNDS, scenarioOf, times } from './scenarios.mjs';

const json = (path) => JSON.parse(readFileSync(inRoot(path), 'utf8'));

/** Runs the packaged command, and returns its processor time. Throws on any other exit status. */
export async function commandSeconds(args, statuses = [0]) {
  const before = childrenSeconds();
  const options = { env: { ...process.env, DYNAMO_SECRET: SECRET }, maxBuffer: 1 << 30 };
  const program = [inRoot('lib/command.mjs'), ...args.map(String)];
  await promisify(execFile)(process.execPath, program, options).catch((error) => {
    if (!statuses.includes(error.code)) throw error;
  });
  return childrenSeconds() - before;
}

export function commandCases(t) {
  const scratch = folder(t);
  const file = (name, content) => {
    const path = `${scratch}/${name}`;
    writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
    return path;
  };
  const command = (name, size, unit, args, statuses) => ({
    name,
    size,
    unit,
    seconds: (size) => commandSeconds(args(size), statuses),
  });
  const puts = (size) => file('puts.json', scenarioOf(size, ROUNDS.puts));
  const checked = (i) => [put(i), { expect: PREDICATES.outcome(i) }];
  const checkedPuts = (size) => file('checked.json', scenarioOf(size, checked));
  const futures = (size, runs) => [
    ...['futures', puts(size), '--from-ms', 0, '--at-ms', size * 100],
    ...['--ask', JSON.stringify(PREDICATES.kept()), '--runs', runs],
  ];
  // Only the last two requests are searched. The others precede the faults.
  const search = (size, runs) => [
    ...['search', puts(size), '--claim', 'kept', '--from-ms', (size - 2) * 100 - 1],
    ...['--faults', 'crash,drop,delay', '--at-most', 3, '--exhaustive', '--runs-max', runs],
  ];
  const progress = json('tests/fixtures/released/browser/progress-1.json');
  const answers = (size) => times(size, (i) => ({ ...progress.practice[0], seed: `seed-${i}` }));
  const classOf = (size) => {
    mkdirSync(`${scratch}/class-${size}`, { recursive: true });
    times(size, (i) => file(`class-${size}/${i}.json`, progress));
    return `${scratch}/class-${size}`;
  };
  const lab = json('www/content/labs/cart.json');
  const graded = (random) => [
    ...['lab', file('lab.json', { ...lab, random: { ...lab.random, ...random } })],
    inRoot('tests/fixtures/lab/tagged-adds.js'),
  ];
  return [
    command('run', 4000, 'puts', (size) => ['run', checkedPuts(size)]),
    command('run --json', 4000, 'puts', (size) => ['run', checkedPuts(size), '--json']),
    command('futures, runs', 200, 'runs', (runs) => futures(20, runs)),
    command('futures, script', 500, 'puts', (size) => futures(size, 10)),
    command('search, runs', 1000, 'runs', (runs) => search(3, runs), [0, 1, 3]),
    command('search, script', 200, 'puts', (size) => search(size, 200), [0, 1, 3]),
    command('experiment partitioning', 2, 'rings', (rings) => {
      return ['experiment', 'partitioning', '--rings', rings];
    }),
    command('experiment staleness', 100, 'puts', (size) => {
      return ['experiment', 'staleness', '--puts', size];
    }),
    command('lab, histories', 50, 'histories', (histories) => graded({ histories })),
    command('lab, steps', 10, 'steps', (steps) => graded({ steps })),
    command('progress, files', 100, 'files', (size) => ['progress', classOf(size)]),
    command('progress, answers', 500, 'answers', (size) => {
      return ['progress', file('progress.json', { ...progress, practice: answers(size) })];
    }),
  ];
}
