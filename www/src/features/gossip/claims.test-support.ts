/** For tests: what must hold of every frame and of its words, on any ring. */

import type { Frame } from './frame';
import { countOf, ruleOf, sentenceOf } from './words';

const WORDS_MAX = 26;

/** Returns what the frame's sentence or count claims, and its picture does not show. */
export function flawsOf(frame: Frame): string[] {
  const { nodes, audience, hearings, subject } = frame;
  const text = `${sentenceOf(frame)} [${countOf(frame).join(' ')}]`;
  const heard = audience.filter(({ hasHeard }) => hasHeard);
  const doubts = audience.flatMap(({ suspicion }) => suspicion ?? []);
  const timeouts = doubts.filter(({ isTimeout }) => isTimeout).length;
  const name = (id?: number) => nodes.find((it) => it.id === id)?.name;
  const fresh = hearings.find(({ isFresh }) => isFresh);
  const toHeard = hearings.filter(({ node }) => heard.some(({ id }) => id === node));
  const claims: [RegExp, unknown[]][] = [
    [/\[(\d+) of (\d+) suspect/, [doubts.length, audience.length]],
    [/(\d+) of (\d+) (?:ha|know|heard)/, [heard.length, audience.length]],
    [/(\d+) nodes hear it/, [heard.length]],
    [/All ((\d+)) heard/, [heard.length, audience.length]],
    [
      /(\d+) of them from a node other/,
      [toHeard.filter(({ from = subject.id }) => from !== subject.id).length],
    ],
    [/(\d+) (?:nodes? suspects? \w+ )?because \w+ request/, [timeouts]],
    [/(\d+) (?:nodes? suspects? \w+ )?because the number/, [doubts.length - timeouts]],
    [/(No) node suspects/, [doubts.length || 'No']],
    [/^((\w+)) calls (\w+), and hears/, [fresh?.caller, fresh?.node, fresh?.from].map(name)],
    [/^((\w+)) calls (\w+), and tells/, [fresh?.caller, fresh?.from, fresh?.node].map(name)],
    [/raises its heartbeat to (\d+)/, [subject.number]],
    [/its last number, (\d+)/, [nodes.find((it) => it.hasHeard && it.id !== subject.id)?.number]],
    [/number is (\d+)/, [nodes.find(({ id }) => id === fresh?.node)?.number]],
    [/(\d+) nodes? had it before/, [toHeard.filter(({ from }) => from === undefined).length]],
    [/(still on its way)/, [heard.length || 'still on its way']],
    [/^Before it (stops)/, [subject.absence ?? 'stops']],
    [
      /^(\w+) is (?:down|paused)/,
      [nodes.find((it) => it.absence && text.startsWith(`${it.name} `))?.name],
    ],
    [/(\w+) hears it by (gossip)/, [name(fresh?.node), fresh?.means]],
    [/(undefined|NaN|Infinity|another node|-\d)/, []],
  ];
  const flaws = claims.flatMap(([pattern, values]) => {
    const said = pattern.exec(text)?.slice(1).join();
    return said === undefined || said === values.join() ? [] : `${pattern} is not ${values}`;
  });
  if ((sentenceOf(frame).match(/\S*[a-z]\S*/g)?.length ?? 0) > WORDS_MAX) flaws.push('too long');
  const within = 1000 * Number(/within ([\d.]+) s/.exec(text)?.[1]);
  if (toHeard.some(({ at_ms }) => at_ms > frame.from_ms + within + 1)) flaws.push('it took longer');
  const isEarly = hearings.some(({ from }, i) =>
    hearings.slice(i).some(({ node }) => node === from),
  );
  if (isEarly && frame.kind !== 'fault') flaws.push('a node tells before it has heard');
  if (frame.kind === 'heartbeat' && hearings.slice(1).some(({ node }) => node === subject.id))
    flaws.push('a node hears its own heartbeat');
  if (frame.kind === 'last-heartbeat' && hearings.some(({ number }) => number !== frame.number))
    flaws.push('an arrow carries another number than the last');
  const rules = [true, false].map((hasCards) => ruleOf(frame, hasCards));
  if (timeouts > 0 && rules.some((rule) => /susp/.test(rule) && !/timeout/.test(rule)))
    flaws.push('the rule of suspicion omits timeouts');
  return flaws.map((flaw) => `${flaw}: ${text}`);
}
