/** What the table of designs assumes, and what it must not be taken to show. */

import { html, type TemplateResult } from 'lit';
import type { RunView } from '../../state/run-store';
import { zoneNames } from '../../state/shop/scenario';
import { shoppersOf } from '../../state/shop/traffic';
import { busyCartsRemark, modelSentence } from '../../ui/shop/outcomes-words';
import type { Trial } from './replay';

const METHOD = [
  'Of N replicas, a read waits for R and a write for W. A sloppy quorum lets fallback nodes answer for unreachable replicas; a strict one does not.',
  'A change reads a cart and then writes it, and fails if either step does.',
  'Stale reads and siblings are shares of the answered reads. A design can look good there, and in latency, by failing more: with no acknowledged write, nothing can be stale.',
  'A stale read misses a write that was acknowledged before it began, and that some node still stores. A later timestamp does not count as having seen it. When last write wins discards that write, it counts as lost instead, even with exact clocks.',
  'Every design has the same machines, so one that sends fewer messages serves more of a rush. A rush that still lasts ends with the counted period.',
  'Without a lost disk, only conflict resolution can lose a write. Siblings are merged by union, so an undone checkout counts under items back.',
  'Every design keeps this run’s settings for hinted handoff, read repair and anti-entropy.',
  'Until a node suspects an unreachable replica, a sloppy quorum waits for the replica timeout before it asks a fallback node. Those requests make its tail.',
  'The cells show one seed, and include the first seconds of the fault. A tail rests on very few requests. The sentence names only differences that hold with three seeds.',
];

const WITH_ZONES = [
  'A cart’s replicas are spread over the data centres. A load balancer avoids dead nodes at once.',
  'A data centre that is down passes its shoppers on. One that is cut off keeps them on its own side, where Majority fails them, and they do not retry elsewhere. Majority still serves the other data centres.',
  'Stale reads grow with the share of visits through another data centre, and with the length of a partition. Some occur at home, when fallback nodes answer before the replica.',
  'During a partition, a sloppy quorum can be faster than usual, because fallback nodes are nearer than the replicas that they replace. A write may then be in one data centre only.',
];

export function assumptions(
  { scheduled, snap }: RunView,
  trials: readonly Trial[],
  isRush: boolean,
): TemplateResult {
  const shop = shoppersOf(scheduled);
  const zones = zoneNames(snap?.ring.nodes ?? []).length;
  const lines = [...METHOD, ...(zones > 0 && shop?.away !== undefined ? WITH_ZONES : [])];
  const remark = busyCartsRemark(
    scheduled.flatMap((action) => action.shop ?? []),
    trials.map(({ during }) => during),
  );
  const routing = `${shop ? modelSentence(shop, zones) : ''} Retries elsewhere could help Majority.`;
  return html`<div class="replayed footnote"><p>${remark} ${isRush ? '' : routing}
      Latency covers only successes. A majority quorum is not consensus: a failed
      write can still take effect. No row suits a bank account.</p>
    <details><summary>Method and assumptions</summary>
      <ul>${lines.map((line) => html`<li>${line}</li>`)}</ul></details></div>`;
}
