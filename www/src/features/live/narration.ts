/** Chooses the live ring's one sentence and its main button, from what the picture shows. */

import type { Snapshot } from '../../engine/protocol';
import type { OpView } from '../../engine/types';
import { CART } from '../../state/content/scenarios';
import { type Action, addItem, stepOf, workInProgress } from '../../state/first-minute';
import { count, duration, valueText } from '../../state/text';
import { focusOf } from '../../ui/ring/focus';
import type { Commands } from './commands';
import { type Host, listOf, type Member, partitionOf } from './members';
import { UNNAMED_CLIENT } from './picture';
import type { LiveRing } from './ring';

export interface Narration {
  caption: string;
  /** Absent while there is nothing to do but wait. */
  action?: { label: string; run(): Promise<unknown> };
}

/** The client of the main button. */
const ANN = 'Ann';
/** The first minute ends by adding a node to a ring of at most this size. */
const SMALL = 6;
/** A request is reported within this time after its response, or never. */
const REPORTED_MS = 2_000;

const KILLED: Record<Host, (name: string) => string> = {
  'this tab': (name) => `${name}’s worker was terminated.`,
  'other tab': (name) => `${name}’s worker was terminated.`,
  'other browser': (name) => `${name}’s worker was terminated.`,
  process: (name) => `${name}’s process has discarded its memory and links.`,
  'durable-object': (name) => `${name}’s Durable Object has discarded its memory and links.`,
};

export function narrate(ring: LiveRing, commands: Commands): Narration {
  const { snap } = ring.run;
  const unresponsive = ring.otherTabs?.caption;
  const isAnyUp = ring.members.some(({ state }) => state === 'up');
  if (unresponsive && !isAnyUp) return { caption: unresponsive };
  if (!snap || !ring.isSettled) return { caption: waiting(ring) };
  const story = new Story(ring, commands, snap);
  return story.closedTab() ?? story.forming() ?? story.otherKey() ?? story.work() ?? story.cart();
}

function waiting({ visit, link, reports, ownName }: LiveRing): string {
  const [refusal] = reports?.refusals ?? [];
  if (refusal) return `The node at ${refusal[0]} refused this page: ${refusal[1]}.`;
  if (visit.kind === 'own') return 'Starting the nodes…';
  if (link?.via && !visit.isClass) return `Connecting to ${link.via}…`;
  if (ownName) return `This tab is node ${ownName}. It is waiting for a member to add it.`;
  return 'Looking for the ring’s nodes. Without a server, they must run in this browser.';
}

/** Describes a request that has been shown to its end. */
export function describe(op: OpView): string {
  const { client = '', kind, key, via, outcome, need, error, latency_ms = 0 } = op;
  const who = client === UNNAMED_CLIENT ? 'An HTTP client' : client;
  const what = `${who}’s ${{ put: 'write', get: 'read', delete: 'delete' }[kind]} of ${key}`;
  const quorum = `${kind === 'get' ? 'R' : 'W'} = ${need}`;
  if (outcome === 'pending') return `${what} reached ${via}, which waits for ${quorum} replicas.`;
  if (outcome !== 'ok') return `${what} failed: ${error?.replace(/\.$/, '')}.`;
  const nodes = op.answers.slice(0, need).map(({ node }) => ({ name: node }));
  const how = `${listOf(nodes)} ${kind === 'get' ? 'responded' : 'acknowledged it'} (${quorum})`;
  return `${what} took ${duration(latency_ms)}${need ? `: ${how}` : ''}.`;
}

class Story {
  /** The snapshot with Ann's own requests, which have whole values and contexts. */
  readonly #anns: Snapshot;

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly snap: Snapshot,
  ) {
    this.#anns = { ...snap, ops: ring.client.requests.filter(({ client }) => client === ANN) };
  }

  /** The ring cannot serve yet, or this tab's node is not in it. */
  forming(): Narration | undefined {
    const { members, ownName, local } = this.ring;
    const { r, w, homes_min = Infinity } = this.snap.ring;
    const need = Math.max(r, w);
    if (local?.names.includes(ownName) && !this.ring.member(ownName)) {
      const { id = -1 } = local.supervisor(ownName)?.started ?? {};
      const isLeaving = this.ring.reports?.nodes.get(id)?.report?.node?.membership === 'leaving';
      const state = isLeaving ? 'transferring its data. Keep this tab open' : 'joining the ring';
      return { caption: `${ownName} is ${state}.` };
    }
    if (members.length < need) {
      const size = `The ring has ${count(members.length, 'node')}`;
      return { caption: `${size}, too few for R = ${r} and W = ${w}.`, action: this.#addNode() };
    }
    if (homes_min >= need) return undefined;
    return { caption: 'The ring is forming: every key will have its replicas in a few seconds.' };
  }

  otherKey(): Narration | undefined {
    const { ring } = this;
    if (ring.key === CART) return undefined;
    const back = async () => {
      if (ring.subject.kind === 'gossip') ring.subject = { kind: 'latest' };
      await ring.show(CART);
    };
    const resting = ring.key
      ? `These are the replicas of ${ring.ui.selection.key}.`
      : 'Every second, each node gossips with one other node, chosen at random.';
    const caption = this.#activity(true) || this.#partition() || resting;
    return { caption, action: this.#heal() ?? { label: 'Show Ann’s cart', run: back } };
  }

  /** Ann's request or a handoff is under way. */
  work(): Narration | undefined {
    const { replay, run } = this.ring;
    const [own] = this.#anns.ops;
    if (own && this.#isYetToBeShown(own)) {
      return { caption: `Ann’s request is on its way to ${own.via}.` };
    }
    const [shown] = this.snap.ops;
    const isShowing = shown?.client === ANN && replay.isBusyWith(shown.id);
    const isHandoffDue = !this.#partition() && this.#hints().some(({ isDue }) => isDue);
    if (!isHandoffDue && !isShowing) return undefined;
    const caption = workInProgress(run) || (shown ? describe(shown) : '');
    // A handoff can take seconds, and other clients' requests go on for ever.
    return caption ? { caption } : undefined;
  }

  /** The response arrives before the nodes' reports do, and the caption must not run ahead. */
  #isYetToBeShown({ outcome, started_ms, latency_ms = 0 }: OpView): boolean {
    const { replay } = this.ring;
    const shownAt = replay.requests.find(({ client }) => client === ANN)?.shownAt ?? 0;
    const isRecent = performance.now() < started_ms + latency_ms + REPORTED_MS;
    const isDue = outcome === 'pending' || (outcome === 'ok' && isRecent);
    return shownAt < started_ms && (isDue || replay.awaitsClient(ANN));
  }

  cart(): Narration {
    const { run, members } = this.ring;
    const mayKill = (name: string) =>
      this.ring.member(name)?.observed?.report?.acceptsFaults ?? false;
    const step = stepOf(run, this.#anns, mayKill);
    const write = this.#mustRead() ? this.#read() : this.#button(addItem(run, this.#anns));
    const replicas = run.spots.get(CART)?.list.flatMap((node) => members[node] ?? []) ?? [];
    const silent = replicas.filter(({ state }) => state === 'unknown');
    const partition = this.#partition();
    if (partition) {
      const hasWritten = (this.snap.ops[0]?.started_ms ?? 0) > this.ring.faultAt;
      return {
        caption: this.#activity(true) || partition,
        action: hasWritten ? this.#heal() : write,
      };
    }
    if (silent[0]) return this.#silence(silent, write);
    const isWrite = step.action && 'put' in step.action.command;
    const mustMerge = (this.snap.key?.alive.length ?? 0) > 1 && this.#hints().length === 0;
    const next = isWrite || mustMerge ? write : step.action && this.#button(step.action);
    const action = next ?? (members.length <= SMALL ? this.#addNode() : write);
    return {
      caption: this.#activity(false) || this.#caption(step.caption, replicas, !!isWrite),
      action,
    };
  }

  #caption(usual: string, replicas: readonly Member[], isWrite: boolean): string {
    const [own] = this.#anns.ops;
    const failedAt = own && own.outcome !== 'ok' ? own.started_ms : 0;
    if (own && failedAt > this.ring.faultAt) return describe(own);
    const [killed, ...others] = replicas.filter(({ state }) => state === 'killed');
    if (isWrite && killed?.host && others.length === 0) {
      const isDiskLost = killed.observed?.report?.killed?.isDiskLost;
      const fault = isDiskLost
        ? `${killed.name} has lost its disk.`
        : KILLED[killed.host](killed.name);
      return `${fault} Can Ann still add to her cart?`;
    }
    const refilling = replicas.filter(({ observed }) => observed?.report?.node?.is_refilling);
    if (refilling.length > 0 && this.ring.faultAt > 0) {
      return `Anti-entropy is refilling ${listOf(refilling)} from the other replicas.`;
    }
    if (killed) return usual;
    if (!this.#mustRead()) return this.#staleness(replicas) || usual;
    const siblings = this.snap.key?.alive.length ?? 0;
    return siblings > 1
      ? `Ann’s cart has ${siblings} concurrent versions. She reads them, then merges them.`
      : 'The replicas store a cart that Ann has not seen. She reads it before she adds to it.';
  }

  #staleness(replicas: readonly Member[]): string {
    const { alive = [], holders = [] } = this.snap.key ?? {};
    const isCurrent = (member: Member) => {
      const node = this.ring.members.indexOf(member);
      const copy = holders.find((one) => one.node === node && one.kind === 'replica');
      return alive.every((version) => copy?.versions.includes(version));
    };
    const stale = replicas.filter((member) => !isCurrent(member));
    if (stale.length === 0 || this.#hints().length > 0) return '';
    return `Ann’s last write has not reached ${listOf(stale)}. Anti-entropy will bring it there.`;
  }

  /** The nodes of a tab that was closed can all be restarted here. */
  closedTab(): Narration | undefined {
    const { commands, ring } = this;
    const closed = ring.members.filter(
      (one) =>
        one.observed?.isSilent && commands.canAdopt(one) && !ring.otherTabs?.awaits(one.name),
    );
    if (closed.length === 0) return undefined;
    const label = `Restart ${closed.length > 3 ? count(closed.length, 'node') : listOf(closed)}`;
    return this.#silence(closed, {
      label,
      run: () => commands.adopt(closed.map(({ name }) => name)),
    });
  }

  #silence(silent: readonly Member[], action: Narration['action']): Narration {
    const subject = silent.length > 1 ? 'do not report, so their' : 'does not report, so its';
    const unknown = `${listOf(silent)} ${subject} state is unknown.`;
    return { caption: this.#activity(false) || this.ring.otherTabs?.caption || unknown, action };
  }

  /** Describes a join, or a request, if that is what the picture shows. */
  #activity(includesAnn: boolean): string {
    const { run, ui, replay } = this.ring;
    if (this.commands.isAdding || replay.awaitsJoin) return 'A new node asks a member to add it.';
    const { op, news } = focusOf(run, ui.selection.key);
    if (op && (includesAnn || op.client !== ANN || op.kind === 'get')) return describe(op);
    if (news?.kind !== 'join') return '';
    const name = run.nodeName(news.about);
    return news.uninformed.length > 0
      ? `${name} has joined and takes its share of the keys. Gossip spreads the news.`
      : `Every running node knows that ${name} has joined.`;
  }

  #partition(): string {
    const { members } = this.ring;
    const [one, other] =
      partitionOf(members)?.sides.map((side) => members.filter(({ id }) => side.includes(id))) ??
      [];
    if (!one || !other) return '';
    const names = (side: Member[]) => (side.length > 4 ? count(side.length, 'node') : listOf(side));
    return `A network partition separates ${names(one)} from ${names(other)}.`;
  }

  #hints(): { isDue: boolean }[] {
    const { nodes } = this.snap.state;
    return Object.values(nodes).flatMap(({ state, hints }) =>
      hints.map((hint) => ({ isDue: state === 'up' && nodes[hint.for]?.state === 'up' })),
    );
  }

  /** Whether the newest stored versions differ from those that Ann has seen. */
  #mustRead(): boolean {
    const values = (versions: OpView['versions'] = []) =>
      JSON.stringify(
        versions
          .filter((one) => !one.deleted)
          .map((one) => valueText(one.value).slice(0, 40))
          .sort(),
      );
    const [own] = this.#anns.ops;
    if (own?.kind === 'get' && own.outcome === 'ok') return false;
    const alive = this.snap.key?.alive ?? [];
    return (
      alive.length > 0 && values(alive) !== values(this.ring.client.latest(CART, ANN)?.versions)
    );
  }

  #read(): Narration['action'] {
    return this.#button({ label: 'Read the cart', command: { get: { key: CART } } });
  }

  #button({ label, command }: Action): Narration['action'] {
    return { label, run: () => this.commands.run(command, ANN) };
  }

  #heal(): Narration['action'] {
    return this.#partition()
      ? { label: 'Heal the network', run: () => this.commands.heal() }
      : undefined;
  }

  #addNode(): Narration['action'] {
    return { label: 'Add a node', run: () => this.commands.addNode() };
  }
}
