/**
 * All that a picture of the messages is made of, the engine's frame apart: plain data, so that it
 * can cross to the worker that draws.
 */

import type { FrameView } from '../../engine/frame';
import type { Snapshot } from '../../engine/protocol';
import type { Geometry } from './geometry';
import type { Box } from './words';

export interface Scene {
  geometry: Geometry;
  /** Pixels of the canvas to one of the page. */
  ratio: number;
  /** Virtual milliseconds per second on screen. */
  rate: number;
  playing: boolean;
  /** No motion is wanted. */
  reduced: boolean;
  /** Somebody has acted: from then on one message is the hero. */
  acted: boolean;
  /** The message that somebody has in the hand; −1 for none. */
  chosen: number;
  /** Kinds that people chose not to see. */
  hidden: readonly number[];
  /** If set, only the messages of this operation are drawn; -1 for none. */
  onlyOp?: number;
  /** The messages of this operation and of later ones are only faint lines. */
  faintFrom?: number;
  /** Whether to leave out the messages that are sent at this very moment. */
  hidesDeparting?: boolean;
  /** From this rank on messages are drawn as flows. */
  flowsFrom: number;
  /** What words must not stand under: the stage's chips. */
  taken: readonly Box[];
  /** The count in the centre, which messages pass behind. */
  centre: Box | null;
  /** The nodes' names. */
  names: readonly string[];
  /** Newest first, out of `opsTotal`. */
  ops: readonly string[];
  opsTotal: number;
}

type Ops = Pick<Scene, 'ops' | 'opsTotal'>;
type Words = Ops & Pick<Scene, 'names'>;

const WORDS = new WeakMap<Snapshot, Words>();

/** Names change with the engine's JSON, and not with each frame. */
export function wordsOf(snap: Snapshot): Words {
  const known = WORDS.get(snap);
  if (known) return known;
  const words = {
    names: snap.ring.nodes.map((node) => node.name),
    ops: snap.ops.map((op) => op.id),
    opsTotal: Object.keys(snap.state.ops ?? {}).length,
  };
  WORDS.set(snap, words);
  return words;
}

/** The frame counts operations from the first; the list has the newest first. */
export const opName = ({ ops, opsTotal }: Ops, number: number): string =>
  number < 0 ? '' : (ops[opsTotal - 1 - number] ?? '');

/** A frame gives the operation -1 to each handoff and repair, whichever key it is for. */
export const isHidden = (
  {
    hidden,
    onlyOp,
    hidesDeparting,
    faintFrom = Infinity,
  }: Pick<Scene, 'hidden' | 'onlyOp' | 'hidesDeparting' | 'faintFrom'>,
  frame: FrameView,
  i: number,
): boolean =>
  hidden.includes(frame.kind(i)) ||
  frame.op(i) >= faintFrom ||
  (hidesDeparting === true && frame.sent(i) >= frame.now) ||
  (onlyOp !== undefined && (onlyOp < 0 || frame.op(i) !== onlyOp));
