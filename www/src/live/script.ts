/** The state of a live ring, as the scripting API returns it. */

import type { WorldNode, WorldState } from '../engine/types';
import type { Member } from './observing/members';
import type { LiveRing } from './ring';

/** A node of this tab is described in full. Of another, only the keys in the picture are known. */
export async function stateOf(ring: LiveRing): Promise<WorldState> {
  const { local, members, client, reports } = ring;
  const nodes = Object.fromEntries(members.map((member) => [member.name, reported(ring, member)]));
  const describe = async (name: string) => {
    const own = await local?.supervisor(name)?.state();
    if (!own || !reports) return;
    const hints = own.hints.map(({ key, ...hint }) => ({
      ...hint,
      key: typeof key === 'string' ? key : key.base64,
      versions: reports.actors.inVersions(hint.versions),
    }));
    const keys = Object.entries(own.keys).map(([key, versions]) => [
      key,
      reports.actors.inVersions(versions),
    ]);
    nodes[name] = { ...own, keys: Object.fromEntries(keys), hints, state: 'up' };
  };
  await Promise.all((local?.names ?? []).map(describe));
  const ops = client.requests.map(({ id, outcome, key, versions }) => [
    id,
    { outcome, key, versions },
  ]);
  const nothing = { digest: '', events: 0, counters: {}, invariants: [], expects: [] };
  return { ...nothing, now_ms: performance.now(), nodes, ops: Object.fromEntries(ops) };
}

function reported({ members, reports }: LiveRing, member: Member): WorldNode {
  const nameOf = (id: number) => members.find((one) => one.id === id)?.name ?? '';
  const { named = [], view, report } = member.observed ?? {};
  const keys = member.state === 'up' ? named.map(({ key }) => key).sort() : [];
  const copies = keys.flatMap((key) => {
    const stored = reports?.observer.copies(key, Uint32Array.of(member.id), Float64Array.of());
    return stored?.copies.map((copy) => ({ ...copy, key })) ?? [];
  });
  const replicas = copies.filter(({ hint_for }) => hint_for === null);
  const { nodes = [], owners = [] } = reports?.view?.ring ?? {};
  return {
    state: { up: 'up', killed: 'crashed', unknown: 'unknown' }[member.state] as WorldNode['state'],
    keys: Object.fromEntries(replicas.map(({ key, versions }) => [key, versions])),
    hints: copies.flatMap(({ hint_for, key }) =>
      hint_for === null ? [] : { for: nameOf(hint_for), key },
    ),
    members: view?.ring.nodes.map(({ name }) => name) ?? [],
    suspects: report?.node?.suspects.map(nameOf) ?? [],
    partitions: owners.filter((owner) => nodes[owner ?? -1]?.id === member.id).length,
  };
}
