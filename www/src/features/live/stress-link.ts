/** Opens and closes the stress test over a live ring, which keeps running. It has an address. */

import { html, type LitElement, type TemplateResult } from 'lit';
import { notLoaded } from '../../state/text';
import type { UiState } from '../../state/ui-state';

export interface StressScreen {
  /** `leave` is the button that leads back to the live ring. */
  template(leave: TemplateResult): TemplateResult;
  /** Presses the main button. */
  press(): void;
  stop(): void;
}

/** Loads the screen's code. `guard` reports the failure of an action. */
export type LoadStress = () => Promise<{
  StressPage: new (host: LitElement, guard: UiState['guard']) => StressScreen;
}>;

const PARAMETER = 'stress';

const isWanted = (): boolean => new URLSearchParams(location.search).has(PARAMETER);

export class StressLink {
  /** Null unless the test is open. */
  page: StressScreen | null = null;
  #isOpen = false;

  constructor(
    private readonly host: LitElement,
    private readonly ui: UiState,
    private readonly load: LoadStress,
  ) {
    addEventListener('popstate', this.#follow);
    this.#follow();
  }

  stop(): void {
    removeEventListener('popstate', this.#follow);
    this.#show(false);
  }

  /** Returns the button that opens the test, or that closes it while it is open. */
  button(): TemplateResult {
    const [look, label] = this.page ? ['quiet', 'Back to the ring'] : ['btn', 'Stress test'];
    return html`<button class="${look} stress-link" @click=${this.toggle}>${label}</button>`;
  }

  toggle = (): void => {
    const isOpen = !this.page;
    const others = location.search.slice(1).split('&');
    const query = others.filter((one) => one && one.split('=')[0] !== PARAMETER);
    if (isOpen) query.push(PARAMETER);
    const search = query.length > 0 ? `?${query.join('&')}` : '';
    try {
      history.pushState(history.state, '', `${location.pathname}${search}${location.hash}`);
    } catch {
      // A sandboxed frame may not change its address.
    }
    void this.#show(isOpen).then(async () => {
      await this.host.updateComplete;
      const selector = this.page ? '.narration .go' : '.hosts-fold > summary, .stress-link';
      this.host.renderRoot.querySelector<HTMLElement>(selector)?.focus();
    });
  };

  #follow = (): void => void this.#show(isWanted());

  async #show(isOpen: boolean): Promise<void> {
    this.#isOpen = isOpen;
    const module = isOpen && (await this.load().catch(() => null));
    if (module === null) this.ui.say(notLoaded('The stress test'));
    if (module && this.#isOpen) this.page ??= new module.StressPage(this.host, this.ui.guard);
    if (!this.#isOpen) {
      this.page?.stop();
      this.page = null;
    }
    this.host.requestUpdate();
  }
}
