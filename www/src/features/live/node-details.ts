/** The dialog that shows what one real node reports. */

import { html, nothing, type TemplateResult } from 'lit';
import { ref } from 'lit/directives/ref.js';
import { type NodeSummary, type StoredCopy, summaryOf } from '../../live/observing/node-summary';
import type { LiveRing } from '../../live/ring';
import { count, shortened } from '../../state/text';
import { actorLine } from '../../ui/actor-note';
import { valued } from '../../ui/cards';
import { markIcon } from '../../ui/marks';
import { showModal } from '../../ui/modal';
import { nodeTag } from '../../ui/node-tag';
import { row } from '../../ui/rows';

type Running = Extract<NodeSummary, { is: 'running' }>;

function copyRow({ hintFor, versions }: StoredCopy): TemplateResult {
  const siblings = html`<span>${markIcon('siblings')} siblings</span>`;
  return row(
    hintFor ? `hint for ${hintFor}` : 'replica',
    html`${versions.map(valued)} ${versions.length > 1 ? siblings : nothing}`,
  );
}

function keySection(key: string, { copies }: Running): TemplateResult {
  if (!key) return html`<p>Select a key on the ring to see its versions here.</p>`;
  const empty = html`<p>${copies ? 'It stores no version of this key.' : 'Asking the node…'}</p>`;
  return html`<section><h3>Versions of ${shortened(key)}, with their vector clocks</h3>
    ${copies?.length ? copies.map(copyRow) : empty}
    ${actorLine(copies?.flatMap(({ versions }) => versions) ?? [])}</section>`;
}

function runningRows({ links, suspects, keys, deletedKeys, hints }: Running): TemplateResult {
  const deleted = deletedKeys > 0 ? `, ${count(deletedKeys, 'deleted key')}` : '';
  const linkRows = links.map(({ transport, nodes }) => row(transport, nodes.join(', ')));
  return html`${row('suspects', suspects.join(', ') || 'nobody')}
    ${row('stores', `${count(keys, 'key')}${deleted} and ${count(hints, 'hint')}`)}
    ${links.length > 0 ? linkRows : row('links', 'none')}`;
}

function stateText(summary: NodeSummary): string {
  if (summary.is === 'killed') return `killed, disk ${summary.hasLostDisk ? 'lost' : 'kept'}`;
  return summary.is === 'running' ? 'up' : 'does not report';
}

export class NodeDetails {
  #name: string | undefined;

  constructor(private readonly ring: LiveRing) {
    ring.ui.on('script', this.#close);
  }

  stop(): void {
    this.ring.ui.off('script', this.#close);
  }

  get isOpen(): boolean {
    return this.ring.member(this.#name ?? '') !== undefined;
  }

  open(name: string): void {
    this.#name = name;
    this.ring.ui.changed();
  }

  template(): TemplateResult | typeof nothing {
    const { run, key, reports } = this.ring;
    const member = this.ring.member(this.#name ?? '');
    if (!member || !reports) return nothing;
    const summary = summaryOf(member, key, reports);
    const isRunning = summary.is === 'running';
    return html`<dialog class="node-details" aria-labelledby="node-details" ${ref(showModal)}
      @close=${this.#close}><form method="dialog">
      <h2 id="node-details">Node ${nodeTag(run, member.name)}</h2>
      <section>${row('runs as', summary.place)} ${row('state', stateText(summary))}
        ${isRunning ? runningRows(summary) : nothing}</section>
      ${isRunning ? keySection(key, summary) : nothing}
      <button class="btn">Close</button></form></dialog>`;
  }

  #close = (): void => {
    if (this.#name === undefined) return;
    this.#name = undefined;
    this.ring.ui.changed();
  };
}
