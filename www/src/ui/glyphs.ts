/**
 * Every sign a message can wear, drawn once: the canvas and the SVG legend read the same parts.
 * A sign is told by shape and letter; the family gives the hue and the trail.
 */

import * as Kind from '../../pkg/kinds.js';

export type Family = 'write' | 'read' | 'hint' | 'member' | 'entropy' | 'bad';
/** Gossip and hashes are everywhere and always: they stay a texture behind what is told. */
export const isQuiet = (family: Family): boolean => family === 'member' || family === 'entropy';

export type Paint = 'body' | 'hollow' | 'sign' | 'flap' | 'head' | 'cross';

export interface Part {
  paint: Paint;
  d: string;
  dash?: number[];
}

export interface Glyph {
  name: string;
  family: Family;
  parts: Part[];
  /** Points along its way; its letter stays upright. */
  turns: boolean;
  /** Letter on the body: its own, or that of the node a hint is for. */
  letter: '' | 'P' | 'G' | 'owner';
  letterY: number;
}

const POINTER = 'M20.5 0L-9.5 12.4Q-13.6 13.8 -12.2 9.8L-9 0L-12.2 -9.8Q-13.6 -13.8 -9.5 -12.4Z';
const DOT = 'M-8.5 0A8.5 8.5 0 1 1 8.5 0A8.5 8.5 0 1 1 -8.5 0Z';
const CARD = 'M-5 -10H5Q8 -10 8 -7V7Q8 10 5 10H-5Q-8 10 -8 7V-7Q-8 -10 -5 -10Z';
const ENVELOPE =
  'M-12.5 -11H12.5Q15 -11 15 -8.5V8.5Q15 11 12.5 11H-12.5Q-15 11 -15 8.5V-8.5Q-15 -11 -12.5 -11Z';
const FLAP = 'M-15 -9.5L0 -1.5L15 -9.5';
const PLUS = 'M-4.2 0H4.2M0 -4.2V4.2';
const MINUS = 'M-4.2 0H4.2';
const CIRCLE = 'M-8 0A8 8 0 1 1 8 0A8 8 0 1 1 -8 0Z';
const SQUARE = 'M-5.5 -5.5H5.5V5.5H-5.5Z';
const CROSS = 'M-3.5 -10H3.5V-3.5H10V3.5H3.5V10H-3.5V3.5H-10V-3.5H-3.5Z';

function glyph(
  name: string,
  family: Family,
  parts: Part[],
  letter: Glyph['letter'] = '',
  turns = false,
): Glyph {
  return { name, family, parts, turns, letter, letterY: letter === 'owner' ? 8.6 : 3.9 };
}

const body = (d: string): Part => ({ paint: 'body', d });
const hollow = (d: string, dash?: number[]): Part => ({
  paint: 'hollow',
  d,
  ...(dash && { dash }),
});
const sign = (d: string): Part => ({ paint: 'sign', d });

/** By the frame's `kind`. */
export const GLYPHS: readonly Glyph[] = Object.assign([], {
  [Kind.Put]: glyph('put', 'write', [body(POINTER)], 'P', true),
  [Kind.PutAccepted]: glyph('put acknowledgement', 'write', [body(DOT), sign(PLUS)]),
  [Kind.PutRefused]: glyph('put rejected', 'write', [body(DOT), sign(MINUS)]),
  [Kind.Get]: glyph('get', 'read', [body(POINTER)], 'G', true),
  [Kind.GetFound]: glyph('get reply', 'read', [body(CARD), sign(PLUS)]),
  [Kind.GetNothing]: glyph('get reply: not found', 'read', [body(CARD), sign(MINUS)]),
  [Kind.ReadRepair]: glyph('read repair', 'read', [body(CROSS)]),
  [Kind.Hint]: glyph('hint', 'hint', [body(ENVELOPE), { paint: 'flap', d: FLAP }], 'owner'),
  [Kind.Handoff]: glyph(
    'handoff',
    'hint',
    [body(ENVELOPE), { paint: 'flap', d: FLAP }, { paint: 'head', d: 'M18 -5L25 0L18 5' }],
    'owner',
  ),
  [Kind.HandoffAnswer]: glyph('handoff acknowledgement', 'hint', [body(DOT), sign(PLUS)]),
  [Kind.GossipDigest]: glyph('gossip', 'member', [hollow(CIRCLE, [3.4, 2.9])]),
  [Kind.GossipNews]: glyph('news', 'member', [
    hollow(CIRCLE),
    body('M-3.6 0A3.6 3.6 0 1 1 3.6 0A3.6 3.6 0 1 1 -3.6 0Z'),
  ]),
  [Kind.Probe]: glyph('probe', 'member', [hollow(SQUARE)]),
  [Kind.ProbeAnswer]: glyph('probe reply', 'member', [body(SQUARE)]),
  [Kind.Compare]: glyph('Merkle hashes', 'entropy', [hollow('M-9 -7H9L0 9Z')]),
  [Kind.Forward]: glyph('forwarded request', 'write', [hollow(POINTER)], '', true),
  [Kind.ForwardAnswer]: glyph('forwarded reply', 'write', [hollow(DOT)]),
  [Kind.ReadRepairAnswer]: glyph('read repair acknowledgement', 'read', [body(DOT), sign(PLUS)]),
  [Kind.View]: glyph('members and tokens', 'member', [body(CARD), sign(PLUS)]),
  [Kind.Join]: glyph('join request', 'member', [hollow(POINTER)], '', true),
  [Kind.NotHome]: glyph('not a replica', 'bad', [body(DOT), sign(MINUS)]),
  [Kind.Offer]: glyph('transfer offer', 'entropy', [hollow(ENVELOPE)]),
  [Kind.OfferAnswer]: glyph('transfer offer reply', 'entropy', [body(DOT), sign(PLUS)]),
  [Kind.Transfer]: glyph('transferred records', 'entropy', [
    body(ENVELOPE),
    { paint: 'flap', d: FLAP },
  ]),
  [Kind.TransferAnswer]: glyph('transfer acknowledgement', 'entropy', [body(DOT), sign(PLUS)]),
  [Kind.CompareAnswer]: glyph('Merkle reply', 'entropy', [body('M-9 -7H9L0 9Z')]),
  [Kind.Keys]: glyph('key hashes', 'entropy', [hollow('M-9 -7H9L0 9Z'), sign(PLUS)]),
  [Kind.KeysAnswer]: glyph('differing records', 'entropy', [body(CARD), sign(PLUS)]),
  [Kind.Mend]: glyph('requested records', 'entropy', [body(CARD)]),
  [Kind.MendAnswer]: glyph('repair acknowledgement', 'entropy', [body(DOT), sign(PLUS)]),
  [Kind.Bury]: glyph('tombstone collection', 'entropy', [hollow(CARD), sign(MINUS)]),
  [Kind.BuryAnswer]: glyph('tombstone reply', 'entropy', [body(DOT), sign(PLUS)]),
});

/** Which kind each of these answers: a legend has them in one line. */
const ANSWERS: Readonly<Record<number, number>> = {
  [Kind.PutAccepted]: Kind.Put,
  [Kind.PutRefused]: Kind.Put,
  [Kind.GetFound]: Kind.Get,
  [Kind.GetNothing]: Kind.Get,
  [Kind.HandoffAnswer]: Kind.Handoff,
  [Kind.ProbeAnswer]: Kind.Probe,
  [Kind.ForwardAnswer]: Kind.Forward,
  [Kind.ReadRepairAnswer]: Kind.ReadRepair,
  [Kind.OfferAnswer]: Kind.Offer,
  [Kind.TransferAnswer]: Kind.Transfer,
  [Kind.CompareAnswer]: Kind.Compare,
  [Kind.MendAnswer]: Kind.Mend,
  [Kind.BuryAnswer]: Kind.Bury,
};

/** Kinds that belong together, the one that names them first. */
export const KINDS: readonly (readonly number[])[] = GLYPHS.flatMap((_, kind) => {
  if (kind in ANSWERS) return [];
  const answers = Object.keys(ANSWERS).map(Number);
  return [[kind, ...answers.filter((answer) => ANSWERS[answer] === kind)]];
});

export const LOST: Glyph = glyph('lost', 'bad', [{ paint: 'cross', d: 'M-7 -7L7 7M-7 7L7 -7' }]);

export const HINT = Kind.Hint;

/** Kinds whose arrival means that something was stored. */
export const STORES: ReadonlySet<number> = new Set([
  Kind.Put,
  Kind.ReadRepair,
  Kind.Hint,
  Kind.Handoff,
]);

export const glyphOf = (kind: number): Glyph => GLYPHS[kind] ?? LOST;

/** One kind of the engine's covers two messages. A letter marks the first, which has no result. */
export function messageName(kind: number, letter: number): string {
  const { name } = glyphOf(kind);
  return name === 'forwarded reply' && letter >= 0 ? 'accepted' : name;
}
