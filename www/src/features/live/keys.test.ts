import { expect, test } from 'vitest';
import { actionFor, type KeyPress } from '../../state/keys';
import { type KeyParts, LiveKeys } from './keys';

const killB = () => {};
const closeStory = () => {};

/** Returns what a key does while node B has the focus. */
function actionOf(key: string, ring: object, { letters = true, typing = false } = {}) {
  const keys = new LiveKeys({
    ring: { members: [{ name: 'A' }, { name: 'B' }], follower: {}, ...ring },
    stress: {},
    story: { close: closeStory },
    gossip: {},
    confirmations: {},
    isOnBoard: () => false,
    faults: (node: string) => (node === 'B' ? [{ label: 'Kill B', act: killB }] : []),
  } as unknown as KeyParts);
  return actionFor({ key, typing, onStage: true } as KeyPress, keys.handlers(1, letters));
}

test('K kills the focused node, but not in a class, in a field, or with letters off', () => {
  expect(actionOf('k', {})).toBe(killB);
  expect(actionOf('k', { room: {} })).toBeNull();
  expect(actionOf('k', {}, { typing: true })).toBeNull();
  expect(actionOf('k', {}, { letters: false })).toBeNull();
});

test('Escape closes a story', () => {
  expect(actionOf('Escape', { follower: { story: {} } })).toBe(closeStory);
  expect(actionOf('Escape', {})).toBeNull();
});
