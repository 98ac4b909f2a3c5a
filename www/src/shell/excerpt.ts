/** The element as a figure of the article: one view with its own controls, and no way to leave it. */

import { html, nothing } from 'lit';
import type { PartitionFigure } from '../features/partition/partition';
import { Cart } from '../narrator/cart';
import { firstMinuteOf } from '../narrator/tour';
import type { App } from '../state/app';
import { FIRST_MINUTE } from '../state/content/scenarios';
import { isFirstMinute } from '../state/layout';
import { compareUnderPartition, openShop } from '../state/shop-runs';
import type { Mode } from '../ui/mode';
import { layoutOffers } from './learn';
import type { Parts } from './parts';

/** By this time, the first write has reached all its replicas. */
const STORED_MS = 200;

const partitions = new WeakMap<App['ui'], PartitionFigure>();

export async function openExcerpt(app: App, name: string): Promise<void> {
  const { run, ui, actions, playback } = app;
  if (name === 'designs') return compareUnderPartition(app);
  if (name === 'partition') {
    const figure = new (await import('../features/partition/partition')).PartitionFigure(app);
    partitions.set(ui, figure);
    return figure.open();
  }
  if (name === 'rush') {
    // The shop waits for the reader's first action.
    const load = () => openShop(app).then(() => playback.hold());
    return ui.go({ subject: { kind: 'shop' }, layout: 'explore', load });
  }
  if (name !== 'first-minute') return ui.go({ subject: { kind: 'figure', id: name } });
  const subject = { kind: 'first-minute' } as const;
  // The article opens with a node to kill, so the cart is already stored.
  const load = async () => {
    await actions.load(FIRST_MINUTE, subject);
    const action = run.snap && firstMinuteOf(new Cart(run, run.snap)).action;
    if (action && 'command' in action) await actions.command(action.command);
    await playback.hold();
    await playback.seek(STORED_MS);
  };
  return ui.go({ subject, load });
}

export function excerptMode({ app, explorer, firstMinute, time }: Parts): Mode {
  const controls = () => {
    if (app.ui.excerpt?.name === 'partition') return partitions.get(app.ui)?.template();
    if (isFirstMinute(app)) return html`<div class="narration">${firstMinute.template()}</div>`;
    if (app.ui.excerpt?.name !== 'rush') return nothing;
    return explorer
      .shopPanels()
      ?.caption(
        html`<button class="quiet" @click=${() => time.toggle()}>${time.isPlaying ? 'Pause' : 'Play'}</button>`,
      );
  };
  return {
    get isActive() {
      return app.ui.excerpt !== null;
    },
    isNarrated: true,
    offers: () => layoutOffers(app),
    screen: () => ({ look: 'learn excerpt', controls }),
  };
}
