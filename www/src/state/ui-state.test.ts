import { expect, test, vi } from 'vitest';
import { NOTHING } from './selection';
import { UiState } from './ui-state';

test('a selection keeps the other tabs’ subjects, drops the message and requests a render', () => {
  const ui = new UiState();
  ui.select({ key: 'k', message: 4 });
  const changed = vi.fn();
  ui.on('change', changed);
  ui.select({ tab: 'node', node: 2 });
  expect(ui.selection).toEqual({ ...NOTHING, tab: 'node', node: 2, key: 'k' });
  expect(changed).toHaveBeenCalledOnce();
});

test('an explanation stays open only while events are selected', () => {
  const ui = new UiState();
  ui.why = { what: 'is it so' } as UiState['why'];
  ui.select({ event: null });
  expect(ui.why).not.toBeNull();
  ui.select({ node: 1 });
  expect(ui.why).toBeNull();
});

test('a new run clears the selection and the notice but keeps the view', () => {
  const ui = new UiState();
  ui.showView('merkle');
  ui.select({ node: 1 });
  ui.say('failed');
  ui.reset();
  expect(ui).toMatchObject({ view: 'merkle', selection: NOTHING, notice: '' });
});

test('a failed import in the background becomes a readable notice', async () => {
  const ui = new UiState();
  ui.guard(Promise.reject(new Error('Importing a module script failed.')));
  await vi.waitFor(() => expect(ui.notice).toContain('A part of the page'));
});
