// What every task that builds needs, checked in the order in which a person would have to mend it.

import { demandLinker } from './compiler.mjs';
import { provisionCrates } from './crates.mjs';
import { provisionPackages } from './packages.mjs';
import { provisionRust } from './rust.mjs';

/** @param {Parameters<typeof provisionPackages>[0]} [packages] */
export async function provisionBuild(packages) {
  await provisionCargo();
  await provisionPackages(packages);
}

/** Enough for what is Rust alone. */
export async function provisionCargo() {
  demandLinker();
  await provisionRust();
  await provisionCrates();
}
