/** What a user or a script does to a live ring: requests, faults, joins and leaves. */

import type { Timers } from '../../../shared/host/clock';
import { checkKey } from '../../../shared/key';
import type { Sides } from '../../../shared/links/partition';
import { NoResponse } from '../../../shared/observer/calls';
import { FAULT_MS, FAULT_MS_MAX } from '../../../shared/observer/fault-time';
import type { TimedPartition } from '../../../shared/observer/ring-faults';
import { listed } from '../../../shared/prose.ts';
import { abandonedText } from '../../../shared/removal-text';
import type { Command } from '../../engine/actions';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import type { Reports } from '../../engine/peer/reports';
import type { OpKind, OpView } from '../../engine/types';
import type { LiveFaultVerb } from '../../state/faults';
import { listOf } from '../../state/name-lists';
import { count } from '../../state/text';
import { zoneForNewNode } from '../hosting/joining';
import type { Windows } from '../hosting/windows';
import { type Member, partitionOf, restartsAt, strandedOf } from '../observing/members';
import type { ObservedRing } from '../observing/observed-ring';
import { type Client, PAGE_CLIENT, type Request } from './client';
import type { HeldRequest } from './held-request';

interface Target extends ObservedRing {
  readonly client: Client;
  readonly local: LocalNodes | null;
  readonly windows: Windows | null;
  readonly ownName: string;
  readonly held?: HeldRequest | undefined;
}

type Verb = OpKind | LiveFaultVerb | 'heal' | 'join' | 'leave';
/** A script may omit any field. */
type Form<V extends Verb> = Partial<NonNullable<Command[V]>> & { force?: unknown };
type Handlers = { [V in Verb]: (form: Form<V>, client: string) => string | Promise<void> };

/** How long a kill or a network partition with a time limit lasts, for people. */
export const FAULT_TIME = count(FAULT_MS / 60_000, 'minute');
/** A page adds no node to a ring of this size. */
export const NODES_MAX = 102;
const RING_IS_FULL = `The page adds nodes only up to ${NODES_MAX}.`;

const REQUEST_TIMEOUT_MS = 15_000;
/** A node waits up to five seconds for the replicas, and ten for other removals. */
const REMOVAL_TIMEOUT_MS = 20_000;

const sentence = (text: string): string => `${text.replace(/\.$/, '')}.`;

function isTrue(field: string, value: unknown): boolean {
  if (typeof value === 'boolean') return value;
  throw new Error(`${field}: found ${JSON.stringify(value)}, allowed true or false`);
}

export type Unrouted = Omit<Request, 'via'> & { via?: string };

/** The node validates the fields. */
export function requestFrom(kind: OpKind, form: Form<OpKind>, client: string): Unrouted {
  const { key, value, context, via } = form as Request;
  const metadata = kind === 'put' ? ((form as Request).metadata ?? undefined) : undefined;
  return { kind, key, value, metadata, context, via, client };
}

/** The ring has refused a removal, which only force can overrule. */
export class RemovalRefused extends Error {}

export class Commands {
  /** The nodes whose removal the ring has yet to accept or refuse. */
  readonly removing = new Set<string>();
  readonly #ring: Target;
  /** The zones of the nodes that are being started, and have no name yet. */
  readonly #adding: string[] = [];

  constructor(ring: Target) {
    this.#ring = ring;
  }

  readonly #handlers: Handlers = {
    put: (form, client) => this.#send('put', form, client),
    get: (form, client) => this.#send('get', form, client),
    delete: (form, client) => this.#send('delete', form, client),
    crash: ({ node = '', disk }) => this.fault(node, disk === 'lose' ? 'lose-disk' : 'kill'),
    restart: ({ node = '' }) => this.restart(node),
    cut: ({ from = [], to = [] }) => this.partition(from, to),
    reconnect: ({ nodes }) => this.reconnect(nodes),
    heal: () => this.heal(),
    join: ({ zone }) => this.addNode(zone ?? undefined),
    leave: ({ node = '', force = false }) => this.remove(node, isTrue('force', force)),
  };

  /** Runs a scenario command. Returns the name of a request, without waiting for it. */
  async run(command: Command, client = PAGE_CLIENT): Promise<string> {
    const [verb = 'nothing'] = Object.keys(command);
    if (!Object.hasOwn(this.#handlers, verb)) {
      const allowed = listed(Object.keys(this.#handlers));
      throw new Error(`command: found ${verb}, allowed ${allowed} in a live ring`);
    }
    const handle = <V extends Verb>(it: V) =>
      this.#handlers[it]((command[it] ?? {}) as Form<V>, client);
    return (await handle(verb as Verb)) ?? '';
  }

  #send(kind: OpKind, form: Form<OpKind>, client: string): string {
    return this.request(requestFrom(kind, form, client)).op.id;
  }

  /**
   * Sends a request to `via` if the page has a link to it, and otherwise to any running node. A held
   * request brings the `clock` for its timeout. Any other ends a hold first.
   */
  request(request: Unrouted, clock?: Timers): { op: OpView; done: Promise<void> } {
    const ring = this.#ring;
    checkKey(request.key ?? '');
    const named = request.via ? this.#member(request.via) : undefined;
    const node = named && this.#reports.isLinked(named.id) ? named : this.#anyNode();
    const { op, done } = ring.client.send({ ...request, via: node.name }, async (sent) => {
      if (this.#deletesNothing(request)) return { outcome: 'ok', versions: [] };
      if (!clock && ring.held) await ring.held.end('request');
      return this.#reports.call(node.id, 'request', sent, REQUEST_TIMEOUT_MS, clock);
    });
    ring.update();
    return { op, done: done.then(() => ring.update()) };
  }

  /** Only a timestamp lets a tombstone supersede a version that the delete's read has not seen. */
  #deletesNothing({ kind, context }: Unrouted): boolean {
    const isLastWriteWins = this.#reports.view?.settings.versioning === 'last-write-wins';
    return kind === 'delete' && !isLastWriteWins && this.#ring.client.foundNothing(context);
  }

  async fault(name: string, kind: 'kill' | 'lose-disk' | 'restart'): Promise<void> {
    const member = this.#member(name);
    if (kind === 'lose-disk' && this.canAdopt(member)) {
      await this.#local.erase(name);
      this.#ring.ui.say(
        `${name} has lost its disk. Restart it to refill it from the other replicas.`,
      );
      return;
    }
    const { faults } = this.#reports;
    await this.#whileHeld(kind === 'restart' ? undefined : name, () =>
      this.#inject(kind === 'restart' ? kind : 'kill', [member], (id) =>
        kind === 'restart' ? faults.restart(id) : faults.kill(id, kind, faults.endOfNew([id])),
      ),
    );
  }

  /** Whether a fault of these members would end by itself. */
  hasTimeLimit(members: readonly Member[]): boolean {
    const reporting = members.filter(({ observed }) => observed?.report);
    return this.#reports.faults.endOfNew(reporting.map(({ id }) => id)) < Infinity;
  }

  /** Keeps a killed node down for longer. */
  async extendKill(name: string): Promise<void> {
    const member = this.#member(name);
    const endsAt = restartsAt(member) + FAULT_MS;
    await this.#inject('extension', [member], (id) =>
      this.#reports.faults.kill(id, 'kill', endsAt),
    );
  }

  /** Restarts a killed node, even a removed one, or starts one here whose tab was closed. */
  async restart(name: string): Promise<void> {
    const { nodes, faults } = this.#reports;
    const killed = [...nodes.values()].find(({ report }) => report?.killed && report.name === name);
    if (killed && !this.#ring.member(name))
      return this.#inject('restart', [{ id: killed.id, name }], (id) => faults.restart(id));
    if (!this.canAdopt(this.#member(name))) return this.fault(name, 'restart');
    await this.adopt([name]);
  }

  /** Like `restart`. The nodes that have to start here do so together. */
  async restartAll(names: readonly string[]): Promise<void> {
    const closed = this.#ring.members.flatMap((one) => (this.canAdopt(one) ? one.name : []));
    const stored = [...closed, ...this.#local.failed];
    const adopted = names.filter((name) => stored.includes(name));
    const others = names.filter((name) => !adopted.includes(name));
    await Promise.all([adopted[0] && this.adopt(adopted), ...others.map((it) => this.restart(it))]);
  }

  /** Starts these nodes here, from a closed tab's journals. A closed data centre returns whole. */
  async adopt(names: readonly string[]): Promise<void> {
    await this.#ring.held?.end('adoption');
    const [{ windows }, { storedZones }] = [this.#ring, this.#local];
    const zones = new Set(names.flatMap((name) => storedZones.get(name) ?? []));
    await Promise.all(
      [...zones].map((zone) => windows?.of(zone) === 'closed' && windows.recall(zone)),
    );
    await this.#local.adopt(names.filter((name) => !this.#local.names.includes(name)));
    const held = await Promise.all(names.map((name) => this.#local.isHeld(name)));
    const other = names.find((name, i) => held[i] && !this.#local.names.includes(name));
    if (other) throw new Error(`${other} belongs to a tab that does not respond.`);
  }

  /** Whether the node does not report, and this browser has its journal. */
  canAdopt({ name, state, absence }: Member): boolean {
    const isGone = absence ? absence === 'closed' : state === 'unknown';
    return isGone && this.#local.isStored(name) && !this.#local.names.includes(name);
  }

  /**
   * It takes effect everywhere or nowhere: if one node refuses, the others are healed again. If the
   * two sides include every member, a node that joins later is on the second side.
   */
  async partition(one: readonly string[], other: readonly string[]): Promise<void> {
    const [left = [], right = []] = [one, other].map((side) => side.map((n) => this.#member(n)));
    const sides = [left, right].map((side) => side.map(({ id }) => id)) as Sides;
    const isTotal = this.#ring.members.every(({ id }) => sides.flat().includes(id));
    const reporting = [...left, ...right].filter(({ observed }) => observed?.report);
    const { faults } = this.#reports;
    const endsAt = faults.endOfNew(reporting.map(({ id }) => id));
    const [isolated] = [one, other].find(({ length }) => length === 1) ?? [];
    try {
      await this.#whileHeld(isolated, () => {
        faults.setPartition({ sides, isTotal, endsAt });
        return this.#inject('partition', reporting, (id) => faults.update(id));
      });
    } catch (error) {
      await this.heal().catch(() => undefined);
      throw error;
    }
  }

  /** Keeps the network partitioned for longer. */
  async extendPartition(): Promise<void> {
    const partition = partitionOf(this.#ring.members);
    if (!partition) return;
    const left = Math.min(partition.endsAt - performance.now() + FAULT_MS, FAULT_MS_MAX);
    await this.#replacePartition('extension', { ...partition, endsAt: performance.now() + left });
  }

  /** Returns whether exactly these nodes are one side of the partition. */
  isOneSide(names: readonly string[]): boolean {
    const ids = names.map((name) => this.#member(name).id);
    const sides = partitionOf(this.#ring.members)?.sides ?? [];
    return sides.some((side) => side.length === ids.length && side.every((id) => ids.includes(id)));
  }

  /** A live ring has one partition at a time. With `names`, it ends only if they are one side. */
  async reconnect(names?: readonly string[] | null): Promise<void> {
    if (!names || this.isOneSide(names)) await this.heal();
  }

  heal(): Promise<void> {
    return this.#whileHeld(undefined, () => this.#replacePartition('heal', null));
  }

  #replacePartition(subject: string, partition: TimedPartition | null): Promise<void> {
    const { faults } = this.#reports;
    const partitioned = this.#ring.members.filter(({ observed }) => observed?.report?.partition);
    faults.setPartition(partition);
    return this.#inject(subject, partitioned, (id) => faults.update(id));
  }

  /** Whether a node of this tab is starting, or has not been admitted yet. */
  get isAdding(): boolean {
    const { reports, members } = this.#ring;
    const isJoining = (name: string) => {
      const { id = -1 } = this.#local.supervisor(name)?.started ?? {};
      const { report, isSilent } = reports?.nodes.get(id) ?? {};
      if (report?.node?.membership === 'joining') return true;
      // The report that shows a new node as a member is on its way.
      const isNew = reports?.view?.used_names.includes(name) === false;
      return isNew && id >= 0 && !isSilent && !report?.killed;
    };
    const outsiders = this.#local.names.filter((name) => !members.some((m) => m.name === name));
    return this.#adding.length > 0 || outsiders.some(isJoining);
  }

  /** How many more nodes the page would add. */
  get room(): number {
    const names = [...this.#ring.members.map(({ name }) => name), ...this.#local.names];
    return NODES_MAX - new Set(names).size - this.#adding.length;
  }

  /**
   * Starts a worker in this tab, which joins through one running member. In a ring with zones, it
   * joins the `given` one, or else the smallest.
   */
  async addNode(given?: string): Promise<void> {
    if (this.room < 1) throw new Error(RING_IS_FULL);
    const { ring, settings: config, used_names: taken = [] } = this.#reports.view ?? {};
    // During a total partition a new node is on the second side, so its seed must be too.
    const seed = this.#anyNode(partitionOf(this.#ring.members)?.sides[1]).id;
    const seedAddress = ring?.nodes.find(({ id }) => id === seed)?.address;
    const usual = zoneForNewNode(this.#ring.members, this.#local, this.#adding);
    // A script's zone has always been ignored in a ring without zones.
    const zone = usual && (given || usual);
    this.#adding.push(zone ?? '');
    await this.#ring.held?.end('join');
    await this.#local.add(taken, { seed, seedAddress, config, zone }).finally(() => {
      this.#adding.splice(this.#adding.indexOf(zone ?? ''), 1);
    });
  }

  /** Adds a node to each of these zones, or none if the ring has no room for all. */
  async addNodes(zones: readonly (string | undefined)[]): Promise<void> {
    if (zones.length > Math.max(0, this.room)) throw new Error(RING_IS_FULL);
    await Promise.all(zones.map((zone) => this.addNode(zone)));
  }

  /** Removes a member for good. One that is running transfers its data first (§4.8.1). */
  async remove(name: string, isForced = false): Promise<void> {
    await this.#ring.held?.end('removal');
    const leaving = strandedOf(this.#ring.members)?.nodes.find((one) => one.name === name);
    const member = leaving ?? this.#member(name);
    const isReachable =
      this.#ring.member(name)?.state === 'up' && this.#reports.isLinked(member.id);
    const { id } = isReachable ? member : this.#anyNode();
    // A tab can always take its own node out, as it could by closing. That gives up no partition.
    const isOwn = isReachable && name === this.#ring.ownName;
    const removal = { node: member.id, isForced: isForced || isOwn };
    const refuse = (error: Error): never => {
      const Failure = error instanceof NoResponse || removal.isForced ? Error : RemovalRefused;
      throw new Failure(sentence(`The removal of ${name} failed: ${error.message}`));
    };
    this.removing.add(name);
    this.#ring.ui.changed();
    try {
      const abandoned = await this.#reports
        .call(id, 'remove', removal, REMOVAL_TIMEOUT_MS)
        .catch(refuse);
      if (abandoned) this.#ring.ui.say(`The ${abandonedText(abandoned)}.`);
      // Until the next report, the node would still seem to be a member.
      await this.#reports.refresh();
    } finally {
      this.removing.delete(name);
      this.#ring.update();
    }
  }

  /** `node` is the one that the fault hits, if there is just one. */
  #whileHeld(node: string | undefined, fault: () => Promise<void>): Promise<void> {
    return this.#ring.held?.inject(node, fault) ?? fault();
  }

  /** Sends a fault to each member. `subject` names it in the error if any of them fails. */
  async #inject(
    subject: string,
    members: readonly Pick<Member, 'id' | 'name'>[],
    send: (node: number) => Promise<unknown>,
  ): Promise<void> {
    const results = await Promise.allSettled(members.map(({ id }) => send(id)));
    await this.#reports.refresh();
    this.#ring.update();
    const failed = members.flatMap(({ name }, i) =>
      results[i]?.status === 'rejected' ? name : [],
    );
    const reason = results.find((result) => result.status === 'rejected')?.reason as Error;
    if (!reason) return;
    if (reason instanceof NoResponse) {
      throw new Error(`${listOf(failed)} did not respond. The ${subject} may still take effect.`);
    }
    throw new Error(sentence(`The ${subject} failed at ${listOf(failed)}: ${reason.message}`));
  }

  #member(name: string): Member {
    const member = this.#ring.member(name);
    if (member) return member;
    const names = this.#ring.members.map((one) => one.name).join(', ');
    throw new Error(`node: found ${name || 'nothing'}, allowed ${names}`);
  }

  /** Prefers a node of `side`, then this tab's own, which also answers before it is a member. */
  #anyNode(side: readonly number[] = []): Pick<Member, 'id' | 'name'> {
    const { members, ownName } = this.#ring;
    const preferred = members.find(({ id, state }) => state === 'up' && side.includes(id));
    if (preferred) return preferred;
    const own = this.#local.supervisor(ownName)?.started;
    if (own && this.#ring.member(ownName)?.state !== 'killed') return { id: own.id, name: ownName };
    const running = members.find(({ id, state }) => state === 'up' && this.#reports.isLinked(id));
    if (members.length === 0) throw new Error('Nothing was sent, because there was no ring yet.');
    if (members.every(({ state }) => state === 'unknown'))
      throw new Error('Nothing was sent, because the page has no connection to any node.');
    if (!running) throw new Error('No node is running. Restart one first.');
    return running;
  }

  get #reports(): Reports {
    if (!this.#ring.reports) throw new Error('The ring has not started yet.');
    return this.#ring.reports;
  }

  get #local(): LocalNodes {
    if (!this.#ring.local) throw new Error('The ring has not started yet.');
    return this.#ring.local;
  }
}
