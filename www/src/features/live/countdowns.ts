/** The faults that end by themselves, each with the time that it has left. */

import { html, nothing, type TemplateResult } from 'lit';
import { type Commands, FAULT_TIME } from '../../live/acting/commands';
import { countdown, partitionOf, restartsAt } from '../../live/observing/members';
import type { LiveRing } from '../../live/ring';
import { clause, groupOf } from '../../ui/node-groups';

/** Kills that end within this time share a row. */
const TOGETHER_MS = 1_000;

export function countdowns(
  { members, ui }: LiveRing,
  commands: Commands,
): TemplateResult | typeof nothing {
  const row = (what: string, endsAt: number, label: string, extend: () => Promise<unknown>) =>
    html`<li><span>${what} in ${countdown(endsAt)}</span>
      <button class="btn" aria-label="Add ${FAULT_TIME} to ${label}"
        @click=${() => ui.guard(extend())}>Add ${FAULT_TIME}</button></li>`;
  const kills: { endsAt: number; names: string[] }[] = [];
  for (const member of members) {
    const endsAt = restartsAt(member);
    const group = kills.find((other) => Math.abs(other.endsAt - endsAt) < TOGETHER_MS);
    if (group) group.names.push(member.name);
    else if (endsAt < Infinity) kills.push({ endsAt, names: [member.name] });
  }
  const rows = kills.map(({ endsAt, names }) =>
    row(clause(names, 'restarts', 'restart'), endsAt, `the kill of ${groupOf(names)}`, () =>
      Promise.all(names.map((name) => commands.extendKill(name))),
    ),
  );
  const { endsAt = Infinity } = partitionOf(members) ?? {};
  if (endsAt < Infinity) {
    rows.push(
      row('The network heals', endsAt, 'the network partition', () => commands.extendPartition()),
    );
  }
  return rows.length > 0
    ? html`<ul class="faults" aria-label="Faults in effect">${rows}</ul>`
    : nothing;
}
