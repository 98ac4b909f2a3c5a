import { expect, test } from 'vitest';
import { Sandbox } from './sandbox.ts';
import { solutionIn } from './solution.ts';
import { STARTER, withNewlines } from './source.ts';

/** The body is line 3. It runs only for a non-empty argument. */
const merging = (body: string) =>
  new Sandbox(
    `// A comment.\nfunction merge(siblings) { if (!siblings.length) return 'fine';\n${body}\n}`,
  );

test.each([
  ['return siblings.a.b;', 'exception', 3, "TypeError: cannot read property 'b' of undefined"],
  ['throw "no";', 'exception', 2, 'merge() threw "no".'],
  ['while (true) siblings.pop();', 'loop', 3, 'endless loop'],
  ['try { for (;;) siblings.pop(); } catch { return 1; }', 'loop', 3, 'endless loop'],
  ['/(a+)+$/.test("a".repeat(50) + "b");', 'loop', 3, 'endless loop'],
  ['for (;;) siblings.push(new Array(1e5).fill(0));', 'memory', 3, 'out of memory'],
  ['for (let text = "x"; ; ) text += text;', 'memory', 3, 'out of memory'],
  ['return merge(siblings);', 'stack', 3, 'recursion'],
  ['return Date.now();', 'exception', 3, 'Date is not available'],
  ['return Math.random();', 'exception', 3, 'Math.random is not available'],
  ['siblings.flat();', 'value', 2, 'returned nothing'],
  ['return { tags: new Set() };', 'value', 2, 'returned a Set'],
  ['return "é".repeat(9000);', 'value', 2, '18002 bytes of JSON'],
])('%s fails clearly, and the next call works', async (body, kind, line, message) => {
  const sandbox = merging(body);
  expect(await sandbox.call('merge', '[[1]]')).toMatchObject({
    problem: { kind, line, message: expect.stringContaining(message) },
  });
  expect(await sandbox.call('merge', '[[]]')).toEqual({ json: '"fine"', log: '' });
});

test.each([
  ['\n\nfunction merge( {\n  return 1;\n}', 'syntax', 4, 'Syntax error: '],
  ['\nimport fs from "fs";', 'syntax', 2, 'cannot import anything'],
  ['export function merge() {}\nlet 1;', 'syntax', 2, 'Syntax error: '],
  ['export function merge() {}\nnull.a;', 'exception', 2, 'The code threw TypeError'],
  ['export function merge() {}', 'missing', undefined, 'add is missing'],
  [STARTER.replace('function items', 'function names'), 'missing', undefined, 'items is missing'],
  ['\nrequire("fs");', 'exception', 2, "The code threw ReferenceError: 'require' is not defined"],
  [' '.repeat(50_001), 'syntax', undefined, 'the limit is 50000'],
])('code that cannot load says why (%#)', async (source, kind, line, message) => {
  const problem = await new Sandbox(source).load();
  expect([problem?.kind, problem?.line]).toEqual([kind, line]);
  expect(problem?.message).toContain(message);
});

const METHODS =
  '{ merge(all) { return this.items(all); }, add() {}, remove() {}, items: (a) => a }';

test.each([
  STARTER.replaceAll('function ', 'export function '),
  `${STARTER} export { merge as default, items };`,
  `${STARTER} module.exports = { merge, add, remove, items };`,
  `${STARTER} if (typeof module !== 'undefined') exports.merge = merge;`,
  `${STARTER} const module = 1, exports = 2; undeclared = 'export is only a word here';`,
  `export default ${METHODS};`,
  `function merge() { return 'a helper'; } module.exports = ${METHODS};`,
])('functions may be exported in any usual way (%#)', async (source) => {
  const sandbox = new Sandbox(source);
  expect(await sandbox.load()).toBeUndefined();
  expect(await sandbox.call('merge', '[["a"]]')).toHaveProperty('json', '["a"]');
});

test('structuredClone copies deeply, with sets, maps and cycles', async () => {
  const body = `const a = { list: siblings, map: new Map([[1, new Set([2])]]) }; a.self = a;
    const b = structuredClone(a); b.list[0].n = 9; b.map.get(1).add(3);
    return [a.list, b.list, [...a.map.get(1)], [...b.map.get(1)], b.self === b];`;
  const json = '[[{"n":1,"__proto__":2}],[{"n":9,"__proto__":2}],[2],[2,3],true]';
  expect(await merging(body).call('merge', '[[{"n":1,"__proto__":2}]]')).toEqual({ json, log: '' });
});

test('no console method fails, whatever it is given', async () => {
  const body = `const cycle = []; cycle.push(cycle);
    for (const name of ${JSON.stringify(Object.keys(console))}) console[name](cycle, { n: 1n });
    return 1;`;
  expect(await merging(body).call('merge', '[[1]]')).toHaveProperty('json', '1');
  const shown = 'console.table(siblings); console.assert(1, "a"); console.assert(0, "b"); return 1';
  expect((await merging(shown).call('merge', '[[1]]')).log).toBe('[1]\nAssertion failed b');
});

test('calls share no state, and arrow functions count', async () => {
  const sandbox = new Sandbox('let calls = 0; const merge = () => ++calls;');
  for (const args of ['[1]', '[2]'])
    expect(await sandbox.call('merge', args)).toHaveProperty('json', '1');
});

test('console.log is captured up to a limit, also before an error', async () => {
  const short = await merging('console.log("got", siblings); throw 1;').call('merge', '[[1]]');
  expect(short.log).toBe('got [1]');
  const long = await merging('for (;;) console.log("again");').call('merge', '[[1]]');
  expect(long.log).toHaveLength(1001);
});

test('items must return names', async () => {
  const solution = solutionIn(new Sandbox('function items(cart) { return cart; }'));
  await expect(solution.items('{"a":1}')).rejects.toThrow('returned {"a":1}, not an array');
});

test('every line ending gives the same source', () => {
  expect(withNewlines('// é\r\nlet a;\rlet b;\n')).toBe('// é\nlet a;\nlet b;\n');
});
