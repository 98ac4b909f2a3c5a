/** Connects the form for a visitor's key to the simulated run. */

import { factsOf } from '../account/facts';
import type { App } from '../state/app';
import type { KeyRing } from '../ui/key-form/key-client';
import { situationOf } from '../ui/shop/health-situation';

const STEP_MS = 100;

export function simulatedKeyRing(app: App): KeyRing {
  const { run, ui, session, actions, playback, excursions } = app;
  const requests = () => run.snap?.ops ?? [];
  return {
    requests,
    async send({ kind, ...request }) {
      const name = await actions.command({ [kind]: request });
      const isPending = () => requests().some((op) => op.id === name && op.outcome === 'pending');
      // A paused run advances just far enough for the response.
      while (isPending() && run.frame.now < run.frame.until) {
        if (playback.player.playing) await new Promise((resolve) => setTimeout(resolve, STEP_MS));
        else await playback.seek(run.frame.now + STEP_MS);
      }
    },
    async show(key) {
      // A replay hides the later requests, whose context the next write needs.
      if (key && excursions.isEndedBy('command')) await excursions.end();
      if (key) ui.select({ tab: 'key', key });
      else ui.unselect();
      await session.pull();
    },
    placement(key) {
      const view = run.snap?.key;
      if (view?.key !== key) return undefined;
      const replicas = view.walk.filter(({ place = Infinity }) => place <= run.settings.n);
      return { hash: view.position, replicas: replicas.map(({ node }) => run.nodeName(node)) };
    },
    facts: () => (run.snap ? factsOf(run, run.snap) : undefined),
    nodes: () => situationOf(run)?.running.map((node) => run.nodeName(node)) ?? [],
    situation: () => situationOf(run),
    versioning: () => run.settings.versioning,
    changed: () => ui.changed(),
  };
}
