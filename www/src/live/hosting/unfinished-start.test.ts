import { beforeEach, expect, test, vi } from 'vitest';
import { StartMark, UNMARKED_NODES_MAX } from './unfinished-start';

const items = new Map<string, string>();
beforeEach(() => {
  items.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, text: string) => items.set(key, text),
    removeItem: (key: string) => items.delete(key),
  });
});

const check = (ring = 'shop') => new StartMark(ring).check();

test('a stored mark stops the start of its own ring', () => {
  items.set('dynamo.starting.shop', '{"total":102,"running":75}');
  expect(check).toThrow('75 of its 102 nodes had started');
  expect(() => check('other')).not.toThrow();
});

test.each(['', 'null', '{"total":"102","running":1}', '{'])(
  'the damaged mark %j is ignored',
  (text) => {
    items.set('dynamo.starting.shop', text);
    expect(check).not.toThrow();
  },
);

test('only a large start leaves a mark, and only until it is over', () => {
  const mark = new StartMark('shop');
  const sizes = [
    { total: UNMARKED_NODES_MAX, running: 0, isOver: false },
    { total: UNMARKED_NODES_MAX + 1, running: 0, isOver: false },
    { total: UNMARKED_NODES_MAX + 1, running: 9, isOver: true },
  ].map((progress) => {
    mark.update(progress);
    return items.size;
  });
  expect(sizes).toEqual([0, 1, 0]);
});

test('a second tab that starts no node leaves the mark of the first', () => {
  new StartMark('shop').update({ total: 36, running: 3, isOver: false });
  new StartMark('shop').update({ total: 0, running: 0, isOver: true });
  expect(check).toThrow('3 of its 36');
});
