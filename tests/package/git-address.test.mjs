// The package, installed from a git URL.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { installed, place, playsTheStory, run } from './support.mjs';

test('a git address builds', () => {
  const repository = join(place, 'clone');
  const files = ['package.json', 'package-lock.json', '.npmrc', '.gitignore', 'README.md'];
  const manual = ['docs', 'CONTRIBUTING.md', 'CHANGELOG.md'];
  const folders = ['tools', 'www', ...manual];
  const rust = ['src', 'Cargo.toml', 'Cargo.lock', 'rust-toolchain.toml'];
  for (const path of [...files, ...folders, ...rust]) {
    const isMeant = (source) => !source.startsWith(inRoot('www/pkg'));
    cpSync(inRoot(path), join(repository, path), { recursive: true, filter: isMeant });
  }
  const who = ['-c', 'user.name=A', '-c', 'user.email=a@example.org', '-c', 'commit.gpgsign=false'];
  run('git', ['init', '--quiet'], repository);
  run('git', ['add', '--all'], repository);
  run('git', [...who, 'commit', '--quiet', '--message', 'All'], repository);
  playsTheStory(installed('address', `git+file://${repository}`));
});
