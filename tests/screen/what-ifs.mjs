// Opens the places that the transcript names, and makes its moves there.

import { vi } from 'vitest';
import { accountFlaws } from '../../www/src/account/oracle-judge.test-support';
import { Replay } from '../../www/src/account/oracle-replay.test-support';
import { judgeDetour, playing } from '../../www/src/features/lessons/detour.test-support';
import { PartitionFigure } from '../../www/src/features/partition/partition';
import { judgeWhatIf, KINDS } from '../../www/src/features/stories/kinds.test-support';
import { shopAfter } from '../../www/src/features/stories/test-support';
import { CartOutlook } from '../../www/src/narrator/cart-outlook';
import { sentenceOf } from '../../www/src/narrator/sentences';
import { commandsOf } from '../../www/src/narrator/statements';
import { CART, FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { openApp } from '../../www/src/state/test-engine';

/** Returns the command of a move such as `kill A` or `split A B C`. */
function commandOf({ run }, move) {
  const [verb, ...nodes] = move.split(' ');
  const [node] = nodes;
  const others = run.snap.ring.nodes.map(({ name }) => name).filter((it) => !nodes.includes(it));
  return {
    kill: { crash: { node } },
    erase: { crash: { node, disk: 'lose' } },
    restart: { restart: { node } },
    isolate: { cut: { from: nodes, to: others } },
    split: { cut: { from: nodes, to: others } },
    reconnect: { reconnect: {} },
    slow: { slow: { node, factor: 20 } },
    remove: { leave: { node } },
  }[verb];
}

async function lesson(number, step, at_ms, progress) {
  const app = await playing(Number(number), Number(step), Number(at_ms));
  if (progress && app.guide.phase === 'asked') await app.guide.choose(0);
  if (progress === 'played' && app.guide.phase === 'playing') await app.guide.toEnd();
  await app.session.pull();
  const move = async (words) => {
    const [, label] = /^press (.*)/.exec(words) ?? [];
    await (label ? app.press(label) : app.act(commandOf(app, words)));
    const { text, ...verdict } = judgeDetour(app, app.guide.detour.moves.at(-1).at_ms);
    return { lines: [app.title(), text], ...verdict };
  };
  return { app, move };
}

async function story(name, step, hasSteps) {
  const [, settings, script, open] = KINDS.find(([kind]) => kind === name);
  const shop = await shopAfter(settings, ...script);
  const { app, stories } = shop;
  await open(shop);
  await stories.player.approach(step ? step - 1 : stories.story.steps.length - 1);
  const move = async (words) => {
    await app.actions.act(commandOf(app, words));
    const { title, steps } = stories.story;
    const told = steps.slice(hasSteps ? stories.player.at : -1).map(({ text }) => text);
    const lines = [title, ...told, `(What really happened: ${steps.at(-1).reality})`];
    return { lines, ...judgeWhatIf(shop) };
  };
  return { app, move };
}

/** Judges what is said of Ann's cart, if that is an account. */
function verdictOn({ run }, moved_ms, facts) {
  const request = facts?.request?.id;
  const whatIf = { scenario: run.kept, moved_ms, now_ms: run.frame.now, key: CART, request };
  const witness = new Replay(whatIf);
  return { witness, flaws: facts ? accountFlaws(witness, facts) : [] };
}

/** `command` replaces the press during which the run is paused. */
async function firstMinute(presses, during_ms, command) {
  const app = await openApp();
  const { run, ui, actions, session, playback } = app;
  const ahead = new CartOutlook(app, () => actions.issuer);
  const told = () => ahead.narration(run.snap);
  const press = () => actions.actAtOnce(commandsOf(told().action));
  const settle = async () => {
    for (let beat = await ahead.nextBeat(); beat; beat = await ahead.nextBeat())
      await playback.seek(beat.to_ms);
  };
  await actions.load(FIRST_MINUTE);
  ui.select({ tab: 'key', key: CART });
  await session.pull();
  for (let i = 0; i < presses; i++) await press().then(settle);
  if (during_ms) {
    await (command ? actions.actAtOnce([command]) : press());
    await playback.seek(run.frame.now + Number(during_ms));
  }
  const move = async (words) => {
    await (words === 'press' ? press() : actions.actAtOnce([commandOf(app, words)]));
    const moved_ms = run.frame.now;
    await settle();
    const { statement } = told();
    const facts = statement.is === 'account' ? statement.facts : undefined;
    return { lines: [sentenceOf(statement)], ...verdictOn(app, moved_ms, facts) };
  };
  return { app, move };
}

/** Makes a move during the first minute's first write, or during a read of it. */
export async function firstMinuteDuring(kind, ms, words) {
  const read = { get: { as: 'ann-2', key: CART, via: 'A' } };
  const { app, move } = await (kind === 'read' ? firstMinute(1, ms, read) : firstMinute(0, ms));
  const [text] = (await move(words)).lines;
  const { ops, state } = app.run.snap;
  const holders = Object.entries(state.nodes).flatMap(([name, { keys, hints }]) => [
    ...(keys[CART]?.length ? [name] : []),
    ...hints.map((hint) => `${name} for ${hint.for}`),
  ]);
  return { outcome: ops[0].outcome, holders: holders.sort(), text };
}

async function partitionFigure(presses) {
  const app = await openApp();
  app.ui.go = async ({ load }) => void (await load?.());
  app.playback.player.start();
  const figure = new PartitionFigure(app);
  await figure.open();
  for (let i = 0; i < presses; i++) await figure.next();
  const move = async (words) => {
    await app.actions.command(commandOf(app, words));
    const moved_ms = app.run.actions.at(-1).from_ms;
    const text = await vi.waitUntil(() => figure.caption, 60_000);
    return { lines: [text], ...verdictOn(app, moved_ms, figure.facts) };
  };
  return { app, move };
}

export const PLACES = [
  [/^lesson (\d+)\.(\d+)(?: at ([\d.]+) ms)?(?:, (answered|played))?$/, lesson],
  [/^story of (.+?), (?:step (\d+)|last step)(, with its steps)?$/, story],
  [/^first minute after (\d+) press(?:es)?(?:, (\d+) ms into the next)?$/, firstMinute],
  [/^partition figure after (\d+) presses$/, partitionFigure],
];

/** Describes a what-if's run for a reader who checks its account. */
export function factsOf(run) {
  const { ring, settings, whatIf, key, nodes } = run;
  const time = (ms) => `${Number(ms.toFixed(1))} ms`;
  const values = (versions) =>
    versions
      .map(
        ({ value, clock }) =>
          `${value === undefined ? 'tombstone' : `“${value}”`}${JSON.stringify(clock).replaceAll('"', '')}`,
      )
      .join(' + ') || 'nothing';
  const faults = run.actions.filter(
    ({ kind }) => !['shop', 'workload', 'restart', 'heal', 'reconnect'].includes(kind),
  );
  const actions = faults.map(
    ({ kind, nodes, others, from_ms, to_ms }) =>
      `${kind} ${nodes.join('')}${others[0] ? `|${others.join('')}` : ''} at ${time(from_ms)}${to_ms ? ` until ${time(to_ms)}` : ''}`,
  );
  const stores = (state) =>
    Object.entries(state)
      .flatMap(([name, { keys, hints }]) => {
        if (!key) return Object.keys(keys)[0] ? `${name} ${Object.keys(keys).length} keys` : [];
        const own = keys[key] ? [`${name} ${values(keys[key])}`] : [];
        return [
          ...own,
          ...hints.flatMap((it) =>
            it.key === key ? `${name} hint for ${it.for} ${values(it.versions)}` : [],
          ),
        ];
      })
      .join('; ') || 'nothing';
  const count = (state) =>
    new Set(Object.values(state).flatMap(({ keys }) => Object.keys(keys))).size;
  const requests = run.ops
    .filter((op) => op.key === key)
    .slice(0, 3)
    .reverse()
    .map(
      (op) =>
        `${op === run.request ? 'FOLLOWED ' : ''}${op.client ?? ''} ${op.kind}${op.value === undefined ? '' : ` “${op.value}”`} via ${op.via} at ${time(op.started_ms)}, coordinator ${op.coordinator ?? 'none'}: ${op.outcome}${op.stale ? ', stale' : ''}${op.error ? ` (${op.error})` : ''}, responses from ${op.answers.map(({ node }) => node).join('') || 'nobody'}${op.kind === 'get' ? `, returned ${values(op.versions)}` : ''}`,
    );
  const deliveries = new Map(
    run.deliveries.map(({ kind, from, to, at_ms }) => [`${kind} ${from}→${to}`, at_ms]),
  );
  const absent = run.names.filter(run.isAbsent).map((name) => `${name} ${run.status(name)}`);
  const suspected = run.names.flatMap((name) => {
    const { length } = run
      .runningBut(name)
      .filter((other) => nodes[other].suspects?.includes(name));
    return length > 0 ? `${name} by ${length} of ${run.runningBut(name).length}` : [];
  });
  const newcomer = faults.findLast(({ kind }) => ['join', 'leave'].includes(kind))?.nodes[0];
  const listing = run
    .runningBut(newcomer)
    .filter((name) => nodes[name].members?.includes(newcomer));
  const before = run.at(whatIf.moved_ms - 1e-3);
  const switches = ['hinted_handoff', 'read_repair', 'anti_entropy'].filter((it) => !settings[it]);
  return [
    `${run.names.length} nodes, N=${ring.n} R=${ring.r} W=${ring.w}, ${ring.quorum} quorum${switches.map((it) => `, ${it} off`).join('')}${key && `; replicas of ${key}: ${run.replicas().join('')}`}`,
    `move at ${time(whatIf.moved_ms)}, account at ${time(whatIf.now_ms)}; faults: ${actions.join('; ') || 'none'}`,
    `absent: ${absent.join(', ') || 'none'}${key ? '' : `; suspected: ${suspected.join(', ') || 'none'}`}`,
    newcomer &&
      `${listing.length} of ${run.runningBut(newcomer).length} other running nodes list ${newcomer} as a member`,
    `stored before the move: ${stores(before)}`,
    `stored now: ${stores(nodes)}`,
    `keys on any node: ${count(before)} before the move, ${count(nodes)} now; keys that lost an acknowledged write in this what-if: ${run.lostKeys.length}`,
    ...requests,
    deliveries.size > 0 &&
      `logged deliveries (last of each; mended is anti-entropy, moved a transfer): ${[...deliveries].map(([what, ms]) => `${what} at ${time(ms)}`).join('; ')}`,
  ].filter(Boolean);
}
