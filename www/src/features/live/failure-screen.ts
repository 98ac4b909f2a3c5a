/** The ways out of a live ring that cannot run: trying again, starting over, or another node. */

import { html, nothing, type TemplateResult } from 'lit';
import { classCodeOf, writeLink } from '../../engine/link';
import { CHECK_MS } from '../../live/hosting/other-tabs';
import { type RingPlan, SHOP_RING } from '../../live/hosting/stored';
import { type StartCounts, StartMark } from '../../live/hosting/unfinished-start';
import type { LiveRing } from '../../live/ring';
import { goToRing } from '../../state/ring-address';
import { BOARD_SIZES, memoryNote, SHOP_SIZES, smallerSize } from './ring-sizes';
import { StartOver } from './start-over';

const INPUT_EVENTS = ['pointerdown', 'click', 'keydown', 'wheel'];

export class FailureScreen {
  readonly dialog: StartOver;
  readonly #ring: LiveRing;
  readonly #reopen: () => void;
  readonly #timer = setInterval(() => this.#reopenIfFree().catch(() => undefined), CHECK_MS);
  /** Whether another tab has deleted this ring. */
  #isReplaced = false;
  #isStopped = false;

  constructor(ring: LiveRing, reopen: () => void) {
    this.#ring = ring;
    this.#reopen = reopen;
    const start = (plan: RingPlan): void => {
      ring.own?.replace(plan);
      if (ring.visit.kind === 'own') reopen();
      else this.#openOwn();
    };
    this.dialog = new StartOver(() => ring.ui.changed(), start);
    window.addEventListener('storage', this.#stored);
    for (const type of INPUT_EVENTS) addEventListener(type, ring.idleLimit.onUse, true);
  }

  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#timer);
    window.removeEventListener('storage', this.#stored);
    for (const type of INPUT_EVENTS) removeEventListener(type, this.#ring.idleLimit.onUse, true);
  }

  /** Shown in place of the ring. */
  template(): TemplateResult {
    const { link, failure, idleLimit, unfinishedStart } = this.#ring;
    if (unfinishedStart && !this.#isReplaced) return this.#askToStart(unfinishedStart);
    if (idleLimit.isReached) {
      return html`<div class="failure" role="alert"><h2>This page has disconnected</h2>
        <p>${failure}</p>
        <div class="acts2"><button class="go" @click=${this.#reopen}>Reconnect</button></div></div>`;
    }
    const another = (): void => void (link && goToRing(writeLink(link)));
    const join = html`<button class="btn" @click=${another}>Join as another node</button>`;
    const retry = (): void => (this.#isReplaced ? this.#openOwn() : this.#reopen());
    return html`<div class="failure" role="alert"><h2>The real nodes are not running</h2>
      <p>${failure}</p>
      <div class="acts2"><button class="go" @click=${retry}>Try again</button>
        ${link?.as && !classCodeOf(link) ? join : nothing} ${this.startOver('btn')}
      </div></div>`;
  }

  #askToStart({ total, running }: StartCounts): TemplateResult {
    const { link, own, failure } = this.#ring;
    const start = (): void => {
      if (link) new StartMark(link.ring).clear();
      this.#reopen();
    };
    const size = own && smallerSize(total, running);
    const smaller = html`<button class="btn" aria-haspopup="dialog"
      @click=${() => this.chooseSize(size)}>Start over with ${size} nodes</button>`;
    return html`<div class="failure" role="alert"><h2>Start ${total} nodes again?</h2>
      <p>${failure}</p>
      <p>${memoryNote(total)} If the tab crashed, this device may not have that much to spare.</p>
      <div class="acts2"><button class="go" @click=${start}>Start ${total} nodes</button>
        ${size ? smaller : nothing}</div></div>`;
  }

  /** Returns the button, if this is the browser's own ring. A new ring needs none of its locks. */
  startOver(look: 'btn' | 'quiet'): TemplateResult | typeof nothing {
    if (!this.#ring.own || this.#isReplaced) return nothing;
    return html`<button class=${look} aria-haspopup="dialog" @click=${this.openDialog}
      >Start over</button>`;
  }

  openDialog = (): void => this.chooseSize();

  /** Opens the dialog with this size selected, or else the current ring's. */
  chooseSize = (nodes?: number): void => {
    const { own } = this.#ring;
    const sizes = own === SHOP_RING ? SHOP_SIZES : BOARD_SIZES;
    if (own) this.dialog.open({ ...own.get(), ...(nodes && { nodes }) }, sizes);
  };

  #openOwn(): void {
    location.assign(this.#ring.own === SHOP_RING ? '?live=shop' : '?live');
  }

  async #reopenIfFree(): Promise<void> {
    const { awaitedNode, local } = this.#ring;
    if (!awaitedNode || !local || (await local.isHeld(awaitedNode))) return;
    if (!this.#isStopped && !this.#isReplaced) this.#reopen();
  }

  /** Another tab has started over, and waits for this one's nodes to release their journals. */
  #stored = ({ key }: StorageEvent): void => {
    const { link, own } = this.#ring;
    if (key !== own?.storedAs || !link || !own.hasReplaced(link)) return;
    this.#isReplaced = true;
    this.#ring.fail('Another tab has started over, which deleted this ring.');
  };
}
