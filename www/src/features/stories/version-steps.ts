/** The steps that tell how a version was made and lost, and how two came to be concurrent. */

import type { TracedChange, TracedRequest } from '../../engine/types';
import { groupsOf } from '../../state/groups';
import { affecting, type Cause, firstFound } from './actions';
import { ofDelay, ofMiss } from './causes';
import { endOf, type Facts } from './facts';
import { quorumPicture } from './quorums';
import { readSummary, writeSummary } from './request-steps';
import { inOrder, type Step, type Story, step } from './story';
import { agree, causeSentence, sentences, wordsOf } from './words';

/** A part of a story. */
export interface Account {
  steps: Step[];
  causes: Cause[];
  /** What explains it if no action does. */
  chance?: string;
  /** The actions that have made that chance likelier. */
  factors?: Cause[];
  /** The requests whose quorums the last picture compares. */
  compared?: TracedRequest[];
}

/** How much a step precedes an event whose effect it must not show yet. */
export const BEFORE_MS = 1e-3;

const LOSSES: Partial<Record<TracedChange['reason'], [string, string]>> = {
  lost_disk: ['loses its disk', 'lose their disks'],
  backup: ['is restored from an older backup', 'are restored from older backups'],
  crash: [
    'crashes before this version is on its disk',
    'crash before this version is on their disks',
  ],
};

/** Names the causes. It denies that there is one only if the engine has found no fault at all. */
function verdictOf(facts: Facts, accounts: readonly Account[], time: [number, number]): string {
  const { moment, trace, needed_ms } = facts;
  const causes = accounts.flatMap((one) => one.causes);
  if (causes.length > 0) return causeSentence(moment, causes, time[1]);
  if (needed_ms < trace.from_ms) return 'This key has too many requests to trace the cause.';
  const rushes = affecting(moment.actions, ['traffic'], [-1, -1], time);
  // Beside a rush, a fault that delays one request need not make the outcome likelier at all.
  const factors = firstFound(
    rushes,
    accounts.flatMap(({ factors = [] }) => factors),
  );
  return sentences(
    accounts.find((one) => one.chance)?.chance,
    causeSentence(moment, factors, time[1], 'What made this likelier') ||
      (facts.findings('no_fault').length > 0
        ? 'No fault caused this.'
        : 'The replay found no fault behind this.'),
  );
}

/** Puts accounts into one story, which ends with its causes. */
export function storyOf(facts: Facts, title: string, ...accounts: Account[]): Story {
  const steps = inOrder(accounts.flatMap((one) => one.steps));
  const { at_ms, spotlight } = steps.at(-1) as Step;
  const text = verdictOf(facts, accounts, [steps[0]?.at_ms ?? at_ms, at_ms]);
  const compared = accounts.flatMap((one) => one.compared ?? []);
  const picture = compared.length > 0 ? quorumPicture(facts, ...compared) : spotlight;
  return { title, key: facts.trace.key, steps: [...steps, step(at_ms, text, picture)] };
}

/** Says where copies are, such as "on C and D, and in a hint on F". */
export function whereabouts(facts: Facts, copies: readonly TracedChange[]): string {
  const { names } = wordsOf(facts);
  const own = copies.flatMap(({ node, hint_for }) => (hint_for === null ? node : []));
  const hinted = copies.map(({ node }) => node).filter((node) => !own.includes(node));
  const parts = [
    own.length > 0 && `on ${names(...own)}`,
    hinted.length > 0 && `in ${agree(hinted, 'a hint', 'hints')} on ${names(...hinted)}`,
  ];
  return parts.filter(Boolean).join(', and ') || 'on no node';
}

/** Tells how a version was written, and which of its copies were destroyed by some time. */
export function versionSteps(facts: Facts, version: number, by_ms: number): Step[] {
  const { subject, contents, versionName, key, person } = wordsOf(facts);
  const losses = facts.lossesOf(version, by_ms);
  const before = losses[0] ? losses[0].at_ms - BEFORE_MS : by_ms;
  const destroyed = groupsOf(losses, ({ at_ms, reason }) => `${Math.round(at_ms)} ${reason}`).map(
    ([, group]) => {
      const [{ at_ms, reason }, marked] = [
        group.at(-1) as TracedChange,
        group.map(({ node }) => node),
      ];
      const [one = '', many = ''] = LOSSES[reason] ?? [];
      const left = `That leaves ${versionName(version)} ${whereabouts(facts, facts.copiesOf(version, at_ms))}.`;
      return step(at_ms, `${subject(marked, one, many)}. ${left}`, { marked });
    },
  );
  // If every replica had a version that is now lost, its write explains nothing, and may lie far back.
  const holders = facts.holdersOf(version, before);
  const wasComplete =
    losses.length > 0 &&
    facts.holdersOf(version, by_ms).length === 0 &&
    facts.replicasAt(before).every((node) => holders.includes(node));
  const write = wasComplete ? undefined : facts.writeOf(version);
  const stored = `A ${person} has saved ${contents([version])} in ${key}. This version is ${whereabouts(facts, facts.copiesOf(version, before))}.`;
  return [
    write ? writeSummary(facts, write, before) : step(before, stored, { marked: holders }),
    ...destroyed,
  ];
}

/** Returns why the client of a write had not seen an earlier version. */
function ofUnseen(
  facts: Facts,
  write: TracedRequest | undefined,
  earlier: { version: number; write: TracedRequest },
): Cause[] {
  const read = write && facts.sourceOf(write);
  if (
    !read?.is_read ||
    read.versions.includes(earlier.version) ||
    read.started_ms <= earlier.write.started_ms
  )
    return [];
  // Under last write wins, it may have read a later version, whose own client had missed this one.
  const later = read.versions.find((one) => facts.has([one], earlier.version));
  return later === undefined
    ? ofMiss(facts, read, earlier.version)
    : ofUnseen(facts, facts.writeOf(later), earlier);
}

/** Tells how one write became several versions, if the engine has found that it did. */
function repetitionOf(facts: Facts, write: TracedRequest, by_ms: number): Account | undefined {
  const found = facts.findings('repeated_write').find(({ op }) => op === write.op);
  if (!found) return undefined;
  const [{ names }, [forward]] = [wordsOf(facts), write.forwards];
  const summary = writeSummary(facts, write, by_ms);
  const text = sentences(
    forward &&
      `${names(forward.from)} forwarded the write to ${names(forward.node)}, and tried again before it had the result.`,
    `So ${names(...found.coordinators)} made ${found.coordinators.length} versions of this one write.`,
  );
  return { steps: [summary, { ...summary, text, statements: [] }], causes: ofDelay(facts, write) };
}

/** Tells why neither of two versions descends from the other. */
export function conflictOf(facts: Facts, versions: [number, number], by_ms: number): Account {
  const { versionName, person, noun } = wordsOf(facts);
  const [first, second] = versions
    .flatMap((version) => {
      const write = facts.writeOf(version);
      return write ? { version, write, source: facts.sourceOf(write) } : [];
    })
    .sort((one, other) => one.write.started_ms - other.write.started_ms);
  if (!first || !second) return { steps: [], causes: [] };
  const repetition = repetitionOf(facts, first.write, by_ms);
  if (repetition && first.write === second.write) return repetition;
  if (repetition && second.source?.versions.some((one) => first.write.versions.includes(one))) {
    return {
      ...repetition,
      steps: [...repetition.steps, writeSummary(facts, second.write, by_ms)],
    };
  }
  const read =
    second.source?.is_read && second.source.outcome !== 'failed' ? second.source : undefined;
  const isSeen = read?.versions.includes(first.version);
  const causes = ofUnseen(facts, second.write, first);
  for (const { source } of causes.length > 0 ? [] : [first, second]) {
    causes.push(...(source?.lacks.flatMap((version) => ofMiss(facts, source, version)) ?? []));
  }
  const isLater = read && first.write.started_ms < endOf(read);
  const remark =
    isLater && !isSeen ? `So this ${person} does not see ${versionName(first.version)}.` : '';
  const earlier = isLater
    ? versionSteps(facts, first.version, endOf(read) - BEFORE_MS)
    : [writeSummary(facts, first.write, by_ms)];
  const compared = [first.write, second.write];
  const overlap = facts
    .findings('overlapping_visits')
    .some(({ writes }) => writes.every((op) => compared.some((it) => it.op === op)));
  let chance = overlap ? `Two ${person}s changed the ${noun} at the same time.` : undefined;
  if (!read) chance = 'The later write did not pass a context that includes the earlier one.';
  else if (isSeen)
    chance = `The later ${person} had read the earlier version, but the versioning could not tell.`;
  else if (endOf(first.write) < read.started_ms)
    chance = 'The earlier write had not reached the nodes that answered the read.';
  const steps = [
    ...earlier,
    ...(isLater ? [readSummary(facts, read, remark)] : []),
    writeSummary(facts, second.write, by_ms, isLater),
  ];
  const visits = [first.source, ...compared, read];
  const factors = visits.flatMap((request) => (request ? ofDelay(facts, request) : []));
  return { steps, causes, chance, factors, compared };
}

/** Tells how the two newest of some siblings arose. The causes are those of all. */
export function siblingsOf(facts: Facts, versions: readonly number[], by_ms: number): Account {
  const stamp = (version: number) => facts.trace.versions[version]?.stamp_ms ?? 0;
  const [newest = -1, ...others] = [...versions].sort((one, other) => stamp(other) - stamp(one));
  const all = others.map((other, i) => conflictOf(facts, [other, others[i - 1] ?? newest], by_ms));
  return { steps: [], ...all[0], causes: all.flatMap(({ causes }) => causes) };
}
