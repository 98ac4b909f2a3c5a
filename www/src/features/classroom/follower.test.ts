import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Line } from '../../../shared/room-texts';
import type { App } from '../../state/app';
import type { KeptRun } from '../../state/runs';
import { Follower } from './follower';

// A link here is the title of an empty run.
vi.mock('../../state/share', () => ({
  readRun: async (title: string) => ({
    scenario: { title },
    at_ms: 0,
    selection: {},
    release: title === 'newer' ? '99.0.0' : undefined,
  }),
}));

const ANSWER_MS = 50;
const answered = () => new Promise((done) => setTimeout(done, ANSWER_MS));
const halfway = () => vi.advanceTimersByTimeAsync(ANSWER_MS / 2);
const crash = (node: string, at_ms = 0): Line => ({ at_ms, crash: { node } });

/** A page whose engine takes a while to answer. */
class SlowPage {
  run = { title: '', script: [] as object[] };
  frame = { now: 0 };
  player = { follow() {} };
  pause = answered;
  ask = answered;
  select() {}
  changed() {}
  say(error: unknown) {
    throw error;
  }
  get kept() {
    return JSON.stringify(this.run);
  }
  restore({ scenario, at_ms }: KeptRun) {
    this.run = JSON.parse(scenario);
    return this.goTo(at_ms);
  }
  command(act: object) {
    this.run.script.push({ at_ms: this.frame.now, ...act });
    return answered();
  }
  goTo(ms: number) {
    this.frame.now = ms;
    return answered();
  }
}

let page: SlowPage;
let follower: Follower;

beforeEach(async () => {
  vi.useFakeTimers();
  page = new SlowPage();
  const app = { run: page, ui: page, session: page, playback: page, actions: page };
  follower = new Follower(app as unknown as App, () => {});
  follower.begin();
  await follower.run({ link: 'first' });
  await vi.runAllTimersAsync();
});
afterEach(() => void vi.useRealTimers());

test.each([0, 5])('a line is played that comes during another, both at %i ms', async (ms) => {
  follower.line(crash('A', ms));
  follower.go({ to_ms: ms, in_ms: 0 });
  await halfway();
  follower.line(crash('B', ms));
  follower.go({ to_ms: 9, in_ms: 0 });
  await vi.runAllTimersAsync();
  expect(page.run.script).toEqual([crash('A', ms), crash('B', ms)]);
  expect(page.frame.now).toBe(9);
});

test('a run is played that comes while another opens', async () => {
  await follower.run({ link: 'second' });
  await halfway();
  await follower.run({ link: 'third' });
  await vi.runAllTimersAsync();
  expect(page.run.title).toBe('third');
});

test('what the wall said just before does not change a run of one’s own', async () => {
  await follower.run({ link: 'second' });
  follower.go({ to_ms: 9, in_ms: 0 });
  follower.leave();
  await vi.runAllTimersAsync();
  expect([page.run.title, page.frame.now]).toEqual(['first', 0]);
});

test('a line that is under way waits until the reader is back', async () => {
  follower.line(crash('A'));
  follower.go({ to_ms: 9, in_ms: 0 });
  await halfway();
  follower.leave();
  await vi.runAllTimersAsync();
  expect([page.run.script, page.frame.now]).toEqual([[], 0]);
  follower.comeBack();
  await vi.runAllTimersAsync();
  expect([page.run.script, page.frame.now]).toEqual([[crash('A')], 9]);
});

test('a reader who acts and returns while a run opens gets the wall’s run', async () => {
  await follower.run({ link: 'second' });
  await halfway();
  follower.leave();
  void page.command(crash('A'));
  follower.comeBack();
  await vi.runAllTimersAsync();
  expect(page.run).toEqual({ title: 'second', script: [] });
});

test('a run that needs a newer release offers an update, and the next one still opens', async () => {
  vi.spyOn(page, 'restore').mockRejectedValueOnce(new Error('found an unknown field'));
  await follower.run({ link: 'newer' });
  await vi.runAllTimersAsync();
  expect(follower.needsUpdate?.message).toMatch(/class comes from a newer release.* cannot open/);
  expect(follower.isTooOld).toBe(true);
  await follower.run({ link: 'third' });
  await vi.runAllTimersAsync();
  expect([page.run.title, follower.needsUpdate]).toEqual(['third', undefined]);
});
