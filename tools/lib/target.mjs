// Where cargo builds.

import { exe } from './paths.mjs';
import { capture } from './process.mjs';

export function cargoMetadata() {
  const { out } = capture('cargo', ['metadata', '--format-version', '1', '--no-deps', '--offline']);
  return JSON.parse(out);
}

export function targetFolder() {
  return cargoMetadata().target_directory;
}

/** The command line, as `cargo build --release` leaves it. */
export function program() {
  return `${targetFolder()}/release/dynamo-playground${exe}`;
}
