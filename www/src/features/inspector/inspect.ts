/** The inspector of a real ring: what this node is and holds, and believes of the others. */

import { html, nothing, type TemplateResult } from 'lit';
import type { NodeView } from '../../engine/types';
import type { App } from '../../state/app';
import { count, seconds } from '../../state/text';
import { sign } from '../../ui/sign';
import { hintRows, row, storedRows } from './node-tab';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions'>;

const suspicionOf = (app: Deps, name: string): boolean =>
  (app.run.real && app.run.snap?.state.nodes[app.run.real.name]?.suspects?.includes(name)) ?? false;

export function realRing(app: Deps): TemplateResult {
  const ring = app.run.snap?.ring;
  const nodes = ring?.nodes ?? [];
  const me = app.run.real?.name;
  return html`<div><h2>Ring ${app.run.link?.ring}</h2>
      ${
        ring &&
        html`<p class="isub">N ${ring.n}, R ${ring.r}, W ${ring.w},
          ${ring.partitions} partitions</p>`
      }</div>
    <section><h3>Members known to ${me ?? 'this node'}</h3>
      <ul aria-label="Members">${nodes.map(({ name, index }) => {
        const suspected = suspicionOf(app, name);
        const words =
          name === me
            ? html`${sign('ok')}this tab`
            : suspected
              ? html`${sign('wait')}suspected`
              : html`${sign('ok')}believed up`;
        return html`<li class="rr two"><button class="link"
            @click=${() => app.ui.select({ tab: 'node', node: index })}>${name}</button>
          <span class="what">${words}</span></li>`;
      })}</ul>
      ${nodes.length ? nothing : html`<p class="note">No members are known yet.</p>`}</section>`;
}

export function realNode(app: Deps): TemplateResult {
  const view = app.run.snap?.node;
  if (!view) return html`<p class="note">Click a node on the ring to inspect it.</p>`;
  return view.name === app.run.real?.name ? thisNode(app, view) : otherNode(app, view);
}

function thisNode(app: Deps, view: NodeView): TemplateResult {
  const suspects = view.suspects.map(
    (one) => html`<span>${one.node}: ${one.why}, since ${seconds(one.since_ms)} s</span>`,
  );
  const life = view.incarnation === null ? '' : `, incarnation ${view.incarnation}`;
  return html`<div><div class="ih"><h2>Node ${view.name}</h2></div>
      <p class="isub">This tab, ${count(view.partitions, 'partition')}${life}</p></div>
    <section><h3>Failure detection</h3>
      ${row('suspects', suspects.length ? suspects : 'nobody')}</section>
    ${hintRows(app, view)} ${storedRows(app, view)}`;
}

function otherNode(app: Deps, view: NodeView): TemplateResult {
  const me = app.run.real?.name ?? '';
  const hints = app.run.snap?.state.nodes[me]?.hints.filter((hint) => hint.for === view.name) ?? [];
  const address = app.run.snap?.ring.nodes[view.index]?.address;
  const way = address ? html`<code>${address}</code>` : 'a channel between tabs';
  const belief = suspicionOf(app, view.name)
    ? html`${sign('wait')}suspects it`
    : html`${sign('ok')}believes it up`;
  return html`<div><div class="ih"><h2>Node ${view.name}</h2></div>
      <p class="isub">Another node, ${count(view.partitions, 'partition')}</p></div>
    <section><h3>What ${me} knows of it</h3>
      ${row(me, belief)} ${row('reached by', way)}
      ${row('hints for it', hints.length ? count(hints.length, 'hint') : 'none')}</section>
    <p class="note">Open this node’s own tab to see its data and its view of the ring.</p>
    ${suspicionOf(app, view.name) ? removal(app, view.name) : nothing}`;
}

/** Suspicion alone takes nobody out of the ring: that is for people to say (§4.8.1). */
function removal(app: Deps, name: string): TemplateResult {
  const remove = () => app.session.move('remove', { name }).catch(app.ui.say);
  return html`<div class="acts2"><button class="btn" @click=${remove}
      >Remove ${name} from the ring</button></div>
    <p class="note">Do this if it will not return. Other nodes then take over its partitions.</p>`;
}
