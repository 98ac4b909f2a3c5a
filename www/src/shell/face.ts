/** The face for automation: `document.querySelector('dynamo-playground').playground`. */

import type { App } from '../state/app';
import type { ScenarioJson } from '../state/content/scenarios';
import type { Playground } from './public';

/** `shown` is the run that the page shows: another one after the address has changed. */
export function face(shown: () => App | undefined): Playground {
  const current = (): App => {
    const app = shown();
    if (app) return app;
    throw new Error('Add this element to a document before you use its playground API.');
  };
  /** What is asked of a run that the page leaves meanwhile is asked of the next. */
  const ask = async <T>(question: (app: App) => T | Promise<T>): Promise<T> => {
    for (;;) {
      const app = current();
      try {
        await app.session.ready;
        const answer = await question(app);
        if (app === current()) return answer;
      } catch (error) {
        if (app === current()) throw error;
      }
    }
  };
  /** An act is done once, to the run that stands there when it can be done. */
  const act = async <T>(deed: (app: App) => T | Promise<T>): Promise<T> =>
    deed(await ask((app) => app));
  /** Closes a node's menu first, because that holds the run. */
  const change = <T>(action: (app: App) => Promise<T>): Promise<T> =>
    act((app) => {
      app.ui.emit('script');
      return action(app);
    });
  /** Ends a reader's detour first, because its run lacks the lesson's later requests. */
  const advance = <T>(action: (app: App) => Promise<T>): Promise<T> =>
    change(async (app) => {
      await app.guide.detour?.end();
      return action(app);
    });
  return {
    get ready() {
      const ready = ask(() => {});
      // Whoever only looks at it has not asked to be told.
      ready.catch(() => {});
      return ready;
    },
    load: (scenario) => change((app) => app.actions.load(scenario as ScenarioJson | string)),
    command: (command) =>
      act((app) => {
        // The shop runs on behind a menu, so its reader may keep it open.
        if (app.playback.player.isHeld()) app.ui.emit('script');
        return app.actions.command(command);
      }),
    seek: (ms) => advance((app) => app.playback.seek(ms)),
    run: () =>
      advance(async ({ ui, playback }) => {
        await ui.recovery?.leave();
        playback.play();
      }),
    pause: () => act((app) => app.playback.pause()),
    next: () =>
      change(async ({ playback, excursions }) => {
        if (excursions.isEndedBy('command')) await excursions.end();
        return playback.beats.nextUnattended();
      }),
    step: (kind) => advance((app) => app.playback.step(kind)),
    state: () => ask((app) => app.session.ask('state', {})),
    digest: () => ask((app) => app.session.ask('digest', {})),
    scenario: () =>
      ask((app) => app.excursions.present?.script?.scenario ?? app.session.ask('scenario', {})),
  };
}

/** Passes each call to the live ring while `live` returns one, and otherwise to the simulator. */
export function either(simulator: Playground, live: () => Promise<Playground> | null): Playground {
  const calls = Object.keys(simulator).filter((name) => name !== 'ready');
  const pass = (name: string) => (argument: unknown) => {
    const call = (to: Playground) => Reflect.get(to, name)(argument);
    return live()?.then(call) ?? call(simulator);
  };
  return {
    ...(Object.fromEntries(calls.map((name) => [name, pass(name)])) as unknown as Playground),
    get ready() {
      const ready = live()?.then((ring) => ring.ready) ?? simulator.ready;
      ready.catch(() => {});
      return ready;
    },
  };
}
