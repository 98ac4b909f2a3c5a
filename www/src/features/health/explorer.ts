/** Connects the health panel, the things to try and the following of a write to a simulated run. */

import { html, nothing, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { compareDesigns, isShop, openShop } from '../../state/shop';
import { type Offer, panel } from '../../ui/health-panel';
import { gossip, handoff, repair } from '../../ui/health-progress';
import { caption, headline, reason } from '../../ui/health-words';
import { outcomesPanel } from '../../ui/outcomes-panel';
import { outcomeWords, periodOf } from '../../ui/outcomes-words';
import { Follower } from './follow';
import type { Hint } from './follow-steps';
import { offersFor } from './offers';
import { situationOf } from './situation';
import { ThingsToTry } from './things-to-try';

export { default as styles } from './health.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'>;

export class Explorer {
  readonly thingsToTry: ThingsToTry;
  readonly #follower: Follower;
  #announced = '';

  /** `announce` passes a sentence to screen readers. */
  constructor(
    private readonly app: Deps,
    private readonly host: ParentNode,
    private readonly announce: (sentence: string) => void,
  ) {
    this.thingsToTry = new ThingsToTry(app);
    this.#follower = new Follower(app);
    app.session.on('pulled', () => this.#observe());
  }

  /** A screen reader hears a change of status and each followed step, but no running count. */
  #observe(): void {
    const situation = situationOf(this.app.run);
    if (!situation || !isShop(this.app.run)) return;
    this.thingsToTry.observe(situation);
    const { word, loss } = headline(situation);
    const step = this.#follower.shown?.text;
    const topic = step ?? `${word} ${Boolean(loss)} ${situation.report.health.outstanding.down}`;
    if (topic === this.#announced) return;
    this.#announced = topic;
    this.announce(step ?? `${[word, loss].filter(Boolean).join(', ')}. ${reason(situation)}`);
  }

  panel(): TemplateResult | typeof nothing {
    const { run, ui } = this.app;
    const situation = situationOf(this.app.run);
    if (!situation || !run.snap) return nothing;
    const { report } = situation;
    const showKey = (key: string) => ui.select({ tab: 'key', key });
    return panel({
      situation,
      progress: [gossip(situation, run.snap.news ?? null), handoff(situation), repair(situation)],
      offers: offersFor(this.app, report.health).map((offer) =>
        this.#keepingFocus(offer, '.health'),
      ),
      showKey,
      selectedKey: ui.selection.key,
      outcomes: isShop(run) ? undefined : this.outcomes(),
      isCompact: !isShop(run),
    });
  }

  outcomes(): TemplateResult | undefined {
    const { run, ui } = this.app;
    const situation = situationOf(run);
    if (!situation) return undefined;
    const compare = html`<button class="go to-designs" @click=${() => compareDesigns(ui)}
      >Compare designs</button>`;
    const words = outcomeWords(situation.report.outcomes, periodOf(situation), isShop(run));
    return outcomesPanel(words, isShop(run) ? compare : nothing);
  }

  /** An offer disappears once it is taken, so the focus moves to the element around it. */
  #keepingFocus({ label, act }: Offer, selector: string): Offer {
    const focusAndAct = () => {
      this.host.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
      return act();
    };
    return { label, act: focusAndAct };
  }

  /** The shop's caption, with the buttons that belong to it. */
  narration(): TemplateResult {
    const [text, offers] = this.#narration();
    const button = ({ label, act }: Offer) =>
      html`<button class="btn" @click=${act}>${label}</button>`;
    return html`<div class="shop-caption" tabindex="-1"><p data-testid="sentence">${text}</p>
      <div class="button-row">${offers.map(button)}</div></div>`;
  }

  #narration(): [string, Offer[]] {
    const { app } = this;
    const { run, ui } = app;
    const [situation, follower] = [situationOf(this.app.run), this.#follower];
    const leaving = (label: string, act: () => unknown) =>
      this.#keepingFocus({ label, act }, '.shop-caption');
    if (!situation) return ['', []];
    if (follower.shown) {
      const isLast = follower.at === follower.steps.length - 1;
      const next = isLast ? [] : [{ label: 'Next step', act: follower.next }];
      return [follower.shown.text, [...next, leaving('Back to real time', follower.stop)]];
    }
    if (run.frame.now >= run.frame.until) {
      const again = leaving('Start over', () => ui.guard(openShop(app)));
      return ['This run has reached its time limit. You can still rewind it.', [again]];
    }
    const rate = situation.entries.findLast(({ shop }) => shop)?.shop?.requests_per_second;
    const idle = rate ? `Shoppers send ${rate} requests a second.` : 'The shoppers have stopped.';
    const text = caption(situation) || `${idle} Click a node and kill it.`;
    const { down, is_partitioned } = situation.report.health.outstanding;
    const { hint } = follower;
    const offers: Offer[] = [];
    if (hint && situation.hasHandoff) offers.push(this.#hintOffer(hint, is_partitioned));
    else if (rate && (down.length > 0 || is_partitioned)) {
      offers.push({ label: 'Follow one write', act: () => ui.guard(follower.followWrite()) });
    }
    return [text, offers];
  }

  #hintOffer(hint: Hint, isPartitioned: boolean): Offer {
    const { run, ui } = this.app;
    const node = run.nodeName(hint.target);
    const isCrashed = run.snap?.state.nodes[node]?.state === 'crashed';
    const isBlocked = isPartitioned || run.snap?.health?.health.outstanding.down.includes(node);
    const [label, repair] =
      isCrashed && !isPartitioned
        ? [`Follow its hint as ${node} restarts`, { restart: { node } }]
        : [
            `${isBlocked ? 'Heal, and follow' : 'Follow'} its hint`,
            isBlocked ? { heal: {} } : null,
          ];
    return { label, act: () => ui.guard(this.#follower.followHint(hint, repair)) };
  }
}
