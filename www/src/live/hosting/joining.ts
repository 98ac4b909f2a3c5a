/** Looks after this tab's nodes as they join and leave: their settings, zones and journals. */

import { areSame } from '../../../shared/ring-settings';
import { smallestZone } from '../../../shared/zones';
import type { LocalNodes } from '../../engine/peer/local-nodes';
import type { Reports } from '../../engine/peer/reports';
import type { UiState } from '../../state/ui-state';
import type { Member } from '../observing/members';

/** Returns the smallest zone of a ring that has zones. Nodes that are joining count too. */
export function zoneForNewNode(
  members: readonly Member[],
  local: Pick<LocalNodes, 'zones'>,
  starting: readonly string[] = [],
): string | undefined {
  if (members.every(({ zone }) => !zone)) return undefined;
  const outsiders = [...local.zones].filter(([name]) => members.every((one) => one.name !== name));
  const joining = outsiders.map(([, zone]) => zone);
  const zones = members.map(({ zone }) => zone);
  // A zone without members may be one that the ring refuses.
  return smallestZone([...zones, ...[...joining, ...starting].filter((it) => zones.includes(it))]);
}

/** Restarts the nodes that cannot join, because they have other settings or no zone. */
export function shareWithNodes(
  local: LocalNodes,
  reports: Reports,
  members: readonly Member[],
  ui: Pick<UiState, 'guard' | 'dismissNotice'>,
): void {
  const { settings, revision, has_letter_tokens = false } = reports.view ?? {};
  if (!settings || !revision) return;
  local.settings = settings;
  local.hasLetterTokens = has_letter_tokens;
  local.keepZones(new Map(members.map(({ name, zone }) => [name, zone])));
  for (const name of local.names) {
    const { report, view } = reports.nodes.get(local.supervisor(name)?.started?.id ?? -1) ?? {};
    if (report?.node?.membership !== 'joining' || !view) continue;
    const lacksZone = !local.zones.get(name) && members.every((member) => member.name !== name);
    const zone = lacksZone && zoneForNewNode(members, local);
    const fits = areSame(view.settings, settings) && view.has_letter_tokens === has_letter_tokens;
    const restarted = zone ? local.assignZone(name, zone) : fits || local.reconfigure(name);
    // The notice is about the ring's refusal of the node.
    if (restarted instanceof Promise) ui.guard(restarted.then(ui.dismissNotice));
  }
}

/** A node that has left and transferred all its data needs neither a worker nor a journal. */
export class RemovedNodes {
  /** A node that joins under a former member's name also looks removed at first. */
  readonly #wereMembers = new Set<string>();

  /** Returns each such node of this tab once. */
  find(local: LocalNodes, reports: Reports): string[] {
    return local.names.filter((name) => {
      const observed = reports.nodes.get(local.supervisor(name)?.started?.id ?? -1);
      const membership = observed?.report?.node?.membership;
      if (membership === 'member' || membership === 'leaving') this.#wereMembers.add(name);
      return membership === 'removed' && this.#wereMembers.delete(name);
    });
  }
}
