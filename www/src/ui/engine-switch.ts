/** A place's switch between the simulator and real nodes. Each has its own ring and data. */

import { html, type TemplateResult } from 'lit';
import type { Engine, RingPlace } from '../state/engines';
import { engineLink } from './places';

const ENGINES = { simulated: 'Simulated', real: 'Real nodes' };

export function engineSwitch(host: HTMLElement, place: RingPlace, shown: Engine): TemplateResult {
  const choices = (Object.keys(ENGINES) as Engine[]).map((engine) =>
    engine === shown
      ? html`<b aria-current="true">${ENGINES[engine]}</b>`
      : engineLink(host, place, engine, ENGINES[engine]),
  );
  return html`<span class="engine-switch" role="group" aria-label="Engine">${choices}</span>`;
}
