// What comes from others: licences, sources, and what is known to be wrong with it.
//
// Known faults are asked of databases elsewhere. Where those cannot be reached, that is said, and
// it is no failure: the code did not change.

import { pathWith, provisionCargoTool, VERSIONS } from '../provision/cargotools.mjs';
import { skip } from './parts.mjs';
import { capture, status } from './process.mjs';
import { Trouble } from './trouble.mjs';

const KEPT = ['bans', 'licenses', 'sources'];

/** @param {{ offline: boolean }} options */
export async function cargoDeny({ offline }) {
  if (!(await provisionCargoTool('cargo-deny'))) {
    const line = `cargo install cargo-deny --version ${VERSIONS['cargo-deny']} --locked`;
    skip(`cargo-deny is not installed (${line})`);
    return 0;
  }
  const env = { PATH: pathWith() };
  const kept = await status('cargo', ['deny', '--locked', 'check', ...KEPT], { env });
  if (offline) {
    skip('the RustSec advisories, because of --offline');
    return kept;
  }
  if (!capture('cargo', ['deny', 'fetch', 'db'], { env }).ok) {
    skip('the RustSec advisory database is unreachable.');
    return kept;
  }
  const known = await status('cargo', ['deny', 'check', '--disable-fetch', 'advisories'], { env });
  return kept || known;
}

/** @param {{ offline: boolean }} options */
export async function npmAudit({ offline }) {
  if (offline) {
    skip('npm’s advisories, because of --offline');
    return 0;
  }
  const verdict = readAudit(capture('npm', ['audit', '--json']).out);
  console.log(verdict.text);
  return verdict.code;
}

/** npm answers with a report, or with an error of the network in the same place. */
export function readAudit(out) {
  let report;
  try {
    report = JSON.parse(out);
  } catch {
    throw new Trouble(`npm audit did not return JSON: ${out.slice(0, 200)}`);
  }
  const counts = report.metadata?.vulnerabilities;
  if (!counts) {
    const why = report.message ?? report.error?.summary ?? 'no reason given';
    return { code: 0, text: `– skipped: npm’s advisory database is unreachable: ${why}` };
  }
  const found = Object.entries(counts).filter(([kind, count]) => kind !== 'total' && count > 0);
  const listed = found.map(([kind, count]) => `${count} ${kind}`).join(', ');
  const names = Object.keys(report.vulnerabilities ?? {}).join(', ');
  const isBad = counts.high + counts.critical > 0;
  const text = found.length === 0 ? '✓ no known vulnerabilities' : `${listed}: ${names}`;
  return { code: isBad ? 1 : 0, text };
}
