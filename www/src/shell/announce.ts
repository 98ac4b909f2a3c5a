/** Tells the page around an element what the element shows. */

import type { App } from '../state/app';
import type { DynamoPlaygroundEvents, Shown } from './public';

export function announce(app: App, element: HTMLElement): void {
  const tell = <K extends keyof DynamoPlaygroundEvents>(
    name: K,
    detail: DynamoPlaygroundEvents[K]['detail'],
  ) => void element.dispatchEvent(new CustomEvent(name, { detail }));
  let [before, trouble] = ['', ''];
  app.addEventListener('opened', () => tell('ready', shownBy(app)));
  app.addEventListener('change', () => {
    const shown = shownBy(app);
    // Not with every moment that passes: whoever wants to know the time asks for it.
    const now = JSON.stringify({ ...shown, at_ms: 0 });
    if (before && now !== before) tell('change', shown);
    before = now;
    const message = app.fatal?.what ?? app.notice;
    if (message && message !== trouble) tell('error', { message });
    trouble = message;
  });
}

const shownBy = ({ snap, source, frame, player, guide, view }: App): Shown => ({
  title: snap?.ring.title || source.title || '',
  at_ms: frame.now,
  playing: player.playing,
  step: guide.isOpen ? guide.at : -1,
  view: view || 'ring',
});
