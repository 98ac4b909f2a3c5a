/** Which status a ring of real nodes has. tests/screen checks that each is true. */

import { expect, test } from 'vitest';
import { absenceOf, impairmentOf } from './status';

/** The key `BC` changes the members B and C, `shape` the snapshot's ring, and any other the ring. */
function statusOf({ names = 'ABCDEF', shape = {}, isAdding = false, ...changes }) {
  const members = [...names].map((name, id) => {
    const [, change = {}] =
      Object.entries(changes).find(([key]) => /^[A-G]+$/.test(key) && key.includes(name)) ?? [];
    const { state = 'up', isSilent, membership = 'member', suspects = [], ...rest } = change;
    const node = state === 'up' ? { membership, suspects, named: [] } : undefined;
    const report = state === 'unknown' ? undefined : { name, node, acceptsFaults: true, ...rest };
    return { id, name, state, observed: { isSilent, report }, isClosed: change.isClosed };
  });
  const ring = {
    members,
    member: (name) => members.find((it) => it.name === name),
    reports: {
      refusals: changes.refusals,
      nodes: new Map(members.map((it) => [it.id, it.observed])),
    },
    visit: { kind: 'watch' },
    isSettled: true,
    run: { snap: { ring: { r: 2, w: 2, cuts: [], ...shape } } },
    ...changes,
  };
  const commands = { isAdding, canAdopt: ({ isClosed }) => isClosed };
  const absence = absenceOf(ring);
  const { statement, remedy } = absence ?? impairmentOf(ring, commands) ?? {};
  return { is: undefined, ...statement, button: remedy?.label, hasRing: !absence };
}

const SILENT = { state: 'unknown', isSilent: true };
const CLOSED = { ...SILENT, isClosed: true };
const JOINING = { membership: 'joining' };
const SERVER = { link: { via: 'ws://a' } };
const REFUSAL = { ...SERVER, refusals: [['ws://a', 'no']] };
const STARTING = { isSettled: false, visit: { kind: 'own' } };
const OWN = { ownName: 'G', local: { names: ['G'] } };
const CUT = { cuts: [{}] };
const suspended = (name) => ({ otherTabs: { unresponsive: [name] } });

test.each([
  [{}, { is: undefined }],
  [STARTING, { is: 'starting', hasRing: false }],
  [
    { ...STARTING, local: { names: [], failed: ['A'] } },
    { is: 'not-started', button: 'Restart A' },
  ],
  [{ isSettled: false }, { is: 'searching' }],
  [{ isSettled: false, ...SERVER }, { is: 'connecting' }],
  [{ ABCDEF: { ...JOINING, needsFounding: true }, ...SERVER }, { is: 'not-founded' }],
  [
    { isSettled: false, ...OWN },
    { is: 'own-node', state: 'waiting' },
  ],
  [OWN, { is: 'own-node', state: 'joining', hasRing: false }],
  [{ ...OWN, names: 'ABG' }, { is: undefined }],
  [{ ABCDEF: SILENT, ...SERVER }, { is: 'disconnected' }],
  [
    { ABCDEF: SILENT, ...REFUSAL },
    { is: 'refused', reason: 'no' },
  ],
  [
    { F: SILENT, ...REFUSAL },
    { is: 'unknown', nodes: ['F'], button: undefined, hasRing: true },
  ],
  [
    { ABCDEF: SILENT, ...suspended('A') },
    { is: 'suspended', hasRing: false },
  ],
  [
    { A: CLOSED, ...suspended('A') },
    { is: 'suspended', button: undefined, hasRing: true },
  ],
  [{ EF: CLOSED }, { is: 'unknown', button: 'Restart E and F' }],
  [{ F: CLOSED, ABCDE: { suspects: [5] } }, { areSuspected: true }],
  [{ F: CLOSED, ABCD: { suspects: [5] } }, { areSuspected: false }],
  [{ ABCDEF: JOINING }, { is: 'no-ring', button: undefined }],
  [
    { ABCDEF: JOINING, shape: CUT },
    { is: 'no-ring', button: 'Heal the network' },
  ],
  [
    { ADEF: JOINING, B: { state: 'killed', acceptsFaults: false }, C: { state: 'killed' } },
    { button: 'Restart C' },
  ],
  [
    { names: 'AB', shape: { r: 3 } },
    { is: 'too-small', button: 'Add a node' },
  ],
  [
    { names: 'A', isAdding: true },
    { is: 'too-small', button: undefined },
  ],
  [{ shape: { homes_min: 1 } }, { is: 'forming' }],
  [{ shape: { homes_min: 1, ...CUT } }, { is: undefined }],
  [{ shape: { homes_min: 1 }, C: { state: 'killed' } }, { is: undefined }],
  [{ isAdding: true }, { is: 'joining' }],
])('%j', (changes, expected) => {
  expect(statusOf(changes)).toMatchObject(expected);
});
