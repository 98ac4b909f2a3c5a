// Random visitors in the simulator's first minute, who also act in Explore and come back.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { initSync } from '../../www/pkg/dynamo_playground.js';
import { Rng } from '../../www/shared/rng';
import { CartOutlook } from '../../www/src/narrator/cart-outlook';
import { CART, FIRST_MINUTE } from '../../www/src/state/content/scenarios';
import { falseRemark } from './card-claims.mjs';
import { cardsOn, falsehoodOn, flawOn, weighted } from './screen.mjs';
import { Simulation, truthOf } from './simulation.mjs';

const SEEDS = process.env.SEEDS ?? (process.env.ALL_SEEDS ? '0..640' : '0..24');
const [FROM, TO] = SEEDS.split('..').map(Number);
const ACTIONS = 30;

initSync({
  module: readFileSync(new URL('../../www/pkg/dynamo_playground_bg.wasm', import.meta.url)),
});

function randomCommand(rng, { state, ops }, number) {
  const names = Object.keys(state.nodes).filter((name) => state.nodes[name].state !== 'left');
  const [node, ...others] = rng.shuffled(names);
  const down = names.filter((name) => state.nodes[name].state === 'crashed');
  const context = rng.pick([
    undefined,
    ops.find((op) => op.key === CART && op.outcome === 'ok')?.id,
  ]);
  const request = { as: `cy-${number}`, key: CART, via: node };
  const side = [node, ...others.splice(0, rng.below(3))];
  return weighted(rng, [
    [8, { crash: { node, disk: 'keep' } }],
    [6, { crash: { node: rng.pick([node, 'A', 'B', 'C']), disk: 'lose' } }],
    [10, { restart: { node: rng.pick(down) ?? node } }],
    [3, { cut: { from: side, to: others } }],
    [2, { heal: {} }],
    [1, { reconnect: {} }],
    [3, { put: { ...request, value: `thing ${number}`, context } }],
    [2, { get: request }],
    [1, { delete: { ...request, context } }],
    [1, { put: { key: 'k'.repeat(1000), value: 'v', via: node } }],
    [1, { slow: { node, factor: 20 } }],
    [1, { join: {} }],
    [1, { leave: { node } }],
    [1, { pause: { node, for_ms: 2000 } }],
  ]);
}

/** Ann saves an item, and every node that has it loses its disk, some of them at the same instant. */
function* lossOfCart(rng, run) {
  yield { ms: 2_500 };
  const holders = run.snap.key.holders.map(({ node }) => run.nodeName(node));
  // The engine dates a loss by its next check, so a quick write seems to precede the loss.
  const pauses = rng.pick([[0], [0, 60, 2_500]]);
  for (const node of rng.shuffled(holders))
    yield { command: { crash: { node, disk: 'lose' } }, ms: rng.pick(pauses) };
  for (const node of holders.filter(() => rng.below(3) === 0))
    yield { command: { restart: { node } }, ms: rng.pick(pauses) };
  const [{ id, value }] = run.snap.ops;
  const running = Object.entries(run.snap.state.nodes).filter(([, { state }]) => state === 'up');
  // The new value repeats the lost one, begins with it, or differs.
  const put = { as: 'again', key: CART, client: 'Ann', via: rng.pick(running)[0] };
  put.value = rng.pick([value, `${value}, eggs`, 'eggs']);
  yield { command: { put: { ...put, context: rng.pick([id, undefined]) } }, ms: 2_500 };
}

/** `opening` yields the first actions. One without a command presses the main button. */
async function visit(seed, told, opening = () => [].values(), actions = ACTIONS) {
  const [rng, simulation] = [new Rng(String(seed)), new Simulation()];
  const { run } = simulation;
  const versioning = rng.pick(['vector-clock', 'dotted']);
  run.source = { ...FIRST_MINUTE, config: { ...FIRST_MINUTE.config, versioning } };
  run.subject = { kind: 'first-minute' };
  await simulation.move('load', { scenario: JSON.stringify(run.source) });
  const log = [versioning];
  let erasedAt = 0;
  const restarted = new Set();
  const erasures = [];
  const fail = (problem) => {
    throw new Error(`Seed ${seed}: ${problem}\n${log.join('\n')}`);
  };
  const ahead = new CartOutlook({ run, session: simulation }, () =>
    seed % 2 ? 'script' : 'visitor',
  );
  const check = async () => {
    await ahead.update();
    for (const [name, { state }] of Object.entries(run.snap.state.nodes))
      if (state === 'crashed') restarted.add(name);
    const narration = ahead.narration(run.snap);
    const truth = { ...truthOf(run.snap, versioning), erasedAt, restarted };
    truth.of = () => truth;
    truth.replay = ({ request, outlook }) => ({
      scenario: run.kept,
      moved_ms: outlook.from_ms,
      now_ms: run.snap.now,
      key: CART,
      request: request?.id,
    });
    const cards = cardsOn(run);
    const problem =
      flawOn(run, narration) ??
      falsehoodOn(run, narration, truth) ??
      falseRemark({ ...truth, versioning, erasures }, cards);
    if (cards.some(({ lines }) => lines.includes('✕ Saved write is lost')))
      told['lost card'] = (told['lost card'] ?? 0) + 1;
    if (problem) fail(problem);
    told[narration.statement.is] = (told[narration.statement.is] ?? 0) + 1;
    return narration.action;
  };
  let action = await check();
  const planned = opening(rng, run);
  for (let number = 0; number < actions; number++) {
    const { value: next } = planned.next();
    const isMain = (next ? !next.command : rng.below(5) < 2) && action?.command;
    const command = isMain
      ? action.command
      : (next?.command ?? randomCommand(rng, run.snap, number));
    const json = JSON.stringify(command);
    log.push(`${run.snap.now} ms${isMain ? ', main button' : ''}: ${json.slice(0, 200)}`);
    // The engine refuses a visitor's impossible command, but must accept the main button's.
    await simulation.move('command', { json }).catch((error) => isMain && fail(error.message));
    if (command.crash?.disk === 'lose') {
      erasedAt = run.snap.now + 1;
      erasures.push({ node: command.crash.node, at_ms: run.snap.now });
    }
    action = await check();
    const ms = next?.ms ?? rng.pick([0, 60, 300, 2_500, 2_500, 2_500]);
    if (ms === 0) continue;
    await simulation.pass(ms);
    action = await check();
  }
  simulation.free();
}

test('the first minute says nothing false to random visitors', async () => {
  const [told, failures] = [{}, []];
  for (let seed = FROM; seed < TO; seed++) {
    await visit(seed, told).catch((error) => failures.push(error.message));
  }
  console.log(`${(TO - FROM) * ACTIONS} actions: ${JSON.stringify(told)}`);
  if (failures.length > 0) console.error(failures.slice(0, 12).join('\n\n'));
  expect(failures.length).toBe(0);
});

test('the cards say nothing false to visitors who write after a loss', async () => {
  const told = {};
  const runs = Math.ceil((TO - FROM) / 2);
  for (let seed = FROM; seed < FROM + runs; seed++) await visit(seed, told, lossOfCart, 12);
  expect(told['lost card']).toBeGreaterThanOrEqual(runs);
});

test('a write that timed out and is gone does not make the old cart unseen', () => visit(493, {}));

test('a coordinator that has been healed has forgotten its request', () => visit(266, {}));

test('a node that a removal has made a replica is not called a fallback node', () =>
  visit(611, {}));

test('no holder is said not to suspect a node that has been removed', () => visit(138, {}));

test.each([
  [85, 'all versions of a write with three coordinators are counted as its own'],
  [123, 'each of two overlapping deletes counts only the tombstones of its own coordinators'],
  [202, 'an empty replica awaits a repair if a hint keeps a sibling of the tombstones'],
  [229, 'a stranded hint may be for a replica that stores its sibling'],
  [268, 'a handoff counts although its holder has redirected the hint since'],
  [405, 'a write is not lost once a timed-out write has superseded it'],
  [471, 'an account always says that no holder can be reached'],
  [475, 'the last acknowledged write is not older than a lost sibling'],
  [633, 'a removed replica that has sent its key on does not miss a hint'],
])('seed %i: %s', (seed) => visit(seed, {}));
