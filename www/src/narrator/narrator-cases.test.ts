/**
 * Which statement and action the narrator chooses. tests/screen checks only that each is true,
 * which a vaguer one would be too.
 */

import { expect, test } from 'vitest';
import { accountOf } from '../account/account';
import type { Snapshot } from '../engine/protocol';
import { CART, FIRST_MINUTE } from '../state/content/scenarios';
import type { RunView } from '../state/run-store';
import { openApp } from '../state/test-engine';
import { narrateFirstMinute } from './disturbance';
import { labelOf } from './first-words';
import { narrate } from './narrator';
import type { Narration } from './statements';

const request = (kind: string, client: string, more: object) => (via: string) => ({
  [kind]: { key: CART, via, client, ...more },
});
/** A step is a verb and its nodes, such as `kill:AB`. `button` presses the main button. */
const COMMANDS: Record<string, (node: string) => object> = {
  kill: (node) => ({ crash: { node } }),
  wipe: (node) => ({ crash: { node, disk: 'lose' } }),
  restart: (node) => ({ restart: { node } }),
  leave: (node) => ({ leave: { node } }),
  pause: (node) => ({ pause: { node } }),
  bob: request('put', 'Bob', { value: 'jam' }),
  ann: request('put', 'Ann', { value: 'tea' }),
  read: request('get', 'Ann', {}),
  peek: request('get', 'Bob', {}),
  delete: request('delete', 'Bob', { context: 'ann-1' }),
  other: request('put', 'Bob', { key: 'other', value: 'x' }),
};

/** `onWork` gets each statement that is made while something is under way. */
async function runAfter(steps: string, onWork = (_: object) => {}): Promise<RunView> {
  const { run, ui, actions, session, playback } = await openApp();
  await actions.load(FIRST_MINUTE);
  ui.select({ tab: 'key', key: CART });
  await session.pull();
  const told = () => narrateFirstMinute(run, run.snap as Snapshot);
  const commandsOf = (verb: string, nodes: string): object[] => {
    const { action } = told();
    if (verb === 'button') return action && 'command' in action ? [action.command] : [];
    if (verb === 'heal') return [{ heal: {} }];
    if (verb !== 'cut') return [...nodes].map((node) => COMMANDS[verb]?.(node) ?? {});
    return [{ cut: { from: [...nodes], to: [...'ABCDEF'].filter((it) => !nodes.includes(it)) } }];
  };
  for (const [verb = '', nodes = ''] of steps.split(' ').map((step) => step.split(':'))) {
    for (const command of commandsOf(verb, nodes)) {
      await actions.command(command);
      while (told().action?.do === 'continue') {
        onWork(told().statement);
        const beat = await session.ask('beat', {});
        if (!beat) break;
        await playback.seek(beat.to_ms);
      }
    }
  }
  return run;
}

const says = (pattern: RegExp) => ({ says: expect.stringMatching(pattern) });
const IS_LOST = says(/succeeded, but it is lost/);

const flat = ({ statement, action }: Narration) => ({
  ...(statement.is === 'account' ? { says: accountOf(statement.facts) } : statement),
  button: action && labelOf(action),
});

test.each<[string, object]>([
  ['read:A', { is: 'placement', n: 3, button: 'Add milk' }],
  ['kill:ABCDE', { is: 'too-few-running', w: 2, button: 'Restart A' }],
  ['button kill:ABCDE', { is: 'too-few-running', w: 2, button: 'Restart A' }],
  ['button pause:B', { is: 'paused', nodes: ['B'], button: 'Add eggs' }],
  ['button delete:A', { is: 'deleted', button: 'Read the cart' }],
  ['button bob:A', { is: 'unseen', button: 'Read the cart' }],
  ['button bob:B', { is: 'siblings', count: 2, read: 'nothing', button: 'Read the cart' }],
  ['button bob:B button', { is: 'siblings', count: 2, read: 'all', button: 'Add eggs' }],
  ['button bob:B peek:A', { is: 'siblings', count: 2, read: 'nothing', button: 'Read the cart' }],
  ['button other:A', { is: 'stored', bystanders: [], next: 'kill', button: 'Kill C' }],
  ['button kill:DE', { is: 'stored', next: 'kill', button: 'Kill C' }],
  ['button kill:DEF', { is: 'stored', next: undefined, button: 'Restart D' }],
  ['button kill:C', { is: 'replicas-down', nodes: ['C'], hasFallback: true, button: 'Add eggs' }],
  [
    'button kill:BC',
    { is: 'replicas-down', nodes: ['B', 'C'], hasFallback: true, button: 'Add eggs' },
  ],
  [
    'button kill:CDEF',
    { is: 'replicas-down', nodes: ['C'], hasFallback: false, button: 'Restart F' },
  ],
  [
    'button kill:C button',
    { is: 'enough-replicas', hints: [{ holder: 'D', owner: 'C' }], button: 'Kill B too' },
  ],
  [
    'button kill:C button kill:D',
    {
      ...says(/D keeps a hint for C\. D is down, so the hint cannot reach C/),
      button: 'Restart D',
    },
  ],
  [
    'button kill:C button kill:D restart:C',
    {
      ...says(/D keeps a hint for C\. D is down, so the hint cannot reach C/),
      button: 'Restart D',
    },
  ],
  [
    'button kill:C button peek:A',
    { is: 'enough-replicas', hints: [{ holder: 'D', owner: 'C' }], button: 'Kill B too' },
  ],
  ['button kill:C button restart:C bob:A', { is: 'unseen', button: 'Read the cart' }],
  [
    'button kill:C button restart:C kill:F',
    { is: 'stored', bystanders: ['F'], next: undefined, button: 'Take the course' },
  ],
  ['button wipe:C restart:C', { is: 'stale', nodes: ['C'], button: 'Add eggs' }],
  ['button wipe:ABC restart:ABC', { ...IS_LOST, button: 'Add eggs' }],
  [
    'button wipe:ABC restart:ABC button',
    { is: 'stored', bystanders: [], next: 'kill', button: 'Kill C' },
  ],
  ['button delete:A wipe:ABC restart:ABC', { is: 'empty', button: 'Add eggs' }],
  [
    'button button button wipe:ABC',
    { ...says(/D keeps it as a hint until C returns\. No reachable replica/), button: 'Add jam' },
  ],
  ['bob:A wipe:ABC restart:ABC', { is: 'empty', button: 'Add milk' }],
  [
    'button kill:A ann:A',
    {
      ...says(/^Ann’s write was rejected: node A is down\. It changed nothing/),
      button: 'Add eggs',
    },
  ],
  ['button cut:AB', { is: 'partition', button: 'Add eggs' }],
  ['button kill:BC button kill:E', says(/E is down, so the hint cannot reach C for now\.$/)],
  ['button cut:A', says(/A is cut off, but B and C can still serve it\.$/)],
  ['button wipe:C', { ...says(/C lost its copy with its disk/), button: 'Add eggs' }],
  ['button kill:C button wipe:D', says(/D lost the hint for C with its disk/)],
  ['cut:A ann:A heal', { ...says(/timed out\. Yet A stores it/), button: 'Read the cart' }],
  ['cut:A ann:A heal button', says(/So Ann’s write took effect, although it timed out/)],
  ['cut:A ann:A wipe:A heal', { ...says(/The write is gone/), button: 'Read the cart' }],
  [
    'button cut:AB peek:A',
    {
      ...says(/^Bob’s read returned “milk” after A and B responded\./),
      button: 'Add eggs',
    },
  ],
  [
    'button cut:AB button',
    {
      ...says(/A and B store it\. C lacks it, .* Across the partition, a read at C can miss it\.$/),
      button: 'Bob adds jam on the other side',
    },
  ],
  [
    'button cut:AB button button',
    {
      ...says(/^Bob’s write succeeded\. C stores it, and D and E keep hints for A and B\./),
      button: 'Heal the network',
    },
  ],
  [
    'button cut:A ann:A',
    {
      ...says(/^A was cut off, and Ann’s write timed out\. Yet A stores it\./),
      button: 'Heal the network',
    },
  ],
  ['button cut:AB kill:B', { is: 'partition', button: 'Add eggs' }],
  [
    'button cut:ABC read:D',
    {
      ...says(
        /^Ann’s read returned nothing after D and E responded\. That is stale: A, B and C store a version that the read lacks\.$/,
      ),
      button: 'Add milk',
    },
  ],
  [
    'button cut:ABC read:A',
    {
      ...says(/^Ann’s read returned “milk” after A and B responded\./),
      button: 'Add eggs',
    },
  ],
])('after %s', async (steps, expected) => {
  const run = await runAfter(steps);
  expect(flat(narrateFirstMinute(run, run.snap as Snapshot))).toMatchObject(expected);
});

const brief = ({ is, stage = is, node, need, n, holder, owner }) =>
  [stage, node, need, n, holder, owner].filter(Boolean).join(' ');

test.each([
  ['button', 'coordinating A 2'],
  ['button read:D', 'coordinating A 2, coordinating D 2'],
  ['button button button restart:C', 'coordinating A 2, replicating A 3, handoff D C'],
])('during %s', async (steps, expected) => {
  const told = new Set<string>();
  await runAfter(steps, (statement) => told.add(brief(statement)));
  expect([...told].join(', ')).toBe(expected);
});

test.each([
  ['button button button restart:C', 'handed-off → start-lessons'],
  ['button button button restart:C other:A', 'handed-off → start-lessons'],
  ['button button button restart:C read:A', 'stored → start-lessons'],
  ['button kill:C other:A', 'replicas-down → add A milk, eggs ann-1'],
  ['button kill:A', 'replicas-down → add B milk, eggs ann-1'],
  ['button kill:C button kill:A ann:A', 'account refused → restart'],
  ['button kill:C button kill:A bob:A', 'account refused → restart'],
  ['button kill:C button kill:F peek:F', 'account refused → restart'],
  ['button bob:B button bob:C', 'siblings some → add A milk, jam, eggs ann-3'],
  ['button bob:B kill:C button button restart:C', 'handed-off → start-lessons'],
  ['button kill:C bob:B restart:C wipe:AB restart:AB', 'siblings nothing → read A'],
  ['button bob:B wipe:ABC restart:ABC', 'account lost → add A milk, eggs ann-1'],
  ['button peek:B wipe:ABC restart:ABC', 'account lost → add A milk, eggs ann-1'],
  ['bob:B button button wipe:ABC restart:ABC', 'empty → add A jam, milk ann-2'],
  ['button read:A wipe:ABC restart:ABC', 'account lost → add A milk, eggs g1'],
  [
    'button cut:ABD button kill:D heal wipe:AB restart:AB',
    'account lost → add A milk, eggs, jam ann-2',
  ],
  ['button kill:ABC', 'replicas-down → add D milk, eggs ann-1'],
  ['button ann:B ann:C cut:AB button', 'account ok → add A milk, tea, eggs ann-4'],
  ['button cut:AB button read:A', 'account ok → add C milk, jam ann-1'],
  ['button cut:AB bob:A', 'account ok → heal'],
  ['button cut:AB button peek:C', 'account ok → add C milk, jam ann-1'],
  ['button cut:AB kill:D button', 'account ok → add C milk, jam ann-1'],
  ['button cut:A peek:A', 'account timeout → heal'],
  ['button cut:A ann:A peek:B', 'account ok → heal'],
  ['button kill:BCD cut:AE', 'partition → add A milk, eggs ann-1'],
])('after %s, the statement and the command are: %s', async (steps, expected) => {
  const run = await runAfter(steps);
  const { statement, action } = narrateFirstMinute(run, run.snap as Snapshot);
  const { put, get } = (action && 'command' in action ? action.command : {}) as Record<
    string,
    { via: string; value?: string; context?: string }
  >;
  const { is, read } = statement as Record<string, unknown>;
  const facts = statement.is === 'account' ? statement.facts : undefined;
  const outcome =
    facts && accountOf(facts).includes('it is lost') ? 'lost' : facts?.request?.outcome;
  const words = [is, read, outcome, '→', action?.do, (put ?? get)?.via, put?.value, put?.context];
  expect(words.filter((word) => word !== undefined).join(' ')).toBe(expected);
});

const runs = new Map<string, RunView>();

/**
 * Narrates a simulated run as if its nodes reported. The key `BC` changes what B and C report, and
 * `null` makes them silent. Any other key changes the snapshot.
 */
async function reportedNarration(steps: string, { status, isOn = true, ...changes }) {
  const own = runs.get(steps) ?? (await runAfter(steps));
  runs.set(steps, own);
  const nodes = Object.entries(own.snap.state.nodes).flatMap(([name, node]) => {
    const [, change] = Object.entries(changes).find(([key]) => key.includes(name)) ?? [];
    return change === null ? [] : [[name, { ...node, runtime: 'worker', ...change }]];
  });
  const snap = {
    ...own.snap,
    unreported: [],
    state: { nodes: Object.fromEntries(nodes) },
    ...changes,
  };
  const run = Object.create(own, { snap: { value: snap }, settings: { value: own.settings } });
  const ui = { selection: { key: snap.key?.key } };
  const port = { run, ui, status, receipts: snap.ops, watched: [], viewOf: () => own.snap.key };
  Object.assign(port, { copyChanges: [], keysStoredOn: () => undefined });
  return flat(narrate(port, { isOn }));
}

const STORED = { is: 'stored', button: 'Kill C' };
const LOST = 'button wipe:ABC restart:ABC';
const REFUSES = { refusesFaults: true };
const UNLINKED = { isUnlinked: true };
const closed = (since_ms?: number) => ({
  status: { statement: { is: 'unknown' }, remedy: { label: 'Restart F' }, since_ms },
});

test.each<[string, object, object]>([
  ['button', {}, STORED],
  ['button', { isOn: false }, { is: 'saved', button: 'Kill C' }],
  ['button', closed(), { is: 'unknown', button: 'Restart F' }],
  ['button', closed(1e6), { is: 'unknown', button: 'Restart F' }],
  ['button', closed(0), { is: 'stored', button: 'Restart F' }],
  [
    'button',
    { status: { statement: { is: 'forming' }, isPassing: true, since_ms: 0 } },
    { is: 'stored', button: undefined },
  ],
  ['button', { F: null }, STORED],
  ['button', { A: null }, { is: 'saved' }],
  ['button', { leavers: ['G'] }, { is: 'saved' }],
  ['button', { key: null }, { is: 'saved', button: 'Show Ann’s cart' }],
  ['button cut:AB', { key: null }, { is: 'partition', button: 'Heal the network' }],
  ['button leave:F', {}, { is: 'leave', node: 'F' }],
  ['button leave:F cut:AB', { isOn: false }, { is: 'partition', to: [...'CDE'] }],
  ['button', { C: REFUSES }, { is: 'stored', button: 'Kill B' }],
  ['button', { ABCDEF: REFUSES }, { next: 'refused', button: 'Add eggs' }],
  ['button kill:C', { ABDEF: UNLINKED }, { is: 'killed', button: 'Restart C' }],
  ['button kill:C', { ABDE: { isJoining: true }, F: UNLINKED }, { button: 'Restart C' }],
  ['button kill:C button', { B: REFUSES }, { button: 'Kill A too' }],
  ['button kill:C button', { AB: REFUSES }, { button: 'Restart C' }],
  ['button kill:C button', { ADEF: UNLINKED }, { button: 'Restart C' }],
  ['button kill:BC button', { B: REFUSES }, { is: 'sloppy', button: 'Restart C' }],
  ['button wipe:C restart:C', { C: { isRefilling: true } }, { is: 'refilling', nodes: ['C'] }],
  [LOST, {}, IS_LOST],
  [LOST, { unreported: ['F'] }, { is: 'empty' }],
  // Another tab may have deleted the key, so only the health check may call a write lost.
  [
    LOST,
    { health: { lost: [], discarded: [] } },
    says(/succeeded\. No node stores it any more\.$/),
  ],
  ['button button button restart:C', {}, { is: 'handed-off', button: 'Add a node' }],
])('with reports, after %s, with %j', async (steps, changes, expected) => {
  expect(await reportedNarration(steps, changes)).toMatchObject(expected);
});
