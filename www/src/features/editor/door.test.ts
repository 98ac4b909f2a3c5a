import { expect, onTestFinished, test, vi } from 'vitest';
import { openApp } from '../../state/test-engine';
import { Door } from './door';
import { keepOwn, newOwn, owned } from './own';

test('a listed scenario opens as another tab has edited it since, and that edit stays', async () => {
  const app = await openApp();
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', { getItem: items.get.bind(items), setItem: items.set.bind(items) });
  vi.stubGlobal('window', new EventTarget());
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.spyOn(app.ui, 'go').mockResolvedValue();

  const textOf = (title: string) => JSON.stringify({ version: 1, title, until_ms: 1000 });
  const listed = newOwn('Old', textOf('Old'));
  keepOwn({ ...listed, text: textOf('Edited') });
  await new Door(app, new EventTarget() as HTMLElement).open(listed);
  expect(owned()).toMatchObject([{ title: 'Edited', text: textOf('Edited') }]);
});
