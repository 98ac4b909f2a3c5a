/** Adapts the stores to the interface through which a guide drives a run. */

import type { Stores } from './app';
import type { Look } from './content/format';
import { lessonIdOf } from './content/subject';
import { keepAnswer, keepDone } from './guide/done';
import { readingOf } from './guide/kept';
import type { Run } from './guide/reading';
import { SIGHT_MS } from './guide/step';
import { loadRun } from './load-run';

export function lessonRun(stores: Stores): Run {
  const { run, ui, session, playback } = stores;
  /** Saved progress applies only to the first run after a reload. */
  let mayRecall = ui.isWhole;
  /** Set while the node to be shown has not joined, or the request has not been sent. */
  let awaited: Look | null = null;
  /** The speed before the guide changed it. */
  let userRate: number | null = null;
  /** The view that a step's table replaced. */
  let covered = '';

  const keyOf = (op = '') => run.snap?.ops.find(({ id }) => id === op)?.key;

  function show(look: Look): void {
    const { node: name = '', op = '', speed_ms } = look;
    const key = look.key ?? keyOf(op) ?? '';
    if (speed_ms !== undefined) {
      userRate ??= playback.player.rate;
      playback.setRate(speed_ms);
    }
    const node = name ? run.nodeIndex(name) : -1;
    awaited = (name && node < 0) || (op && !key) ? { ...look, speed_ms: undefined } : null;
    if (look.view) ui.showView(look.view);
    ui.select({ tab: op ? 'op' : node >= 0 ? 'node' : key ? 'key' : 'ring', node, key, op });
  }

  ui.on('reset', () => {
    awaited = null;
  });
  ui.on('change', () => {
    if (!awaited) return;
    const { node, op, key } = awaited;
    if ((!node || run.nodeIndex(node) >= 0) && (!op || key || keyOf(op))) show(awaited);
  });

  return {
    show,
    showTable(isShown) {
      if (isShown === (ui.view === 'table')) return;
      if (isShown) covered = ui.view;
      ui.showView(isShown ? 'table' : covered);
    },
    isWaiting: () => run.snap?.ops.some(({ outcome }) => outcome === 'pending') ?? false,
    async foresee(goal) {
      const to_ms = Math.min(run.frame.now + SIGHT_MS, run.frame.until);
      return (await session.ask('foresee', { goal: JSON.stringify(goal), to_ms })) ?? null;
    },
    now: () => run.frame.now,
    subject: () => ui.place.subject,
    script: () => run.kept,
    seek: (ms) => playback.seek(ms),
    play: () => playback.play(),
    pause: () => playback.hold(),
    freshSeed: () => session.ask('seed', {}),
    holds: (all) => session.ask('holds', { questions: all.map((one) => JSON.stringify(one)) }),
    trial: (scenario, questions) => session.ask('trial', { scenario, questions }),
    async unknownNames(scenario) {
      const { unknown } = await session.ask('check', { text: JSON.stringify(scenario) });
      return unknown.map(({ path }) => path);
    },
    changed: () => ui.changed(),
    tell: () => ui.emit('step'),
    aim(goal) {
      // A deadline after the end of the scenario would never come.
      const at_ms = goal?.at_ms && Math.min(goal.at_ms, run.frame.until);
      playback.goal = goal && { ...goal, at_ms };
    },
    refine(until) {
      if (playback.goal) playback.goal.until = until;
    },
    begin(isLesson) {
      if (isLesson) ui.emit('step');
      return session.ask('begin', {});
    },
    async finish() {
      const { goal } = playback;
      await playback.player.pause();
      while (goal && goal === playback.goal && !run.fatal) {
        if (await playback.advance(playback.limit)) return true;
      }
      return false;
    },
    async load(scenario, source) {
      await playback.whilePaused(() => loadRun(stores, scenario, ui.place.subject));
      run.source = source;
      ui.emit('opened');
    },
    release() {
      if (userRate !== null) playback.setRate(userRate);
      userRate = null;
    },
    keep(title, steps) {
      if (ui.isWhole && lessonIdOf(run.subject)) keepDone(title, steps);
    },
    keepAnswer(step, isCorrect) {
      const { subject } = run;
      if (ui.isWhole && !ui.room && subject.kind === 'lesson')
        keepAnswer(subject.id, step, isCorrect);
    },
    recall() {
      const reading = mayRecall ? readingOf(run.kept) : null;
      mayRecall = false;
      return reading;
    },
  };
}
