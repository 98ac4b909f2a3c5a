// The package may only add to the declarations, `--json` outputs and OpenAPI of the last release.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { root } from '../../../tools/lib/paths.mjs';
import { folder, Program } from '../../edge/support/programs.mjs';
import { Client, freePort, SECRET } from '../../edge/support/ring.mjs';
import { declarationFacts, declarationsOf } from './declarations.mjs';
import { QUICK_EXPERIMENTS, SLOW_EXPERIMENTS } from './experiments.mjs';
import { openApiFacts, shapeFacts } from './json.mjs';
import { assertReleased } from './released.mjs';

const SCENARIO = 'tests/package/interfaces/scenario.json';
const COMMANDS = [
  `run ${SCENARIO}`,
  `futures ${SCENARIO} --from-ms=100 --at-ms=200 --runs=2 --ask={"converged":{}}`,
  'search www/content/puzzles/07-the-coordinator.json',
  ...Object.entries(QUICK_EXPERIMENTS).map(([name, flags]) => `experiment ${name} ${flags}`),
  'lab cart tests/fixtures/lab/two-sets.js --timeout=600',
];
const RING_COMMANDS = ['status', 'health', 'keys', 'stress --seconds=1 --clients=1'];

/** Returns the facts of the package in a folder. */
async function factsOf(t, installed) {
  const program = join(installed, 'lib/command.mjs');
  const env = { DYNAMO_SECRET: SECRET };
  const output = (line) => {
    const args = [program, ...line.split(' '), '--json'];
    const { stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: root,
      env,
      encoding: 'utf8',
    });
    assert.ok(stdout, `${line}: ${stderr}`);
    return [...shapeFacts(`${/^([a-z]+ )+/.exec(line)[0]}--json`, JSON.parse(stdout))];
  };
  const address = `127.0.0.1:${await freePort()}`;
  const flags = `node --ring r --name A --listen ${address} --n 1 --r 1 --w 1 --data`.split(' ');
  await new Program(t, process.execPath, [program, ...flags, folder(t)], env).said(/Node A at/);
  const client = await new Client(`http://${address}/rings/r`).found();
  assert.equal((await client.put('k', 'v')).status, 204);
  return [
    ...openApiFacts('OpenAPI', await (await fetch(`http://${address}/openapi.json`)).json()),
    ...RING_COMMANDS.flatMap((line) => output(`ring ${line} --url http://${address}`)),
    ...COMMANDS.flatMap(output),
    ...declarationsOf(installed),
  ];
}

export function interfaceTests(installed) {
  test('the declarations, --json outputs and OpenAPI have all that was released', async (t) => {
    assertReleased('interfaces', await factsOf(t, installed), { atLeast: 2_000 });
  });

  test('every experiment is guarded', () => {
    const { stderr } = spawnSync(process.execPath, [
      join(installed, 'lib/command.mjs'),
      'experiment',
    ]);
    const offered = /allowed ([a-z, -]+)/.exec(String(stderr))[1].split(', ');
    assert.deepEqual(
      offered.sort(),
      [...Object.keys(QUICK_EXPERIMENTS), ...SLOW_EXPERIMENTS].sort(),
    );
  });

  test('a declaration loses a fact by a break, and none by an addition', () => {
    const source = `interface Out { a: string; b?: 'x' | 'y' } interface Options { c?: number }
      interface Unused { d: 1 } export declare function f(o: Options): Out;`;
    const facts = (text) => declarationFacts({ 'a.d.ts': text }, { '.': 'a.d.ts' });
    for (const [old, changed, isCompatible] of [
      ['a: string', 'a: string; e: 1', true],
      ["'y'", "'y' | 'z'", true],
      ['c?: number', 'c?: number | string; e?: 1', true],
      ['o: Options', 'o: Options, p?: 1', true],
      [
        'Options): Out;',
        'MoreOptions): Out; interface MoreOptions extends Options { e?: 1 }',
        true,
      ],
      [
        'Options): Out;',
        'MoreOptions<1>): Out; interface MoreOptions<T> extends Options { e?: T }',
        true,
      ],
      ['d: 1', '', true],
      ['a: string', 'a?: string', false],
      ['a: string', 'a: string | null', false],
      [" | 'y'", '', false],
      ['c?: number', '', false],
      ['c?: number', 'c?: number; e: 1', false],
      ['o: Options', 'o: Options, p: 1', false],
      [
        'Options): Out;',
        'MoreOptions): Out; interface MoreOptions extends Options { e: 1 }',
        false,
      ],
      ['export ', '', false],
    ]) {
      const after = facts(source.replace(old, changed));
      assert.equal(
        facts(source).every((fact) => after.includes(fact)),
        isCompatible,
        `${old} → ${changed}`,
      );
    }
  });
}
