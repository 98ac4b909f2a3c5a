/** The live ring's health panel, and the sentence and main button of its picture of all keys. */

import { html, nothing, type TemplateResult } from 'lit';
import { type Offer, panel } from '../../ui/health-panel';
import { awareness, handoff, repair } from '../../ui/health-progress';
import { caption, headline, reason, type Situation } from '../../ui/health-words';
import { type Examples, outcomesPanel } from '../../ui/outcomes-panel';
import { busyCartsRemark, outcomeWords, periodOf } from '../../ui/outcomes-words';
import type { Commands } from './commands';
import type { LiveRing } from './ring';
import { CARTS, LIMIT_MINUTES, REQUESTS_PER_SECOND } from './shoppers';

export interface Step {
  label: string;
  run(): Promise<unknown>;
}

const EXPIRED = `The shoppers stopped after ${LIMIT_MINUTES} minutes, to limit the server’s costs.`;

/** Returns what would end the ring's fault, if this page may do it. */
function remedyOf(
  { members }: LiveRing,
  commands: Commands,
  { report }: Situation,
): Step | undefined {
  const down = members.filter(
    (one) =>
      (one.state === 'killed' && one.observed?.report?.acceptsFaults) || commands.canAdopt(one),
  );
  if (down.length > 0) {
    const all = down.length === 2 ? 'both' : `all ${down.length}`;
    const run = () => Promise.all(down.map(({ name }) => commands.restart(name)));
    return { label: `Restart ${down.length === 1 ? down[0]?.name : all}`, run };
  }
  const { is_partitioned, missing_members } = report.health.outstanding;
  if (is_partitioned) return { label: 'Heal the network', run: () => commands.heal() };
  const mayAdd = missing_members > 0 && !commands.isAdding;
  return mayAdd ? { label: 'Add a node', run: () => commands.addNode() } : undefined;
}

export function overviewOf(ring: LiveRing, commands: Commands) {
  const situation = ring.health?.situation();
  if (!situation) return { caption: 'Asking the nodes what they store…', isWaiting: true };
  const { status } = situation.report.health;
  const { areRunning, hasExpired } = ring.shoppers;
  const victim = ring.members.findLast(({ observed }) => observed?.report?.acceptsFaults)?.name;
  const shoppers = `Shoppers send ${REQUESTS_PER_SECOND} requests a second.`;
  const idle = areRunning
    ? `${shoppers}${victim ? ' Click a node and kill it.' : ''}`
    : `${hasExpired ? `${EXPIRED} ` : ''}${reason(situation)}`;
  let action = remedyOf(ring, commands, situation);
  if (status === 'healthy' && !areRunning) {
    action = { label: 'Start the shoppers', run: () => ring.startShoppers() };
  } else if (status === 'healthy' && victim) {
    action = { label: `Kill ${victim}`, run: () => commands.fault(victim, 'kill') };
  }
  return { caption: caption(situation) || idle, action, isWaiting: status === 'recovering' };
}

export function healthPanel(ring: LiveRing): TemplateResult | typeof nothing {
  const situation = ring.health?.situation();
  if (!situation) return nothing;
  const { ui, run, isOverview } = ring;
  const showKey = (key: string) => ui.guard(ring.follow({ kind: 'key', key }));
  const showAll: Offer = {
    label: 'Show all keys',
    act: () => ui.guard(ring.follow({ kind: 'all' })),
  };
  const news = run.snap?.news ?? null;
  const { word, loss } = headline(situation);
  return html`${panel({
    situation,
    progress: [awareness(situation, news), handoff(situation), repair(situation)],
    offers: isOverview ? [] : [showAll],
    showKey,
    selectedKey: '',
    isCompact: !isOverview,
  })}<p class="unseen" data-announce="running">${word}${loss && ', with a loss'}. ${reason(situation)}</p>`;
}

function examplesOf(ring: LiveRing): Examples {
  const [{ examples }, { ui }] = [ring.outcomes, ring];
  const items = examples.shown?.examples.map(
    ({
      key,
      text,
    }) => html`<li><button class="link" @click=${() => ui.guard(ring.follow({ kind: 'key', key }))}
      >${key}</button> ${text}</li>`,
  );
  return {
    shown: examples.shown?.kind,
    list: html`<ol class="examples" aria-label="Recent examples">${items}</ol>`,
    show(kind) {
      examples.toggle(kind);
      ui.changed();
    },
  };
}

/** Shows what shoppers saw: in a column of its own on a wide page, and otherwise in the panel. */
export function shoppersPanel(
  ring: LiveRing,
  place: 'column' | 'panel',
): TemplateResult | typeof nothing {
  const isHere = place === (ring.ui.isWide ? 'column' : 'panel') && ring.isOverview;
  const situation = isHere && ring.outcomes.hasRequests && ring.health?.situation();
  if (!situation) return nothing;
  const { outcomes } = situation.report;
  const shop = { carts: CARTS, requests_per_second: REQUESTS_PER_SECOND };
  const content = outcomesPanel(
    {
      ...outcomeWords(outcomes, periodOf(situation), true),
      remark: busyCartsRemark([shop], [outcomes]),
    },
    examplesOf(ring),
  );
  return place === 'panel'
    ? content
    : html`<aside class="shoppers" aria-label="Shoppers">${content}</aside>`;
}

export function shoppersButton(ring: LiveRing): TemplateResult {
  const { shoppers, ui } = ring;
  const toggle = () => {
    if (shoppers.areRunning) shoppers.stop();
    else ui.guard(ring.startShoppers());
    ui.changed();
  };
  const limit = shoppers.hasExpired ? EXPIRED : `The shoppers stop after ${LIMIT_MINUTES} minutes.`;
  return html`<button class="btn" @click=${toggle}
    >${shoppers.areRunning ? 'Stop' : 'Start'} the shoppers</button>
    ${ring.reports?.isRemote ? html`<p class="note" data-announce>${limit}</p>` : nothing}`;
}
