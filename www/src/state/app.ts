/** Wires the page's state together. Each feature declares the parts it needs with `Pick`. */

import { Engine } from '../engine/client';
import { Actions } from './actions';
import { Excursions } from './excursions';
import { Going } from './going';
import { Guide } from './guide/guide';
import { IdleSkipper } from './idle';
import { lessonRun } from './lesson-run';
import { Past } from './past';
import { Playback } from './playback';
import { RunStore, type RunView } from './run-store';
import { type Connect, Session } from './session';
import { isShop } from './shop/scenario';
import type { UiState } from './ui-state';

export interface App {
  readonly run: RunView;
  readonly ui: UiState;
  readonly session: Omit<Session, 'take' | 'refresh' | 'reconnect' | 'stop' | 'emit'>;
  readonly playback: Playback;
  readonly excursions: Excursions;
  readonly actions: Actions;
  /** Earlier runs and branches. */
  readonly past: Past;
  /** The open lesson, and its autoplay. */
  readonly guide: Guide;
  readonly going: Going;
  readonly idle: IdleSkipper;
}

/** The four stores, with write access to the run. */
export type Stores = Pick<App, 'ui' | 'playback'> & { run: RunStore; session: Session };

export function createApp(
  ui: UiState,
  connect: Connect = (onFatal) => new Engine(onFatal),
): App & Stores {
  const run = new RunStore();
  const session = new Session(run, ui, connect);
  const playback = new Playback(run, ui, session);
  const stores = { run, ui, session, playback };
  const excursions = new Excursions(stores);
  const guide = new Guide(lessonRun(stores));
  const going = new Going({ ui, playback, guide });
  const past = new Past({ ...stores, excursions, guide }, (saved) => actions.restore(saved));
  const actions: Actions = new Actions({ ...stores, excursions, guide, past });
  const isFreeRunning = (): boolean => isShop(run) && !guide.isLesson && !excursions.kind;
  playback.player.isHeld = () => ui.isNodeMenuOpen && !isFreeRunning();
  session.on('pulled', () => guide.moved());
  playback.on('goal', () => ui.guard(guide.reached()));
  const idle = new IdleSkipper({ ...stores, guide });
  return { ...stores, excursions, guide, going, idle, past, actions };
}
