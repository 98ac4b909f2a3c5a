import { expect, test } from 'vitest';
import { FIGURE, INTERVALS, TIMEOUT_MAX } from './detector';
import { DEATH, END, PAUSES } from './detector-trial';
import { upTo } from './parts';
import { show } from './test-support';

test.each(upTo(TIMEOUT_MAX).map((i) => i + 1))(
  'a timeout of %i s finds the death within a second more, and every longer pause',
  async (timeout) => {
    const { result, picture, caption, isReached } = await show(FIGURE, 0, { timeout });
    const longer = PAUSES.filter(([from, to]) => to - from > timeout);
    expect(result.pausing.suspicions).toEqual(
      longer.map(([from, to]) => [expect.closeTo(from + timeout + 0.9), to]),
    );
    expect(picture).toMatch(RegExp(`^${longer.length} false .* ${timeout}.9 s to detect`));
    expect(caption).toContain(longer.length ? `mistakes ${longer.length} pause` : 'No false');
    expect(result.dead.heartbeats).toEqual(upTo(DEATH + 1));
    expect(result.pausing.heartbeats).toEqual(
      upTo(END + 1).filter((at) => !PAUSES.some(([from, to]) => from < at && at < to)),
    );
    expect(isReached).toBe(timeout === 7);
  },
);

test('local detection needs two unanswered requests, so more traffic suspects sooner', async () => {
  const outcomes = [];
  for (const interval of INTERVALS) {
    const { dead, pausing, delay } = (await show(FIGURE, 1, { interval })).result;
    const unanswered = dead.requests.filter(({ isAnswered }) => !isAnswered);
    expect(unanswered).toHaveLength(interval ? 2 : 0);
    outcomes.push(`${delay?.toFixed(1) ?? 'never'} ${pausing.suspicions.length}`);
  }
  expect(outcomes).toEqual(['never 0', '10.6 0', '6.6 1', '2.6 2', '1.6 3']);
});
