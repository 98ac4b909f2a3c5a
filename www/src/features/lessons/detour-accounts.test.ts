/** Accounts after several moves, where a sentence that was true earlier has become false. */

import { expect, test, vi } from 'vitest';
import { isolate, kill, playing } from './detour.test-support';

vi.stubGlobal('dynamoAnimations', 'hold');

const read = (via) => ({ get: { key: 'cart:ann', via, client: 'Ann' } });

test('a read names the fallback nodes that served it', async () => {
  const { act, guide } = await playing(1, 3, 1001);
  await guide.toEnd();
  for (const node of 'ABC') await act(kill(node));
  expect(await act(read('D'))).toMatch(/A, B and C are down\./);
  const empty = await playing(1, 3);
  await empty.act({ get: { key: 'cart:ann', via: 'D' } });
  for (const node of 'ABC') await empty.act(kill(node));
  await empty.press('Add milk');
  expect(await empty.act(read('D'))).toMatch(
    /A, B and C are down, and D and [EF] served as fallback nodes\./,
  );
});

test('a version that exists only as a hint is not ascribed to the replicas', async () => {
  const { act, run } = await playing(2, 1);
  await act({ put: { key: 'cart:ann', value: 'tea', via: 'A' } });
  for (const node of 'ABC') await act(kill(node));
  await act({ put: { key: 'cart:ann', value: 'jam', via: 'D' } });
  await act(kill('F'));
  const text = await act(read('F'));
  const holders = run.snap.key.holders.filter(({ kind }) => kind === 'replica');
  expect(holders.flatMap(({ versions }) => versions.map(({ value }) => value))).not.toContain(
    'jam',
  );
  expect(text).toContain('A concurrent version exists only as a hint.');
});

test('a failed read says that the nodes with the newest version are down', async () => {
  const { act } = await playing(2, 4);
  for (const node of 'ABDEF') await act(kill(node));
  expect(await act(read('A'))).toMatch(/node A is down.*the newest version.*B and D are down\./);
});

test.each([
  [1, 3, 'ACB'],
  [2, 2, 'BDA'],
  [2, 4, 'ABE'],
  [3, 1, 'AEB'],
  [3, 1, 'DAB'],
  [5, 3, 'CBA'],
])(
  'in %i.%i, after kills of %s, the only nodes that store it are said to be down',
  async (lesson, step, nodes) => {
    const { act, run } = await playing(lesson, step);
    let text = '';
    for (const node of nodes) text = await act(kill(node));
    const named = (verb) =>
      text.match(`((?:[A-F](?:, | and ))*[A-F]) ${verb}`)?.[1].match(/[A-F]/g) ?? [];
    const stores = named('stores? ');
    const isServed = stores.some((node) => run.snap.state.nodes[node].state === 'up');
    const down = named('(?:is|are) down');
    expect(isServed ? [] : stores.filter((node) => !down.includes(node)), text).toEqual([]);
  },
);

test('a copy that a kill took from its card was not yet on the disk', async () => {
  const { act, run } = await playing(1, 3, 1005.8);
  const hasCopy = () => run.snap.key.holders.some(({ node }) => node === 0);
  expect(hasCopy()).toBe(true);
  expect(await act(kill('A'))).toContain('A went down before its copy was on its disk.');
  expect(hasCopy()).toBe(false);
  const earlier = await playing(1, 3, 1005);
  expect(await earlier.act(kill('A'))).not.toContain('disk');
  const alone = await playing(2, 2, 2500.01);
  expect(await alone.act(kill('A'))).toContain('before its copy was on its disk.');
});

test('Back to step works after the way back has failed once', async () => {
  const { act, guide, run, playback } = await playing(2, 2);
  const { kept } = run;
  await act(kill('A'));
  vi.spyOn(playback, 'returnTo').mockRejectedValueOnce(new Error('The engine is busy.'));
  await expect(guide.detour.end()).rejects.toThrow('busy');
  await guide.detour.end();
  expect([guide.detour, run.kept]).toEqual([null, kept]);
});

test('with W = 3 and exactly R nodes left, only writes are said to fail', async () => {
  const { act } = await playing(4, 4);
  expect(await act(kill('C'))).toMatch(
    /^Writes now fail: they need 3 nodes, and can reach only 2\./,
  );
});

test.each([
  [3, 3, isolate('A')],
  [8, 1, kill('B')],
  [16, 3, kill('F')],
])('in %i.%i, a fault that changes nothing does not answer the open question', async (...place) => {
  const [lesson, step, fault] = place;
  const { act, guide } = await playing(lesson, step);
  expect(guide.phase).toBe('asked');
  expect(await act(fault)).not.toMatch(/returned|lost|planned/);
});

test('a fault of the lesson’s own is named as such', async () => {
  const { act } = await playing(3, 3, 23_600);
  expect(await act(isolate('A'))).toMatch(/^As the lesson had planned, D lost its disk\./);
});

test('in a picture of gossip, the account is about the news, and the picture stays', async () => {
  const { act, run, ui } = await playing(1, 9);
  ui.select({ tab: 'node', node: run.nodeIndex('A') });
  expect(await act(kill('A'))).toMatch(/^A is down\. Every running node knows that G has joined\./);
  expect(run.nodeName(ui.selection.node)).toBe('G');
});
