// From a bare clone to the page.

import { pathToFileURL } from 'node:url';
import { bundleLan } from '../lib/edge.mjs';
import { portOf, readFlags } from '../lib/flags.mjs';
import { ensurePage } from '../lib/page.mjs';
import { dist, inRoot } from '../lib/paths.mjs';
import { waitingFor } from '../lib/waiting.mjs';
import { ensureWorld } from '../lib/wasm.mjs';
import { demandLinker } from '../provision/compiler.mjs';
import { provisionPackages } from '../provision/packages.mjs';
import { provisionRust } from '../provision/rust.mjs';

export default async function start(args) {
  const flags = { port: { type: 'string', default: '5173' }, lan: { type: 'boolean' } };
  const { port: given, lan } = readFlags(args, flags);
  const port = portOf(given);
  if (lan) return serveLan(port);
  demandLinker();
  await provisionRust();
  const world = ensureWorld();
  // Whoever opens the page sooner waits for it; a build that fails is told below.
  const others = world.then((build) => build?.());
  others.catch(() => {});
  await provisionPackages({ omitDev: true });
  const server = await serve(port, { world, others });
  try {
    const isWhole = (await world) === undefined;
    const [address] = server.resolvedUrls.local;
    console.log(`\n  The playground is at  ${address}\n  Stop it with Ctrl+C.\n`);
    if (!isWhole) console.log('  Experiments and real rings are still being built.\n');
    await others;
    if (!isWhole) console.log('  Everything is built.\n');
  } catch (error) {
    await server.close();
    throw error;
  }
}

/** While the compiler works the page's own sources are made ready. */
async function serve(port, built) {
  const { createServer } = await import('vite');
  const server = await createServer({
    configFile: inRoot('www/vite.config.ts'),
    plugins: [waitingFor(built)],
    // The next free port when this one is taken.
    server: {
      host: '127.0.0.1',
      port,
      strictPort: false,
      warmup: { clientFiles: ['./src/main.ts'] },
    },
    logLevel: 'warn',
  });
  return server.listen();
}

/** The built page, for phones too: they load a third of what the page weighs in pieces. */
async function serveLan(port) {
  await ensurePage();
  const { serveLan: serve } = await import(pathToFileURL(await bundleLan()).href);
  const { announce } = await serve(dist, port);
  announce();
}
