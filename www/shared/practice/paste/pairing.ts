/** Gives each name its positions. Asks about a name or a position that is left over. */

import { quoted, Unreadable } from './asking.ts';
import { type Context, type Mention, machineOf, numberedName, type Role } from './found.ts';
import {
  has,
  type Item,
  isName,
  isOnly,
  isPosition,
  lastClause,
  nounBefore,
  visible,
} from './items.ts';
import type { Piece } from './piece.ts';

/** Names or positions that are listed together. */
type Run = Item[];

const piecesOf = (run: Run): Piece[] => run.map(({ piece }) => piece);
const startsLine = (item: Item | undefined): boolean => has(item?.gap ?? [], 'line');
const isKey = (item: Item | undefined): boolean => item?.role === 'key';

/** A range is a node's, also under a heading such as "Key ranges". */
function roleOf(...items: Item[]): Role {
  const hasRange = items.some(({ piece }) => piece.kind === 'range');
  return items.find(({ role }) => role === 'join' || (role === 'key' && !hasRange))?.role ?? 'node';
}

/** Whether an item continues the list of the one before it. */
function continues(run: Run, item: Item): boolean {
  const [first, last] = [run[0], run.at(-1)] as [Item, Item];
  const { gap } = item;
  if (isName(item) !== isName(last) || isKey(item) !== isKey(last)) return false;
  if (isName(item)) return isOnly(gap, 'comma', 'and', 'line', 'node', 'key', 'open', 'close');
  const isListed = has(gap, 'comma', 'and');
  if (!isListed && !has(gap, 'space', 'line')) return false;
  const words = visible(gap).filter((piece) => !(isListed && piece.text === 'at'));
  const isRepeated = words.some(({ kind, text }) => kind === 'token' && !/s$/.test(text));
  if (isRepeated) return isOnly(words, 'comma', 'and', 'token', 'sign', 'line');
  // A list continues on the next line if it is written downwards, or ends in a comma.
  const mayWrap = isListed || startsLine(first) || item.depth > 0;
  return isOnly(words, 'comma', 'and', 'line') && (mayWrap || !startsLine(item));
}

function runsOf(items: readonly Item[]): Run[] {
  const runs: Run[] = [];
  for (const item of items) {
    const run = runs.at(-1);
    if (run && continues(run, item)) run.push(item);
    else runs.push([item]);
  }
  return runs;
}

/** Whether positions come before their names, as in "10 A". */
function isReversed(runs: readonly Run[]): boolean {
  const isBound = (run: Run) => {
    const { gap, depth } = run[0] as Item;
    const isInTuple = depth > 0 && !has(gap, 'close');
    return !has(gap, 'line', 'stop') && (isInTuple || !has(gap, 'comma', 'and'));
  };
  const own = runs.filter(([first]) => !isKey(first));
  const turns = own.filter(
    (run, i) => i > 0 && isName(run[0]) !== isName(own[i - 1]?.[0]) && isBound(run),
  );
  const lead = turns.reduce((sum, [first]) => sum + (isName(first) ? 1 : -1), 0);
  return lead === 0 ? isPosition(own[0]?.[0]) && isName(own.at(-1)?.[0]) : lead > 0;
}

/** Returns the mentions of two adjacent runs, or nothing if they do not belong together. */
function paired(names: Run, positions: Run, isBackwards: boolean): Mention[] {
  const [earlier, later] = isBackwards ? [positions, names] : [names, positions];
  const [{ gap, depth }, name] = [later[0], names.at(isBackwards ? 0 : -1)] as [Item, Item];
  if (isKey(positions[0]) && !isKey(name)) return [];
  if (isKey(name) && !isKey(positions[0]) && has(gap, 'node')) return [];
  const isDistinct = new Set(piecesOf(names).map(({ text }) => text)).size === names.length;
  const isDownwards = earlier.slice(1).some(startsLine);
  if (names.length > 1 && names.length === positions.length && isDistinct) {
    if (!isDownwards || startsLine(later[0])) {
      return names.map((one, i) => {
        const position = positions[i] as Item;
        return { role: roleOf(one, position), name: one.piece, positions: [position.piece] };
      });
    }
  }
  const isRecord = depth > 0 || startsLine(earlier.at(-1)) || earlier.at(-1)?.piece.start === 0;
  const isLinked = has(lastClause(gap), 'link', 'token', 'sign');
  if (has(gap, 'stop') && !has(lastClause(gap), 'token')) return [];
  if (has(gap, 'and') && !isLinked) return [];
  if (has(gap, 'comma') && !isLinked && (!isRecord || /^\p{L}-\d+$/u.test(name.piece.text)))
    return [];
  if (has(gap, 'node') && !isBackwards && !isLinked) return [];
  return [{ role: roleOf(name, ...positions), name: name.piece, positions: piecesOf(positions) }];
}

/** Reads Chord's "N8" as a node at 8. Returns the names that give no position. */
function takeNumberedNames(context: Context, names: Run, areNodesNamed: boolean): Run {
  const split = ({ piece }: Item) =>
    /^(\D+?)[-_]?\{?(\d+)\}?$|^(.+)-(\d+)$/.exec(piece.text)?.filter(Boolean);
  const groups = [names.filter((one) => !isKey(one)), names.filter(isKey)];
  return groups.flatMap((all) => {
    const group = all.filter(split);
    const parts = group.map(split);
    if (areNodesNamed || group.length === 0) return all;
    const numbers = [...new Set(parts.map((part) => Number(part?.[2])))].sort((a, b) => a - b);
    const isCounting =
      numbers.length > 1 && numbers.every((n, i) => n === i + Math.min(1, numbers[0] ?? 0));
    if (isCounting) return all;
    const areAlike = new Set(parts.map((part) => part?.[1])).size === 1;
    const isDashed = group.every(({ piece }) => /-\d+$/.test(piece.text));
    const sign =
      !areAlike &&
      context.choose({
        id: `joined ${group[0]?.piece.start}`,
        text: `Is ${quoted(piecesOf(group.slice(0, 1)))} a name with its position?`,
        marks: piecesOf(group),
        options: { '+': 'Yes', '-': isDashed ? 'Yes, and the dash is a minus sign' : undefined },
        needsConsent: true,
      });
    const seen = new Map<string, Mention>();
    for (const [i, { piece, role }] of group.entries()) {
      const [, prefix = '', digits = ''] = parts[i] ?? [];
      const position = { ...piece, value: sign === '-' ? `-${digits}` : digits };
      const name = areAlike ? piece : { ...piece, text: prefix };
      if (!seen.has(piece.text)) seen.set(piece.text, { role, name, positions: [position] });
    }
    context.found.mentions.push(...seen.values());
    return all.filter((one) => !split(one));
  });
}

/** "7001, 20" and "7002, 50" may be two numbered nodes. Returns false if they are four positions. */
function takeNumberedPairs(context: Context, runs: readonly Run[]): boolean {
  const items = runs.flat();
  const jointOf = ({ gap }: Item) =>
    visible(gap)
      .map(({ text }) => text)
      .join('');
  const [within, between] = [1, 2].map((i) => items[i] && jointOf(items[i]));
  const alternates = items
    .slice(1)
    .every((item, i) => jointOf(item) === (i % 2 ? between : within));
  if (!/^[,;\n]*$/.test(`${within}${between}`)) return false;
  if (items.length < 4 || items.length % 2 || within === between || !alternates) return false;
  const reading = context.choose({
    id: 'pairs',
    text: 'Which of these numbers are names?',
    marks: piecesOf(items.slice(0, 2)),
    options: { first: 'The first of each pair', none: 'None of them' },
  });
  for (let i = 0; reading === 'first' && i < items.length; i += 2) {
    const [name, position] = piecesOf(items.slice(i, i + 2)) as [Piece, Piece];
    context.found.mentions.push({ role: 'node', name: numberedName(name), positions: [position] });
  }
  return reading === 'first';
}

/** A list of positions without names is the ring if nothing else is. Otherwise this asks. */
function takeBarePositions(
  context: Context,
  runs: readonly Run[],
  owners: Map<Run, Mention>,
): void {
  const { mentions } = context.found;
  const areNodesNamed = mentions.some(({ role, name }) => role === 'node' && name);
  const isIntroduced = ([first]: Run) =>
    first?.gap.some(({ kind, settings }) => kind === 'node' || settings?.[0]?.[0] === 'nodes');
  const ofNodes = runs.filter((run) => roleOf(...run) === 'node' || run[0]?.role === 'node');
  const main = ofNodes.find(isIntroduced) ?? ofNodes[0];
  const arePairs = !areNodesNamed && takeNumberedPairs(context, ofNodes);
  let wasClear = false;
  for (const run of runs) {
    if (arePairs && ofNodes.includes(run)) continue;
    const [{ gap }] = run as [Item];
    const goesOn: boolean = wasClear && has(gap, 'line') && isOnly(gap, 'line', 'comma');
    const isClear: boolean = ofNodes.includes(run)
      ? !areNodesNamed && (run === main || isIntroduced(run) || goesOn)
      : goesOn ||
        has(gap, 'key', 'join', 'node') ||
        isOnly(gap, 'comma', 'and', 'open', 'close', 'token', 'link');
    wasClear = isClear;
    const owner = owners.get(run);
    const meaning = isClear
      ? 'node'
      : context.choose({
          id: `number ${run[0]?.piece.start}`,
          text: `What is at ${quoted(piecesOf(run))}?`,
          marks: piecesOf(run),
          options: {
            key: 'A key',
            token: owner && `A token of ${owner.name?.text}`,
            node: 'Another node',
            ignore: 'Nothing: ignore it',
          },
          needsConsent: true,
        });
    if (meaning === 'token') owner?.positions.push(...piecesOf(run));
    if (meaning !== 'key' && meaning !== 'node') continue;
    for (const { piece, role } of run) {
      // The student's answer outranks the noun, but a node that joins still joins.
      const isKept = isClear || (meaning === 'node' && role === 'join');
      mentions.push({ role: isKept ? role : meaning, positions: [piece] });
    }
  }
}

/** Returns the form of a name, which is the same for A and B, and for db1 and db12. */
const shapeOf = ({ text }: Piece): string =>
  text
    .replace(/\d+/g, '9')
    .replace(/^\p{Lu}$/u, 'A')
    .replace(/^\p{Ll}$/u, 'a');

/** Whether a number is an aside, as in "Flashcard 31", "(2007)" and "in 2 sentences". */
function isAside([first, ...others]: Run): boolean {
  const before = visible(first?.gap ?? []).filter(({ kind }) => kind !== 'open');
  return others.length === 0 && has(before.slice(-1), 'filler') && first?.role === 'node';
}

export function pairItems(context: Context, items: readonly Item[]): void {
  const { mentions } = context.found;
  const runs = runsOf(items);
  const isBackwards = isReversed(runs);
  const bare: Run[] = [];
  const owners = new Map<Run, Mention>();
  for (const [i, run] of runs.entries()) {
    if (isName(run[0])) continue;
    const names = runs[i + (isBackwards && !isKey(run[0]) ? 1 : -1)] ?? [];
    const found = isName(names[0]) ? paired(names, run, isBackwards && !isKey(run[0])) : [];
    mentions.push(...found);
    if (found.length > 0) continue;
    bare.push(run);
    const last = mentions.at(-1);
    if (last?.name && last.role !== 'key' && !isBackwards) owners.set(run, last);
  }
  const placed = new Set(mentions.map(({ name }) => name?.text));
  const names = items.filter(isName);
  const areNodesNamed = mentions.some(({ role }) => role === 'node');
  // A may be placed through its virtual nodes A1 and A2.
  const machines = new Set([...placed].map((name) => machineOf(name ?? '')));
  const others = names.filter(({ piece: { text } }) => !placed.has(text) && !machines.has(text));
  const unplaced = takeNumberedNames(
    context,
    others.filter(({ piece }) => !piece.isOrdinary),
    areNodesNamed,
  );
  const shapes = new Set(
    mentions.flatMap(({ role, name }) => (role !== 'key' && name && shapeOf(name)) || []),
  );
  // A name unlike any node's, such as "get_node", is left unread without a question.
  const lost = unplaced.filter(
    (item) =>
      shapes.has(shapeOf(item.piece)) ||
      nounBefore(item)?.kind === 'node' ||
      (shapes.size === 0 && bare.length === 0),
  );
  if (lost.length > 0) {
    context.choose({
      id: 'unplaced',
      text: `No position is given for ${quoted(piecesOf(lost))}.`,
      marks: piecesOf(lost),
      options: { ignore: 'Ignore what is marked' },
      needsConsent: true,
    });
  }
  // "E joins. E has the token 50."
  const joining = new Set(names.flatMap(({ role, piece }) => (role === 'join' ? piece.text : [])));
  for (const one of mentions)
    if (one.role === 'node' && joining.has(one.name?.text ?? '')) one.role = 'join';
  const named = mentions.flatMap(({ role, name }) => (role === 'node' && name) || []);
  const numbered = named.filter(({ value = '' }) => /^\d+$/.test(value));
  if (numbered.length > 0 && numbered.length < named.length) {
    throw new Unreadable('Some nodes have names and others numbers. Name them alike.', numbered);
  }
  const hasOthers = mentions.length > 0 || !bare.every(isAside);
  takeBarePositions(context, hasOthers ? bare.filter((run) => !isAside(run)) : bare, owners);
}
