// Tests of `dynamo-playground progress`, as installed from the package.

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';

const SAMPLE = readFileSync(inRoot('tests/fixtures/released/browser/progress-1.json'), 'utf8');

/** `program` is lib/command.mjs, and `folder` is for scratch files. */
export function progressTests(program, folder) {
  const progress = (...args) =>
    spawnSync(process.execPath, [program, 'progress', ...args], { cwd: folder, encoding: 'utf8' });

  test('progress marks the valid files of a class, and names the others', () => {
    writeFileSync(join(folder, 'ann.json'), SAMPLE);
    writeFileSync(join(folder, 'cut.json'), SAMPLE.slice(0, 200));
    const link = 'https://example.org/?practice=week-3.4.replicas.merkle';
    const { status, stdout, stderr } = progress('--set', link, 'cut.json', 'ann.json', 'no.json');
    assert.equal(status, 2);
    assert.match(stderr, /cut\.json was not marked: it is damaged/);
    assert.match(stderr, /no\.json was not marked: no such file/);
    assert.equal(stdout.split('\r\n')[1], '"ann.json","Ann",2,1,1,0,"",""');
    assert.equal(progress('ann.json').status, 0);
    assert.match(progress('--set', 'week-3', 'ann.json').stderr, /not the link of a set/);
  });

  test('progress passes on no terminal codes', () => {
    const sample = JSON.parse(SAMPLE);
    const write = (name, changes) =>
      writeFileSync(join(folder, name), JSON.stringify({ ...sample, ...changes }));
    write('red.json', { name: '\x1b[31mAnn\x1b[0m' });
    write('clear.json', { puzzles: { '\x1b[2J\x07x': 'many' } });
    const { stdout, stderr } = progress('red.json', 'clear.json');
    assert.match(stdout, /"red\.json","Ann",2,1,/);
    assert.match(stderr, /damaged: puzzles\. ?x is/);
  });

  test('progress reads a folder, writes --out, and warns of another set', () => {
    mkdirSync(join(folder, 'class', 'zoë'), { recursive: true });
    for (const name of ['ann.json', 'zoë/p.TXT', '._ann.json', 'essay.pdf']) {
      writeFileSync(join(folder, 'class', name), SAMPLE);
    }
    const marked = progress('class', '--set', 'week-3.4.replicas.merkle', '--out', 'marks.csv');
    assert.deepEqual([marked.status, marked.stdout], [0, '']);
    assert.match(
      marked.stderr,
      /^! \S+essay\.pdf was skipped.*\nWrote marks\.csv with 2 rows\.\n$/,
    );
    assert.match(readFileSync(join(folder, 'marks.csv'), 'utf8'), /zoë.p\.TXT","Ann",2,1,/);
    assert.match(progress('class', '--set', 'x.4.merkle').stderr, /ann\.json has no answers for/);
    assert.equal(progress('--out', 'class/ann.json', 'class/zoë').status, 2);
    assert.equal(readFileSync(join(folder, 'class', 'ann.json'), 'utf8'), SAMPLE);
  });
}
