// The standard workloads in this simulator and in programs of others (`tests/bench/peers`), in
// turn, so that all of them meet the same machine.
// W1 says nothing about turmoil, which runs every host in every virtual millisecond, even when idle.

import { readFileSync } from 'node:fs';
import { cpus, machine, release, type } from 'node:os';
import { inRoot } from '../../tools/lib/paths.mjs';
import { capture, must } from '../../tools/lib/process.mjs';
import { program, targetFolder } from '../../tools/lib/target.mjs';
import { Trouble } from '../../tools/lib/trouble.mjs';

const CRATE = inRoot('tests/bench/peers');

// Small rings are played for longer than `npm run bench` does: the system tells processor time in
// steps of some milliseconds.
const WORKLOADS = [
  { title: 'W1 100', workload: 'w1', nodes: 100, seconds: 1200 },
  { title: 'W1 1000', workload: 'w1', nodes: 1000, seconds: 60 },
  { title: 'W2 5', workload: 'w2', nodes: 5, seconds: 30 },
  { title: 'W2 50', workload: 'w2', nodes: 50, seconds: 30 },
];

const OURS = 'this';
/** `crate` is whose version is told; `seconds`, what is played for less time, or not at all. */
const PROGRAMS = [
  { what: OURS },
  { what: 'plain Rust', file: 'plain' },
  { what: 'tokio', file: 'on_tokio', crate: 'tokio' },
  { what: 'madsim', file: 'on_madsim', crate: 'madsim' },
  {
    what: 'turmoil',
    file: 'on_turmoil',
    crate: 'turmoil',
    seconds: { 'W1 100': 1, 'W1 1000': 0, 'W2 50': 3 },
  },
  {
    what: 'simpy',
    file: 'on_simpy.py',
    seconds: { 'W1 100': 120, 'W1 1000': 10, 'W2 5': 3, 'W2 50': 3 },
  },
];

// How far the messages of a node and second (W1) or of an operation (W2) may be from ours.
const FAR = { w1: 0.02, w2: 0.05 };

/** Builds the programs of others, and plays: `{ processor, system, rows }`. */
export async function measure({ runs }) {
  const target = `${targetFolder()}/peers`;
  const build = ['build', '--release', '--locked', '--target-dir', target];
  await must('cargo', build, 'The programs of others do not build; see above.', { cwd: CRATE });
  const lock = readFileSync(`${CRATE}/Cargo.lock`, 'utf8');
  const simpy = capture('python3', ['-c', 'import simpy; print(simpy.__version__)']);
  if (!simpy.ok) console.error('– simpy is left out: python3 does not have it');
  const programs = PROGRAMS.filter(({ what }) => simpy.ok || what !== 'simpy');
  const play = ({ file }, workload) => {
    if (!file) return playOurs(workload);
    const isPython = file.endsWith('.py');
    const start = isPython ? ['python3', `${CRATE}/${file}`] : [`${target}/release/${file}`];
    return playPeer(start, workload);
  };
  const rows = inTurn(runs, play, programs).map(({ crate, ...row }) => {
    const version = row.what === 'simpy' ? simpy.out.trim() : versionOf(crate, lock);
    return { ...row, version };
  });
  return { processor: cpus()[0]?.model.trim() || machine(), system: systemName(), rows };
}

/** The fastest of so many rounds; in each, all programs play one workload before the next. */
export function inTurn(runs, play, programs) {
  const rows = programs.map(({ what, crate }) => ({ what, crate, played: {} }));
  for (let round = 1; round <= runs; round++) {
    console.error(`round ${round} of ${runs}`);
    for (const workload of WORKLOADS) {
      for (const [at, one] of programs.entries()) {
        const seconds = one.seconds?.[workload.title] ?? workload.seconds;
        if (seconds === 0) continue;
        const now = { seconds, ...play(one, { ...workload, seconds }) };
        const before = rows[at].played[workload.title];
        const isFaster = !before || now.ns_per_message < before.ns_per_message;
        if (isFaster) rows[at].played[workload.title] = now;
      }
    }
  }
  return rows;
}

function playOurs({ workload, nodes, seconds }) {
  const options = ['--workload', workload, '--nodes', `${nodes}`, '--seconds', `${seconds}`];
  const told = run(program(), ['bench', '--json', '--runs', '1', ...options]);
  const [{ messages, operations = 0, violations = 0, ns_per_message }] = told[workload];
  return { messages, operations, violations, ns_per_message };
}

function playPeer([command, ...first], { workload, nodes, seconds }) {
  const { ns, ...counted } = run(command, [...first, workload, `${nodes}`, `${seconds}`]);
  return { ...counted, ns_per_message: ns / counted.messages };
}

function run(command, args) {
  const { ok, out, err } = capture(command, args);
  if (!ok) throw new Trouble(`${[command, ...args].join(' ')} failed: ${err}`);
  return JSON.parse(out);
}

/** What shows that a program did other work than ours, or did it wrongly. */
export function complaints({ rows }) {
  const ours = rows.find(({ what }) => what === OURS).played;
  return rows.flatMap(({ what, played }) =>
    WORKLOADS.filter(({ title }) => played[title]).flatMap(({ title, workload }) => {
      const { violations } = played[title];
      const [here, there] = [played, ours].map((all) => density(workload, all[title]));
      const isFar = !(Math.abs(here / there - 1) <= FAR[workload]);
      const per = workload === 'w1' ? 'a second' : 'an operation';
      return [
        ...(violations > 0 ? [`${what}, ${title}: ${violations} violations`] : []),
        ...(isFar
          ? [`${what}, ${title}: ${here.toFixed(2)} messages ${per}, ours ${there.toFixed(2)}`]
          : []),
      ];
    }),
  );
}

const density = (workload, { messages, operations, seconds }) =>
  messages / (workload === 'w1' ? seconds : operations);

/** As Markdown: nanoseconds for each message, and below it where they were measured. */
export function tableOf({ processor, system, rows }) {
  const titles = WORKLOADS.map(({ title }) => title);
  const cell = (one) => (one ? Math.round(one.ns_per_message).toLocaleString('en') : '–');
  return [
    `| | ${titles.join(' | ')} |`,
    `|---${'|---'.repeat(titles.length)}|`,
    ...rows.map(({ what, version, played }) => {
      const name = version ? `${what} ${version}` : what;
      return `| ${[name, ...titles.map((title) => cell(played[title]))].join(' | ')} |`;
    }),
    '',
    `${processor}, ${system}`,
  ].join('\n');
}

export function versionOf(crate, lock) {
  return lock.match(new RegExp(`name = "${crate}"\\r?\\nversion = "([^"]+)"`))?.[1];
}

function systemName() {
  const kernel = `${type()} ${release()}`;
  try {
    const [, name] = readFileSync('/etc/os-release', 'utf8').match(/^PRETTY_NAME="?([^"\n]+)/m);
    return `${name}, ${kernel}`;
  } catch {
    return kernel;
  }
}
