/** For unit tests: checks where a what-if rests, against a second simulator's log and stores. It uses no trace. */

import { expect } from 'vitest';
import type { Sim } from '../../../pkg/dynamo_playground.js';
import { FrameHead } from '../../../pkg/frame.js';
import type { LogEvent } from '../../engine/types';
import { plainText } from '../../state/node-marks';
import { nameOf, nodesIn } from './claims.test-support';
import type { Step, Story } from './story';
import { textOf } from './test-support';

const STRIDE_MS = 200;
const QUEUED_MS = 500;
const AHEAD_MS = 60_000;

/** What a node logs when each mechanism reaches it. */
export const ARRIVALS: Record<string, (to: string, from: string) => string> = {
  handoff: (to, from) => `^${to} receives a hinted replica of \\S+ from ${from}`,
  'read repair': (to, from) =>
    `^${to} receives a read repair for \\S+ from ${from}|^Read repair: ${to} updates its own`,
  'anti-entropy': (to, from) => `^Anti-entropy: ${to} updates \\S+ from ${from}`,
};

/** Runs on in strides, and yields the key's events of each. */
function* strides(sim: Sim, key: string, from_ms: number, to_ms: number): Generator<LogEvent[]> {
  const nextEvent = () => sim.frame()[FrameHead.NextEvent] ?? 0;
  sim.seek(from_ms);
  for (let ms = from_ms; ms < to_ms; ) {
    const first = nextEvent();
    ms = Math.min(to_ms, ms + STRIDE_MS);
    sim.seek(ms);
    yield sim.events(first, nextEvent() - first).filter((event) => event.key === key);
  }
}

/** Returns a name for each copy of each version, such as `H hint 4 ["rice",{"G":2}]`. */
const copiesOf = (sim: Sim, key: string): string[] =>
  sim
    .key(key)
    .holders.flatMap(({ node, kind, hint_for, versions }) =>
      versions.map(
        ({ value, clock }) =>
          `${nameOf(node)} ${kind} ${hint_for} ${JSON.stringify([value, clock])}`,
      ),
    );
const versionOf = (copy: string): string => copy.slice(copy.indexOf('['));

/** Each mechanism that the account names has brought the key to its nodes, from one of its senders. */
function checkMechanisms(sim: Sim, key: string, fault_ms: number, account: Step): void {
  const claims = [
    ...plainText(account.text).matchAll(
      /(handoff|Read repair|Anti-entropy) (?:updated|refilled) (.+?)(?: from (.+?))?(?: after [\d.]+ m?s)?\.(?: |$)/g,
    ),
  ];
  if (claims.length === 0) return;
  // A message may have waited in its receiver's queue since before the fault.
  const events = [...strides(sim, key, Math.max(0, fault_ms - QUEUED_MS), account.at_ms)].flat();
  for (const [claim, mechanism = '', receivers, senders] of claims) {
    const from = senders ? `[${nodesIn(senders).join('')}]` : '.';
    for (const to of nodesIn(receivers)) {
      const wanted = new RegExp(ARRIVALS[mechanism.toLowerCase()]?.(to, from) ?? '$^');
      expect(
        events.some(({ text }) => wanted.test(text)),
        claim,
      ).toBe(true);
    }
  }
}

/** For a minute after the account, only later writes change who stores the followed versions. */
function checkNothingFollows(sim: Sim, story: Story, fault_ms: number, account: Step): void {
  const { key } = story;
  const began_ms = Math.max(fault_ms, account.request?.started_ms ?? 0);
  sim.seek(began_ms);
  const followed = new Set(copiesOf(sim, key).map(versionOf));
  // The versions of a followed write appear before any later write has begun.
  for (const events of strides(sim, key, began_ms, account.at_ms)) {
    if (events.some(({ text }) => text.startsWith('A client writes'))) break;
    for (const copy of copiesOf(sim, key)) followed.add(versionOf(copy));
  }
  const stored = () => copiesOf(sim, key).filter((copy) => followed.has(versionOf(copy)));
  sim.seek(account.at_ms);
  let before = stored();
  const isAnnounced = /can (update|refill)|not reached .* yet|until|for now/.test(account.text);
  let written_ms = Number.NEGATIVE_INFINITY;
  for (const events of strides(sim, key, account.at_ms, account.at_ms + AHEAD_MS)) {
    const now = sim.frame()[FrameHead.Now] ?? 0;
    if (events.some(({ text }) => /coordinates|receives a write/.test(text))) written_ms = now;
    const after = stored();
    // A message can be handled in the stride after its arrival.
    const isExcused = now - written_ms <= STRIDE_MS || (now > fault_ms + AHEAD_MS && isAnnounced);
    // The recovery of a later write replaces a followed version without bringing it anywhere.
    const holderOf = (copy: string) => copy.slice(0, copy.indexOf('['));
    const holders = copiesOf(sim, key).map(holderOf);
    const changes = [
      ...after.filter((copy) => !before.includes(copy)),
      ...before.filter((copy) => !holders.includes(holderOf(copy))),
    ];
    if (!isExcused) expect(changes, `at ${now}:\n${textOf(story)}`).toEqual([]);
    before = after;
  }
}

/** Checks a what-if whose last fault came at `fault_ms`. `sim` runs the same script. */
export function checkRest(sim: Sim, story: Story, fault_ms: number): void {
  const account = story.steps.at(-1) as Step;
  expect(account.text.split(' ').length, account.text).toBeLessThanOrEqual(45);
  checkMechanisms(sim, story.key, fault_ms, account);
  checkNothingFollows(sim, story, fault_ms, account);
}
