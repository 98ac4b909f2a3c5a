/** Gives the narrator what the tour needs of real nodes, and carries out the action that it offers. */

import { requestFrom } from '../../live/acting/commands';
import type { HoldPlan } from '../../live/acting/held-request';
import type { LiveRing } from '../../live/ring';
import { ANN, Cart } from '../../narrator/cart';
import { withTimeouts } from '../../narrator/detection';
import { narrate, type RingNarration } from '../../narrator/narrator';
import { type Action, commandsOf, type Repaired } from '../../narrator/statements';
import type { Question } from '../../ports/real/confirmations';
import type { RealPort } from '../../ports/real/port';
import { CART } from '../../state/content/scenarios';
import type { Detection } from '../../state/detection';
import type { Mechanism } from '../../state/outlook/outlook';

export function narrationOf(port: RealPort, isOn: boolean): RingNarration {
  const { ring } = port;
  return narrate(port, { isOn, detection: ring.detection.current, repaired: repairedOf(ring) });
}

/** Returns the marks of failure detection for the ring's picture. */
export function detectionOf({ detection, run }: LiveRing): Detection | undefined {
  const { current } = detection;
  return current && run.snap ? withTimeouts(current, new Cart(run, run.snap)) : undefined;
}

/** Resolves when a request's hold is over. */
export async function perform(port: RealPort, action: Action, plan?: HoldPlan): Promise<void> {
  const { ring } = port;
  if (action.do === 'show-cart') return showCart(ring);
  const commands = commandsOf(action);
  const { put, get } = commands[0] ?? {};
  const form = put ?? get;
  if (!form) return port.act(commands);
  const request = requestFrom(put ? 'put' : 'get', form, 'client' in action ? action.client : ANN);
  await port.send({ ...request, quorum: ring.quorums[put ? 'w' : 'r'] }, plan);
  await port.hold;
}

export async function showCart(ring: LiveRing): Promise<void> {
  if (ring.follower.isSearching) ring.follower.close();
  ring.subject = { kind: 'latest' };
  ring.replay.choose(CART);
  await ring.show(CART);
}

/** Leads from the shop to Ann's cart on the same nodes, and begins a write that waits for a press. */
export async function writeLive(port: RealPort): Promise<void> {
  const { ring, run, commands } = port;
  await showCart(ring);
  // The visitor may have left meanwhile.
  if (!run.snap || ring.key !== CART) return;
  const cart = new Cart(run, run.snap);
  const via = cart.coordinator(cart.nodes('up'));
  if (!via) return;
  // She reads first, or her write would become a sibling of an earlier one that timed out.
  const read = commands.request({
    kind: 'get',
    key: CART,
    via,
    client: ANN,
    trustsFallbacks: true,
  });
  await read.done;
  const add = cart.add(via, read.op.outcome === 'ok' ? read.op : undefined);
  if (ring.key === CART) await perform(port, add, { startsPaused: true });
}

/** Returns an empty text outside a class, and where the class leaves the caption to the narrator. */
export function classCaption({ room, members, reports }: LiveRing): string {
  const nodes = members.map(({ name, observed, presumed }) => ({
    name,
    isSilent: observed?.isSilent ?? presumed === 'down',
    suspects: observed?.report?.node?.suspects.flatMap((id) => reports?.names.get(id) ?? []),
  }));
  return room?.caption(nodes) ?? '';
}

/** Returns the cart's repairs since the latest request or fault, as far as the picture has shown them. */
function repairedOf(ring: LiveRing): Repaired | undefined {
  const { reports, replay } = ring;
  const since = Math.max(replay.endedAt, topicBeganAt(ring), ring.faults.former_members_ms);
  const all = reports?.observer.repairs(CART, since) ?? [];
  const nameOf = (id: number | null) => ring.members.find((member) => member.id === id)?.name;
  const recoveries = all.flatMap(({ reason, node, source, was_empty, exchange, ...rest }) => {
    const to = nameOf(node);
    if (!to || replay.isBusyWith(exchange ?? '')) return [];
    return {
      ...rest,
      mechanism: reason as Mechanism,
      to,
      from: nameOf(source),
      isFromOwnHint: reason === 'transfer' && source === null,
      wasEmpty: was_empty,
    };
  });
  const emptied = recoveries.flatMap(({ to, is_refill }) => (is_refill ? to : []));
  return recoveries.length > 0 ? { recoveries, emptied } : undefined;
}

/** A read that follows a timeout is about that write, so it still names the repairs in between. */
function topicBeganAt({ client }: LiveRing): number {
  const [latest, previous] = client.requests;
  const isCheck =
    latest?.kind === 'get' && previous?.kind === 'put' && previous.outcome === 'timeout';
  return (isCheck ? previous : latest)?.started_ms ?? 0;
}

/** If every data centre's window is closed at the start, no node can report that there is a ring. */
export function blackoutOf({ ring, commands }: RealPort): Question | undefined {
  const { members, local, windows, link } = ring;
  if (members.length > 0 || !local || link?.via) return undefined;
  const zones = [...local.storedZones];
  if (zones.length === 0 || zones.some(([, zone]) => windows?.of(zone) !== 'closed'))
    return undefined;
  const run = () => commands.adopt(zones.map(([name]) => name));
  return {
    caption: 'Every data centre’s window is closed.',
    action: { label: 'Restart them', run },
  };
}
