/** Tells a recovery in up to four chapters: noticing, hinted handoff, repair and merging. */

import type {
  Learning,
  NewsKind,
  RecoveryEvent,
  RecoveryTrace,
  RecoveryWork,
} from '../../engine/types';
import { faultOf, type Phrase } from '../../state/faults';
import { count, shortened } from '../../state/text';
import { elapsed } from '../../ui/health-words';
import type { CauseKind } from './actions';
import { distinct } from './facts';
import { type Moment, type Step, type Story, step } from './story';
import { agree, groupsOf, list, namesOf, sentences } from './words';

/** Siblings outlast a recovery, so merges are counted for this long after it. */
export const MERGING_MS = 10_000;

const OWN_EVIDENCE: Record<Exclude<Learning['by'], 'gossip'>, string> = {
  timeout: 'sees its own requests time out',
  old_heartbeat: 'finds the gossiped heartbeat too old',
  probe: 'gets an answer to its own probe',
  traffic: 'finds out from a request or transfer',
  command: 'records the change',
};

/** A long list of nodes says less than the arrows on the ring. */
const some = (moment: Moment, nodes: readonly number[]): string =>
  distinct(nodes).length > 6 ? `${distinct(nodes).length} nodes` : namesOf(moment, nodes);

const evidenceText = (moment: Moment, { node, by, from = -1 }: Learning): string =>
  by === 'gossip'
    ? `By gossip, ${namesOf(moment, [from])} tells ${namesOf(moment, [node])}.`
    : `${namesOf(moment, [node])} ${OWN_EVIDENCE[by]}.`;

const NEWS: Partial<Record<NewsKind, string>> = {
  recovery: 'is up',
  join: 'has joined',
  leave: 'was removed',
};
const REPAIRS: Partial<Record<RecoveryWork, string>> = {
  read_repair: 'read repair',
  anti_entropy: 'anti-entropy',
  transfer: 'transfer',
};
const ENDINGS: Partial<Record<CauseKind, Phrase>> = {
  join: ['joins the ring', 'join the ring'],
  leave: ['is removed from the ring', 'are removed from the ring'],
};

/** Draws one example, and dims the nodes that have no part in it. */
function example(
  at_ms: number,
  text: string,
  [from, to]: [number, number],
  look: string,
  ...others: number[]
): Step {
  const edges = from === to ? [] : [{ from, to, look }];
  return step(at_ms, text, { edges, marked: [to], cast: distinct([from, to, ...others]) });
}

function noticing(moment: Moment, news: readonly Learning[]): Step | undefined {
  const all = news.filter(({ kind, node, about }) => NEWS[kind] && node !== about);
  // A new node also learns of all older members, so take the news that most nodes learn.
  const [[, same = []] = []] = groupsOf(all, (it) => `${it.kind} ${it.about}`).sort(
    ([, one], [, other]) => other.length - one.length,
  );
  const first = same.find(({ by }) => by !== 'command') ?? same[0];
  if (!first) return undefined;
  const { at_ms, kind, about, node, from = node } = first;
  const nodes = distinct(same.map((it) => it.node));
  const text = `Noticing: ${count(nodes.length, 'node')} will learn that node ${namesOf(moment, [about])} ${NEWS[kind]}. ${evidenceText(moment, first)}`;
  return first.by === 'probe'
    ? example(at_ms, text, [about, node], 'to-client')
    : example(at_ms, text, [from, node], 'told-by', about);
}

/** Returns the chapters about records. Each stands at its last event, by when its count is true. */
function recordChapters(moment: Moment, events: readonly RecoveryEvent[]): Step[] {
  return groupsOf(events, ({ work }) => (REPAIRS[work] ? 'repair' : work)).map(([kind, all]) => {
    const final = all.at(-1) as RecoveryEvent;
    // An example within one node has no arrow to draw.
    const last = all.findLast(({ from, to }) => from !== to) ?? final;
    const [from, to] = [last.from, last.to].map((node) => namesOf(moment, [node]));
    const key = shortened(moment.keyName(last.key));
    const chapter = (text: string, look: string) =>
      example(final.at_ms, text, [last.from, last.to], look);
    if (kind === 'handoff') {
      return chapter(
        `Hinted handoff has delivered ${count(all.length, 'hint')}. Here, ${from} hands ${key} to ${to}.`,
        'hinted',
      );
    }
    if (kind === 'merge') {
      const person = moment.isShop ? 'shopper' : 'client';
      return chapter(
        `Merging: ${count(all.length, person)} ${agree(all, 'has', 'have')} read siblings, and sent the merged cart. Here, ${from === to ? `${to} finds the siblings of ${key}` : `${from} answers ${to}’s read of ${key}`}.`,
        'reading',
      );
    }
    const counts = groupsOf(all, ({ work }) => REPAIRS[work]).map(
      ([name, group], i) => `${i === 0 ? count(group.length, 'record') : group.length} by ${name}`,
    );
    const here = from === to ? `${to} updates ${key}` : `${from} sends ${key} to ${to}`;
    return chapter(`Repair: nodes have copied ${list(counts)}. Here, ${here}.`, 'transfer');
  });
}

/** Names the last commands that have ended a fault, or changed the membership. */
function remedyText(moment: Moment, [from_ms, to_ms]: [number, number]): string {
  const { actions } = moment;
  const ended = actions.filter(
    ({ kind, from_ms: start, to_ms: end }) =>
      end > from_ms - 1e-3 && end <= to_ms && (start < end || kind === 'join' || kind === 'leave'),
  );
  const last_ms = Math.max(...ended.map((action) => action.to_ms));
  const group = ended.filter((action) => action.to_ms > last_ms - 1);
  // A disk may have been erased while its node was down.
  const kinds = groupsOf(
    group,
    ({ kind, nodes, from_ms: start, to_ms: end }) =>
      actions.findLast(
        (it) =>
          kind === 'kill' &&
          ['erase', 'restore'].includes(it.kind) &&
          it.nodes[0] === nodes[0] &&
          it.from_ms >= start &&
          it.from_ms <= end,
      )?.kind ?? kind,
  );
  const ownNodes = (all: typeof group) =>
    all.flatMap(({ nodes, others }) => (others.length ? [] : nodes));
  const clauses = kinds.map(([kind, all]) => {
    const [one, many = one] = faultOf({ kind })?.returns ??
      ENDINGS[kind] ?? ['works normally again', 'work normally again'];
    const nodes = ownNodes(all);
    if (kind === 'traffic') return 'The rush ends.';
    return nodes.length
      ? `${some(moment, nodes)} ${agree(nodes, one, many)}.`
      : 'The network heals.';
  });
  return sentences(...distinct(clauses));
}

/** Returns the time of the latest recovery: from the first remedy after the last fault, to its end. */
export function periodOf({ report: { recovery }, actions }: Moment): [number, number] | null {
  const { recovery_ms, ended_ms, began_ms = 0 } = recovery ?? {};
  if (typeof recovery_ms !== 'number' || typeof ended_ms !== 'number') return null;
  const lastFault = actions.findLast(({ from_ms }) => from_ms <= recovery_ms)?.from_ms ?? 0;
  const isRemedy = (to_ms: number) => to_ms > lastFault && to_ms > began_ms;
  return [Math.min(recovery_ms, ...actions.map(({ to_ms }) => to_ms).filter(isRemedy)), ended_ms];
}

export function recoveryStory(
  moment: Moment,
  trace: RecoveryTrace,
  period: [number, number],
): Story {
  const [, end] = period;
  const news = trace.news.filter(({ at_ms }) => at_ms <= end);
  const events = trace.events.filter(({ at_ms, work }) => at_ms <= end || work === 'merge');
  const chapters = [noticing(moment, news) ?? [], recordChapters(moment, events)].flat();
  chapters.sort((one, other) => one.at_ms - other.at_ms);
  const { recovery, health } = moment.report;
  const closing = sentences(
    trace.is_truncated && 'These counts are incomplete.',
    `The ring has recovered, in ${elapsed(end - (recovery?.recovery_ms ?? 0))}.`,
    health.keys.lost > 0 && 'No repair brings back the writes that were lost.',
  );
  const last = (chapters.length > 1 && chapters.pop()) || step(0, '');
  const at_ms = Math.min(moment.now, Math.max(end, last.at_ms));
  const steps = [...chapters, { ...last, at_ms, text: sentences(last.text, closing) }].map(
    (one, i) => (i === 0 ? { ...one, text: sentences(remedyText(moment, period), one.text) } : one),
  );
  return { title: 'The recovery', key: '', steps };
}
