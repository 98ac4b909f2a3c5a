// The page's model of a run, fed by the engine as the page's worker feeds it.

import { hasLeft } from '../../www/src/engine/members';
import { answer, nothing } from '../../www/src/engine/world';
import { CART } from '../../www/src/state/content/scenarios';
import { RunStore } from '../../www/src/state/run-store';

export class Simulation {
  run = new RunStore();
  #world = nothing();

  async ask(call, args) {
    const reply = await answer({ id: 0, call, args }, this.#world);
    if (!('value' in reply)) throw new Error(JSON.stringify(reply));
    return reply.value;
  }

  async move(call, args) {
    const { run } = this;
    run.takeFrame(await this.ask(call, args));
    const ask = { key: CART, spots: [CART], node: -1, marksFrom: run.marksFrom, questions: {} };
    run.takeSnapshot(await this.ask('snapshot', ask));
  }

  pass(ms) {
    return this.move('seek', { ms: this.run.snap.now + ms });
  }

  free() {
    this.#world.sim.free();
  }
}

const descends = (a, b) => Object.entries(b).every(([actor, count]) => count <= (a[actor] ?? 0));

/** Reads the nodes' stores from the engine, and finds the newest versions by their clocks. */
export function truthOf({ state, ring, key, ops }, versioning) {
  const isDotted = versioning === 'dotted';
  const isOn =
    (name, owner) =>
    ({ node, hint_for }) =>
      ring.nodes[node].name === name && ring.nodes[hint_for]?.name === owner;
  const copiesOf = ([name, { keys, hints }]) => [
    ...(Object.hasOwn(keys, key.key) ? [{ versions: keys[key.key] }] : []),
    ...hints
      .filter((hint) => hint.key === key.key)
      .map((hint) => ({
        hintFor: hint.for,
        versions: key.holders.find(isOn(name, hint.for))?.versions ?? [],
      })),
  ];
  const all = Object.entries(state.nodes)
    .flatMap(copiesOf)
    .flatMap(({ versions }) => versions);
  const judged = ({ clock, value }) => ({
    id: JSON.stringify([Object.entries(clock).sort(), value]),
    value,
    // Dotted clocks have gaps that the engine does not report, so it must judge those itself.
    isNewest: isDotted
      ? key.alive.some(
          (one) => one.value === value && descends(one.clock, clock) && descends(clock, one.clock),
        )
      : !all.some((other) => descends(other.clock, clock) && !descends(clock, other.clock)),
  });
  const nodes = Object.entries(state.nodes).map(([name, node]) => {
    const copies = copiesOf([name, node]).map((copy) => ({
      ...copy,
      versions: copy.versions.map(judged),
    }));
    const { suspects = [] } = node;
    return [name, { state: node.state === 'crashed' ? 'down' : node.state, copies, suspects }];
  });
  const index = (name) => ring.nodes.findIndex((one) => one.name === name);
  const separates = (a, b) =>
    ring.cuts.some(({ from, to }) => from.includes(index(a)) && to.includes(index(b)));
  return {
    ...ring,
    key: key.key,
    nodes: Object.fromEntries(nodes),
    replicas: key.walk
      .filter(({ place }) => place <= ring.n)
      .map(({ node }) => ring.nodes[node].name),
    sides: ring.cuts?.length > 0 && { separates },
    requests: ops,
    versioning,
    members: ring.nodes.flatMap(({ name }) => (hasLeft(ring, name) ? [] : name)),
    hasHadHint: state.counters.hints_delivered > 0,
  };
}
