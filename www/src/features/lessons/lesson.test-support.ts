/** For unit tests: a built-in lesson on a whole page, with a storage of its own. */

import { vi } from 'vitest';
import { lessonOf } from '../../state/content/lessons';
import { openApp } from '../../state/test-engine';

export async function openLesson(number: number, at = 0) {
  const app = await openApp();
  const stored = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
  });
  const id = String(number);
  Object.assign(app.ui, { isWhole: true });
  app.ui.adjust({ subject: { kind: 'lesson', id } });
  await app.guide.open(lessonOf(id)?.scenario ?? {}, at);
  return { ...app, stored: () => JSON.stringify([...stored]) };
}
