/** The whiteboard's three switches. Unlike a setting, each acts at once, and the data stays. */

import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { RingPort } from '../../state/ring-port';
import { isSwitchedOff, REPAIRS, type Repair } from '../../state/switches';

export function repairSwitches(ring: RingPort): TemplateResult {
  const { run } = ring;
  const toggle = (repair: Repair) => {
    const setting = run.settings[repair];
    const name = REPAIRS[repair].replace(/^./, (first) => first.toUpperCase());
    const obstacle = setting
      ? 'A blocking read repair is a part of each read'
      : 'The settings below disable it';
    const change = ({ target }: Event) =>
      ring.act([{ switch: { [repair]: (target as HTMLInputElement).checked } }]);
    const isOn = setting === true ? !isSwitchedOff(run, repair) : Boolean(setting);
    return html`<label class="check" title=${setting === true ? '' : obstacle}
      ><input type="checkbox" role="switch" ?disabled=${setting !== true}
        .checked=${live(isOn)} @change=${change} />${name}</label>`;
  };
  return html`<fieldset><legend>Switch now, and keep the data</legend>
    ${(Object.keys(REPAIRS) as Repair[]).map(toggle)}</fieldset>`;
}
