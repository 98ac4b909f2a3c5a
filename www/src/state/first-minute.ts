/** Derives the first minute's caption and next action from the run, whatever the visitor did. */

import type { Snapshot } from '../engine/protocol';
import { CART } from './content/scenarios';
import type { RunView } from './run-store';
import { merged } from './text';

export interface Action {
  label: string;
  command: object;
}

export interface Step {
  caption: string;
  /** Absent once the hint has been handed off. */
  action?: Action;
}

const ITEMS = ['milk', 'eggs', 'jam', 'tea', 'rice', 'figs'];
const list = (names: string[]): string => new Intl.ListFormat('en-GB').format(names);

function factsOf(run: RunView, { state, ops }: Snapshot) {
  const isUp = (name: string) => state.nodes[name]?.state === 'up';
  const names = Object.keys(state.nodes);
  return {
    isUp,
    up: names.filter(isUp),
    down: names.filter((name) => state.nodes[name]?.state === 'crashed'),
    replicas: (run.spots.get(CART)?.list ?? []).map((node) => run.nodeName(node)),
    hints: Object.entries(state.nodes).flatMap(([holder, { hints }]) =>
      hints.map((hint) => ({ holder, owner: hint.for })),
    ),
    ops: ops.filter((op) => op.key === CART),
  };
}

/** Ann's next write. It goes to the first replica that is up. */
export function addItem(run: RunView, snap: Snapshot): Action {
  const { ops, replicas, isUp } = factsOf(run, snap);
  const seen = ops.find((op) => op.outcome === 'ok');
  const cart = merged(seen?.versions ?? [])
    .split(', ')
    .filter(Boolean);
  const item = ITEMS.find((one) => !cart.includes(one)) ?? `item ${cart.length + 1}`;
  const as = `ann-${Object.keys(snap.state.ops).length + 1}`;
  const value = [...cart, item].join(', ');
  const put = { as, key: CART, value, via: replicas.find(isUp), context: seen?.id };
  return { label: `Add ${item}`, command: { put } };
}

const restart = (node: string): Action => ({
  label: `Restart ${node}`,
  command: { restart: { node } },
});

/** Describes the write or handoff in progress. Returns an empty string if there is none. */
export function workInProgress(run: RunView): string {
  const { snap } = run;
  if (!snap) return '';
  const { up, hints, isUp } = factsOf(run, snap);
  const [op] = snap.ops;
  if (op?.outcome === 'pending') {
    const quorum = `${op.kind === 'get' ? 'R' : 'W'} = ${op.need}`;
    return `${op.coordinator ?? op.via} contacts the replicas and waits until ${quorum} confirm.`;
  }
  const due = hints.find(({ holder, owner }) => isUp(holder) && isUp(owner));
  if (due) return `${due.owner} is back, so ${due.holder} delivers the write that it missed.`;
  if (op?.kind !== 'put' || op.outcome !== 'ok') return '';
  const isLastCommand = snap.faults.every(
    (fault) => (fault.to_ms ?? fault.from_ms) <= op.started_ms,
  );
  return isLastCommand && op.got < Math.min(snap.ring.n, up.length)
    ? `Ann’s cart is saved, but ${op.coordinator} still wants N = ${snap.ring.n} copies.`
    : '';
}

/** `mayKill` excludes the real nodes that refuse faults. */
export function stepOf(run: RunView, snap: Snapshot, mayKill = (_name: string) => true): Step {
  const { up, down, replicas, hints, ops, isUp } = factsOf(run, snap);
  const add = addItem(run, snap);
  if (down[0] && up.length < snap.ring.w) {
    const caption = `Even Dynamo has a limit: a write needs W = ${snap.ring.w} running nodes.`;
    return { caption, action: restart(down[0]) };
  }
  const hint = hints.find(({ holder, owner }) => down.includes(holder) || down.includes(owner));
  if (hint) {
    const { holder, owner } = hint;
    const caption = isUp(holder)
      ? `The write succeeded without ${owner}: ` +
        `${holder} stores a hinted replica until ${owner} recovers.`
      : `${holder} is down, so its hinted replica for ${owner} waits on its disk.`;
    return { caption, action: restart(isUp(holder) ? owner : holder) };
  }
  const lost = replicas.filter((name) => !isUp(name));
  if (lost[0]) {
    const subject = `${list(lost)} ${lost.length > 1 ? 'are' : 'is'} down`;
    return up.some((name) => !replicas.includes(name))
      ? { caption: `${subject}. Can Ann still add to her cart?`, action: add }
      : {
          caption: `${subject}, and no fallback node is left.`,
          action: restart(down.at(-1) ?? lost[0]),
        };
  }
  if (snap.state.counters.hints_delivered) {
    return {
      caption: 'That was hinted handoff: the replica caught up, and Ann never had to wait for it.',
    };
  }
  if (!ops.some((op) => op.outcome === 'ok')) {
    const { n } = snap.ring;
    const caption = `Ann’s cart belongs on the first ${n} nodes clockwise from its key.`;
    return { caption, action: add };
  }
  const node = replicas.filter(mayKill).at(-1);
  if (!node) {
    const caption = `${list(replicas)} each store a replica. They accept no faults from this page.`;
    return { caption, action: add };
  }
  const caption = down.length
    ? `The cart is not stored on ${list(down)}, so try killing one of its replicas.`
    : `${list(replicas)} each store a replica. What if one of them fails?`;
  return { caption, action: { label: `Kill ${node}`, command: { crash: { node, disk: 'keep' } } } };
}
