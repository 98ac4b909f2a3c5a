import { afterEach, expect, test, vi } from 'vitest';
import { takeServerSecret } from '../../state/server-secret';
import { NeedsSecret, openRoom } from './ticket';

const SECRET = 'ab'.repeat(16);
const OTHER = 'cd'.repeat(16);

afterEach(() => vi.unstubAllGlobals());

/** Imitates a tab of a server that accepts only `SECRET`. */
function openTab(hash: string, stored: Record<string, string> = {}) {
  const sent: (string | undefined)[] = [];
  const prompt = vi.fn(() => SECRET);
  const replaceState = vi.fn();
  const storage = Object.create({
    getItem: (key: string) => storage[key] ?? null,
    setItem: (key: string, value: string) => Object.assign(storage, { [key]: value }),
  });
  vi.stubGlobal('sessionStorage', Object.assign(storage, stored));
  vi.stubGlobal('location', { origin: 'http://host:1', pathname: '/', search: '?lesson=1', hash });
  vi.stubGlobal('history', { replaceState });
  vi.stubGlobal('prompt', prompt);
  vi.stubGlobal('fetch', async (_: string, { headers }: RequestInit) => {
    const secret = new Headers(headers).get('Authorization')?.replace('Bearer ', '');
    sent.push(secret);
    return Response.json({}, { status: secret === SECRET ? 201 : 401 });
  });
  takeServerSecret();
  return { sent, prompt, replaceState, storage };
}

test('the secret of the server’s link leaves the address, and opens a class', async () => {
  const { sent, prompt, replaceState } = openTab(`#secret=${SECRET}`);
  expect(replaceState.mock.calls).toEqual([[null, '', '/?lesson=1']]);
  await openRoom(null, true);
  expect(sent).toEqual([SECRET]);
  expect(prompt).not.toHaveBeenCalled();
});

test('the secret that the tab has stored opens a class after a reload', async () => {
  const { sent } = openTab('', { 'dynamo-playground.secret': SECRET });
  await openRoom(null, false);
  expect(sent).toEqual([SECRET]);
});

test('the link of an edge ring opens a class, and no other ring’s secret is sent', async () => {
  const { sent } = openTab('', {
    'dynamo.link.far': `#ring=far.${OTHER}&via=ws://host:12/rings/far/socket`,
    'dynamo.link.tabs': `#ring=tabs.${OTHER}`,
    'dynamo.link.class': `#ring=class.${OTHER}&via=ws://host:1/rooms/123456/ring`,
    'dynamo.link.edge': `#ring=edge.${SECRET}&via=ws://host:1/nodes/A/rings/edge/socket`,
  });
  await openRoom(null, false);
  expect(sent).toEqual([SECRET]);
});

test('after an outdated link the page asks, and does not store what is typed', async () => {
  const { prompt, storage } = openTab(`#secret=${OTHER}`);
  await expect(openRoom(null, false)).rejects.toThrow(NeedsSecret);
  await openRoom(null, true);
  expect(prompt.mock.calls).toEqual([[expect.stringMatching(/^To open a class/)]]);
  expect(JSON.stringify(storage)).not.toContain(SECRET);
});
