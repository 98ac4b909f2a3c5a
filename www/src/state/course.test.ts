import { expect, test } from 'vitest';
import { Course, legsOf } from './course';

const onScreen = (legs: ReturnType<typeof legsOf>, sent: number, ended: number): number =>
  legs.filter((leg) => leg.to > sent && leg.to <= ended).reduce((sum, leg) => sum + leg.takes, 0);

test('each message takes a second at least, however quick it is', () => {
  const messages = [
    [10, 30],
    [10, 80],
    [31, 36],
  ] as const;
  const legs = legsOf(0, 80, messages);
  for (const [sent, ended] of messages) {
    expect(onScreen(legs, sent, ended)).toBeGreaterThanOrEqual(999.999);
  }
  expect(legs.at(-1)?.to).toBe(80);
});

test('silence is short, and says how long it was', () => {
  const legs = legsOf(0, 60_000, [[59_980, 60_000]]);
  expect(legs).toHaveLength(2);
  expect(legs[0]).toMatchObject({ to: 59_980, silence: 59_980 });
  expect(legs[0]?.takes).toBeLessThan(1000);
});

test('a course passes each moment in order and ends where the beat does', () => {
  const course = new Course(0, legsOf(0, 300, [[200, 220]]));
  let before = 0;
  for (let i = 0; i < 200 && !course.isOver; i++) {
    const at = course.after(16);
    expect(at).toBeGreaterThanOrEqual(before);
    before = at;
  }
  expect(course.isOver).toBe(true);
  expect(before).toBe(300);
  expect(course.after(16)).toBe(300);
});

test('a fault happens at once: there is nothing to travel', () => {
  expect(legsOf(500, 500, [])).toEqual([]);
  expect(new Course(500, []).after(16)).toBe(500);
});
