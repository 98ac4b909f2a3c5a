/** Connects the health panel and the outcomes to a simulated run. */

import { nothing, type TemplateResult } from 'lit';
import { changesMembership } from '../../engine/actions';
import type { App } from '../../state/app';
import { isShop } from '../../state/shop/scenario';
import type { Situation } from '../../state/situation';
import { briefPanel, panel } from '../../ui/health-panel';
import {
  awareness,
  handoff,
  isAboutMembership,
  type Progress,
  repair,
  transfers,
} from '../../ui/health-progress';
import { situationOf } from '../../ui/health-situation';
import { actionsOfIncident, isOverloaded } from '../../ui/health-words';
import { gossipOffer, keepingFocus, recoveryOffer, writeOffer } from '../../ui/offers';
import { type Examples, outcomesPanel } from '../../ui/outcomes-panel';
import { busyCartsRemark, outcomeWords, periodOf } from '../../ui/outcomes-words';
import { offersFor } from '../../ui/repairs';

export { default as styles } from '../../ui/health-panel.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'>;

export class Explorer {
  constructor(
    private readonly app: Deps,
    private readonly host: ParentNode,
  ) {}

  /** The compact panel stands alone, so it includes the outcomes and the offer of a replay. */
  panel(isCompact: boolean): TemplateResult | typeof nothing {
    const { run, ui } = this.app;
    const situation = situationOf(this.app.run);
    if (!situation || !run.snap) return nothing;
    const { report } = situation;
    const showKey = (key: string) => ui.select({ tab: 'key', key });
    const repairs = offersFor(this.app, report.health);
    const replay = recoveryOffer(ui, situation);
    const gossip = gossipOffer(this.app);
    // The shop has the first repair as its main button.
    const offers = isCompact ? [...repairs, ...replay, ...gossip] : repairs.slice(1);
    const content = {
      situation,
      progress: this.#progress(situation),
      offers: offers.map((offer) => keepingFocus(offer, this.host, '.health')),
      showKey,
      selectedKey: ui.selection.key,
      outcomes: isCompact ? this.outcomes() : undefined,
      isCompact,
    };
    return isCompact
      ? panel(content)
      : briefPanel(content, [...writeOffer(ui, situation), ...replay, ...gossip]);
  }

  #progress(situation: Situation): Progress[] {
    const { run, ui } = this.app;
    const { stories } = ui;
    const actions = actionsOfIncident(situation).filter(({ shop }) => !shop);
    // A rush alone gives these mechanisms next to nothing to do.
    if (actions.length === 0 && isOverloaded(situation)) return [];
    const canFollow = stories && gossipOffer(this.app).length > 0;
    const first = {
      ...awareness(situation, run.snap?.news ?? null),
      follow: canFollow && actions.length > 0 ? () => ui.guard(stories.followNews()) : undefined,
    };
    return isAboutMembership(situation) && actions.every(changesMembership)
      ? [first, ...transfers(situation)]
      : [first, handoff(situation), repair(situation)];
  }

  outcomes(footer: unknown = nothing): TemplateResult | undefined {
    const { run, ui } = this.app;
    const situation = situationOf(run);
    if (!situation) return undefined;
    const { stories } = ui;
    const { outcomes } = situation.report;
    const shops = situation.actions.flatMap(({ shop }) => shop ?? []);
    const remark = busyCartsRemark(shops, [outcomes]);
    const words = { ...outcomeWords(outcomes, periodOf(situation), isShop(run)), remark };
    const examples: Examples = {
      show: (kind, count) => stories && ui.guard(stories.showExample(kind, count)),
    };
    return outcomesPanel(words, examples, footer);
  }
}
