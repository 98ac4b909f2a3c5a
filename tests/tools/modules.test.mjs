// When the wasm modules are compiled. The real build scripts run in small clones, with a fake compiler.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import * as fs from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';

/**
 * The fake cargo puts each artifact at a random path, which only its messages reveal. Like cargo with
 * misleading modification times, it reuses any earlier compilation until that is cleaned.
 */
const PROGRAMS = {
  rustc: 'echo "rustc $FAKE_VERSION"',
  cargo: String.raw`
    target=$(printenv CARGO_TARGET_DIR || echo "$PWD/target")
    for word; do
      case $last in
        --target-dir) target=$word;; --profile) profile=$word;; --features) feature=$word;;
      esac
      case $word in --message-format=json*) json=yes;; esac
      last=$word
    done
    build=$(printenv CARGO_BUILD_BUILD_DIR || echo "$target")
    mkdir -p "$target" "$build"
    out=$(mktemp -d "$target/XXXXXX") unit=$build/$(echo "$profile" | cksum) fresh=true
    artifact() {
      [ -z "$json" ] || printf '{"reason":"compiler-artifact","target":{"name":"%s"},%s}\n' "$@"
    }
    case "$*" in
      metadata*) printf '{"target_directory":"%s","build_directory":"%s"}' "$target" "$build";;
      clean*) rm -f "$unit";;
      build*) cp "$(command -v bindgen)" "$out/a"; artifact bindgen "\"executable\":\"$out/a\"";;
      *--version*) [ -z "$DEMANDS_OUTPUT" ];;
      *) [ -e "$unit" ] || { fresh=false; echo compiled >&2; echo "$(cat src/lib.rs) $feature" > "$unit"; }
         [ $fresh = true ] || eval "$MEANWHILE" || exit
         cp "$unit" "$out/a.wasm"
         echo 'printed by a macro'
         artifact serde '"filenames":["serde.wasm"],"fresh":true'
         artifact dynamo_playground "\"filenames\":[\"$out/a.dwp\",\"$out/a.wasm\"],\"fresh\":$fresh";;
    esac`,
  bindgen: String.raw`
    echo "// $(cat "$1")" > "$2/$3.js"
    printf 'export function initSync() {}\nexport const FrameA = Object.freeze({\n});\n' >> "$2/$3.js"
    printf 'export enum FrameA {\n}\nexport enum MessageKind {\n  A = 0,\n}\n' | tee "$2/$3.d.ts" > "$2/$3_bg.wasm.d.ts"
    printf '\000asm\001\000\000\000' > "$2/$3_bg.wasm"`,
};
const lockFile = (version) =>
  JSON.stringify({ packages: { 'node_modules/binaryen': { version } } });
const FILES = {
  'package.json': '{ "type": "module" }',
  'package-lock.json': lockFile('1'),
  'node_modules/binaryen/bin/wasm-opt': '',
  'tools/bindgen/src/main.rs': '',
  'src/lib.rs': 'first',
  'src/data/limits.rs': '',
  'www/shared/generated/limits.ts': '',
};
const [QUICK, RELEASE] = ['ensureWasm()', 'ensureWasm({ optimised: true })'];

function write(path, text, flag = 'w') {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text, { mode: 0o755, flag });
}

/** Returns clones of one user, whose cache is empty. */
function clones(t, count) {
  const home = fs.mkdtempSync(join(tmpdir(), 'modules-'));
  t.after(() => rm(home, { recursive: true }));
  for (const [name, text] of Object.entries(PROGRAMS)) {
    write(join(home, 'bin', name), `#!/bin/sh\n${text}\n`);
  }
  return Array.from({ length: count }, (_, i) => {
    const cwd = join(home, 'work', `José ${i}`);
    for (const path of filesUnder('tools/lib'))
      write(join(cwd, path), fs.readFileSync(inRoot(path)));
    for (const [path, text] of Object.entries(FILES)) write(join(cwd, path), text);
    return {
      home,
      write: (path, text, flag) => write(join(cwd, path), text, flag),
      /** Returns the source and the features from which the peer module was built. */
      peer: () => /\/\/ (.*)/.exec(fs.readFileSync(join(cwd, 'www/pkg/dynamo_peer.js'), 'utf8'))[1],
      /** Returns the number of compilations. */
      async run(call, variables = {}) {
        const env = { HOME: home, PATH: `${home}/bin:${process.env.PATH}`, ...variables };
        const args = ['-e', `import('./tools/lib/wasm.mjs').then((it) => it.${call})`];
        const { stderr } = await promisify(execFile)(process.execPath, args, { cwd, env });
        return stderr.match(/^compiled$/gm)?.length ?? 0;
      },
    };
  });
}

test('each kind of module is compiled once for all clones, unless a new build is demanded', async (t) => {
  const [a, b, c] = clones(t, 3);
  assert.deepEqual([await a.run(QUICK), a.peer()], [1, 'first world,peer,swarm']);
  assert.deepEqual([await b.run('ensureWorld()'), b.peer()], [0, 'first world,peer,swarm']);
  assert.deepEqual([await b.run(RELEASE), b.peer()], [3, 'first peer']);
  assert.deepEqual([await a.run(RELEASE), a.peer()], [0, 'first peer']);
  assert.deepEqual([await c.run(QUICK), c.peer()], [0, 'first peer']);
  assert.equal(await c.run('ensureWasm({ optimised: true, afresh: true })'), 3);
});

test('a change to any input compiles the module again, and no other change does', async (t) => {
  const [clone] = clones(t, 1);
  await clone.run(QUICK);
  for (const path of [
    ...['src/node/new.rs', 'Cargo.toml', 'Cargo.lock', 'rust-toolchain.toml'],
    ...['.cargo/config.toml', '../.cargo/config', '../../.cargo/config.toml'],
    ...['tools/bindgen/src/main.rs', 'tools/lib/wasm-build.mjs', 'tools/lib/paths.mjs'],
  ]) {
    clone.write(path, '\n', 'a');
    assert.equal(await clone.run(QUICK), 1, path);
  }
  clone.write('package-lock.json', lockFile('2'));
  assert.equal(await clone.run(QUICK), 1, 'wasm-opt');
  for (const name of ['FAKE_VERSION', 'RUSTFLAGS', 'RUSTC_WRAPPER', 'CARGO_PROFILE_RELEASE_LTO']) {
    assert.equal(await clone.run(QUICK, { [name]: 'other' }), 1, name);
  }
  clone.write('www/src/main.ts', '');
  assert.equal(await clone.run(QUICK, { CARGO_PROFILE_DEV_DEBUG: 'false' }), 0);
});

test('a build that fails, is killed or is overtaken by an edit is not reused', async (t) => {
  const [a, b] = clones(t, 2);
  await a.run(RELEASE);
  a.write('src/lib.rs', 'second');
  await assert.rejects(a.run(RELEASE, { MEANWHILE: '[ $feature != swarm ]' }), /failed to build/);
  a.write('src/lib.rs', 'first');
  assert.deepEqual([await a.run(RELEASE), a.peer()], [0, 'first peer']);

  a.write('src/lib.rs', 'second');
  await assert.rejects(a.run(QUICK, { MEANWHILE: 'kill -9 $PPID' }), { signal: 'SIGKILL' });
  assert.equal(await a.run(QUICK, { MEANWHILE: 'printf second > src/lib.rs' }), 1);
  b.write('src/lib.rs', 'second');
  assert.equal(await b.run(QUICK), 1);
});

test('concurrent builds leave a usable entry', async (t) => {
  const [a, b, c] = clones(t, 3);
  const [first, second] = await Promise.all([a, a, b].map((clone) => clone.run(RELEASE)));
  assert.equal(Math.min(first, second), 0);
  assert.deepEqual([await c.run(RELEASE), c.peer()], [0, 'first peer']);
});

for (const name of ['CARGO_TARGET_DIR', 'CARGO_BUILD_BUILD_DIR']) {
  test(`clones that share ${name} each get the modules of their own source`, async (t) => {
    const [a, b] = clones(t, 2);
    b.write('src/lib.rs', 'second');
    const variables = { [name]: join(a.home, 'shared é') };
    for (const [call, features] of [
      [QUICK, 'world,peer,swarm'],
      [RELEASE, 'peer'],
    ]) {
      await Promise.all([a, b].map((clone) => clone.run(call, variables)));
      assert.deepEqual([a.peer(), b.peer()], [`first ${features}`, `second ${features}`]);
    }
  });
}

test('the release modules build even if cargo refuses to compile only their dependencies', async (t) => {
  const [clone] = clones(t, 1);
  assert.deepEqual(
    [await clone.run(RELEASE, { DEMANDS_OUTPUT: '1' }), clone.peer()],
    [3, 'first peer'],
  );
});
