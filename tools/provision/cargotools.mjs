// Programs that only cargo has, installed under target/tools: no system is changed, and what is
// there in its version stays.

import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { cargoTools, exe } from '../lib/paths.mjs';
import { isProgram, tee, which } from '../lib/process.mjs';
import { Trouble } from '../lib/trouble.mjs';
import { consent } from './consent.mjs';

export const VERSIONS = {
  'cargo-deny': '0.22.3',
  'cargo-mutants': '27.1.0',
  geckodriver: '0.37.1',
  // 0.15.2 does not install with --locked: its webpki-roots 1.0.11 was not to be had.
  'wasm-pack': '0.15.1',
};

/** They run for seconds: building them fast is worth more than their own speed. */
const FAST = {
  CARGO_PROFILE_RELEASE_OPT_LEVEL: '0',
  CARGO_PROFILE_RELEASE_LTO: 'off',
  CARGO_PROFILE_RELEASE_DEBUG: '0',
  CARGO_PROFILE_RELEASE_CODEGEN_UNITS: '256',
};

/** Where such a program is: on PATH, or among our own; undefined when it is not here. */
export function findCargoTool(name) {
  const own = `${cargoTools}/bin/${name}${exe}`;
  return which(name) ?? (isProgram(own) ? own : undefined);
}

/** Its path, after installing it where that is agreed to; undefined where it is not. */
export async function provisionCargoTool(name, exec = tee) {
  const version = VERSIONS[name];
  const there = installed(name) === version ? `${cargoTools}/bin/${name}${exe}` : which(name);
  if (there) return there;
  if (!(await consent(`${name} ${version} is not installed. Install it under target/tools now?`))) {
    return undefined;
  }
  // A machine of CI is there for this alone, and may be kept for the next run.
  const root = process.env.CI ? cargoHome() : cargoTools;
  console.log(`Installing ${name} ${version} under ${root} …`);
  const args = ['install', name, '--version', version, '--locked', '--root', root];
  const env = { ...FAST, CARGO_TARGET_DIR: `${cargoTools}/build` };
  const { code } = await exec('cargo', args, { env });
  if (code !== 0) throw new Trouble(`${name} ${version} could not be installed (cargo install).`);
  return `${root}/bin/${name}${exe}`;
}

const cargoHome = () => process.env.CARGO_HOME ?? join(homedir(), '.cargo');

/** Like that, where doing without is no way: CI, or a part that was asked for. */
export async function demandCargoTool(name) {
  const path = await provisionCargoTool(name);
  if (path) return path;
  const line = `cargo install ${name} --version ${VERSIONS[name]} --locked`;
  throw new Trouble(`${name} was not found. Install it with:\n\n    ${line}\n`);
}

/** PATH with the given folders and our own tools first. */
export function pathWith(...folders) {
  return [...folders, `${cargoTools}/bin`, process.env.PATH].join(delimiter);
}

/** The version that cargo noted when it installed a program here. */
function installed(name) {
  const notes = `${cargoTools}/.crates.toml`;
  if (!existsSync(notes)) return undefined;
  return new RegExp(`"${name} (\\S+) `).exec(readFileSync(notes, 'utf8'))?.[1];
}
