/** Takes WebKit and Chromium through the same steps, and compares their layouts. */

import { expect, type Page } from '@playwright/test';
import type { WebKit } from '../../../tools/lib/webkit.mjs';
import type { Face } from './page';
import { unreachableControls } from './reach';
import type { Size } from './sweep';

interface Host extends HTMLElement {
  shadowRoot: ShadowRoot;
  playground: Face;
  /** `aimAt` sets these two. */
  isHit?: boolean;
  onMouse?(event: Event): void;
}
type Browser = Pick<WebKit, 'goto' | 'evaluate' | 'mouse'>;
type Sizes = Record<string, Size & { lineHeight: number; siblings: number }>;

const WAIT_MS = 120_000;
/** Fonts and native controls differ a little. A fault exceeds both limits. */
const TOLERANCE = { pixels: 12, ratio: 1.3 };

/** Runs in the browser. Returns the size of each control and picture, by a name without numbers. */
function sizesOf({ shadowRoot }: Host): Sizes {
  const sizes: Sizes = {};
  const counts: Record<string, number> = {};
  const selector = 'a, button, input, select, textarea, summary, [role=slider], svg, canvas, img';
  for (const one of shadowRoot.querySelectorAll(selector)) {
    if (!one.checkVisibility({ visibilityProperty: true })) continue;
    const style = getComputedStyle(one);
    // The box of a link in a sentence depends on where the line breaks.
    if (one.matches('a') && style.display === 'inline') continue;
    const words = one.matches('svg') ? '' : one.textContent.trim();
    const label = one.ariaLabel || words || `in .${one.closest('[class]')?.classList[0]}`;
    const name = `${one.localName} ${label
      .replace(/[\s\d]+/g, ' ')
      .split(',')[0]
      ?.slice(0, 50)}`;
    counts[name] = (counts[name] ?? 0) + 1;
    const { width, height } = one.getBoundingClientRect();
    const mayWrap = words.includes(' ') && !one.matches('select');
    const lineHeight = mayWrap ? 1.5 * Number.parseFloat(style.fontSize) : 0;
    const siblings = one.parentElement?.childElementCount ?? 0;
    sizes[`${name} (${counts[name]})`] = { width, height, lineHeight, siblings };
  }
  return sizes;
}

/** A text may take one more line in either browser. */
function differences(webkit: Sizes, chromium: Sizes, isSameState: boolean): string[] {
  const isFar = (a: number, b: number, allowed = 0) =>
    Math.abs(a - b) > Math.max(TOLERANCE.pixels, allowed) &&
    Math.max(a / b, b / a) > TOLERANCE.ratio;
  const text = (size?: Size) =>
    size ? `${Math.round(size.width)} by ${Math.round(size.height)}` : 'missing';
  return Object.keys({ ...webkit, ...chromium }).flatMap((name) => {
    const [a, b] = [webkit[name], chromium[name]];
    // A button that fills its row is narrower beside a control that only one browser offers.
    const mayDiffer = !isSameState && a?.siblings !== b?.siblings;
    const isClose =
      a && b
        ? (mayDiffer || !isFar(a.width, b.width)) && !isFar(a.height, b.height, b.lineHeight)
        : !isSameState;
    return isClose ? [] : `${name}: ${text(a)} in WebKit, ${text(b)} in Chromium`;
  });
}

/**
 * Runs in the browser. Returns the middle of an element that can be clicked. As in Playwright, the
 * next click is discarded if the element has moved or changed by then. So is its press, which would
 * move the focus, and thereby close a menu.
 */
function aimAt(host: Host, [selector = '', text = '']: string[]) {
  const isWanted = (one: EventTarget) =>
    one instanceof Element &&
    one.matches(`${selector}:not(:disabled, [aria-disabled=true])`) &&
    one.checkVisibility() &&
    `${one.ariaLabel} ${one.textContent}`.includes(text);
  const found = [...host.shadowRoot.querySelectorAll(selector)].find(isWanted);
  if (!found) return null;
  found.scrollIntoView({ block: 'nearest' });
  const { left, top, width, height } = found.getBoundingClientRect();
  const [x, y] = [left + width / 2, top + height / 2];
  if (!found.contains(host.shadowRoot.elementFromPoint(x, y))) return null;
  if (!host.onMouse) {
    for (const type of ['pointerdown', 'mousedown', 'click'])
      addEventListener(type, (event) => host.onMouse?.(event), true);
  }
  host.isHit = false;
  host.onMouse = (event) => {
    const isOnTarget = event.composedPath().some(isWanted);
    if (event.type === 'click') host.isHit ||= isOnTarget;
    if (host.isHit || isOnTarget) return;
    event.stopPropagation();
    // Cancelling `pointerdown` would suppress `mousedown`, but not the change of focus.
    if (event.type !== 'pointerdown') event.preventDefault();
  };
  return { x, y };
}

/** Playwright hides Chromium's too. Unlike a phone's, GTK's take the clicks near an edge. */
function hideScrollbars({ shadowRoot }: Host): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(':host, * { scrollbar-width: none !important }');
  shadowRoot.adoptedStyleSheets.push(sheet);
}

/** With more fonts installed, the two browsers would choose different ones, and wrap text differently. */
function useSameFont({ shadowRoot }: Host): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    ':host { --sans: "DejaVu Sans" !important; --mono: "DejaVu Sans Mono" !important }',
  );
  shadowRoot.adoptedStyleSheets.push(sheet);
}

/** `work` runs in the browser, so it can use only its arguments. */
function run<Data, Result>(
  browser: Browser,
  work: (host: Host, data: Data) => Result,
  data?: Data,
): Promise<Awaited<Result>> {
  const host = "document.querySelector('dynamo-playground')";
  return browser.evaluate(`(${work})(${host}, ${JSON.stringify(data)})`);
}

export class BrowserPair {
  #hasFailed = false;

  constructor(
    readonly webkit: WebKit,
    readonly chromium: Page,
    readonly site: string,
  ) {}

  /** Each browser pauses as soon as it is ready, so that the faster one does not run far ahead. */
  async open(address: string): Promise<void> {
    await this.#inBoth(async (browser) => {
      await browser.goto((browser === this.webkit ? this.site : '/') + address);
      await browser.evaluate("customElements.whenDefined('dynamo-playground').then(() => {})");
      await run(browser, useSameFont);
      await run(browser, ({ playground }) => playground.ready.then(() => playground.pause()));
    });
    await run(this.webkit, hideScrollbars);
  }

  /** Runs `work` in both browsers, and returns WebKit's result and Chromium's. */
  run<Data, Result>(work: (host: Host, data: Data) => Result, data?: Data) {
    return this.#inBoth((browser) => run(browser, work, data));
  }

  /** The layout follows the element's size, and WebKit's window cannot be as narrow as a phone. */
  async resize(size: Size): Promise<void> {
    await this.run(async (host, { width, height }: Size) => {
      host.style.cssText = `width: ${width}px; height: ${height}px`;
      for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    }, size);
  }

  async until<Data>(what: string, probe: (host: Host, data: Data) => unknown, data?: Data) {
    await this.#wait(what, (browser) => run(browser, probe, data));
  }

  /** Waits for an element that contains `text`. */
  find(selector: string, text = ''): Promise<void> {
    const has = ({ shadowRoot }: Host, wanted: [string, string]) =>
      [...shadowRoot.querySelectorAll(wanted[0])].some((one) =>
        one.textContent.includes(wanted[1]),
      );
    return this.until(`${selector} with “${text}”`, has, [selector, text]);
  }

  /** Clicks with the mouse. */
  async click(text: string, selector = 'button'): Promise<void> {
    await this.#wait(`a click on “${text}”`, async (browser) => {
      const point = await run(browser, aimAt, [selector, text]);
      if (!point) return false;
      await browser.mouse.click(point.x, point.y);
      return run(browser, (host) => host.isHit);
    });
  }

  /**
   * Fails the test, but lets it go on, unless the layout settles without a fault. Without
   * `isSameState`, either browser may have controls that the other lacks.
   */
  async check(state: string, { isSameState = true } = {}): Promise<void> {
    // After the first fault the test has failed, and need not wait long.
    const deadline = performance.now() + (this.#hasFailed ? 3_000 : WAIT_MS);
    let faults: string[];
    do faults = await this.#faults(isSameState);
    while (faults.length > 0 && performance.now() < deadline);
    this.#hasFailed ||= faults.length > 0;
    const name = `${await run(this.webkit, (host) => host.clientWidth)}-${state}`;
    expect.soft(faults, name).toEqual([]);
    if (!process.env.E2E_SHOTS) return;
    await this.webkit.screenshot({ path: `${process.env.E2E_SHOTS}/${name}-webkit.png` });
    await this.chromium.screenshot({ path: `${process.env.E2E_SHOTS}/${name}-chromium.png` });
  }

  async #faults(isSameState: boolean): Promise<string[]> {
    const before = await run(this.webkit, sizesOf);
    const unreachable = await run(this.webkit, unreachableControls);
    const [webkit, chromium] = await this.run(sizesOf);
    const changing =
      differences(before, webkit, true).length > 0 ? ['the layout does not settle'] : [];
    return [
      ...changing,
      ...unreachable,
      ...differences(webkit, chromium, isSameState),
      ...(await this.#alerts()),
    ];
  }

  /** The page catches most of its errors, and shows them. */
  #alerts(): Promise<string[]> {
    return run(this.webkit, (host) =>
      [...host.shadowRoot.querySelectorAll('[role=alert]')].flatMap(
        (one) => one.textContent.trim() || [],
      ),
    );
  }

  #inBoth<Result>(work: (browser: Browser) => Promise<Result>) {
    return Promise.all([work(this.webkit), work(this.chromium)]);
  }

  async #wait(what: string, probe: (browser: Browser) => Promise<unknown>): Promise<void> {
    await this.#inBoth(async (browser) => {
      for (const deadline = performance.now() + WAIT_MS; performance.now() < deadline;) {
        if (await probe(browser)) return;
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      const shown = await run(browser, (host) => host.shadowRoot.querySelector('main')?.innerText);
      const name = browser === this.webkit ? 'WebKit' : 'Chromium';
      throw new Error(`Timed out waiting for ${what} in ${name}. The stage shows: ${shown}`);
    });
  }
}
