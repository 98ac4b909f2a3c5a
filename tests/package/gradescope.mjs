// Runs the two scripts of docs/guides/lab.md in a folder that is laid out like Gradescope's.

import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';

const MANUAL = readFileSync(inRoot('docs/guides/lab.md'), 'utf8');

/** `place` holds the packed file, and `run` runs a program in an environment without the clone. */
export function gradescopeTests(place, run) {
  test('the Gradescope scripts always leave a valid results.json', () => {
    const root = join(place, 'autograder');
    const at = (path) => join(root, path);
    for (const name of ['source', 'submission', 'results'])
      mkdirSync(at(name), { recursive: true });
    const packed = readdirSync(place).find((name) => name.endsWith('.tgz'));
    cpSync(join(place, packed), at(`source/${packed}`));
    const { random, ...lab } = JSON.parse(/```json\n(.*?)```/s.exec(MANUAL)[1]);
    writeFileSync(at('source/my-lab.json'), JSON.stringify(lab));
    const script = (name) => {
      const [, text] = RegExp(`\`\`\`sh\n(#![^\n]*\n# ${name}\n.*?)\`\`\``, 's').exec(MANUAL);
      // Node is installed already.
      const stubs = 'curl() { :; }; apt-get() { :; }';
      run('bash', ['-c', `${stubs}\n${text.replaceAll('/autograder', root)}`], root);
    };
    const results = () => {
      rmSync(at('results/results.json'), { force: true });
      script('run_autograder');
      return JSON.parse(readFileSync(at('results/results.json'), 'utf8'));
    };
    const assertNotGraded = (why) => assert.match(results().output, /^Not graded/, why);

    assertNotGraded('the package is not installed');
    script('setup.sh');
    assertNotGraded('nothing was submitted');
    cpSync(inRoot('tests/fixtures/lab/tagged-adds.js'), at('submission/cart.js'));
    assert.equal(results().score, 5);
    writeFileSync(at('submission/cart.js'), '(');
    assert.match(results().output, /Syntax error/);
    writeFileSync(at('source/node_modules/dynamo-playground/lib/command.mjs'), '#!/bin/sh\nexit 1');
    assertNotGraded('the grader crashed with the status of a failed test');
  });
}
