// Checks that no node takes a zone's last replica early when it passes a replica on. The nodes say
// what they knew and did; zones come from the machines.

import { Peer } from '../../www/pkg/dynamo_peer.js';

/** Views merge place by place: the higher version wins, and then the higher node. */
const isNewer = (one, other) =>
  (one.version - other.version || (one.node ?? -1) - (other.node ?? -1)) > 0;
const merged = (some, others) =>
  some.map((one, at) => (isNewer(others[at], one) ? others[at] : one));
const nodesIn = (places) => places.flatMap(({ node }) => node ?? []);

export class Passes {
  /** The passes of each partition since a disk was last lost, which may undo some. */
  #history = new Map();
  #diskLostAt = -1;

  constructor(world, oracle) {
    Object.assign(this, { world, oracle });
  }

  globals() {
    if (!this.world.zones) return [];
    const [passes, { pump }] = [this, Peer.prototype];
    function checked() {
      for (const pass of this.takePasses()) passes.#check({ ...pass, giver: this.node() });
      return pump.call(this);
    }
    return [[Peer.prototype, 'pump', checked]];
  }

  #machine(id) {
    return this.world.everyMachine.find((one) => one.id === id);
  }

  #spread(ids) {
    return new Set(ids.map((id) => this.#machine(id).zone)).size;
  }

  #fail({ giver, before, after, targets }, what) {
    const named = (ids) =>
      ids.map((id) => this.#machine(id)).map((it) => `${it.name} (${it.zone})`);
    const move = `${named(nodesIn(before))} to ${named(nodesIn(after))}`;
    this.world.scheduler.fail(`${named([giver])} changed ${move}, for ${named(targets)}: ${what}`);
  }

  #check(pass) {
    const { before, after, targets, lost } = pass;
    this.oracle.count('pass of a replica');
    for (const ignored of [[], lost.filter((id) => !targets.includes(id))]) {
      const spread = (places) =>
        this.#spread(nodesIn(places).filter((id) => !ignored.includes(id)));
      const bound = Math.min(spread(before), this.#spread(targets));
      if (spread(after) < bound) this.#fail(pass, `fewer than ${bound} zones remain in its view`);
    }
    if (this.#diskLostAt !== this.oracle.diskLostAt) this.#history.clear();
    this.#diskLostAt = this.oracle.diskLostAt;
    const earlier = this.#history.get(pass.partition) ?? [];
    this.#history.set(pass.partition, [...earlier, pass]);
    const isUnknown = (other) =>
      other.after.some((one, at) => isNewer(one, other.before[at]) && isNewer(one, before[at]));
    // A giver that does not know its own pass has crashed before it was durable.
    const unknown = earlier.filter((other) => other.giver !== pass.giver && isUnknown(other));
    if (unknown.length > 0) this.#checkTogether(pass, unknown);
  }

  /** Checks the outcome of a pass together with those that its giver had not heard of. */
  #checkTogether(pass, unknown) {
    const all = [pass, ...unknown];
    const spreads = all.flatMap((one) => [nodesIn(one.before), one.targets]);
    const bound = Math.min(...spreads.map((ids) => this.#spread(ids)));
    const spread = this.#spread(nodesIn(all.map(({ after }) => after).reduce(merged)));
    const agree = unknown.every(({ targets }) => `${targets}` === `${pass.targets}`);
    const kind = `concurrent pass under ${agree ? 'the same' : 'other'} tokens`;
    this.oracle.count(kind);
    if (spread >= bound) return;
    if (agree) for (const one of all) this.#fail(one, `concurrent passes leave ${spread} zones`);
    this.oracle.count(
      `${kind} that leaves ${spread === 1 ? 'one zone' : 'too few of several zones'}`,
    );
  }
}
