/** The stories of a key: why it is in its present state, how it lost a write, and a handoff. */

import type { LostWrite } from '../../engine/types';
import { affecting } from './actions';
import { ofLack, ofLostVersion, ofOutage, ofShortRing, ofUnreached } from './causes';
import { comparisonOf } from './clocks';
import { distinct, endOf, type Facts } from './facts';
import { type Story, step } from './story';
import {
  type Account,
  BEFORE_MS,
  conflictOf,
  siblingsOf,
  storyOf,
  versionSteps,
  whereabouts,
} from './version-steps';
import { agree, sentences, wordsOf } from './words';

export interface Hint {
  holder: number;
  target: number;
  key: string;
}

/** Returns the number of a lost write's version. The trace must begin while that was stored. */
function versionOf(facts: Facts, write: LostWrite): number | undefined {
  const version = facts.trace.versions.findIndex(({ id }) => id === write.id);
  return version < 0 ? facts.need(Infinity) : version;
}

function lossOf(facts: Facts, version: number, at_ms: number): Account {
  return {
    steps: versionSteps(facts, version, at_ms),
    causes: ofLostVersion(facts, version, at_ms),
  };
}

/** Tells how crashes have destroyed all copies of a write. */
export function destruction(facts: Facts, write: LostWrite): Account | null {
  const version = versionOf(facts, write);
  return version === undefined ? null : lossOf(facts, version, write.at_ms);
}

function lostStory(facts: Facts, account: Account): Story {
  const text =
    'The write was acknowledged, but no replica and no hint has it any more. Repair can only copy what some node stores, so it is lost.';
  const steps = [...account.steps, step(account.steps.at(-1)?.at_ms ?? 0, text)];
  return storyOf(facts, 'A lost write', { ...account, steps });
}

export function destroyedWrite(facts: Facts, write: LostWrite): Story | null {
  const account = destruction(facts, write);
  return account && lostStory(facts, account);
}

export function discardedWrite(facts: Facts, write: LostWrite): Story | null {
  const { contents, person } = wordsOf(facts);
  const { at_ms } = write;
  const stored = facts.copiesAt(at_ms).flatMap(({ versions }) => versions);
  const version = versionOf(facts, write);
  if (version === undefined) return null;
  const last = facts.endings((all) => all.includes(version), at_ms).at(-1);
  const winner = [...(last?.versions ?? []), ...stored].find((one) => facts.has([one], version));
  if (winner === undefined) return null;
  const conflict = conflictOf(facts, [version, winner], at_ms - BEFORE_MS);
  const [lost, won] = [version, winner].map((one) => facts.writeOf(one));
  for (const { coordinator, started_ms } of lost && won && won.started_ms < lost.started_ms
    ? [lost, won]
    : []) {
    const node = coordinator ?? -1;
    conflict.causes.push(
      ...affecting(facts.moment.actions, ['skew'], [node, node], [started_ms, started_ms]),
    );
  }
  const rule =
    facts.moment.config.versioning === 'last-write-wins'
      ? 'Last write wins keeps only the version with the later timestamp.'
      : 'The vector clocks wrongly show one version as a descendant of the other.';
  const text = `${rule} So ${contents([winner])} replaces ${contents([version])}, which its ${person} never saw. That acknowledged write is lost.`;
  const comparison = comparisonOf(facts, [version, winner]);
  const steps = [{ ...step(at_ms, text, { marked: facts.holdersOf(winner, at_ms) }), comparison }];
  return storyOf(facts, 'A discarded write', conflict, { steps, causes: [] });
}

/** Explains why a key lacks replicas, or has siblings. Returns null if it does neither. */
export function stateStory(facts: Facts): Story | null {
  const { now, down, n } = facts.moment;
  const { names, subject, versionName, key, noun } = wordsOf(facts);
  const [replicas, { due }] = [facts.replicasAt(now), facts.trace];
  const lost = due.findLast((version) => facts.holdersOf(version, now).length === 0);
  if (lost !== undefined) return lostStory(facts, lossOf(facts, lost, now));
  const lacking = (version: number) => {
    const own = facts.copiesOf(version, now).filter(({ hint_for }) => hint_for === null);
    return replicas.filter((replica) => !own.some(({ node }) => node === replica));
  };
  const incomplete = due.filter((version) => lacking(version).length > 0);
  const holders = due.flatMap((version) => facts.holdersOf(version, now));
  const absent = distinct([...replicas, ...holders]).filter((node) => down.includes(node));
  const isWhole =
    incomplete.length === 0 &&
    replicas.length >= n &&
    !replicas.some((node) => down.includes(node));
  if (isWhole || due.length === 0) return siblingsStory(facts);

  const offline = due.findLast((one) =>
    facts.holdersOf(one, now).every((node) => down.includes(node)),
  );
  const version = offline ?? incomplete.at(-1) ?? (due.at(-1) as number);
  const missing = lacking(version);
  const placement = sentences(
    `The ${agree(replicas, 'replica', 'replicas')} of ${key} ${agree(replicas, 'is', 'are')} ${names(...replicas)}.`,
    `Now ${versionName(version)} is ${whereabouts(facts, facts.copiesOf(version, now))}.`,
    missing.length > 0 && `${subject(missing, 'lacks', 'lack')} it.`,
  );
  const running = distinct(holders).filter(
    (node) => !down.includes(node) && due.every((one) => facts.holdersOf(one, now).includes(node)),
  );
  const newest =
    due.length > 1 ? `all ${due.length} concurrent versions of the ${noun}` : 'this version';
  const total = `${running.length} running ${agree(running, 'node has', 'nodes have')} ${newest}`;
  const comparison = offline === undefined ? comparisonOf(facts, due) : undefined;
  const shortage = sentences(
    absent.length > 0 && `${subject(absent, 'is', 'are')} down.`,
    replicas.length < n && `The ring has fewer than N = ${n} members.`,
    offline !== undefined && 'No running node has this version, so nobody can read it for now.',
    offline === undefined &&
      (running.length < n
        ? `${total}, fewer than N = ${n}.`
        : `${total}, but not all of them are its replicas.`),
  );
  const steps = [
    ...(missing.length > 0 ? versionSteps(facts, version, now) : []),
    step(now, placement, { marked: facts.holdersOf(version, now) }),
    { ...step(now, shortage, { marked: running }), comparison },
  ];
  const causes = [
    ...absent.flatMap((node) => ofOutage(facts, node, now)),
    ...incomplete.flatMap((one) => lacking(one).flatMap((node) => ofLack(facts, node, one, now))),
    ...ofShortRing(facts, now),
  ];
  return storyOf(facts, `A ${noun} that lacks a replica`, {
    steps,
    causes,
    chance: 'The write has not reached every replica yet.',
  });
}

function siblingsStory(facts: Facts): Story | null {
  const { now } = facts.moment;
  const { names, contents, noun, person } = wordsOf(facts);
  const copy = facts.copiesAt(now).find(({ versions }) => versions.length > 1);
  if (!copy || !facts.moment.isShop) return null;
  const text = `${names(copy.node)} stores ${contents(copy.versions)}. They stay until a ${person} reads them, merges them and writes the result.`;
  const comparison = comparisonOf(facts, copy.versions);
  const steps = [{ ...step(now, text, { marked: [copy.node] }), comparison }];
  return storyOf(facts, `A ${noun} with siblings`, siblingsOf(facts, copy.versions, now), {
    steps,
    causes: [],
  });
}

/** Tells how a key that has all its replicas got its version. */
export function healthyStory(facts: Facts): Story | null {
  const [{ now }, { key, due }] = [facts.moment, facts.trace];
  const [version] = due;
  if (version === undefined) return null;
  const text = `This version is ${whereabouts(facts, facts.copiesOf(version, now))}.`;
  return {
    title: 'The latest write',
    key,
    steps: [...versionSteps(facts, version, now), step(now, text)],
  };
}

export function hintStory(facts: Facts, { holder, target }: Hint): Story | null {
  const { now, config } = facts.moment;
  const { names } = wordsOf(facts);
  const hint = facts
    .copiesAt(now)
    .find(({ node, hint_for }) => node === holder && hint_for === target);
  if (!hint) return null;
  const causes = hint.versions.flatMap((version) => {
    const write = facts.writeOf(version);
    const sent_ms = write?.calls.find(({ node }) => node === holder)?.sent_ms;
    return [
      ...(write ? ofUnreached(facts, write, target, sent_ms ?? endOf(write)) : []),
      ...ofLack(facts, target, version, now),
    ];
  });
  const until =
    config.hinted_handoff === false
      ? ', because hinted handoff is off'
      : ` until ${names(target)} has acknowledged its handoff`;
  const edges = [{ from: holder, to: target, look: 'hinted' }];
  const steps = [
    ...versionSteps(facts, hint.versions.at(-1) as number, now),
    step(now, `${names(holder)} keeps the hint${until}.`, { edges }),
  ];
  return storyOf(facts, 'A hinted replica', {
    steps,
    causes,
    chance: `${names(target)} had not responded in time.`,
  });
}

/** Follows a hint to its intended replica. Returns null if the trace has no such handoff. */
export function handoffStory(facts: Facts, { holder, target, key }: Hint): Story | null {
  const words = wordsOf(facts);
  const [from, to] = [words.names(holder), words.names(target)];
  const handoffs = facts.trace.changes.filter(({ reason }) => reason === 'handoff');
  const deleted = handoffs.find(({ node, hint_for }) => node === holder && hint_for === target);
  if (!deleted) return null;
  const merged = handoffs.find(
    ({ node, peer, at_ms }) => node === target && peer === holder && at_ms <= deleted.at_ms,
  );
  const { at_ms } = merged ?? deleted;
  const edges = [{ from: holder, to: target, look: 'hinted' }];
  const texts: [number, string][] = [
    [
      at_ms - BEFORE_MS,
      `${from} believes that ${to} is up, and sends it the hinted replica of ${words.key}.`,
    ],
    [
      at_ms,
      merged
        ? `${to} merges it into its own replica.`
        : `${to} has this version already, or a newer one.`,
    ],
    [deleted.at_ms, `${to} has acknowledged the handoff, so ${from} deletes its hint.`],
  ];
  return {
    title: 'A hinted handoff',
    key,
    steps: texts.map(([at, text]) => step(at, text, { edges })),
  };
}
