/** The sentence, the count and the legend of a frame. */

import { listed } from '../../../shared/prose.ts';
import type { Means } from '../../engine/types';
import type { Absence } from '../../state/shop/gossip';
import { count, duration } from '../../state/text';
import { clause } from '../../ui/node-groups';
import {
  counted,
  type Frame,
  type Hearing,
  isAboutMembers,
  isAboutSilence,
  type NodeFrame,
  suspecting,
} from './frame';

const ABSENCES: Record<Absence, [string, string]> = {
  crashed: ['is down', 'are down'],
  paused: ['is paused', 'are paused'],
  left: ['has left', 'have left'],
  unknown: ['does not respond', 'do not respond'],
};

const MEANS: Record<Means, string> = {
  gossip: 'by gossip',
  greeting: 'by a greeting',
  probe: 'by a probe',
  message: 'by a direct message',
  command: 'by recording it',
  unrecorded: 'unobserved',
};

const join = (...sentences: (string | false | undefined)[]): string =>
  sentences.filter(Boolean).join(' ');
const namesOf = (nodes: readonly NodeFrame[]): string[] => nodes.map(({ name }) => name);
const nameOf = ({ nodes }: Frame, id?: number): string =>
  nodes.find((it) => it.id === id)?.name ?? 'another node';

/** Rounds up, so that "within" stays true. */
export const seconds = (ms: number): string =>
  `${(Math.ceil(Math.max(0, ms) / 100 - 1e-6) / 10 + 0).toFixed(1)} s`;

function newsOf({ kind, number, subject: { name } }: Frame): string {
  if (kind === 'last-heartbeat') return `${name}’s number is ${number}`;
  return `${name} ${kind === 'join' ? 'has joined' : kind === 'leave' ? 'is removed' : 'is alive'}`;
}

/** Returns " by gossip", or ": 3 by gossip and 2 by a probe". */
function byMeans(hearings: readonly Hearing[]): string {
  const groups = Object.entries(MEANS).flatMap(([means, words]) => {
    const { length } = hearings.filter((it) => it.means === means);
    return length > 0 ? { length, words } : [];
  });
  if (groups.length === 1) return ` ${groups[0]?.words}`;
  return `: ${listed(groups.map(({ length, words }) => `${length} ${words}`))}`;
}

function oneHearing(frame: Frame, { node, from, caller, means, number }: Hearing): string {
  const [hearer, teller, news] = [nameOf(frame, node), nameOf(frame, from), newsOf(frame)];
  const exchange = (verb: string) =>
    caller === node
      ? `${hearer} ${verb} ${teller}, and hears from it that ${news}.`
      : `${teller} ${verb} ${hearer}, and tells it that ${news}.`;
  const sentences: Record<Means, string> = {
    gossip: exchange('calls'),
    greeting: `${exchange('greets')} A greeting is not gossip.`,
    probe: `${hearer} sends ${teller} a probe, and the response shows that ${news}.`,
    message: `A message from ${teller} tells ${hearer} that ${news}.`,
    command: `${hearer} records that ${news}.`,
    unrecorded: `${hearer} has heard that ${news}, but has no record of how.`,
  };
  const isLater = frame.number !== undefined && number !== frame.number;
  return join(sentences[means], isLater && `Meanwhile, ${number} has overtaken ${frame.number}.`);
}

function freshHearings(frame: Frame): string {
  const fresh = frame.hearings.filter(({ isFresh }) => isFresh);
  const [first] = fresh;
  if (first && fresh.length === 1) return oneHearing(frame, first);
  const hearers = fresh.map(({ node }) => nameOf(frame, node));
  const hasGreeting = fresh.some(({ means }) => means === 'greeting');
  // Beside the panel's total, the number of this step alone would look like a second total.
  const isPart = fresh.length !== counted(frame).length;
  const who = clause(hearers, 'hear');
  return join(
    `${isPart ? who.replace(/^\d+/, 'More') : who} it${byMeans(fresh)}.`,
    hasGreeting && 'A new node greets every member directly, without waiting for gossip.',
  );
}

function opening(frame: Frame): string {
  const { subject, number, hearings, rules } = frame;
  const interval = !rules || rules.interval_ms === 1000 ? 'second' : duration(rules.interval_ms);
  const isRaised = frame.kind === 'heartbeat' && hearings[0]?.node === subject.id;
  return join(
    isRaised ? `${subject.name} raises its heartbeat to ${number}.` : freshHearings(frame),
    isRaised &&
      `Every ${interval}, each node gossips with a random one, and both keep the newer number.`,
  );
}

/** Says that the frame is from before a failure, or that the heartbeat has outlived its node. */
function lastHeartbeat(frame: Frame): string {
  const { subject, number, phase, hearings } = frame;
  const [first, ...others] = hearings.filter(({ isFresh }) => isFresh);
  if (phase === 'settled') return conclusion(frame);
  if (!first && counted(frame).length === 0)
    return `${stateOf(subject)}, but its last number is still on its way.`;
  if (!first) return lastNumber(frame);
  if (phase === 'spreading' || others.length > 0) return freshHearings(frame);
  if (first.node === subject.id)
    return `Before it stops, ${subject.name} raises its heartbeat to ${number}. This is its last number to spread.`;
  const earlier = counted(frame).filter(({ means }) => means === 'unrecorded');
  return join(
    `${subject.name}’s last number is ${number}.`,
    earlier.length > 0 && `${count(earlier.length, 'node')} had it before the recording began.`,
    `${nameOf(frame, first.node)} hears it${byMeans([first])}.`,
  );
}

function conclusion(frame: Frame): string {
  const [{ audience, subject, from_ms, at_ms }, heard] = [frame, counted(frame)];
  if (frame.hearings.length === 0)
    return `No node has recorded news of ${subject.name} in ${seconds(at_ms - from_ms)}.`;
  const missing = audience.filter(({ hasHeard }) => !hasHeard);
  const who =
    missing.length === 0 && heard.length > 2
      ? `All ${heard.length}`
      : `${heard.length} of ${audience.length}`;
  const total = `${who} heard it within ${seconds(at_ms - from_ms)}`;
  if (missing.length > 0) {
    const isCut = !isAboutMembers(frame) && missing.every(({ isUnreachable }) => isUnreachable);
    return isCut
      ? join(
          heard.length > 0 && `${total}.`,
          'The news cannot cross the partition.',
          suspicions(frame),
        )
      : `${total}. ${clause(namesOf(missing), 'has', 'have')} no record of it.`;
  }
  if (isAboutMembers(frame)) return `${total}${byMeans(heard)}.`;
  const { length } = heard.filter(({ from }) => from !== undefined && from !== subject.id);
  return `${total}${length > 0 ? `, ${length} of them from a node other than ${subject.name}` : ''}.`;
}

function suspicions(frame: Frame): string {
  const all = suspecting(frame);
  const timeouts = all.filter(({ suspicion }) => suspicion?.isTimeout).length;
  const reasons = [
    {
      size: timeouts,
      why: `because ${timeouts === 1 ? 'its request' : 'their requests'} timed out`,
    },
    { size: all.length - timeouts, why: 'because the number is too old' },
  ];
  const [first, second] = reasons.filter(({ size }) => size > 0).sort((a, b) => b.size - a.size);
  if (!first) return '';
  const lead = `${count(first.size, 'node')} ${first.size === 1 ? 'suspects' : 'suspect'} ${frame.subject.name}`;
  return `${lead} ${first.why}${second ? `, and ${second.size} ${second.why}` : ''}.`;
}

const stateOf = ({ name, absence = 'unknown' }: NodeFrame): string =>
  `${name} ${ABSENCES[absence][0]}`;

const lastNumber = ({ subject, number }: Frame): string =>
  `${stateOf(subject)}, but nobody announces that. Gossip still passes on its last number, ${number}.`;

function silence(frame: Frame): string {
  const { subject, number, audience, phase } = frame;
  const state = stateOf(subject);
  if (suspecting(frame).length > 0) {
    return phase === 'settled'
      ? `${suspicions(frame)} Each decides by itself.`
      : `${state}. ${suspicions(frame)}`;
  }
  // A node that only the page cannot reach may still be sending heartbeats.
  if (number === undefined || subject.absence === 'unknown')
    return `${state}. No node suspects it yet.`;
  return audience.every(({ hasHeard }) => hasHeard)
    ? `${state}. No newer number comes, so ${number} grows old. No node suspects it yet.`
    : lastNumber(frame);
}

/** Says which fault has begun or ended. */
function change({ nodes, subject, faults, faultsBefore = faults }: Frame): string {
  if (faultsBefore.down[subject.id] === 'crashed')
    return `${subject.name} is back, and counts from 0 again.`;
  const back = nodes.filter(({ id, absence }) => !absence && id in faultsBefore.down);
  if (back.length > 0) return `${clause(namesOf(back), 'is running', 'are running')}.`;
  const gone = nodes.filter(({ id, absence }) => absence && !(id in faultsBefore.down));
  const absence = gone[0]?.absence;
  if (absence)
    return `${clause(namesOf(gone.filter((it) => it.absence === absence)), ...ABSENCES[absence])}.`;
  if (faults.cuts.length > 0) return 'Some links are cut.';
  return faultsBefore.cuts.length > 0 ? 'The partition has ended.' : '';
}

function fault(frame: Frame): string {
  if (isAboutSilence(frame)) return silence(frame);
  const { subject, audience, from_ms } = frame;
  const unreachable = audience.filter(({ isUnreachable }) => isUnreachable);
  if (unreachable.length > 0) {
    const ageing = `${clause(namesOf(unreachable), 'gets', 'get')} no newer number from it.`;
    return `${subject.name} is alive, but its news stops at the partition. ${suspicions(frame) || ageing}`;
  }
  const heard = counted(frame).filter(({ at_ms }) => at_ms >= from_ms);
  const doubters = suspecting(frame);
  const isNewDoubt = doubters.some(({ suspicion }) => suspicion && suspicion.at_ms > from_ms);
  if (isNewDoubt) return join(change(frame), suspicions(frame));
  return join(
    change(frame),
    heard.length > 0 &&
      `${count(heard.length, heard.length < counted(frame).length ? 'more node' : 'node')} heard of ${subject.name}${byMeans(heard)}.`,
    `${doubters.length > 0 ? clause(namesOf(doubters), 'still suspects', 'still suspect') : 'No node suspects'} ${subject.name}.`,
  );
}

export function sentenceOf(frame: Frame): string {
  const { phase, subject, audience, nodes } = frame;
  if (phase === 'ended') return 'This run has reached its time limit, so no more gossip follows.';
  if (audience.length === 0) {
    if (nodes.some(({ id, absence }) => id !== subject.id && absence === 'unknown')) {
      return 'No other node reports gossip to this page.';
    }
    return `No other node is running, so none can hear of ${subject.name}.`;
  }
  if (frame.kind === 'fault') return fault(frame);
  if (phase === 'waiting') return `Waiting for news of ${subject.name}…`;
  if (frame.kind === 'last-heartbeat') return lastHeartbeat(frame);
  return { opening, spreading: freshHearings, settled: conclusion }[phase](frame);
}

/** Returns the numbers that count as the followed heartbeat. */
export const numbersOf = ({ kind, number }: Frame): string =>
  kind === 'last-heartbeat' ? `${number}` : `${number} or later`;

/** Returns the large figure, and what it counts. */
export function countOf(frame: Frame): [string, string] {
  const { length } = isAboutSilence(frame) ? suspecting(frame) : counted(frame);
  const agree = (one: string, many: string) => (length === 1 ? one : many);
  const figure = `${length} of ${frame.audience.length}`;
  if (isAboutSilence(frame))
    return [figure, `${agree('suspects', 'suspect')} ${frame.subject.name}`];
  if (isAboutMembers(frame)) return [figure, `${agree('knows', 'know')} that ${newsOf(frame)}`];
  // After a restart, a lower number is the newer one.
  const isNamed = frame.number !== undefined && !frame.faultsBefore?.down[frame.subject.id];
  const news = isNamed ? `number ${numbersOf(frame)}` : 'a new number';
  return [figure, `${agree('has', 'have')} ${news}`];
}

export function paceOf({ kind, isReplay }: Frame): string {
  if (kind !== 'fault') return 'Slow replay';
  return isReplay ? 'Replay' : 'Real time';
}

/** Explains when a node is suspected or, while cards have them, the crossed-out numbers. */
export function ruleOf({ rules, nodes, subject: { name } }: Frame, hasCards: boolean): string {
  if (hasCards && nodes.some(({ isBeforeRestart }) => isBeforeRestart))
    return `Crossed-out numbers are from before ${name}’s restart. Any new number supersedes them.`;
  if (!rules) return '';
  if (!rules.judges_age)
    return 'Failure detection is local here, so only timeouts cause suspicion.';
  if (rules.is_adaptive)
    return `${name} is suspected after a timeout, or once its number is unusually old.`;
  const limit = duration(rules.suspect_after_ms);
  return `After a timeout, or ${limit} without news, ${name} is suspected.`;
}

/** Explains the timeouts of a ring without traffic. A node does not report which request it was. */
export function backgroundTimeouts(frame: Frame): string {
  return suspecting(frame).some(({ suspicion }) => suspicion?.isTimeout)
    ? 'Without shoppers, background requests can still time out, such as anti-entropy’s.'
    : '';
}

/** Says what the dashed arrows are. */
export function otherArrows(frame: Frame): string {
  const all = frame.hearings.flatMap(({ means, from }) =>
    means === 'gossip' || from === undefined ? [] : means,
  );
  const kinds = [...new Set(all)].join(' or ');
  return kinds && `${kinds}, not gossip`;
}

/** What a screen reader says of a node. */
export function labelOf(frame: Frame, node: NodeFrame): string {
  const { name, absence, number, age_ms, hasHeard, suspicion } = node;
  const state = `Node ${name}, ${absence ?? 'up'}`;
  if (absence) return state;
  const heard = hasHeard ? 'has heard' : 'has not heard';
  if (isAboutMembers(frame)) return `${state}, ${heard}`;
  const earlier = node.isBeforeRestart ? ' from before the restart' : '';
  const card =
    number === undefined
      ? 'no number'
      : `number ${number}${earlier}, ${Math.floor(age_ms / 1000)} s old`;
  const cause = suspicion?.isTimeout ? 'a timeout' : 'an old heartbeat';
  return `${state}, ${card}, ${suspicion ? `suspects ${frame.subject.name} after ${cause}` : heard}`;
}
