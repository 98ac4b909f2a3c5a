// A sentence draws the nodes A and I as discs, and the word “A” as text.

import { afterEach, expect, test, vi } from 'vitest';
import { detourAccount } from '../../www/src/features/lessons/detour';
import { playing } from '../../www/src/features/lessons/detour.test-support';
import { storyMode } from '../../www/src/features/stories/mode';
import { shopAfter } from '../../www/src/features/stories/test-support';
import { kill } from '../../www/src/state/shop.test-support';
import { find, findAll, treeOf } from './controls.mjs';

afterEach(() => vi.unstubAllGlobals());

const discsIn = (element) => findAll(element, { class: 'node-tag' }).map(({ text }) => text);

test('a story draws the node I as a disc, and the word “A” as text', async () => {
  const { app, stories } = await shopAfter({}, 10_000, kill('E'), 15_000);
  const mode = storyMode(app, stories, {});
  const sentence = () => find(treeOf(mode.screen({}).footer()), { 'data-testid': 'sentence' });
  await stories.followWrite();
  const { text } = sentence();
  expect(text).toMatch(/^A shopper .* replicas are/);
  expect(discsIn(sentence())).toEqual(text.slice(1).match(/\b[A-L]\b/g));
  await app.actions.act(kill('I'));
  expect(sentence().text).toContain('What if I is down?');
  expect(discsIn(sentence())).toEqual(['I']);
});

test('in a lesson’s account, the word “A” is never the disc of node A', async () => {
  vi.stubGlobal('dynamoAnimations', 'hold');
  const lesson = await playing(1, 9);
  await lesson.act(kill('G'));
  await lesson.press('Restart G');
  const account = find(treeOf(detourAccount(lesson, lesson.guide.detour)), {
    'data-testid': 'account',
  });
  expect(account.text).toContain('G has its one key. A transfer reached G from A, B and C');
  expect(discsIn(account)).toEqual([...'GGABC']);
});
