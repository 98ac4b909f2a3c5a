/** The panel that shows a ring's status, the steps of its latest incident, and its losses. */

import { html, nothing, type TemplateResult } from 'lit';
import type { LostWrite } from '../../engine/types';
import type { Offer, Situation } from '../../state/shop/situation';
import { count, figure, shortened, valueText } from '../../state/text';
import { markKey } from '../mark-key';
import { sign } from '../sign';
import { headline, reason } from './health-words';
import { repairNote, type Step, type StepPicture } from './incident-steps';
import { stateEntries } from './key-states';

export interface PanelContent {
  situation: Situation;
  steps: readonly Step[];
  /** Opens those pictures of a step that the ring can show now. */
  pictures: Partial<Record<StepPicture, () => unknown>>;
  /** What would end the fault, or finish the recovery. */
  offers: readonly Offer[];
  /** What clients saw, unless that has a panel of its own. */
  outcomes?: TemplateResult;
  selectedKey: string;
  showKey(key: string): void;
  /** Whether all but the status is folded away, to leave room for the inspector. */
  isCompact: boolean;
}

const ADVICE = 'Dynamo does not replace a dead node by itself.';

const uncounted = (partitions: number): string =>
  `No replica of ${count(partitions, 'partition')} responds. Their keys may be missing here.`;

function caveats({ report, noun, gaps }: Situation): TemplateResult {
  const ranges = html`<p class="detail">Each mark shows the worst state in a range of ${noun}s.</p>`;
  return html`${report.ranges.length ? ranges : nothing}
    ${gaps?.isEstimate ? html`<p class="detail">These counts are estimates.</p>` : nothing}
    ${gaps?.uncounted ? html`<p class="detail">${uncounted(gaps.uncounted)}</p>` : nothing}`;
}

const PICTURE_TITLES: Record<StepPicture, string> = {
  key: 'Show an affected key',
  news: 'Replay how each node found out',
  write: 'Follow one write',
  failure: 'Show a failed request',
  recovery: 'Replay the recovery',
};

function stepList({ situation, steps, pictures, showKey }: PanelContent) {
  if (steps.length === 0) return nothing;
  const { keys } = situation.report;
  const affected =
    keys.find((it) => it.state === 'under_replicated') ??
    keys.find((it) => it.state !== 'replicated');
  const opens = { key: affected && (() => showKey(affected.key)), ...pictures };
  const item = ({ title, details, state, picture }: Step) => {
    const name =
      picture && opens[picture]
        ? html`<button class="follow-${picture}" title=${PICTURE_TITLES[picture]} @click=${() => opens[picture]?.()}>${title}</button>`
        : html`<b>${title}</b>`;
    return html`<li data-state=${state} aria-current=${state === 'current' ? 'step' : nothing}
      >${name} ${details.map((text) => html`<span>${text}</span> `)}</li>`;
  };
  const isCompound = new Set(situation.incident?.causes.map(({ kind }) => kind)).size > 1;
  const look = isCompound && situation.report.health.status === 'degraded' ? 'is-compound' : '';
  return html`<ol class="incident ${look}" aria-label="Progress">${steps.map(item)}</ol>`;
}

function losses(title: string, writes: readonly LostWrite[], total: number, content: PanelContent) {
  if (total === 0) return nothing;
  const item = ({ key, value }: LostWrite) =>
    html`<li><button class="link" @click=${() => content.showKey(key)}>${shortened(key)}</button>
      ${value === null ? '(a delete)' : shortened(valueText(value) || '(empty)', 30)}</li>`;
  const newest = [...writes].sort((one, other) => other.at_ms - one.at_ms);
  const more = total - writes.length;
  return html`<section class="losses"><h3>${sign('bad')} ${title}</h3>
    <ul aria-label=${title}>${newest.map(item)}
      ${more > 0 ? html`<li>and ${figure(more)} more</li>` : nothing}</ul></section>`;
}

const button = ({ label, act }: Offer): TemplateResult =>
  html`<button class="btn" @click=${act}>${label}</button>`;

function keysAndLosses(content: PanelContent): TemplateResult {
  const { report, noun, ownLost = [] } = content.situation;
  const lost = Math.max(report.health.keys.lost, report.lost.length);
  const { discarded } = report.health;
  return html`${caveats(content.situation)} ${content.outcomes}
    ${losses(`Lost writes of ${count(lost, noun)}`, report.lost, lost, content)}
    ${losses('Lost writes of your own keys', ownLost, ownLost.length, content)}
    ${losses(`${count(discarded, 'write')} discarded by the versioning`, report.discarded, discarded, content)}`;
}

function causeAndOffers({ situation, offers, isCompact }: PanelContent): TemplateResult {
  const hasAdvice = situation.report.health.outstanding.down.length > 0 && !isCompact;
  return html`<p class="reason">${reason(situation)}</p>
    ${hasAdvice ? html`<p class="detail advice">${repairNote(situation)} ${ADVICE}</p>` : nothing}
    ${offers.length ? html`<div class="button-row">${offers.map(button)}</div>` : nothing}`;
}

/** Shows the status, and `body` below it. */
export function statusCard(
  situation: Situation,
  look = '',
  body: unknown = nothing,
): TemplateResult {
  const { word, title, loss, time } = headline(situation);
  return html`<section class="health ${word.toLowerCase()} ${look}" aria-label="Health" tabindex="-1">
    <div class="headline"><h2 data-testid="status">${title}${
      loss ? html`<span class="loss">, ${loss}</span>` : nothing
    }</h2> <span>${time}</span></div> ${body}</section>`;
}

export function panel(content: PanelContent): TemplateResult {
  const { situation, isCompact } = content;
  const body = [
    stepList(content),
    markKey(stateEntries(situation, content)),
    keysAndLosses(content),
  ];
  return statusCard(situation, isCompact ? 'compact' : '', [
    causeAndOffers(content),
    isCompact ? html`<details><summary>Keys and repair</summary>${body}</details>` : body,
  ]);
}

/** The shop's panel shows the steps and ways to watch them. Its caption has the cause. */
export const briefPanel = (content: PanelContent, stories: readonly Offer[]): TemplateResult =>
  statusCard(
    content.situation,
    'brief',
    html`${stepList(content)}
    <div class="card-end">${stories.map(button)}<details><summary>Details</summary>
      ${causeAndOffers(content)} ${keysAndLosses(content)}</details></div>`,
  );
