/**
 * The view Compare. A run with a workload is compared by its outcomes, in a table or side by side.
 * Any other run is compared request by request.
 */

import { nothing, type TemplateResult } from 'lit';
import type { Question } from '../../engine/protocol';
import { hasWorkload } from '../../state/shop/traffic';
import type { View } from '../../ui/view';
import { wordsOf } from './against';
import pairStyles from './compare.css?inline';
import tableStyles from './designs.css?inline';
import { DesignsView } from './designs-view';
import { Divergence } from './divergence';
import { type Deps, type Ring, Rings } from './rings';

type Mode = 'table' | 'outcomes' | 'requests';

export class Compare implements View {
  readonly styles = pairStyles + tableStyles;
  readonly #designs: DesignsView;
  #mode: Mode | null = null;
  #takesFocus = false;
  #rings: Rings | null = null;
  #divergence: Divergence | null = null;

  constructor(
    private readonly app: Deps,
    private readonly host: HTMLElement,
    private readonly ringOf: (side: Deps) => Ring,
  ) {
    this.#designs = new DesignsView(app);
    this.#followRun();
  }

  questions = (): Record<string, Question> => this.#rings?.stages[0].questions() ?? {};

  themed(): void {
    for (const stage of this.#rings?.stages ?? []) stage.themed();
  }

  stop(): void {
    this.#divergence?.stop();
    this.#rings?.stop();
    this.#designs.stop();
    // The page stops its views when it closes, too.
    if (this.app.ui.view !== 'compare') this.#designs.releaseTime();
    if (this.host.shadowRoot?.activeElement?.closest('.designs')) {
      requestAnimationFrame(() => this.#focus('.to-designs'));
    }
  }

  template(): TemplateResult {
    this.#followRun();
    return this.#divergence?.template() ?? this.#designs.template(this.#rings);
  }

  aside(): TemplateResult | typeof nothing {
    return this.#divergence?.aside() ?? nothing;
  }

  rendered(): void {
    for (const stage of this.#rings?.stages ?? []) stage.rendered();
    this.#divergence?.update();
    if (this.#takesFocus) this.#focus('.designs');
    this.#takesFocus = false;
  }

  draw(realMs: number): void {
    this.#rings?.draw(realMs);
    this.#divergence?.onFrame();
  }

  /** Starts what the current mode needs, and stops the rest. */
  #followRun(): void {
    const { app } = this;
    // A guide's step is about the rings.
    const isPair = wordsOf(app).id || app.guide.isLesson;
    const mode = !hasWorkload(app.run) ? 'requests' : isPair ? 'outcomes' : 'table';
    if (mode === this.#mode) return;
    this.#divergence?.stop();
    this.#rings?.stop();
    this.#mode = mode;
    this.#rings = mode === 'table' ? null : new Rings(app, this.ringOf);
    this.#divergence = this.#rings && mode === 'requests' ? new Divergence(app, this.#rings) : null;
    if (mode === 'requests') this.#designs.stop();
    if (mode === 'table') this.#designs.holdTime();
    // The button that has led here is about to disappear.
    this.#takesFocus = Boolean(
      this.host.shadowRoot?.activeElement?.closest('.outcomes, .shop-caption, .designs'),
    );
    void app.session.pull();
  }

  #focus(selector: string): void {
    this.host.shadowRoot?.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
  }
}
