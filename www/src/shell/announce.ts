/** Tells the page around an element what the element shows. */

import type { App } from '../state/app';
import type { DynamoPlaygroundEvents, Shown } from './public';

/** A live ring has neither a playback nor a guide. */
type Deps = Pick<App, 'run' | 'ui'> & Partial<Pick<App, 'playback' | 'guide'>>;

export function announce(app: Deps, element: HTMLElement): void {
  const tell = <K extends keyof DynamoPlaygroundEvents>(
    name: K,
    detail: DynamoPlaygroundEvents[K]['detail'],
  ) => void element.dispatchEvent(new CustomEvent(name, { detail }));
  let [before, trouble] = ['', ''];
  app.ui.on('opened', () => tell('ready', shownBy(app)));
  app.ui.on('change', () => {
    const shown = shownBy(app);
    // Not with every moment that passes: whoever wants to know the time asks for it.
    const now = JSON.stringify({ ...shown, at_ms: 0 });
    if (before && now !== before) tell('change', shown);
    before = now;
    const message = app.run.fatal?.what ?? app.ui.notice;
    if (message && message !== trouble) tell('error', { message });
    trouble = message;
  });
}

const shownBy = ({ run, playback, guide, ui }: Deps): Shown => ({
  title: run.snap?.ring.title || run.source.title || '',
  at_ms: run.frame.now,
  playing: playback?.player.playing ?? true,
  step: guide?.isOpen ? guide.at : -1,
  view: ui.view || 'ring',
});
