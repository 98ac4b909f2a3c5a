/** Connects the health panel and the outcomes to a simulated run. */

import { nothing, type TemplateResult } from 'lit';
import { offersFor } from '../../ports/simulated/repairs';
import { situationOf } from '../../ports/simulated/situation';
import type { App } from '../../state/app';
import { failedRequests } from '../../state/shop/outcomes';
import { isShop } from '../../state/shop/scenario';
import type { Situation } from '../../state/shop/situation';
import { briefPanel, type PanelContent, panel } from '../../ui/shop/health-panel';
import { incidentSteps } from '../../ui/shop/incident-steps';
import {
  gossipOffer,
  keepingFocus,
  recoveryOffer,
  skipOffer,
  writeOffer,
} from '../../ui/shop/offers';
import { type Examples, outcomesPanel } from '../../ui/shop/outcomes-panel';
import { busyCartsRemark, outcomeWords, periodOf } from '../../ui/shop/outcomes-words';

export { default as styles } from '../../ui/shop/health-panel.css?inline';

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
    const showKey = (key: string) => ui.select({ tab: 'key', key });
    const repairs = offersFor(this.app, situation);
    const replay = recoveryOffer(ui).map((it) => keepingFocus(it, this.host, '.shop-action'));
    const gossip = gossipOffer(this.app);
    // The shop has the first repair as its main button.
    const offers = isCompact
      ? [...repairs, ...replay, ...skipOffer(ui), ...gossip]
      : repairs.slice(1);
    const content = {
      situation,
      steps: incidentSteps(situation, run.snap.news ?? null),
      pictures: gossip.length > 0 ? this.#pictures(situation) : {},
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

  #pictures(situation: Situation): PanelContent['pictures'] {
    const { ui } = this.app;
    const [{ stories }, failed] = [ui, failedRequests(situation.report.outcomes).part];
    if (!stories) return {};
    return {
      news: () => ui.guard(stories.followNews()),
      write: writeOffer(ui, situation)[0]?.act,
      failure: () => ui.guard(stories.showExample('failed', failed)),
      recovery: recoveryOffer(ui)[0]?.act,
    };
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
