/** The figure of an experiment as a picture for slides. */

import { html, nothing, type TemplateResult } from 'lit';
import { pictureOf, pixelsOf } from '../../ui/picture';
import { save } from '../../ui/save';

/** Buttons that stand in the panel of the figure that they save, after others. */
export function pictures(name: string, others: unknown = nothing): TemplateResult {
  const svg = (event: Event): string => {
    const panel = (event.currentTarget as HTMLElement).closest('.expbody');
    const figure = panel?.querySelector<HTMLElement>('figure');
    return figure ? pictureOf(figure, '.unseen') : '';
  };
  const asSvg = (event: Event) =>
    save(`${name}.svg`, new Blob([svg(event)], { type: 'image/svg+xml' }));
  const asPng = async (event: Event) => save(`${name}.png`, await pixelsOf(svg(event)));
  return html`<div class="acts2">${others}<button class="btn" @click=${asSvg}>Save as SVG</button>
    <button class="btn" @click=${asPng}>Save as PNG</button></div>`;
}
