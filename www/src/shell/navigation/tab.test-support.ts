/** For unit tests: a tab with the real router and simulator, and no rendering. */

import { openApp } from '../../state/test-engine';
import { Visits } from '../../state/visits';
import { layoutOffers } from '../learn';
import { arrive } from './arrival';
import { type Params, paramsOf, positionOf } from './parameters';
import { Router } from './router';

export async function openTab(stored = new Map<string, string>()) {
  const app = await openApp();
  const { ui, run, guide } = app;
  ui.chosenLayout = 'learn';
  const store = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: stored.set.bind(stored),
  };
  const surface = {
    closePanels() {},
    closeView() {},
    loadPage: async (page) => () => ui.adjust({ page }),
    closePage: () => ui.adjust({ page: null }),
    openEditor: async (draft) => draft || 'new',
    closeEditor: () => ui.adjust({ draft: null }),
    loadStories: () => Promise.reject(new Error('no stories')),
  } satisfies ConstructorParameters<typeof Router>[1];
  app.ui.offers = () => layoutOffers(app);
  const router = new Router(app, surface, new Visits(store));
  const shown = () => ({
    ...ui.place,
    script: run.kept,
    now: run.frame.now,
    step: guide.isLesson ? guide.at : -1,
    asked: JSON.stringify(ui.asked),
    isPlaying: app.playback.player.playing,
  });
  const load = async (params: Params, isReturn: boolean) => {
    router.save();
    const tab = await openTab(stored);
    await arrive(tab.app, tab.router, params, isReturn);
    return tab;
  };
  const address = () => paramsOf(ui.place, guide.views, positionOf(app));
  const reload = () => load(address(), true);
  const enter = (params: Params) => load(params, false);
  return { app, router, go: router.go, shown, address, reload, enter };
}
