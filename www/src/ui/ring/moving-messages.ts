/** Remembers which kinds of single message the shop's ring draws, so that its key can name them. */

import type { FrameView } from '../../engine/frame';
import { inlineGlyph } from '../glyph-svg';
import { glyphOf, KINDS } from '../glyphs';
import type { KeyEntry } from '../mark-key';
import { isHidden, type Scene } from './scene';

/** A kind stays in the key for this long after its last message, so that the key does not flicker. */
export const NAMED_MS = 3000;

const REPLIES = new Set(KINDS.flatMap((kinds) => kinds.slice(1)));
/** Kinds that the shop does not call by the name of their glyph. */
const NAMES: Record<string, string> = {
  'forwarded request': 'forward',
  handoff: 'hint',
  'transfer offer': 'transfer',
  'transferred records': 'transfer',
  'requested records': 'repair',
};

function nameOf(kind: number): string {
  const { name } = glyphOf(kind);
  return REPLIES.has(kind) ? 'reply' : (NAMES[name] ?? name);
}

export class MovingMessages {
  /** When each kind was last drawn, in real time. */
  readonly #drawn = new Map<number, number>();

  /** Call it for each animation frame. Returns whether the kinds have changed. */
  see(
    real: number,
    frame: FrameView,
    scene: Pick<Scene, 'hidden' | 'onlyOp' | 'playing'>,
  ): boolean {
    const { hidden, playing } = scene;
    const drawn = this.#drawn;
    const before = drawn.size;
    for (let i = 0; i < frame.messages; i++) {
      if (!isHidden(scene, frame, i)) drawn.set(frame.kind(i), real);
    }
    const most = drawn.size;
    for (const [kind, at] of drawn)
      if (real - at > (playing ? NAMED_MS : 0) || hidden.includes(kind)) drawn.delete(kind);
    return before < most || drawn.size < most;
  }

  /** Returns one entry for all kinds, with a glyph for each name. */
  entry(): KeyEntry | undefined {
    const kinds = [...this.#drawn.keys()].sort(
      (a, b) => Number(REPLIES.has(a)) - Number(REPLIES.has(b)) || a - b,
    );
    const names = kinds.map(nameOf);
    const named = kinds.filter((kind, i) => names.indexOf(nameOf(kind)) === i);
    if (named.length === 0) return undefined;
    return {
      marks: ['message'],
      icons: named.map((kind) => inlineGlyph(glyphOf(kind))),
      text: named.map(nameOf).join(', '),
    };
  }
}
