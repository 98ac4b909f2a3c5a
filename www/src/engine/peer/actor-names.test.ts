import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { initSync, RingObserver } from '../../../pkg/dynamo_peer.js';
import { ActorNames } from './actor-names';
import { forgetActors } from './actor-store';

const read = (path: string): Buffer => readFileSync(new URL(path, import.meta.url));
initSync({ module: read('../../../pkg/dynamo_peer_bg.wasm') });

const LINK = { ring: 'live-0a1b2c', secret: '00112233445566778899aabbccddeeff' };
const [OLD, NEW] = ['A~f0000001', 'A~00000002'];
let items: Record<string, string>;

beforeEach(() => {
  items = {};
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, text: string) => Object.assign(items, { [key]: text }),
  });
});
afterEach(() => void vi.unstubAllGlobals());

/** Returns the function by which a new page names an actor. */
function openPage(link = LINK): (actor: string) => string {
  const names = new ActorNames(new RingObserver(), link);
  return (actor) => {
    const [version] = names.inVersions([{ id: '', clock: { [actor]: 1 } }]);
    return Object.keys(version?.clock ?? {}).join();
  };
}

test('the sample of a stored table opens, and is what a page stores', () => {
  const sample = JSON.parse(read('../../../../tests/fixtures/actor-names.json').toString());
  expect([OLD, 'B~0000000b', NEW].map(openPage())).toEqual(['A', 'B', 'A~2']);
  expect(items).toEqual(sample);
  items = { ...sample };
  expect([NEW, 'A~00000003', OLD].map(openPage())).toEqual(['A~2', 'A~3', 'A']);
});

test('two open tabs give the same names, in whichever order they meet the actors', () => {
  const [one, other] = [openPage(), openPage()];
  expect([one(OLD), other(NEW), one(NEW), other(OLD)]).toEqual(['A', 'A~2', 'A~2', 'A']);
});

test('a ring with another name or secret has its own table', () => {
  openPage()(OLD);
  expect(openPage({ ...LINK, secret: 'f'.repeat(32) })(NEW)).toBe('A');
  expect(openPage({ ...LINK, ring: 'other' })(NEW)).toBe('A');
  expect(openPage()(NEW)).toBe('A~2');
  forgetActors(LINK.ring);
  expect(JSON.parse(items['dynamo.actors'] ?? '')).toMatchObject([{ ring: 'other' }]);
});

test('only the tables of the last 24 rings are stored', () => {
  for (let ring = 0; ring < 25; ring++) openPage({ ...LINK, ring: `ring-${ring}` })(OLD);
  expect(openPage({ ...LINK, ring: 'ring-1' })(NEW)).toBe('A~2');
  expect(openPage({ ...LINK, ring: 'ring-0' })(NEW)).toBe('A');
});

test.each(['{', '7', '[null]', '[{"actors":[7]}]'])('the damaged entry %s is replaced', (text) => {
  items['dynamo.actors'] = text;
  expect(openPage()(OLD)).toBe('A');
  expect(openPage()(NEW)).toBe('A~2');
});

test('without storage, the names last as long as the page', () => {
  vi.stubGlobal('localStorage', undefined);
  expect([OLD, NEW, OLD].map(openPage())).toEqual(['A', 'A~2', 'A']);
});
