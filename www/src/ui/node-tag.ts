/** A node's name in its colour, for views that do not draw the ring. */

import { html, type TemplateResult } from 'lit';
import { splitAtNodes } from '../state/node-marks';
import type { RunView } from '../state/run-store';
import { SMALL_RING, tintOf, zoneTints } from './tint';

/** Draws the marked nodes of a sentence like their discs. No line breaks between a disc and its “’s”. */
export function withDiscs(run: RunView, text: string): (TemplateResult | string)[] {
  const parts = splitAtNodes(text);
  const endingOf = (part = ''): string => /^\S*/.exec(part)?.[0] ?? '';
  return parts.map((part, at) => {
    if (at % 2 === 0) return at === 0 ? part : part.slice(endingOf(part).length);
    return html`<span class="unbroken">${nodeTag(run, part)}${endingOf(parts[at + 1])}</span>`;
  });
}

/** Returns plain text in a ring that is too large for colours. */
export function nodeTag(run: RunView, node: number | string): TemplateResult | string {
  const index = typeof node === 'number' ? node : run.nodeIndex(node);
  const name = typeof node === 'number' ? run.nodeName(node) : node;
  if (index < 0 || run.frame.nodes > SMALL_RING) return name;
  const tints = (run.snap && zoneTints(run.snap)) ?? run.snap?.tints;
  return html`<span translate="no" class="node-tag ${tintOf(index, tints)}">${name}</span>`;
}
