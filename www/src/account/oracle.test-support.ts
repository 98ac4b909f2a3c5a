/** Judges the text of an account against the simulator's stores. It shares no code with the account. */

import type { NodeView, OpView, Ring, Version } from '../engine/types';

/** Answers one of the simulator's readers. */
export type Read = (reader: string, ...args: unknown[]) => unknown;

export interface Truth {
  ring: Ring;
  nodes: NodeView[];
}

export async function truthOf(read: Read): Promise<Truth> {
  const ring = (await read('ring')) as Ring;
  const nodes = await Promise.all(ring.nodes.map(({ index }) => read('node', index)));
  return { ring, nodes: nodes as NodeView[] };
}

const idOf = ({ clock, value }: Version): string =>
  JSON.stringify([Object.entries(clock).sort(), value]);

const copiesIn = ({ nodes }: Truth, key: string) =>
  nodes.flatMap(({ name, keys, hints }) =>
    [...keys, ...hints]
      .filter((copy) => copy.key === key)
      .map((copy) => ({
        name,
        owner: 'for' in copy ? String(copy.for) : '',
        versions: copy.versions,
      })),
  );

/** The copies with the write's value that no node stored `before` it was sent. */
export function copiesOfWrite(write: OpView, before: Truth, now: Truth) {
  const old = copiesIn(before, write.key).flatMap(({ versions }) => versions.map(idOf));
  const isOwn = (one: Version): boolean => one.value === write.value && !old.includes(idOf(one));
  return copiesIn(now, write.key).filter(({ versions }) => versions.some(isOwn));
}

const NAMES = String.raw`((?:\b[A-Z]\w*(?:, (?!and)| and ))*\b[A-Z]\w*)`;

/** Returns the names before (or, with `$` in its place, after) some words. */
export function named(text: string, pattern: string): string[] {
  const matches = text
    .replace(/\b(Yet|So far,) /g, '')
    .matchAll(new RegExp(pattern.replace('$', NAMES), 'g'));
  return [...new Set([...matches].flatMap(([, names = '']) => names.split(/, | and /)))].sort();
}

function stateOf({ ring, nodes }: Truth, name: string): string {
  const { index = -1, state } = nodes.find((node) => node.name === name) ?? {};
  const isAlone = ring.cuts.some(({ from, to }) =>
    [from, to].some(
      (side, i) => side.join() === `${index}` && [to, from][i]?.length === nodes.length - 1,
    ),
  );
  return state === 'up' && isAlone ? 'cut off' : state === 'crashed' ? 'down' : String(state);
}

const HEARD = {
  ok: /(write|delete) succeeded|read returned/,
  timeout: /(write|read|delete) timed out/,
  refused: /was rejected/,
  pending: /has no answer yet/,
};

/** Returns what is wrong with any account, whatever it is about. */
export function flawsOf(text: string, now: Truth): string[] {
  const flaws: string[] = [];
  if (text.split(' ').length > 45) flaws.push('too long');
  if (/^[^A-Z\d]|undefined|\s\s|\s[.,:]|[^.]$/.test(text)) flaws.push('malformed');
  for (const state of ['down', 'cut off', 'paused']) {
    const wrong = named(text, `$ (?:is|are) ${state}`).filter((it) => stateOf(now, it) !== state);
    if (wrong.length > 0) flaws.push(`${wrong} is not ${state}`);
  }
  const absent = [...named(text, '$ cannot be reached'), ...named(text, 'until $ returns?')];
  if (absent.some((name) => stateOf(now, name) === 'up')) flaws.push('an absent node is up');
  const serving = named(text, '$ can still serve');
  if (serving.some((name) => stateOf(now, name) !== 'up')) flaws.push('a serving node is not up');
  if (serving.length > 0 && serving.length < now.ring.r) flaws.push('too few serve it');
  return flaws;
}

function holderFlaws(text: string, copies: { name: string; owner: string }[]): string[] {
  const expected = (isHint: boolean): string =>
    [...new Set(copies.flatMap(({ name, owner }) => (isHint === (owner !== '') ? name : [])))]
      .sort()
      .join();
  const flaws: string[] = [];
  const stores = named(text.replace(/No node stores/g, ''), '$ stores? ').join();
  if (stores !== expected(false)) flaws.push(`it is stored by [${expected(false)}]`);
  if (named(text, '$ keeps? ').join() !== expected(true))
    flaws.push(`[${expected(true)}] keep hints`);
  const owners = [...new Set(copies.flatMap(({ owner }) => owner || []))].sort().join();
  const told = named(text, 'keeps? [^.]*?hints? (?:for|until) $').join();
  if (told !== owners) flaws.push(`the hints are for [${owners}]`);
  const lacking = [...named(text, '$ lacks? it'), ...named(text, '$ needs? a repair')];
  const isCovered = (node: string): boolean =>
    copies.some(({ name, owner }) => node === (owner || name));
  if (lacking.some(isCovered)) flaws.push('a node that is said to lack it has a copy or a hint');
  return flaws;
}

/** Returns what is wrong with the account of a request. `before` is from before it was sent. */
export function requestFlaws(text: string, request: OpView, before: Truth, now: Truth): string[] {
  const flaws = flawsOf(text, now);
  if (!HEARD[request.outcome].test(text.split('. ')[0] ?? ''))
    flaws.push(`it is ${request.outcome}`);
  if (request.kind === 'get') {
    const [version, sibling] = request.versions;
    const value = /returned “(.*?)…?”/.exec(text)?.[1];
    const isValue = request.outcome === 'ok' && !sibling && typeof version?.value === 'string';
    if (isValue && !(value && String(version.value).startsWith(value))) flaws.push('wrong value');
    return flaws;
  }
  const copies = copiesOfWrite(request, before, now);
  flaws.push(...holderFlaws(text, copies));
  const reachable = copies.filter(({ name }) => stateOf(now, name) === 'up');
  const isOutOfReach = copies.length > 0 && reachable.length === 0;
  const isCurrent = !text.includes('superseded') && request.outcome !== 'pending';
  if (isCurrent && isOutOfReach !== /can miss it until (\w+|one of them) returns/.test(text))
    flaws.push(`[${reachable.map(({ name }) => name)}] can be reached`);
  const hasOnlyHints = reachable.length > 0 && reachable.every(({ owner }) => owner);
  if (
    isCurrent &&
    request.outcome === 'ok' &&
    hasOnlyHints !== text.includes('No reachable replica')
  )
    flaws.push(hasOnlyHints ? 'only hints can be reached' : 'a replica can be reached');
  if (isCurrent && request.outcome === 'timeout' && reachable[0] && !text.includes('“unknown”'))
    flaws.push('the meaning of a timeout is missing');
  return flaws;
}

/** Returns what is wrong with the account of a key. `newest` are its versions that nothing supersedes. */
export function keyFlaws(text: string, key: string, newest: Version[], now: Truth): string[] {
  // Merged siblings share one clock under a record clock, so only their values identify them.
  const hasOneClock =
    newest.length > 1 && new Set(newest.map(({ clock }) => idOf({ clock }))).size === 1;
  const isNewest = (one: Version): boolean =>
    newest.some((it) => (hasOneClock ? it.value === one.value : idOf(it) === idOf(one)));
  const copies = copiesIn(now, key).filter(({ versions }) => versions.some(isNewest));
  return [...flawsOf(text, now), ...holderFlaws(text, copies)];
}
