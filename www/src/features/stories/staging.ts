/** Prepares a key's story for the screen: explains every version on a card, and keeps captions short. */

import type { TracedRequest } from '../../engine/types';
import { distinct, endOf, type Facts } from './facts';
import type { Step, Story } from './story';
import { sentences, wordsOf } from './words';

/** With the cards and the controls, a caption of this length fills a screen. */
const WORDS_MAX = 26;
const VERSIONS_NAMED = 2;

/** Numbers and nodes' letters do not count. */
const lengthOf = (text: string): number => text.match(/\S*[a-z]\S*/g)?.length ?? 0;

function split(step: Step): Step[] {
  const texts: string[] = [];
  for (const sentence of step.text.match(/(?:“.*?”|.)+?(?:\.(?= )|$)/gs) ?? []) {
    const longer = (texts.at(-1) ?? '') + sentence;
    if (texts.length > 0 && lengthOf(longer) <= WORDS_MAX) texts.splice(-1, 1, longer);
    else texts.push(sentence.trim());
  }
  return texts.map((text) => ({ ...step, text }));
}

/** Says where some versions come from that no step has mentioned. */
function introduction(facts: Facts, versions: readonly number[], at_ms: number, began_ms: number) {
  const { names, contents } = wordsOf(facts);
  const holders = (some: readonly number[]) =>
    names(
      ...facts
        .copiesAt(at_ms)
        .flatMap((it) => (it.versions.some((one) => some.includes(one)) ? it.node : [])),
    );
  if (versions.length > VERSIONS_NAMED) {
    return `Other writes have left ${versions.length} more versions on ${holders(versions)}.`;
  }
  const isEarlier = (version: number) =>
    facts.trace.changes.some((it) => it.at_ms <= began_ms && it.versions.includes(version));
  const write = (version: number) =>
    isEarlier(version) ? 'An earlier write' : 'Meanwhile, another write';
  return sentences(
    ...versions.map((one) => `${write(one)} has left ${contents([one])} on ${holders([one])}.`),
  );
}

/** Returns the nodes that store the key, should store it, or handle one of the story's requests. */
function castOf(facts: Facts, steps: readonly Step[]): number[] {
  const all = steps.flatMap(
    ({ at_ms, spotlight: { edges, marked = [], asked = [], cast = [] } }) => [
      ...facts.replicasAt(at_ms),
      ...facts.copiesAt(at_ms).map(({ node }) => node),
      ...edges.flatMap(({ from, to }) => [from, to]),
      ...marked,
      ...asked,
      ...cast,
    ],
  );
  return distinct(all);
}

/** The step that opens a request draws none of its messages yet. */
function requestOf(facts: Facts, steps: readonly Step[], index: number): Step['request'] {
  const next = steps.findIndex(({ spotlight }, i) => i >= index && spotlight.op >= 0);
  const { op = -1, started_ms = NaN } = facts.request(steps[next]?.spotlight.op ?? null) ?? {};
  const age_ms = (steps[index]?.at_ms ?? 0) - started_ms;
  const isPictured = next === index ? age_ms <= 2 * facts.moment.timeout_ms : age_ms === 0;
  return isPictured ? { op, started_ms } : undefined;
}

function awaitedCoordinator(facts: Facts, write: TracedRequest, at_ms: number): string | undefined {
  const { coordinator, calls, is_read, need } = write;
  if (is_read || coordinator === null || endOf(write) <= at_ms) return undefined;
  // With its quorum, the coordinator has answered, although the client may not know yet.
  const acknowledged = calls.filter(({ answered_ms }) => (answered_ms ?? Infinity) <= at_ms);
  if (acknowledged.length >= need) return undefined;
  const hasSent = calls.some(
    ({ from, node, sent_ms }) => from === coordinator && node !== from && sent_ms <= at_ms,
  );
  return hasSent ? facts.moment.names[coordinator] : undefined;
}

/** `shown` are the versions that earlier steps have explained. */
export function staged(facts: Facts, story: Story, shown: readonly number[] = []): Story {
  const [{ contents }, cast] = [wordsOf(facts), castOf(facts, story.steps)];
  const told = new Set(shown.map((version) => contents([version])));
  let { complications = 0 } = story;
  const steps = story.steps.flatMap(({ at_ms, text, spotlight, ...rest }, i) => {
    const request = facts.request(spotlight.op);
    for (const version of request?.is_read ? [] : (request?.versions ?? []))
      told.add(contents([version]));
    const untold: number[] = [];
    for (const version of facts.copiesAt(at_ms).flatMap(({ versions }) => versions)) {
      const value = contents([version]);
      if (!told.has(value) && !text.includes(value)) untold.push(version);
      told.add(value);
    }
    // A key usually has one older version at the start.
    complications += Math.max(0, untold.length - Number(i === 0));
    const aside = introduction(facts, untold, at_ms, i === 0 ? (request?.started_ms ?? at_ms) : 0);
    const whole = i === 0 ? sentences(text, aside) : sentences(aside, text);
    const staged = {
      ...rest,
      request: requestOf(facts, story.steps, i),
      coordinator: request ? awaitedCoordinator(facts, request, at_ms) : undefined,
      at_ms,
      text: whole,
      spotlight: {
        ...spotlight,
        cast: spotlight.quorums ? castOf(facts, [{ at_ms, text, spotlight }]) : cast,
      },
    };
    if (!rest.reality) return split(staged);
    // An account stays in one piece, beside what really happened.
    return [...split({ ...staged, text: aside, reality: undefined }), { ...staged, text }];
  });
  return { ...story, steps, complications };
}
