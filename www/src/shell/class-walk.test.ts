/** A seeded walk through the lecture with a class, on the real router, simulator, room and voters. */

import { afterEach, expect, test, vi } from 'vitest';
import { Room } from '../../server/classroom/room.ts';
import { Rng } from '../../shared/rng.ts';
import { openClass } from '../features/classroom/lesson-presenter';
import { Voter } from '../features/classroom/voter';
import { votesCsv } from '../features/classroom/votes-csv';
import type { App } from '../state/app';
import { LECTURE_PARTS } from '../state/content/lecture';
import { lessonOf } from '../state/content/lessons';
import { resumeLecture } from '../state/lecture';
import { slideOfLecture } from '../state/lecture-place';
import { clickBack, clickOn } from '../state/ways';
import { originOf } from '../state/whiteboard-origin';
import { copyRun } from '../state/whiteboard-runs';
import { openTab } from './navigation/tab.test-support';

// Its timer would move the run at moments that the seed does not decide.
vi.mock('../features/classroom/mirror', () => ({
  Mirror: class {
    again() {}
    stop() {}
  },
}));
vi.setConfig({ testTimeout: 120_000 });
afterEach(() => vi.unstubAllGlobals().restoreAllMocks());

const TICKET = { code: '482193', key: '0123456789abcdef', pass: '', at: [] };
/** Each walk begins at another of these. */
const QUESTIONS = LECTURE_PARTS.flatMap(({ lesson, steps }) =>
  steps.flatMap((step) =>
    lessonOf(`${lesson}`).scenario.guide[step - 1].ask ? { lesson, step } : [],
  ),
);
const MOVES = 50;
const SEEDS = Array.from({ length: process.env.ALL_SEEDS ? 20 : 4 }, (_, seed) => seed);

/** Messages travel as microtasks, so they have all arrived by the next task. */
const delivered = () => new Promise((resolve) => setImmediate(resolve));

function storage() {
  const items = new Map<string, string>();
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
    removeItem: (key: string) => items.delete(key),
  };
}

function connect(room: Room, receive: (text: string) => void) {
  const say = (text: string) => queueMicrotask(() => receive(text));
  const guest = room.enter({ say, close() {}, queued: () => 0 });
  return (text: string) => queueMicrotask(() => room.heard(guest, text));
}

/** Gives the presenter a browser whose sockets lead to the room. Returns how to open the class. */
function stubBrowser(room: Room): (app: App) => Promise<void> {
  let onHeard = () => {};
  class Socket {
    onopen?: () => void;
    onmessage?: (event: { data: string }) => void;
    send = connect(room, (data) => {
      this.onmessage?.({ data });
      if (this.onmessage) onHeard();
    });
    constructor() {
      queueMicrotask(() => this.onopen?.());
    }
    close() {}
  }
  const realFetch = fetch;
  const globals = {
    dynamoAnimations: 'skip',
    WebSocket: Socket,
    localStorage: storage(),
    sessionStorage: storage(),
    location: new URL('http://class.test/'),
    addEventListener() {},
    removeEventListener() {},
    fetch: async (url) => (url === '/rooms' ? Response.json(TICKET) : realFetch(url)),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  return async (app) => {
    const accepted = new Promise<void>((resolve) => {
      onHeard = resolve;
    });
    await Promise.all([openClass(app, null), accepted]);
  };
}

function joinPhone(room: Room, code: string): Voter {
  const send = connect(room, (text) => voter.heard(JSON.parse(text)));
  const say = (field, value) => send(JSON.stringify({ [field]: value }));
  const voter = new Voter({ code, say, isReplaced: false });
  say('hello', { browser: code });
  return voter;
}

const placeOf = (app: App): string =>
  slideOfLecture(app) ?? `${app.guide.lesson}.${app.guide.at + 1} screen ${app.guide.screen}`;

/** What the audience sees: the screen, and whether its answer is hidden. */
const sightOf = (app: App): string =>
  `${placeOf(app)} ${app.guide.screen === 0 && app.guide.phase === 'asked' ? 'asked' : 'told'}`;

/** Returns the cells of each row below the header. */
const rowsOf = (csv: string): string[][] =>
  csv
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => [...line.matchAll(/(?:^|,)("(?:[^"]|"")*"|[^,]*)/g)].map(([, cell]) => cell))
    .map((cells) => cells.map((cell) => cell.replace(/^"|"$/g, '').replaceAll('""', '"')));

test.each(SEEDS)('seed %i: no vote is lost or counted twice, and no place', async (seed) => {
  const rng = new Rng(`${seed}`);
  const room = new Room({ ...TICKET, ended() {} });
  const present = stubBrowser(room);
  // The room limits a phone's messages per second, and the walk is faster than any student.
  let clock = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => clock++ * 1000);
  let tab = await openTab();
  await resumeLecture(tab.app, QUESTIONS[seed % QUESTIONS.length]);
  await present(tab.app);
  tab.app.ui.room.shortcut({ key: 'q' })();
  const phones = ['a', 'b', 'c'].map((name) => joinPhone(room, name));
  await delivered();

  /** By question, each phone's latest choice while its vote was open. */
  const cast = new Map<string, Map<Voter, string>>();
  /** By question, the choice that the presenter screen has shown as correct. */
  const revealed = new Map<string, string>();
  const log: string[] = [];
  const isVoteOpen = () => phones[0].isOpen;

  async function settle(press: Promise<unknown>) {
    await press;
    // The class answers without waiting, so this waits behind it.
    if (!tab.app.guide.detour) await tab.app.guide.toEnd();
    await delivered();
    const { step, trace } = tab.app.guide;
    const correct = step?.ask?.choices[trace?.truth ?? -1];
    if (correct) revealed.set(step.ask.question, correct.text);
  }

  const moves = {
    forward: () => settle(clickOn(tab.app)),
    back: () => settle(clickBack(tab.app)),
    async forwardAndBack() {
      const [sight, wasOpen] = [sightOf(tab.app), isVoteOpen()];
      const question = phones[0].vote?.ask.question;
      await moves.forward();
      if (sightOf(tab.app) === sight && isVoteOpen() === wasOpen) return;
      await moves.back();
      expect(sightOf(tab.app), `${log}`).toBe(sight);
      if (wasOpen && question === phones[0].vote?.ask.question)
        expect(isVoteOpen(), `${log}`).toBe(!revealed.has(question));
    },
    async play() {
      const { going, playback } = tab.app;
      going.start();
      await vi.dynamicImportSettled();
      await vi.waitUntil(() => !tab.router.isBusy, { timeout: 60_000, interval: 5 });
      await settle(playback.pause());
    },
    async reload() {
      const sight = sightOf(tab.app);
      tab.app.ui.room.end();
      tab = await tab.reload();
      await settle(present(tab.app));
      expect(sightOf(tab.app), `${log}`).toBe(sight);
    },
    async whatIf() {
      const { guide, actions } = tab.app;
      const [sight, wasOpen] = [sightOf(tab.app), isVoteOpen()];
      if (slideOfLecture(tab.app)) return;
      await settle(actions.act({ crash: { node: rng.pick([...'ABC']) } }).catch(() => {}));
      await settle(guide.detour?.end());
      expect([sightOf(tab.app), isVoteOpen()], `${log}`).toEqual([sight, wasOpen]);
    },
    async copyAddress() {
      const { app } = await (await openTab()).enter(tab.address());
      expect([placeOf(app), app.ui.notice], `${log}`).toEqual([placeOf(tab.app), '']);
    },
  };
  const names = [...Object.keys(moves), 'forward', 'forward', 'forward', 'forwardAndBack', 'back'];

  for (let move = 0; move < MOVES; move++) {
    for (const phone of phones) {
      const { ask, choice } = phone.vote ?? {};
      if (!ask) continue;
      const choices = ['Not sure', ...ask.choices];
      const votes = cast.get(ask.question) ?? new Map();
      expect(choices[choice], `${log}`).toBe(votes.get(phone));
      if (!phone.isOpen) continue;
      expect(revealed.has(ask.question) && votes.size > 0, `${log}`).toBe(false);
      const chosen = rng.pick(choices);
      phone.choose(choices.indexOf(chosen));
      cast.set(ask.question, votes.set(phone, chosen));
    }
    await delivered();

    const name = rng.pick(names);
    log.push(`${name} at ${sightOf(tab.app)}`);
    await moves[name]();
    const { guide } = tab.app;
    const part = LECTURE_PARTS.find((one) => `${one.lesson}` === guide.lesson);
    expect(part.steps, `${log}`).toContain(guide.at + 1);
  }

  // Leaving the lecture closes the last vote.
  await settle(tab.go({ subject: { kind: 'first-minute' } }));
  tab.app.ui.room.end();
  room.end();
  const { votes } = JSON.parse(sessionStorage.getItem('dynamo-playground.class.presenter'));
  const rows = rowsOf(votesCsv(votes.polls));
  const counted = rows.flatMap(([, , , question, , answer, , count]) =>
    Array(Number(count)).fill(`${question} ${answer}`),
  );
  const expected = [...cast].flatMap(([question, choices]) =>
    [...choices.values()].map((choice) => `${question} ${choice}`),
  );
  expect(expected.length).toBeGreaterThan(0);
  expect(counted.sort(), `${log}`).toEqual(expected.sort());
  for (const [, , , question, , answer, correct] of rows) {
    if (!revealed.has(question) || answer === 'Not sure') continue;
    expect(correct, `${question} ${log}`).toBe(revealed.get(question) === answer ? 'yes' : 'no');
  }
});

test('an open vote waits while the presenter goes back to the previous part', async () => {
  const room = new Room({ ...TICKET, ended() {} });
  const present = stubBrowser(room);
  const { app } = await openTab();
  await resumeLecture(
    app,
    QUESTIONS.find(({ lesson }) => lesson > 1),
  );
  await present(app);
  app.ui.room.shortcut({ key: 'q' })();
  const phone = joinPhone(room, 'a');
  await delivered();
  phone.choose(1);
  await delivered();

  const [sight, { lesson }] = [sightOf(app), app.guide];
  for (let i = 0; i < 20 && app.guide.lesson === lesson; i++) await clickBack(app);
  expect(app.guide.lesson).not.toBe(lesson);
  for (let i = 0; i < 20 && sightOf(app) !== sight; i++) await clickOn(app);
  await delivered();
  expect([sightOf(app), phone.isOpen, phone.vote.choice]).toEqual([sight, true, 1]);
  app.ui.room.end();
  room.end();
});

test('Vote again on the whiteboard’s copy holds the question’s next round', async () => {
  const room = new Room({ ...TICKET, ended() {} });
  const present = stubBrowser(room);
  const { app, go } = await openTab();
  await resumeLecture(app, QUESTIONS[0]);
  await present(app);
  app.ui.room.shortcut({ key: 'q' })();
  const phone = joinPhone(room, 'a');
  const vote = async (choice: number): Promise<void> => {
    await delivered();
    expect(phone.isOpen).toBe(true);
    phone.choose(choice);
    await delivered();
    app.ui.room.closeVote();
    await delivered();
  };
  while (!app.ui.room.closeVote) await clickOn(app);
  await vote(1);
  await copyRun(app);
  app.ui.room.shortcut({ key: 'v' })();
  await vote(2);
  await go(originOf(app).to);
  app.ui.room.end();
  room.end();

  const { polls } = JSON.parse(sessionStorage.getItem('dynamo-playground.class.presenter')).votes;
  const roundsIn = (all): string[] => [...new Set(rowsOf(votesCsv(all)).map((row) => row[4]))];
  expect([polls.length, roundsIn(polls)]).toEqual([1, ['1', '2']]);
  // A question that is asked once more continues its numbers.
  expect(roundsIn([...polls, ...polls])).toEqual(['1', '2', '3', '4']);
});
