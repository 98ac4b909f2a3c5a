// Runs the set-up on imitated machines. Every program is a mock, and nothing is downloaded.
// rustup behaves as in its user guide: "Already installed Rust?" and "Environment variables".

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, test } from 'node:test';
import { filesUnder } from '../../tools/lib/files.mjs';
import { inRoot } from '../../tools/lib/paths.mjs';
import { folder } from '../edge/support/programs.mjs';

const [PINNED] = /\d+\.\d+\.\d+/.exec(readFileSync(inRoot('rust-toolchain.toml'), 'utf8'));
const TARGET = 'lib/rustlib/wasm32-unknown-unknown/lib';

/** Returns the files of a toolchain. It cannot link. */
const toolchain = (name, version, hasTarget) => ({
  [`${name}/bin/cargo`]: '',
  [`${name}/bin/rustc`]: `case "$1" in --print) echo "$HOME/${name}";;
    --version) echo rustc ${version};; *) echo 'linker not found' >&2; exit 1;; esac`,
  ...(hasTarget && { [`${name}/${TARGET}/std`]: '' }),
});
const RUSTUP = `case "$1" in run) shift 2; exec "$HOME/pinned/bin/$@";;
  toolchain) case "$*" in *install*--no-self-update*) ;; *install*) exit 1;; esac
    cp -R "$HOME/remote/pinned" "$HOME";; target) mkdir -p "$HOME/pinned/${TARGET}";; esac`;
const PROXIES = {
  '.cargo/bin/rustup': RUSTUP,
  '.cargo/bin/cargo': '',
  '.cargo/bin/rustc': `[ "$RUSTUP_AUTO_INSTALL" = 0 ] || rustup toolchain
    exec "$HOME/pinned/bin/rustc" "$@"`,
};
const REMOTE = Object.entries({ ...PROXIES, ...toolchain('pinned', PINNED, true) });
const HOMEBREW = toolchain('brew', PINNED, false);
const INSTALLER = '#!/bin/sh\necho installer "$@"; cp -R "$HOME/remote/.cargo" "$HOME"';
const PROVISION_RUST = `await (await load('provision/rust')).provisionRust();
  console.log('uses', (await load('lib/process')).which('rustc'));`;

/** Runs `code` on a machine with only these programs, and returns its output or its error. */
function run(t, programs, { code = PROVISION_RUST, platform = 'darwin', path = [], env } = {}) {
  const home = join(folder(t), 'my home');
  const write = (name, text) => {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text, { mode: 0o755 });
  };
  for (const [name, text] of REMOTE) write(`remote/${name}`, `#!/bin/sh\n${text}`);
  for (const [name, text] of Object.entries(programs)) write(name, `#!/bin/sh\n${text}`);
  for (const name of ['tools/lib', 'tools/provision', 'package.json', 'rust-toolchain.toml']) {
    for (const file of filesUnder(name)) write(file, readFileSync(inRoot(file)));
  }
  mkdirSync(join(home, 'bin'), { recursive: true });
  for (const name of ['sh', 'cp', 'mkdir']) symlinkSync(`/bin/${name}`, join(home, 'bin', name));
  const script = `Object.defineProperty(process, 'platform', { value: '${platform}' });
    globalThis.fetch = async (url) => console.log(url) ?? new Response(${JSON.stringify(INSTALLER)});
    const load = (name) => import('./tools/' + name + '.mjs');
    try { ${code} } catch (error) { console.log(error.message); }`;
  const PATH = ['bin', 'brew/bin', ...path].map((name) => join(home, name)).join(':');
  const options = { cwd: home, env: { HOME: home, TEMP: home, PATH, ...env }, encoding: 'utf8' };
  const done = spawnSync(process.execPath, ['--input-type=module', '-e', script], options);
  return (done.stdout + done.stderr).replaceAll(home, '~').trim();
}

describe('set-up', { skip: process.platform === 'win32' && 'the mocks are shell scripts' }, () => {
  const agreed = { env: { CI: '1' } };

  test('rustup is installed, and changes the shell’s PATH only if there is no other Rust', (t) => {
    assert.match(run(t, {}, agreed), /installer -y [^\n]*\d\n.*uses ~\/.cargo/s);
    assert.match(run(t, HOMEBREW, agreed), /--no-modify-path\n.*uses ~\/.cargo/s);
  });

  test('without consent, one message gives the cause and the command', (t) => {
    assert.match(run(t, {}), /^Rust was not found.*\n\n +curl .*$/);
    assert.match(run(t, HOMEBREW), /^Rust .* lacks the target.*\n\n +curl .*$/);
    assert.match(run(t, toolchain('brew', '1.63.0', true)), /is too old.*\n\n +curl .*$/);
    assert.match(run(t, {}, { platform: 'win32' }), /winget .*VCTools.*\n +winget .*Rustup$/);
  });

  test('a newer Rust with the target needs no rustup', (t) => {
    assert.equal(run(t, toolchain('brew', '1.200.0', true)), 'uses ~/brew/bin/rustc');
  });

  test('rustup’s Rust gets the target and precedes Homebrew’s, wherever rustup is', (t) => {
    const both = { ...HOMEBREW, ...toolchain('pinned', PINNED, false) };
    for (const path of [[], ['.cargo/bin']]) {
      assert.match(run(t, { ...both, ...PROXIES }, { path }), /the target.*\nuses ~\/.cargo/);
    }
    assert.match(run(t, { ...both, 'brew/bin/rustup': RUSTUP }), /uses ~\/pinned/);
  });

  test('the download of a toolchain is announced', (t) => {
    for (const env of [{}, { RUSTUP_TOOLCHAIN: PINNED }]) {
      assert.match(run(t, PROXIES, { env }), /^Installing Rust .*\nuses ~\/.cargo/);
    }
  });

  test('on Windows, Rust is installed and then a missing linker is named', (t) => {
    const output = run(t, {}, { ...agreed, platform: 'win32', path: ['.cargo/bin'] });
    assert.match(output, /win.rustup.rs.*installer -y.*linker not found.*winget .*VCTools/s);
  });

  test('the command for the linker uses sudo only where it exists', (t) => {
    const how = { platform: 'linux', code: `(await load('provision/compiler')).demandLinker()` };
    assert.match(run(t, { 'bin/dnf': '' }, how), /\n +dnf install/);
    assert.match(run(t, { 'bin/dnf': '', 'bin/sudo': '' }, how), /\n +sudo dnf install/);
  });

  test('the command for a newer Node installs it in the home folder, and selects it', (t) => {
    const code = `Object.defineProperty(process.versions, 'node', { value: '18.0.0' });
      (await load('provision/node')).demandNode()`;
    const [line] = /^ {4}.*/m.exec(run(t, {}, { code }));
    // n's README: it installs under N_PREFIX, by default /usr/local.
    const programs = { 'bin/npx': 'echo "$N_PREFIX"', 'bin/paste': `${line}\necho "$PATH"` };
    const paste = `await (await load('lib/process')).status('paste', [])`;
    assert.match(run(t, programs, { code: paste }), /^(~\/.+)\n\1\/bin:/);
  });

  test('no install script runs, because workerd’s and Deno’s throw on some systems', (t) => {
    const code = `await (await load('provision/packages')).provisionPackages()`;
    assert.match(run(t, { 'bin/npm': 'echo "$@"' }, { code }), /^ci .*--ignore-scripts/m);
  });

  test('a Chrome that is installed for one user is found, and preferred to Edge', (t) => {
    const code = `console.log((await load('provision/browser')).findChromium())`;
    const mac = 'Applications/Google Chrome.app/Contents/MacOS/Google Chrome';
    assert.equal(run(t, { [mac]: '' }, { code }), `~/${mac}`);
    const chrome = 'user/Google/Chrome/Application/chrome.exe';
    const programs = { [chrome]: '', 'all/Microsoft/Edge/Application/msedge.exe': '' };
    const env = { LOCALAPPDATA: 'user', PROGRAMFILES: 'all' };
    assert.equal(run(t, programs, { code, env, platform: 'win32' }), chrome);
  });
});
