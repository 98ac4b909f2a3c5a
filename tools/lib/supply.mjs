// What comes from others: licences, sources, and what is known to be wrong with it.
//
// Known faults are asked of databases elsewhere. Where those cannot be reached, that is said, and
// it is no failure: the code did not change.

import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { pathWith, provisionCargoTool, VERSIONS } from '../provision/cargotools.mjs';
import { skip } from './parts.mjs';
import { inRoot } from './paths.mjs';
import { capture, status } from './process.mjs';
import { Trouble } from './trouble.mjs';

const KEPT = ['bans', 'licenses', 'sources'];
/** The page's package needs these to build the site, and bundles all its other dependencies. */
const BUILD_TOOLS = ['vite', '@11ty/eleventy'];
const FAILING_SEVERITIES = ['high', 'critical'];

/** `--frozen` reads the database that has just been fetched. */
const CHECK_ADVISORIES = ['deny', '--frozen', 'check', 'advisories'];
const FETCH_ADVISORIES = ['deny', 'fetch', 'db'];

/**
 * Returns the audits as parts of a run.
 * @param {{ offline: boolean }} options
 * @returns {[name: string, work: () => Promise<number | symbol>][]}
 */
export function audits(options) {
  // npm keeps an `--offline` that no `--` precedes. Its audit then asks nobody, and finds nothing.
  const offline =
    options.offline || capture('npm', ['config', 'get', 'offline']).out.trim() === 'true';
  /** @type {Promise<unknown> | undefined} */
  let cargoDeny;
  /** @type {(work: (env: { PATH: string }) => Promise<number | symbol>) => () => Promise<number | symbol>} */
  const withCargoDeny = (work) => async () => {
    cargoDeny ??= provisionCargoTool('cargo-deny');
    if (await cargoDeny) return work({ PATH: pathWith() });
    const line = `cargo install cargo-deny --version ${VERSIONS['cargo-deny']} --locked`;
    return skip(`cargo-deny is not installed (${line})`);
  };
  return [
    [
      'cargo deny',
      withCargoDeny((env) => status('cargo', ['deny', '--locked', 'check', ...KEPT], { env })),
    ],
    ['RustSec advisories', withCargoDeny((env) => rustAudit(offline, env))],
    ['npm audit', async () => npmAudit(offline)],
  ];
}

/** @type {(offline: boolean, env: { PATH: string }) => Promise<number | symbol>} */
async function rustAudit(offline, env) {
  // With `--help` it only parses them, so a run without a network notices a removed flag too.
  for (const args of [FETCH_ADVISORIES, CHECK_ADVISORIES]) {
    const { ok, err } = capture('cargo', [...args, '--help'], { env });
    if (!ok) throw new Trouble(`cargo ${args.join(' ')} is not accepted: ${err.trim()}`);
  }
  if (offline) return skip('the RustSec advisories, because of --offline');
  if (!capture('cargo', FETCH_ADVISORIES, { env }).ok) {
    return skip('the RustSec advisory database is unreachable.');
  }
  return status('cargo', CHECK_ADVISORIES, { env });
}

/** @param {boolean} offline */
function npmAudit(offline) {
  if (offline) return skip('npm’s advisories, because of --offline');
  const { packages } = JSON.parse(readFileSync(inRoot('package-lock.json'), 'utf8'));
  const verdict = readAudit(capture('npm', ['audit', '--json']).out, shippedPaths(packages));
  if (verdict.skipped) return skip(verdict.skipped);
  console.log(verdict.text);
  return verdict.code;
}

/** @typedef {Partial<Record<'dependencies' | 'optionalDependencies' | 'peerDependencies', object>>} Locked */

/**
 * Returns the paths of the packages that users get: what the npm package installs, and what the
 * page bundles. `npm audit --omit=dev` would also count the page's build tools.
 * @param {Record<string, Locked>} packages The lock file's, by path.
 */
export function shippedPaths(packages) {
  const paths = new Set(['', 'www']);
  for (const path of paths) {
    const { dependencies, optionalDependencies, peerDependencies } = packages[path];
    for (const name of Object.keys({
      ...dependencies,
      ...optionalDependencies,
      // Our own peer is optional, so users install it by themselves.
      ...(path === '' ? {} : peerDependencies),
    })) {
      const found = resolve(packages, path, name);
      if (found && !(path === 'www' && BUILD_TOOLS.includes(name))) paths.add(found);
    }
  }
  return paths;
}

/**
 * Finds a package as Node would from the folder `from`.
 * @type {(packages: Record<string, Locked>, from: string, name: string) => string | undefined}
 */
function resolve(packages, from, name) {
  const path = posix.join(from, 'node_modules', name);
  if (path in packages) return path;
  return from === '' || from === '.' ? undefined : resolve(packages, posix.dirname(from), name);
}

/**
 * Fails for a high or critical advisory on a shipped package, and lists all others.
 * @param {string} out npm's report, or an error of the network in the same place.
 * @param {Set<string>} shipped
 */
export function readAudit(out, shipped) {
  let report;
  try {
    report = JSON.parse(out);
  } catch {
    throw new Trouble(`npm audit did not return JSON: ${out.slice(0, 200)}`);
  }
  if (!report.metadata?.vulnerabilities) {
    const why = report.message ?? report.error?.summary ?? 'no reason given';
    return { skipped: `npm’s advisory database is unreachable: ${why}` };
  }
  /** @type {Finding[]} */
  const findings = Object.values(report.vulnerabilities);
  if (findings.length === 0) return { code: 0, text: '✓ no known vulnerabilities' };
  const ours = findings.filter(({ nodes }) => nodes.some((path) => shipped.has(path)));
  const others = findings.filter((finding) => !ours.includes(finding));
  const lines = [
    ours.length > 0
      ? `Shipped to users: ${listed(ours)}`
      : '✓ no known vulnerabilities in shipped packages',
    ...(others.length > 0 ? [`Only for development: ${listed(others)}`] : []),
  ];
  const fails = ours.some(({ severity }) => FAILING_SEVERITIES.includes(severity));
  return { code: fails ? 1 : 0, text: lines.join('\n') };
}

/** @typedef {{ name: string, severity: string, nodes: string[] }} Finding `nodes` are the affected paths. */

/** @type {(findings: Finding[]) => string} */
const listed = (findings) =>
  findings.map(({ name, severity }) => `${name} (${severity})`).join(', ');
