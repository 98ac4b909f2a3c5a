// The whiteboard's history, storage, links and copies, with the real router and simulator.

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import sample from '../../../tests/fixtures/stored-board.json';
import { Rng } from '../../shared/rng.ts';
import { attachBoard } from '../features/whiteboard/test-support';
import { SimulatedHistory } from '../ports/simulated/history';
import { addedSoFar } from '../state/added-keys';
import { TOKEN_CHOICES } from '../state/board-steps';
import { choicesOf } from '../state/board-value';
import { LECTURE, LESSONS } from '../state/content/lessons';
import { WHITEBOARD } from '../state/content/subject';
import { toLesson } from '../state/place';
import { runOf, writeRun } from '../state/share';
import { copyBoard, keysOf, nameBoard, storedBoards } from '../state/stored-boards';
import { clickOn } from '../state/ways';
import { originOf } from '../state/whiteboard-origin';
import { copyRun, openBoardFile } from '../state/whiteboard-runs';
import { subjectOfView } from './navigation/parameters';
import { openTab } from './navigation/tab.test-support';

let items: Map<string, string>;
let isFull: boolean;

beforeEach(() => {
  items = new Map();
  isFull = false;
  vi.stubGlobal('localStorage', {
    get length() {
      return items.size;
    },
    key: (i: number) => [...items.keys()][i],
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, value: string) {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, value);
    },
  });
  vi.spyOn(SimulatedHistory.prototype, 'storesBoards', 'get').mockReturnValue(true);
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function onBoard(tab, enter = () => tab.go({ subject: WHITEBOARD })) {
  const open = attachBoard(tab.app);
  await enter();
  await tab.app.playback.pause();
  await open.settle();
  return { ...tab, ...open };
}

const newTab = async () => onBoard(await openTab());

async function tabWith(open: (app) => Promise<unknown>) {
  const tab = await openTab();
  return onBoard(tab, () => open(tab.app));
}

/** All that Undo must bring back. */
function stateOf({ app: { run, ui }, board }) {
  const cards = ['Ann', 'Bob'].map((client) => ({ ...board.card(client).client.draft }));
  const { digest } = run.frame;
  return {
    scenario: JSON.parse(run.kept),
    digest,
    cards,
    quorums: board.quorums,
    key: ui.selection.key,
  };
}

const go = async (tab, direction) => {
  await tab.board.go(direction);
  await tab.settle();
};

/** Each returns a gesture that changes the board, or nothing if it cannot now. It may type first. */
function gesturesOf(tab, rng: Rng) {
  const { board, engine, app } = tab;
  const { running, quorums } = board;
  const request = (kind) => {
    const client = rng.pick(['Ann', 'Bob']);
    const key = rng.pick(['apple', 'pear', 'cart:ann']);
    board.card(client).edit({ key, value: `v${rng.below(1000)}`, via: rng.pick(running) });
    board.showKey(key);
    return async () => {
      void board.card(client).send(kind);
      await tab.settle();
      await tab.wait(3000);
    };
  };
  const act = (commands) => () => board.act(commands);
  const name = rng.pick(['r', 'w']);
  const other = (now, most) =>
    rng.pick([1, 2, 3, 4].filter((size) => size !== now && size <= most));
  const [size, n] = [other(quorums[name], quorums.n), other(quorums.n, engine.history.nMax)];
  const quorum = app.run.settings.quorum === 'sloppy' ? 'strict' : 'sloppy';
  const isCut = app.run.snap.ring.cuts.length > 0;
  return [
    () => request('put'),
    () => request('put'),
    () => request('get'),
    () => request('delete'),
    () =>
      running.length > 2 &&
      act(
        rng
          .shuffled(running)
          .slice(0, 1 + rng.below(2))
          .map((node) => ({ crash: { node } })),
      ),
    () =>
      !isCut &&
      act([
        { cut: { from: running.slice(0, 1), to: board.members.filter((it) => it !== running[0]) } },
      ]),
    () => board.remedy && act(board.remedy.commands),
    () => !isCut && board.members.length < 8 && (() => board.addNode()),
    () => size && (() => board.setQuorum(name, size)),
    () => n && (() => board.setN(n)),
    () => () => engine.history.replay({ config: { ...app.run.source.config, quorum } }),
    () => addedSoFar(engine) < 240 && (() => board.addKeys()),
    () => addedSoFar(engine) > 0 && (() => board.sendReads(rng.pick([undefined, 'apple']))),
    () => () =>
      board.setTokens(rng.pick(TOKEN_CHOICES.filter((it) => it !== engine.history.tokens))),
    () => act([{ switch: { anti_entropy: Boolean(app.run.snap.ring.switched_off) } }]),
    () => rng.below(4) === 0 && (() => board.startOver(3 + rng.below(4))),
  ];
}

/** Returns the acknowledged puts so far. Each must be on some node, unless a later write has seen it. */
async function acknowledgedPuts({ app: { run, session } }): Promise<string[]> {
  const questions = [['seek', run.frame.now], ['glance']];
  const [, { ops, nodes }] = await session.ask('trial', { scenario: run.kept, questions });
  const { script } = JSON.parse(run.kept);
  const contexts = script.flatMap((entry) => (entry.put ?? entry.delete)?.context ?? []);
  const puts = script.flatMap(({ put }) => (put && ops[put.as]?.outcome === 'ok' ? put : []));
  for (const { as, key, value } of puts) {
    const isIn = (versions = []) => versions.some((version) => version.value === value);
    const isStored = Object.values(nodes).some(
      ({ keys, hints }) => isIn(keys[key]) || hints.some((hint) => hint.key === key),
    );
    const isSuperseded = contexts.some((id) => id === as || isIn(ops[id]?.versions));
    expect(isStored || isSuperseded, `${value} of ${key}`).toBe(true);
  }
  return puts.map(({ as }) => as);
}

test.each([1, 2, 3, 4])(
  'seed %i: Undo and Redo give the boards of any number of steps ago',
  async (seed) => {
    const rng = new Rng(`history ${seed}`);
    let tab = await newTab();
    const past: object[] = [];
    let future: object[] = [];
    const keysOfOtherTabs: string[] = [];
    for (let move = 0; move < 54; move++) {
      // At 0 s, no event has run yet, whereas a return to that time runs them.
      if (tab.app.run.frame.now === 0) await tab.wait(100);
      const draw = rng.below(12);
      if (draw < 6) {
        const gesture = rng.pick(gesturesOf(tab, rng))();
        if (!gesture) continue;
        await tab.settle();
        const before = stateOf(tab);
        const acknowledged = await acknowledgedPuts(tab);
        await gesture();
        await tab.app.playback.pause();
        await tab.settle();
        const remaining = await acknowledgedPuts(tab);
        if (tab.engine.history.report?.is === 'replay') {
          const named = tab.board.differences.map(({ action }) => action?.put?.as);
          expect([...remaining, ...named]).toEqual(expect.arrayContaining(acknowledged));
        }
        if (
          tab.app.ui.notice ||
          (JSON.stringify(stateOf(tab).scenario) + JSON.stringify(tab.board.quorums) ===
            JSON.stringify(before.scenario) + JSON.stringify(before.quorums) &&
            before.scenario.script.length > 0)
        )
          continue;
        past.push(before);
        future = [];
        await tab.wait(rng.pick([0, 50, 8000]));
      } else if (draw < 8) {
        for (let k = 1 + rng.below(4); k > 0 && past.length > 0; k--) {
          future.push(stateOf(tab));
          await go(tab, 'undo');
          expect(stateOf(tab), `undo at move ${move}`).toEqual(past.pop());
        }
        for (let k = rng.below(5); k > 0 && future.length > 0; k--) {
          past.push(stateOf(tab));
          await go(tab, 'redo');
          expect(stateOf(tab), `redo at move ${move}`).toEqual(future.pop());
        }
      } else if (draw === 8) {
        const before = stateOf(tab);
        const reloaded = await tab.reload();
        tab = await onBoard(reloaded, async () => reloaded.app.ui.changed());
        expect(stateOf(tab), `reload at move ${move}`).toEqual(before);
      } else if (draw === 9) {
        await tab.app.playback.seek(Math.max(100, tab.app.run.frame.now - rng.below(10_000)));
        await tab.settle();
      } else if (draw === 10) {
        const stored = storedBoards().find(({ id }) => id === tab.engine.history.storedAs?.id);
        if (!stored) continue;
        const second = await tabWith((app) => openBoardFile(app, stored.file, stored));
        expect(stateOf(second).scenario.script).toEqual(stored.file.script);
        keysOfOtherTabs.push(`tab ${move}`);
        await second.send('Bob', 'put', { key: `tab ${move}`, via: second.board.running[0] });
        second.app.session.stop();
      } else {
        const link = await writeRun(await runOf(tab.app));
        const friend = await tabWith(({ ui }) =>
          ui.go({ subject: { kind: 'scenario', id: link } }),
        );
        expect(stateOf(friend), `link at move ${move}`).toEqual(stateOf(tab));
        friend.app.session.stop();
      }
      const { history } = tab.engine;
      expect([history.can('undo'), history.can('redo')]).toEqual([
        past.length > 0,
        future.length > 0,
      ]);
      const storedKeys = storedBoards().flatMap(({ file }) => keysOf(file));
      expect(storedKeys).toEqual(expect.arrayContaining(keysOfOtherTabs));
      // Unless something can be redone, the browser keeps what the stage has.
      if (history.can('redo')) continue;
      const { script } = stateOf(tab).scenario;
      const stored = storedBoards().find(({ id }) => id === history.storedAs?.id);
      // A second tab may have added to the board.
      const length = stored?.stamp === history.storedAs?.stamp ? undefined : script.length;
      expect(stored?.file.script.slice(0, length) ?? []).toEqual(script);
    }
  },
);

test('a delete with its read, and the restart of two nodes, are one step each, also in a file', async () => {
  const tab = await newTab();
  await tab.send('Ann', 'put');
  await tab.send('Bob', 'delete');
  await tab.board.act([{ crash: { node: 'D' } }]);
  await tab.board.act([{ crash: { node: 'E' } }]);
  await tab.board.act([{ restart: { node: 'D' } }, { restart: { node: 'E' } }]);
  tab.board.setQuorum('r', 1);
  const { scenario: file } = await runOf(tab.app);
  expect(file.board).toMatchObject({ r: 1, gestures: [0, 1, 3, 4, 5] });
  const friend = await tabWith((app) => openBoardFile(app, file));
  expect(stateOf(friend)).toEqual(stateOf(tab));
  await go(tab, 'undo');
  expect([tab.caption(), tab.board.quorums.r]).toEqual(['You undid the change to R = 1.', 2]);
  for (const one of [tab, friend]) {
    const said = [];
    for (let i = 0; i < 4; i++) {
      await go(one, 'undo');
      said.push(one.caption());
    }
    expect(said).toEqual([
      'You undid the restart of D and the restart of E.',
      'You undid the kill of E.',
      'You undid the kill of D.',
      'You undid Bob’s delete of cart:ann.',
    ]);
    expect(JSON.parse(one.app.run.kept).script).toMatchObject([{ put: { value: 'milk' } }]);
  }
});

test('an action after Undo or a rewind, and a replay after a rewind, keep the old future as a branch', async () => {
  const branches = ({ app }) =>
    app.past.runs.left.map(({ scenario }) => keysOf(JSON.parse(scenario)));
  for (const back of ['undo', 'rewind', 'replay']) {
    const tab = await newTab();
    await tab.send('Ann', 'put', { key: 'first' });
    const { now } = tab.app.run.frame;
    await tab.wait(10);
    await tab.send('Ann', 'put', { key: 'second' });
    await tab.send('Ann', 'put', { key: 'third' });
    if (back === 'undo') for (const _ of [1, 2]) await go(tab, 'undo');
    else await tab.app.playback.seek(now);
    const before = stateOf(tab).scenario;
    if (back === 'replay') await tab.board.setN(2);
    else await tab.send('Bob', 'put', { key: 'other' });
    expect(branches(tab), back).toContainEqual(['first', 'second', 'third']);
    await go(tab, 'undo');
    expect(stateOf(tab).scenario, back).toEqual(before);
  }
});

test('no board replaces another: neither Start over, nor a new whiteboard, nor a second tab', async () => {
  const keys = () =>
    storedBoards()
      .map(({ file }) => keysOf(file).join())
      .sort();
  const first = await newTab();
  expect(storedBoards()).toEqual([]);
  await first.send('Ann', 'put', { key: 'apple' });
  const [stored] = storedBoards();
  nameBoard(stored.id, ' Monday ');
  const second = await tabWith((app) => openBoardFile(app, stored.file, stored));
  await second.send('Ann', 'put', { key: 'pear' });
  first.engine.history.storeMoment();
  expect(keys()).toEqual(['apple,pear']);
  await first.send('Ann', 'put', { key: 'plum' });
  first.engine.history.storeMoment();
  expect(keys()).toEqual(['apple,pear', 'apple,plum']);
  expect(
    storedBoards()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(['Monday', 'Monday (copy)']);

  await first.board.startOver(4);
  await first.send('Ann', 'put', { key: 'fig' });
  expect(first.board.members).toEqual([...'ABCD']);
  await (await newTab()).send('Ann', 'put', { key: 'lime' });
  expect(keys()).toEqual(['apple,pear', 'apple,plum', 'fig', 'lime']);
  await go(first, 'undo');
  await go(first, 'redo');
  await first.board.startOver(6);
  await go(first, 'undo');
  await first.send('Ann', 'put', { key: 'date' });
  copyBoard(first.engine.history.storedAs.id);
  expect(keys()).toEqual(['apple,pear', 'apple,plum', 'fig,date', 'fig,date', 'lime']);
});

test('Undo and a rewind take nothing from the stored board, until the next action', async () => {
  const tab = await newTab();
  const stored = () => {
    tab.engine.history.storeMoment();
    const [{ file }] = storedBoards();
    return keysOf({ script: file.script.filter(({ at_ms }) => at_ms <= file.board.at_ms) });
  };
  for (const key of ['apple', 'pear']) await tab.send('Ann', 'put', { key });
  await tab.app.playback.seek(0);
  expect(stored()).toEqual(['apple', 'pear']);
  await go(tab, 'undo');
  expect(stored()).toEqual(['apple', 'pear']);
  await tab.send('Ann', 'put', { key: 'plum' });
  expect(stored()).toEqual(['apple', 'plum']);
});

test('a write whose context a replay takes away gets none of another key', async () => {
  const tab = await newTab();
  await tab.send('Ann', 'put', { key: 'apple' });
  await tab.board.act([{ crash: { node: 'B' } }, { crash: { node: 'C' } }]);
  await tab.send('Ann', 'put', { key: 'cart:ann' });
  await tab.send('Ann', 'put', { key: 'cart:ann' });
  const contextOfLast = () => JSON.parse(tab.app.run.kept).script.at(-1).put.context;
  expect(contextOfLast()).toBeDefined();
  await tab.engine.history.replay({ config: { ...tab.app.run.source.config, quorum: 'strict' } });
  expect(contextOfLast()).toBeUndefined();
});

test('a full storage is reported, deletes nothing, and takes the board once it has room', async () => {
  const tab = await newTab();
  await tab.send('Ann', 'put', { key: 'apple' });
  isFull = true;
  await tab.send('Ann', 'put', { key: 'pear' });
  const stored = () => storedBoards().map(({ file }) => keysOf(file));
  expect([tab.engine.history.isUnstored, stored()]).toEqual([true, [['apple']]]);
  isFull = false;
  tab.engine.history.storeAgain();
  expect([tab.engine.history.isUnstored, stored()]).toEqual([false, [['apple', 'pear']]]);
});

test('the sample of a stored board opens whole, paused until its first action', async () => {
  for (const [key, value] of Object.entries(sample)) items.set(key, JSON.stringify(value));
  items.set('dynamo-playground.board.damaged', '{"format":1');
  const [stored, another] = storedBoards();
  expect([stored.name, another]).toEqual(['A stale read', undefined]);
  const tab = await openTab();
  const open = attachBoard(tab.app);
  await openBoardFile(tab.app, stored.file, stored);
  await open.settle();
  expect([open.board.quorums, open.engine.clock.pace.is]).toEqual([{ n: 3, r: 1, w: 1 }, 'paused']);
  expect(choicesOf(tab.app.ui).drafts.Bob).toEqual({ key: 'cart:ann', value: 'jam', via: 'C' });
  await open.send('Bob', 'get');
  expect(open.board.card('Bob').result?.text).toBe('Stale read: milk');
  expect(open.engine.clock.pace.is).not.toBe('paused');
});

test.each(LESSONS.filter(({ number }) => number <= LECTURE))(
  'in lesson $number, each screen’s copy has its nodes, keys and quorums, or says that it is new',
  async ({ number }) => {
    vi.stubGlobal('dynamoAnimations', 'skip');
    const tab = await openTab();
    const { app } = tab;
    const { run, ui, guide } = app;
    const open = attachBoard(app);
    const ringNow = async () => {
      await app.session.pull();
      const { ring, state } = run.snap;
      const nodes = Object.entries(state.nodes).map(([name, node]) => [
        name,
        node.state,
        node.keys,
      ]);
      return { nodes, quorums: [ring.n, ring.r, ring.w, ring.quorum], digest: run.frame.digest };
    };
    await tab.go({ ...toLesson(number), isPresented: true });
    for (let isLast = false; !isLast;) {
      const where = `step ${guide.at + 1}, screen ${guide.screen}`;
      const shown = await ringNow();
      const isFigure = subjectOfView(ui.view) !== undefined;
      const isAsked = guide.phase === 'asked' && !guide.isIntro;
      await copyRun(app);
      await open.settle();
      expect(open.engine.clock.pace.is, where).toBe('paused');
      expect(open.caption().startsWith('This is a new whiteboard'), where).toBe(isFigure);
      if (isFigure) expect(JSON.parse(run.kept).script, where).toEqual([]);
      else expect(await ringNow(), where).toEqual(shown);
      if (!isFigure) expect(open.board.keys.length === 0, where).toBe(isAsked);
      await tab.go(originOf(app).to);
      isLast = guide.isLast && guide.isStepOver;
      if (!isLast) await clickOn(app);
      if (guide.lesson !== `${number}`) break;
    }
  },
);
