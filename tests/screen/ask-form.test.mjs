// The requests that Share's form for a question offers, and those that it ticks.

import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { ShareForm } from '../../www/src/features/share/share-form';
import { footer } from '../../www/src/features/whiteboard/controls';
import { openBoard } from '../../www/src/features/whiteboard/test-support';
import { click, dispatch, find, findAll, treeOf } from './controls.mjs';

const SLOW = { timeout: 60_000 };

beforeAll(() => vi.stubGlobal('location', new URL('http://localhost/')));
afterAll(() => vi.unstubAllGlobals());

/** The form stores its draft by the page's shadow root. */
const newPage = () => ({ host: { hasAttribute: () => true }, querySelector: () => null });

/** Presses Share and Ask a question. `boxes` returns the checkboxes whose label matches. */
async function ask(app, page) {
  const ignore = () => {};
  const form = new ShareForm(app, page, ignore, ignore);
  const shown = () => treeOf(form.template());
  const linked = (text) => vi.waitFor(() => find(shown(), { tag: 'label', text }), SLOW);
  await linked('link to this moment');
  click(shown(), 'Ask a question');
  await linked('link for your students');
  const boxes = (text) =>
    findAll(shown(), { tag: 'label', text }).flatMap((it) => findAll(it, { type: 'checkbox' }));
  return { boxes, written: () => linked('link for your students') };
}

test('a teacher can tick five requests, and no more', async () => {
  const { app, wait } = await openBoard();
  for (let i = 0; i < 6; i++) {
    await app.actions.command({ get: { client: 'Ann', key: `key-${i}`, via: 'A' } });
    await wait(1000);
  }
  const { boxes, written } = await ask(app, newPage());
  const box = (i) => boxes(/^Ann reads/)[i];
  for (let i = 1; i < 5; i++) {
    expect(box(i)).toMatchObject({ '.checked': false, '?disabled': false });
    dispatch(box(i), 'change');
    expect(box(i)['.checked']).toBe(true);
  }
  expect(box(5)['?disabled']).toBe(true);
  await written();
});

test('the form asks about the new request after the last one was replaced', async () => {
  const { app, board, send, settle } = await openBoard();
  const page = newPage();
  const caption = () => find(treeOf(footer(board)), { 'data-testid': 'caption' }).text;
  await send('Ann', 'put');
  expect(caption()).toContain('A, B and C store it.');
  expect((await ask(app, page)).boxes(/^Ann writes/)).toMatchObject([{ '.checked': true }]);
  click(treeOf(footer(board)), 'Undo');
  await expect.poll(caption, SLOW).toContain('You undid');
  await settle();
  await send('Bob', 'get');
  expect(caption()).toContain('returned nothing');
  expect((await ask(app, page)).boxes(/^Bob reads/)).toMatchObject([{ '.checked': true }]);
});
