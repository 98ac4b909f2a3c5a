import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { writeLink } from '../engine/link';
import { issueAddress } from './issue-address';

const REPOSITORY = 'https://git.example/ann/playground';
const HOST = 'ring.school.example:8787';
const SECRET = '5f0c9a7be3d14862a1b0c7d9e8f36452';
const PLACE = '(src/data/ring.rs:35)';
const LINK = `https://${HOST}/?live#${writeLink({ ring: 'teal', secret: SECRET, via: 'wss://node.example/ring' })}`;

beforeEach(() => void vi.stubGlobal('location', new URL(LINK)));
afterEach(() => void vi.unstubAllGlobals());

function issue(what: string) {
  const address = issueAddress(REPOSITORY, { what, build: 'Bq3_x-9Z' });
  const { searchParams } = new URL(address);
  return { address, ...(Object.fromEntries(searchParams) as Record<'title' | 'body', string>) };
}

test('an issue has the build and the error, which is not read as Markdown', () => {
  const { address, ...fields } = issue(`left: 1 & 2\n\`\`\` @ann #7 ${PLACE}`);
  expect(address.split('?')[0]).toBe(`${REPOSITORY}/issues/new`);
  expect(fields).toEqual({
    title: `The engine stopped: left: 1 & 2 \`\`\` @ann #7 ${PLACE}`,
    body: expect.stringContaining(
      `Build: \`Bq3_x-9Z\`\n\n    left: 1 & 2\n    \`\`\` @ann #7 ${PLACE}\n\n`,
    ),
  });
});

test.each([
  LINK,
  encodeURIComponent('https://other.example/private'),
  'at(blob:https://other.example/1b2c:1:20)',
  `${HOST}/class`,
  '/rooms/123456/ring?pass=Zx81',
  '#run=1.eJyrVg',
  `teal.${SECRET}`,
  `"${SECRET.toUpperCase()}"`,
])('%s is removed from the error', (text) => {
  const { title, body } = issue(`no route to ${text} ${PLACE}`);
  expect(title).toBe(`The engine stopped: no route to [removed] ${PLACE}`);
  expect(body).toContain(`    no route to [removed] ${PLACE}\n`);
});

test('any error gives a short address with its place, and no part of a secret', async () => {
  const unit = fc.constantFrom('x', ' ', '\n', '%', '語', '🛒', '\ud83d');
  const text = fc.tuple(fc.string({ unit }), fc.nat(400)).map(([one, n]) => one.repeat(n));
  await fc.assert(
    fc.property(text, fc.constantFrom(LINK, SECRET), text, (before, secret, after) => {
      const { address, body } = issue(`${before}${secret}${after} ${PLACE}`);
      expect(address.length).toBeLessThanOrEqual(2000);
      expect(body).toContain(PLACE);
      for (const part of [SECRET.slice(0, 4), SECRET.slice(-4), 'school'])
        expect(address).not.toContain(part);
    }),
  );
});

test('a long error keeps its beginning and its end', () => {
  const { address, body } = issue(`first ${'word '.repeat(200_000)}${PLACE}`);
  expect(address.length).toBeGreaterThan(1500);
  expect(body).toMatch(/ {4}first word .*….* word \(src\/data\/ring\.rs:35\)\n/);
});
