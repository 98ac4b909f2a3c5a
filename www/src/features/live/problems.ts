/** Problems that need a person: nodes that cannot connect, and a removal that waits. */

import { html, nothing, type TemplateResult } from 'lit';
import { strandedText } from '../../../shared/removal-text';
import type { Commands } from '../../live/acting/commands';
import { type Member, strandedOf } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { listOf } from '../../state/name-lists';

/** Returns why some members cannot connect to others, or nothing. */
export function conflictText(members: readonly Member[]): string {
  const running = members.flatMap(({ name, host, observed }) => {
    const { node, conflicts = [] } = observed?.report ?? {};
    return node ? { name, host, conflicts, version: node.wire_version } : [];
  });
  const newest = Math.max(...running.map(({ version }) => version));
  const older = running.filter(({ version }) => version < newest);
  if (older.length > 0) {
    const isInBrowser = older.some(({ host }) => host !== 'process' && host !== 'durable-object');
    const advice = isInBrowser ? 'Reload every tab of this ring.' : 'Update all nodes.';
    const subject = `${listOf(older.map(({ name }) => name))} ${older.length > 1 ? 'run' : 'runs'}`;
    return `${subject} an older release, and cannot connect to the other nodes. ${advice}`;
  }
  for (const { name, conflicts } of running) {
    const conflict = conflicts.find(({ id }) => members.some((member) => member.id === id));
    if (conflict) return `${name} cannot connect to ${conflict.name}: ${conflict.reason}.`;
  }
  return '';
}

export function problems(ring: LiveRing, commands: Commands): TemplateResult[] {
  const [conflict, stranded] = [conflictText(ring.members), strandedOf(ring.members)];
  const all = conflict ? [html`<p class="problem" role="alert">${conflict}</p>`] : [];
  const [first] = stranded?.nodes ?? [];
  if (!stranded || !first) return all;
  const { journals = [], names = [] } = ring.local ?? {};
  const { name: stored } =
    stranded.nodes.find(({ name }) => journals.includes(name) && !names.includes(name)) ?? {};
  const button = (label: string, run: () => Promise<void>) =>
    html`<button class="btn" @click=${() => ring.ui.guard(run())}>${label}</button>`;
  return all.concat(html`<div class="problem" role="alert">
    <p>A removal is waiting: ${strandedText(stranded)}.</p>
    ${stored ? button(`Restart ${stored} here`, () => commands.adopt([stored])) : nothing}
    ${button(`Give up the data of ${first.name}`, () => commands.remove(first.name, true))}</div>`);
}
