// @ts-check
// Runs a plan in two lanes. The parts that use the wasm modules run one at a time in the terminal.
// They often wait for a timer or a browser, so the Rust parts run beside them at the lowest
// priority, and their output follows at the end.

import { refreshPage } from '../lib/page.mjs';
import { duration, runParts } from '../lib/parts.mjs';
import { inBackground, tee } from '../lib/process.mjs';
import { ensureWasm } from '../lib/wasm.mjs';
import { provisionCargo } from '../provision/all.mjs';
import { provisionPackages } from '../provision/packages.mjs';

/** @typedef {import('./plan.mjs').Plan} Plan */
/** @typedef {{ needed?: boolean, note?: () => string }} StepOptions */
/** @typedef {[name: string, work: () => Promise<unknown>, options?: StepOptions]} Step */
/** @typedef {{ output: string[], result?: Promise<unknown>, seconds?: number }} Job */

const BUILDS = {
  cargo: provisionCargo,
  packages: provisionPackages,
  modules: ensureWasm,
  site: refreshPage,
};

/**
 * @param {Plan} plan
 * @param {Step[]} after Further steps.
 * @param {Record<keyof typeof BUILDS, (options?: object) => Promise<unknown>>} builds
 * @returns {Promise<number>} The exit status.
 */
export async function runPlan({ parts, args, isRelease, afresh }, after = [], builds = BUILDS) {
  const first = (/** @type {string[]} */ ...needs) =>
    parts.findIndex(({ suite }) => needs.includes(suite.needs));
  const [firstOnModules, firstOnSite] = [first('modules', 'site'), first('site')];
  const ended = new AbortController();
  /** @type {Promise<unknown> | undefined} */
  let modules;
  /** @type {Map<string, Job>} */
  let jobs = new Map();

  const provision = async () => {
    await builds.cargo();
    for (const { suite } of parts) await suite.provision?.();
    if (firstOnModules >= 0) jobs = startJobs(parts, ended.signal);
    if (first('packages', 'modules', 'site') >= 0) await builds.packages();
    if (firstOnModules < 0) return;
    modules = builds.modules({ optimised: isRelease, afresh });
    // The step that waits for them reports a failure.
    modules.catch(() => {});
  };

  /** @type {Step[]} */
  const steps = [['provision', provision, { needed: true }]];
  for (const [i, { name, suite, files, excluded }] of parts.entries()) {
    if (i === firstOnModules) {
      const label = isRelease ? 'build release modules' : 'build modules';
      steps.push([label, () => modules.then(() => 0), { needed: true }]);
    }
    if (i === firstOnSite)
      steps.push(['build the site', () => builds.site({ afresh }), { needed: true }]);
    const run = async () => {
      const job = jobs.get(name);
      if (job && suite.isBackground) return follow(job);
      await job?.result;
      return suite.run(files, [...(excluded ? ['--grep-invert', excluded] : []), ...args], tee);
    };
    const note = () => {
      const seconds = jobs.get(name)?.seconds;
      return seconds === undefined ? '' : `(${duration(seconds)} in the background)`;
    };
    steps.push([name, run, { note }]);
  }
  return runParts([...steps, ...after]).finally(() => ended.abort());
}

/**
 * Queues the background parts, and the compilations of other parts.
 * @param {Plan['parts']} parts
 * @param {AbortSignal} signal
 * @returns {Map<string, Job>}
 */
function startJobs(parts, signal) {
  const jobs = new Map();
  /** @type {Promise<unknown>} */
  let queue = Promise.resolve();
  for (const { name, suite, files } of parts) {
    if (!suite.isBackground && !suite.precompile) continue;
    /** @type {Job} */
    const job = { output: [] };
    const exec = inBackground((text) => job.output.push(text), signal);
    job.result = queue.then(async () => {
      if (signal.aborted) return 1;
      const began = performance.now();
      const code = suite.isBackground ? suite.run(files, [], exec) : suite.precompile(exec);
      return Promise.resolve(code).finally(() => {
        job.seconds = (performance.now() - began) / 1000;
      });
    });
    queue = job.result.catch(() => {});
    jobs.set(name, job);
  }
  return jobs;
}

/**
 * Prints a job's output so far, and the rest as it comes. Returns the job's exit status.
 * @param {Job} job
 */
function follow({ output, result }) {
  const flush = () => process.stdout.write(output.splice(0).join(''));
  const timer = setInterval(flush, 200);
  return result.finally(() => {
    clearInterval(timer);
    flush();
  });
}
