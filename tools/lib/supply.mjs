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
  const { packages } = JSON.parse(readFileSync(inRoot('package-lock.json'), 'utf8'));
  const verdict = readAudit(capture('npm', ['audit', '--json']).out, shippedPaths(packages));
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
      ...peerDependencies,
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
    return { code: 0, text: `– skipped: npm’s advisory database is unreachable: ${why}` };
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
