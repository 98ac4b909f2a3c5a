/** Follows one piece of news round by round: which nodes learn it, and how. */

import type { LearnedBy, Learning, NewsKind } from '../../engine/types';
import { count } from '../../state/text';
import { elapsed } from '../../ui/health-words';
import { type Action, OUTAGES } from './actions';
import { distinct } from './facts';
import { type Moment, type Story, step } from './story';
import { agree, groupsOf, namesOf, sentences } from './words';

export interface Topic {
  kind: NewsKind;
  about: number;
  action: Action;
  from_ms: number;
  /** How far the replay looks. */
  to_ms: number;
}

/** Enough rounds for news to reach a few hundred nodes. */
const ROUNDS = 12;
/** The most tellers that a sentence names, and the most arrows that the ring draws. */
const TELLERS_MAX = 4;
const EDGES_MAX = 40;

/** What one node does, and what several do. */
const OWN_EVIDENCE: Record<Exclude<LearnedBy, 'gossip'>, [string, string]> = {
  timeout: ['sees its own requests time out', 'see their own requests time out'],
  old_heartbeat: ['finds the gossiped heartbeat too old', 'find the gossiped heartbeat too old'],
  probe: ['gets an answer to its own probe', 'get answers to their own probes'],
  traffic: ['finds out from a request or transfer', 'find out from requests or transfers'],
  command: ['records the change', 'record the change'],
};

/** A long list of nodes says less than the arrows on the ring. */
export const some = (moment: Moment, nodes: readonly number[]): string =>
  distinct(nodes).length > 6 ? `${distinct(nodes).length} nodes` : namesOf(moment, nodes);

const nodesOf = (learnings: readonly Learning[]): number[] => learnings.map(({ node }) => node);

/** Says how some nodes have learned something, with one sentence for each kind of evidence. */
export function evidenceText(moment: Moment, learnings: readonly Learning[]): string {
  const texts = groupsOf(learnings, ({ by }) => by).map(([by, group]) => {
    const nodes = nodesOf(group);
    if (by !== 'gossip') return `${some(moment, nodes)} ${agree(nodes, ...OWN_EVIDENCE[by])}.`;
    const told = groupsOf(group, ({ from = -1 }) => from).map(
      ([from, listeners]) => `${some(moment, [from])} tells ${some(moment, nodesOf(listeners))}`,
    );
    return told.length > TELLERS_MAX
      ? `Gossip reaches ${some(moment, nodes)}, along the arrows.`
      : `By gossip, ${told.join('; ')}.`;
  });
  return sentences(...texts);
}

/**
 * Returns the news that the panel's first bar counts: a node that is down, else a partition, else
 * the latest. Among simultaneous ones, that about the node `preferred` wins.
 */
export function latestTopic(moment: Moment, preferred = -1): Topic | undefined {
  const { actions, now, config, names, report } = moment;
  const topics = actions.flatMap((action) => {
    const { nodes, others, from_ms, to_ms } = action;
    const [about = -1] = others.length > 0 && others.length < nodes.length ? others : nodes;
    const topic = (kind: NewsKind, from_ms: number, wait_ms = 0): Topic => {
      const to_ms = from_ms + wait_ms + ROUNDS * config.gossip_interval_ms;
      return { kind, about, action, from_ms, to_ms };
    };
    if (action.kind === 'join' || action.kind === 'leave') return topic(action.kind, from_ms);
    if (from_ms === to_ms || ![...OUTAGES, 'cut', 'clog', 'slow'].includes(action.kind)) return [];
    return to_ms <= now
      ? topic('recovery', to_ms)
      : topic('failure', from_ms, config.suspect_after_ms);
  });
  const rank = ({ from_ms, about }: Topic) => from_ms + (about === preferred ? 1 : 0);
  topics.sort((one, other) => rank(one) - rank(other));
  const failures = topics.filter(({ kind }) => kind === 'failure');
  const isDown = ({ about, action }: Topic) =>
    OUTAGES.includes(action.kind) && report.health.outstanding.down.includes(names[about] ?? '');
  return (
    failures.findLast(isDown) ??
    failures.findLast(({ action }) => action.others.length > 0) ??
    topics.at(-1)
  );
}

function opening(moment: Moment, { kind, about, action }: Topic): string {
  const name = namesOf(moment, [about]);
  const gossip = `In each round of ${elapsed(moment.config.gossip_interval_ms)}, every node gossips with one random peer.`;
  const fault =
    action.others.length > 0
      ? 'is cut off from some nodes'
      : action.kind === 'slow'
        ? 'slows down'
        : 'stops responding';
  return {
    join: `${name} joins the ring. ${gossip}`,
    leave: `${name} is removed from the ring. ${gossip}`,
    failure: `${name} ${fault}. Nobody announces that, so each node must find out by itself.`,
    recovery: `${name} can be reached again. The nodes that suspect it keep probing it.`,
  }[kind];
}

function conclusion(moment: Moment, topic: Topic, learnings: readonly Learning[]): string {
  const by = (evidence: LearnedBy) => learnings.filter((it) => it.by === evidence).length;
  const last = learnings.at(-1);
  if (!last)
    return `The replay found no node that learns this within ${elapsed(topic.to_ms - topic.from_ms)}.`;
  const total = `${count(learnings.length, 'node')} found out within ${elapsed(last.at_ms - topic.from_ms + 99)}`;
  if (topic.kind !== 'failure') return `${total}, ${by('gossip') || 'none'} of them by gossip.`;
  if (by('old_heartbeat') > 0) {
    return `${total}, ${by('old_heartbeat')} of them from an old heartbeat. That is what gossiped heartbeats are for: they reveal a failure without any request.`;
  }
  return sentences(
    `${total}, each by its own timeouts. No node told another.`,
    moment.isShop &&
      moment.config.failure_detection === 'gossip' &&
      'Try it again with the traffic off.',
  );
}

export function newsStory(moment: Moment, topic: Topic, all: readonly Learning[]): Story {
  const { kind, about, from_ms } = topic;
  const name = namesOf(moment, [about]);
  const relevant = all.filter((it) => it.kind === kind && it.about === about && it.node !== about);
  // A slow node is suspected again and again.
  const learnings = groupsOf(relevant, ({ node }) => node).map(([, [first]]) => first as Learning);
  const picture = (told: readonly Learning[], at_ms: number) => ({
    edges: told
      .flatMap(({ from, node }) => (from === undefined ? [] : { from, to: node, look: 'told-by' }))
      .slice(0, EDGES_MAX),
    marked: nodesOf(learnings.filter((it) => it.at_ms <= at_ms)),
    cast: [about, ...nodesOf(learnings.filter((it) => it.at_ms <= at_ms))],
  });
  const roundOf = ({ at_ms }: Learning) =>
    1 + Math.floor((at_ms - from_ms) / moment.config.gossip_interval_ms);
  const rounds = groupsOf(learnings, roundOf).map(([round, group]) => {
    const { at_ms } = group.at(-1) as Learning;
    const spotlight = picture(group, at_ms);
    const { marked } = spotlight;
    const [when, state] =
      kind === 'failure'
        ? [`After ${elapsed(at_ms - from_ms)}`, `${agree(marked, 'has', 'have')} suspected ${name}`]
        : [`Round ${round}`, `${agree(marked, 'has', 'have')} found out`];
    const text = `${when}: ${evidenceText(moment, group)} So far, ${count(marked.length, 'node')} ${state}.`;
    return step(at_ms, text, spotlight);
  });
  const end_ms = learnings.at(-1)?.at_ms ?? from_ms;
  const steps = [
    step(from_ms, opening(moment, topic), { marked: [about], cast: [about] }),
    ...rounds,
    step(end_ms, conclusion(moment, topic, learnings), picture(learnings, end_ms)),
  ];
  return { title: `How nodes found out about ${name}`, key: '', steps };
}
