/** Reads what the stage has drawn. */

import { expect, type Locator, type Page } from '@playwright/test';
import { misleadingGeometry } from './misleading';

export const LAPTOP = { width: 1366, height: 768 };
export const PHONE = { width: 390, height: 844 };

/** Lists the labels that overlap another label or a node, leave the stage, or overflow. */
const labelFaults = (drawn: Locator): Promise<string[]> =>
  drawn.evaluate(async (stage) => {
    // A new size is measured in one frame and drawn in the next.
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    const rect = (one: Element) => one.getBoundingClientRect();
    const name = (one: Element) => one.closest('[aria-label]')?.getAttribute('aria-label');
    const contains = (a: DOMRect, b: DOMRect) =>
      Math.min(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom) > -1.5;
    const faults: string[] = [];
    const shown = (selector: string) =>
      [...stage.querySelectorAll(selector)].filter((one) =>
        one.checkVisibility({ visibilityProperty: true }),
      );
    const labels = shown('.label .plate, .centre, .graph .card, .holdings, .side .verdict');
    for (const [i, label] of labels.entries()) {
      const a = rect(label);
      const frame = label.closest('svg.ring, .graph') ?? stage;
      if (!contains(rect(frame), a)) faults.push(`${name(label)} is clipped`);
      for (const text of label.closest('.label')?.querySelectorAll('text') ?? []) {
        if (!contains(a, rect(text))) faults.push(`${name(label)} overflows`);
      }
      for (const other of labels.slice(i + 1)) {
        const b = rect(other);
        const depth = Math.min(
          a.right - b.left,
          b.right - a.left,
          a.bottom - b.top,
          b.bottom - a.top,
        );
        if (depth > 1) faults.push(`${name(label)} overlaps ${name(other)}`);
      }
      for (const disc of shown('.node .disc')) {
        const { left, top, width } = rect(disc);
        const [x, y] = [left + width / 2, top + width / 2];
        const gap = Math.hypot(
          Math.max(0, a.left - x, x - a.right),
          Math.max(0, a.top - y, y - a.bottom),
        );
        if (gap < width / 2 - 1) faults.push(`${name(label)} covers ${name(disc)}`);
      }
    }
    for (const control of stage.querySelectorAll('.toolbar, .desk, .task-controls, .lesson-time')) {
      const drawing = stage.querySelector('svg.ring');
      if (drawing && rect(control).top < rect(drawing).bottom - 1) {
        faults.push(`${control.textContent} is on the drawing`);
      }
    }
    return faults;
  });

/**
 * Checks that the drawing is legible and cannot mislead. With `E2E_SHOTS` set to a folder, it also
 * saves a screenshot there.
 */
export async function expectLegible(page: Page, step: string, within = 'body'): Promise<void> {
  const name = `${page.viewportSize()?.width}-${step}`;
  const stage = page.locator(within).locator('.stage');
  const faults = async () => [
    ...(await labelFaults(stage)),
    ...(await stage.evaluate(misleadingGeometry)),
  ];
  await expect.configure({ soft: true }).poll(faults, name).toEqual([]);
  const folder = process.env.E2E_SHOTS;
  if (folder) await page.screenshot({ path: `${folder}/${name}.png` });
}

/** Checks the drawing on a phone and on a laptop, and leaves the window at the laptop's size. */
export async function expectLegibleOnBoth(
  page: Page,
  step: string,
  within?: string,
): Promise<void> {
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    await expectLegible(page, step, within);
  }
}

/** The nodes' names as they appear on screen, clockwise from the key. */
export const clockwiseFromKey = (page: Page): Promise<string[]> =>
  page.locator('svg.ring').evaluate((ring) => {
    const angle = (thing: Element | null) => {
      const { e, f } = (thing as SVGGElement).transform.baseVal.getItem(0).matrix;
      return Math.atan2(f, e);
    };
    const key = angle(ring.querySelector('[data-key]'));
    const distance = (node: Element) => (angle(node) - key + 4 * Math.PI) % (2 * Math.PI);
    return [...ring.querySelectorAll('[data-node]')]
      .sort((a, b) => distance(a) - distance(b))
      .map((node) => node.querySelector('.nl')?.textContent ?? '');
  });
