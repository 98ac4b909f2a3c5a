/** Five things to try in the shop. Each is ticked by what a run shows, and keeps its result. */

import type { Config, Entry } from '../../state/shop';
import { count } from '../../state/text';
import { duringIncident, elapsed, hasLostDisk, type Situation } from '../../ui/health-words';

export interface Task {
  title: string;
  /** What to do. */
  steps: string;
  /** The settings that it needs, and the label of the button that applies them. */
  setup?: { label: string; settings: Config };
  /** Returns what the run has shown, or '' if the task is not done. */
  result(situation: Situation, config: Config): string;
}

function commandsOfIncident({ report: { incident }, entries }: Situation): Entry[] {
  const { began_ms = Infinity, ended_ms } = incident ?? {};
  return entries.filter(({ at_ms }) => at_ms >= began_ms && (!ended_ms || at_ms <= ended_ms));
}

const hasKill = (situation: Situation): boolean =>
  commandsOfIncident(situation).some(({ crash }) => crash);

/** Returns the incident if the ring has recovered from a kill in it without losing a write. */
function cleanRecovery(situation: Situation) {
  const { report } = situation;
  const isClean = hasKill(situation) && duringIncident(report, report.lost).length === 0;
  return isClean && report.health.status === 'healthy' ? report.incident : null;
}

export const TASKS: readonly Task[] = [
  {
    title: 'Kill a node',
    steps: 'Click a node and kill it. Wait for some hints, then restart it.',
    result(situation) {
      const incident = cleanRecovery(situation);
      if (!incident || hasLostDisk(situation)) return '';
      const { hints_delivered, failed } = incident;
      return `${count(hints_delivered, 'hint')} delivered, ${count(failed, 'request')} failed.`;
    },
  },
  {
    title: 'Lose a disk',
    steps: 'Click a node and choose “Lose the disk”. Then restart it, and see repair refill it.',
    result(situation) {
      const incident = cleanRecovery(situation);
      if (!incident || !hasLostDisk(situation)) return '';
      const time = elapsed((incident.ended_ms ?? 0) - (incident.recovery_ms ?? 0));
      return `Every cart had its replicas again in ${time}.`;
    },
  },
  {
    title: 'Lose a cart for good',
    steps: 'Lose the disks of three neighbours before any of them restarts. Pausing helps.',
    result: ({ report: { lost } }) =>
      lost.length ? `${count(lost.length, 'cart')} lost acknowledged writes.` : '',
  },
  {
    title: 'Partition under last write wins',
    steps: 'Drag a line across the ring. Let both sides shop for 20 seconds, then heal it.',
    setup: { label: 'Use last write wins', settings: { versioning: 'last-write-wins' } },
    result(situation, { versioning }) {
      const { report } = situation;
      const isPartition = commandsOfIncident(situation).some((entry) => 'cut' in entry);
      const isOver = report.health.status === 'healthy';
      if (versioning !== 'last-write-wins' || !isPartition || !isOver) return '';
      const discarded = duringIncident(report, report.discarded).length;
      return discarded ? `${count(report.health.discarded, 'acknowledged write')} discarded.` : '';
    },
  },
  {
    title: 'Kill under a strict quorum',
    steps: 'Kill a node, and then its neighbour. Fallback nodes no longer count toward W.',
    setup: { label: 'Use a strict quorum', settings: { quorum: 'strict' } },
    result(situation, { quorum }) {
      const { incident, health } = situation.report;
      if (quorum !== 'strict' || !incident || !hasKill(situation)) return '';
      const { served, failed } = incident;
      const isShown = failed > 0 || health.status === 'healthy';
      return isShown ? `${failed} of ${count(served + failed, 'request')} failed.` : '';
    },
  },
];
