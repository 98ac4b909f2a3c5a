/** Explains a name such as `A~2` in a vector clock. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Version } from '../engine/types';

/** Returns nothing unless one of the clocks has such a name. */
export function actorNote(versions: readonly Pick<Version, 'clock'>[]): string {
  const actors = versions.flatMap(({ clock }) => Object.keys(clock));
  const actor = actors.find((name) => name.includes('~'));
  if (!actor) return '';
  return `${actor} is node ${actor.split('~')[0]} after a restart. A node that may have lost its counters takes a new name, so that it never uses a counter twice.`;
}

export function actorLine(versions: readonly Version[]): TemplateResult | typeof nothing {
  const text = actorNote(versions);
  return text ? html`<p class="note">${text}</p>` : nothing;
}
