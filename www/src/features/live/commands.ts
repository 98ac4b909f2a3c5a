/** What a user or a script does to a live ring: requests, faults, joins and leaves. */

import type { Fault, Sides } from '../../../shared/observer/protocol';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import type { Reports } from '../../engine/peer/reports';
import type { OpKind, OpView } from '../../engine/types';
import type { Request } from './client';
import { listOf, type Member } from './members';
import type { LiveRing } from './ring';

/** A page adds no node to a ring of this size. */
export const NODES_MAX = 24;
/** The client name of a script and of the request form. */
export const PAGE_CLIENT = 'Browser';

const FAULT_TIMEOUT_MS = 8_000;
const REQUEST_TIMEOUT_MS = 15_000;

const sentence = (text: string): string => `${text.replace(/\.$/, '')}.`;

export class Commands {
  readonly #ring: LiveRing;
  /** Nodes that are being started, and have no name yet. */
  #adding = 0;

  constructor(ring: LiveRing) {
    this.#ring = ring;
  }

  /** Runs a scenario command. Returns the name of a request, without waiting for it. */
  async run(entry: object, client = PAGE_CLIENT): Promise<string> {
    const [[verb, form] = ['nothing', {}]] = Object.entries(entry);
    const { node = '', disk, from = [], to = [] } = form ?? {};
    if (verb === 'put' || verb === 'get' || verb === 'delete') {
      const { key, value, context, via } = form ?? {};
      return this.request({ kind: verb as OpKind, key, value, context, via, client }).op.id;
    }
    if (verb === 'crash') await this.fault(node, disk === 'lose' ? 'lose-disk' : 'kill');
    else if (verb === 'restart') await this.restart(node);
    else if (verb === 'cut') await this.partition(from, to);
    else if (verb === 'heal') await this.heal();
    else if (verb === 'join') await this.addNode();
    else if (verb === 'leave') await this.remove(node);
    else {
      const allowed = 'put, get, delete, crash, restart, cut, heal, join and leave';
      throw new Error(`command: found ${verb}, allowed ${allowed} in a live ring`);
    }
    return '';
  }

  /** Sends a request to `via` if the page has a link to it, and otherwise to any running node. */
  request(request: Omit<Request, 'via'> & { via?: string }): { op: OpView; done: Promise<void> } {
    const ring = this.#ring;
    const named = request.via ? this.#member(request.via) : undefined;
    const node = named && this.#reports.isLinked(named.id) ? named : this.#anyNode();
    const { op, done } = ring.client.send({ ...request, via: node.name }, (sent) =>
      this.#reports.call(node.id, 'request', sent, REQUEST_TIMEOUT_MS),
    );
    ring.ui.changed();
    return { op, done: done.then(() => ring.ui.changed()) };
  }

  async fault(name: string, kind: 'kill' | 'lose-disk' | 'restart'): Promise<void> {
    await this.#inject([this.#member(name)], { kind });
  }

  /** Restarts a killed node, or starts one here whose tab was closed. */
  async restart(name: string): Promise<void> {
    if (!this.canAdopt(this.#member(name))) return this.fault(name, 'restart');
    await this.adopt([name]);
  }

  /** Starts these nodes here, from the journals that a closed tab has left. */
  async adopt(names: readonly string[]): Promise<void> {
    await this.#local.adopt(names);
    const held = await Promise.all(names.map((name) => this.#local.isHeld(name)));
    const other = names.find((name, i) => held[i] && !this.#local.names.includes(name));
    if (other) throw new Error(`${other} belongs to a tab that does not respond.`);
  }

  /** Whether the node does not report, and this browser has its journal. */
  canAdopt({ name, state }: Member): boolean {
    const { names, journals } = this.#local;
    return state === 'unknown' && journals.includes(name) && !names.includes(name);
  }

  /** It takes effect everywhere or nowhere: if one node refuses, the others are healed again. */
  async partition(one: readonly string[], other: readonly string[]): Promise<void> {
    const [left = [], right = []] = [one, other].map((side) => side.map((n) => this.#member(n)));
    const sides = [left, right].map((side) => side.map(({ id }) => id)) as Sides;
    const reporting = [...left, ...right].filter(({ state }) => state !== 'unknown');
    await this.#inject(reporting, { kind: 'partition', sides }).catch(async (error: Error) => {
      await this.heal().catch(() => undefined);
      throw error;
    });
  }

  async heal(): Promise<void> {
    const partitioned = this.#ring.members.filter(({ observed }) => observed?.report?.partition);
    await this.#inject(partitioned, { kind: 'heal' });
  }

  /** Whether a node of this tab is starting, or has not been admitted yet. */
  get isAdding(): boolean {
    const { reports, members } = this.#ring;
    const isJoining = (name: string) => {
      const { id = -1 } = this.#local.supervisor(name)?.started ?? {};
      return reports?.nodes.get(id)?.report?.node?.membership === 'joining';
    };
    const outsiders = this.#local.names.filter((name) => !members.some((m) => m.name === name));
    return this.#adding > 0 || outsiders.some(isJoining);
  }

  get isFull(): boolean {
    const names = [...this.#ring.members.map(({ name }) => name), ...this.#local.names];
    return new Set(names).size + this.#adding >= NODES_MAX;
  }

  /** Starts a worker in this tab, which joins through one running member. */
  async addNode(): Promise<void> {
    if (this.isFull) throw new Error(`The page adds nodes only up to ${NODES_MAX}.`);
    const { ring, used_names: taken = [] } = this.#reports.view ?? {};
    const config = ring && { n: ring.n, r: ring.r, w: ring.w };
    const seed = this.#anyNode().id;
    this.#adding += 1;
    await this.#local.add(taken, { seed, config }).finally(() => {
      this.#adding -= 1;
    });
  }

  /** Removes a member for good. One that is running transfers its data first (§4.8.1). */
  async remove(name: string): Promise<void> {
    const { members, ownName } = this.#ring;
    const member = this.#member(name);
    if (members.length === 1) throw new Error(`${name} is the last member of the ring.`);
    const isReachable = member.state === 'up' && this.#reports.isLinked(member.id);
    const { id } = isReachable ? member : this.#anyNode();
    // A tab can always take its own node out, as it could by closing.
    const removal = { node: member.id, isForced: name === ownName };
    await this.#reports.call(id, 'remove', removal, REQUEST_TIMEOUT_MS).catch((error: Error) => {
      throw new Error(sentence(`The removal of ${name} failed: ${error.message}`));
    });
  }

  async #inject(members: readonly Member[], fault: Fault): Promise<void> {
    const call = ({ id }: Member) => this.#reports.call(id, 'fault', fault, FAULT_TIMEOUT_MS);
    const results = await Promise.allSettled(members.map(call));
    await this.#reports.refresh();
    this.#ring.update();
    const failed = members.filter((_, i) => results[i]?.status === 'rejected');
    const reason = results.find((result) => result.status === 'rejected')?.reason as Error;
    if (!reason) return;
    const subject = fault.kind === 'lose-disk' ? 'kill' : fault.kind;
    throw new Error(sentence(`The ${subject} failed at ${listOf(failed)}: ${reason.message}`));
  }

  #member(name: string): Member {
    const member = this.#ring.member(name);
    if (member) return member;
    const names = this.#ring.members.map((one) => one.name).join(', ');
    throw new Error(`node: found ${name || 'nothing'}, allowed ${names}`);
  }

  /** Prefers this tab's own node, which also answers while it is not a member yet. */
  #anyNode(): Pick<Member, 'id' | 'name'> {
    const { members, ownName } = this.#ring;
    const own = this.#local.supervisor(ownName)?.started;
    if (own && this.#ring.member(ownName)?.state !== 'killed') return { id: own.id, name: ownName };
    const running = members.find(({ id, state }) => state === 'up' && this.#reports.isLinked(id));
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
