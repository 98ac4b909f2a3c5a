/** The message in the hand: what it says, what has become of it, and what else is held. */

import { html, nothing, type TemplateResult } from 'lit';
import type { MessageView } from '../../engine/types';
import type { App } from '../../state/app';
import { duration, seconds } from '../../state/text';
import { cards } from '../../ui/cards';
import { inlineGlyph } from '../../ui/glyph-svg';
import { glyphOf } from '../../ui/glyphs';
import { row } from '../../ui/rows';

type Deps = Pick<App, 'run' | 'ui'>;

/** All that is held, so that nothing is forgotten. */
function held(app: Deps): TemplateResult | typeof nothing {
  const { frame } = app.run;
  const { selection } = app.ui;
  const all: number[] = [];
  for (let i = 0; i < frame.messages; i++) if (frame.isHeld(i)) all.push(i);
  if (!all.length) return nothing;
  return html`<section><h3>Held</h3><div class="acts2">${all.slice(0, 20).map((i) => {
    const id = frame.id(i);
    const way = `${app.run.nodeName(frame.from(i))} to ${app.run.nodeName(frame.to(i))}`;
    return html`<button class="btn" aria-pressed=${id === selection.message}
      @click=${() => app.ui.select({ message: id })}
      >${glyphOf(frame.kind(i)).name}, ${way}</button>`;
  })}</div></section>`;
}

function fate(told: MessageView): TemplateResult {
  if (told.is === 'lost') return row('lost', 'it will never arrive');
  if (told.held_ms !== undefined) return row('held', `since ${seconds(told.held_ms)} s`);
  const arrives = told.arrives_ms ?? told.sent_ms;
  return row('arrives', `${seconds(arrives)} s, after ${duration(arrives - told.sent_ms)}`);
}

function kindOf(app: Deps, id: number): number {
  const { frame } = app.run;
  for (let i = 0; i < frame.messages; i++) if (frame.id(i) === id) return frame.kind(i);
  for (let i = 0; i < frame.lost; i++) if (frame.lostId(i) === id) return frame.lostKind(i);
  return -1;
}

export function messageCard(app: Deps): TemplateResult | typeof nothing {
  const { selection } = app.ui;
  const { snap } = app.run;
  if (selection.message < 0) return held(app);
  const told = snap?.answers?.message;
  if (told === null) return html`<p class="note">This message has arrived.</p>${held(app)}`;
  if (told?.id !== selection.message) return nothing;
  const glyph = glyphOf(kindOf(app, told.id));
  const versions = told.versions ?? [];
  return html`<section aria-label="Message" class="inspected"><div><div class="ih"
        >${inlineGlyph(glyph)}<h2>${glyph.name}</h2></div>
      <p class="isub">${app.run.nodeName(told.from)} to ${app.run.nodeName(told.to)}</p></div>
    <section>${row('sent', `${seconds(told.sent_ms)} s`)} ${fate(told)}</section>
    <section><h3>Contents</h3><p>${told.text ?? nothing}</p>
      ${
        versions.length
          ? cards(versions, snap?.ops ?? [], app.run.versioning === 'vector-clock')
          : nothing
      }</section></section>${held(app)}`;
}
