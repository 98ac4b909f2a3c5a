/** The page in a data centre's own window: its nodes, and how to cut their power. */

import { html, type LitElement, nothing, type TemplateResult } from 'lit';
import type { RingLink } from '../../engine/link';
import { WindowNodes } from '../../live/hosting/window-nodes';
import { count } from '../../state/text';
import { adopt } from '../../ui/adopt';
import { markIcon } from '../../ui/marks';
import { shapeClass, tintClass, tintOfZone } from '../../ui/tint';
import styles from './live.css?inline';
import { transportTable } from './transport-table';

const SHOP_IS_HIDDEN =
  'The shop pauses while its tab is hidden. Switch back to that tab to watch it.';

/** A browser may open a tab instead of a window. A link always does, and has no opener. */
function hidesShop(): boolean {
  try {
    return window.opener?.document.hidden ?? true;
  } catch {
    // The shop's tab has gone to another site.
    return false;
  }
}

export class WindowPage {
  readonly ring: WindowNodes;
  readonly #removeStyles: () => void;

  constructor(link: RingLink, zone: string, host: LitElement) {
    this.ring = new WindowNodes(link, zone, () => window.close());
    this.ring.ui.on('change', () => host.requestUpdate());
    this.#removeStyles = adopt(host.shadowRoot, styles);
  }

  get title(): string[] {
    return [this.ring.zone];
  }

  stop(): void {
    this.ring.stop();
    this.#removeStyles();
  }

  template(): TemplateResult {
    const { zone, ending, ui } = this.ring;
    const problem = ending || ui.notice;
    return html`<main class="zone-window"><h1>${zone}</h1> ${ending ? nothing : this.#nodes()}
      ${problem ? html`<p role="alert">${problem}</p>` : nothing}</main>`;
  }

  #nodes(): TemplateResult {
    const { zone, names, members, local, transports } = this.ring;
    const tint = tintOfZone(this.ring.zones.names.indexOf(zone));
    const item = (name: string) => {
      const { node, killed } = members.find((one) => one.name === name)?.observed?.report ?? {};
      const deleted = node?.deleted_keys ? `${count(node.deleted_keys, 'deleted key')}, ` : '';
      const stored = node && `${count(node.keys, 'key')}, ${deleted}${count(node.hints, 'hint')}`;
      return html`<li><b translate="no" class=${node ? tintClass(tint) : `down-disc${shapeClass(tint)}`}>${name}${node ? '' : markIcon('down')}</b>
        ${stored ?? (killed ? 'killed' : 'starting')}</li>`;
    };
    const idle =
      names.length > 0
        ? 'Waiting for the shop’s tab to release these nodes…'
        : `${zone} has no nodes left. You can close this window.`;
    const text = local.names.length > 0 ? 'Close this window to cut the power.' : idle;
    return html`<p class="power" data-announce>${text}</p>
      ${hidesShop() ? html`<p data-announce>${SHOP_IS_HIDDEN}</p>` : nothing}
      <ul aria-label="Nodes">${names.map(item)}</ul> ${transportTable(transports.rates())}`;
  }
}
