/** The checkbox Show gossip, of the whiteboard and the shop. */

import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { showsGossip, toggleGossip } from '../state/gossip-switch';
import type { UiState } from '../state/ui-state';
import { markIcon } from './marks';

export const gossipSwitch = (ui: UiState): TemplateResult =>
  html`<label class="check"><input type="checkbox" .checked=${live(showsGossip(ui))}
    @change=${() => toggleGossip(ui)} />Show gossip ${markIcon('gossip')}</label>`;
