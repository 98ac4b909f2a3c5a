import { beforeEach, expect, test, vi } from 'vitest';
import { fullFragment, goToRing, takeLink } from './ring-address';

const SECRET = 'ab'.repeat(16);
const LINK = `#ring=ducks.${SECRET}`;
const storage = () => {
  const items = new Map<string, string>();
  return { getItem: (key: string) => items.get(key) ?? null, setItem: items.set.bind(items) };
};
let calls: string[];

/** Enters an address by hand, which makes a history entry without a state. */
function enter(hash: string): void {
  vi.stubGlobal('location', { hash, pathname: '/', search: '?a' });
  const write = (how: string) => (state: object, _: string, url: string) => {
    calls.push(`${how} ${url}`);
    Object.assign(history, { state });
    location.hash = url.slice(url.indexOf('#'));
  };
  vi.stubGlobal('history', { pushState: write('push'), replaceState: write('replace') });
}

beforeEach(() => {
  calls = [];
  for (const name of ['localStorage', 'sessionStorage']) vi.stubGlobal(name, storage());
  vi.stubGlobal('HashChangeEvent', Event);
  vi.stubGlobal('dispatchEvent', ({ type }: Event) => calls.push(type));
  enter('#learn=1');
});

test('an address without a ring stays as it is', () => {
  goToRing('#learn=2');
  expect([takeLink(), fullFragment(), calls]).toEqual([null, '#learn=1', []]);
});

test('a link’s secret leaves the address, and stays in the history entry and in the tab', () => {
  enter(LINK);
  expect([takeLink()?.secret, calls]).toEqual([SECRET, ['replace /?a#ring=ducks']]);
  const own = sessionStorage;
  vi.stubGlobal('sessionStorage', storage());
  expect(fullFragment()).toBe(LINK);
  location.hash = '#ring=duck';
  expect(fullFragment()).toBe('#ring=duck');
  vi.stubGlobal('sessionStorage', own);
  enter('#ring=ducks');
  expect(takeLink()?.secret).toBe(SECRET);
});

test('a name opens a ring that the browser knows, but no class, and chooses no server', () => {
  const room = `#ring=class-1.${SECRET}&via=ws://here/rooms/123456/ring`;
  localStorage.setItem('dynamo.rings', JSON.stringify([room, LINK]));
  enter('#ring=ducks');
  expect(takeLink()).toMatchObject({ ring: 'ducks', secret: SECRET });
  for (const [hash = '', error] of [
    ['#ring=class-1', 'the presenter screen'],
    ['#ring=geese', 'Link to this ring'],
    ['#ring=ducks&via=ws://elsewhere', 'incomplete'],
  ]) {
    enter(hash);
    expect(takeLink).toThrow(error);
  }
});

test('going to a ring adds one history entry, without the secret', () => {
  goToRing(LINK);
  goToRing(LINK);
  expect(calls).toEqual(['push /?a#ring=ducks', 'hashchange']);
});

test('a sandboxed frame, which cannot write its history, still goes to the ring', () => {
  vi.stubGlobal('history', {});
  goToRing(LINK);
  expect([location.hash, calls]).toEqual([LINK, []]);
});
