#!/usr/bin/env node
/** The `dynamo-playground` command. To add a subcommand, write a file in this folder and a row. */

import { engines, version } from '../../../../package.json';
import { endWith } from '../ending.ts';
import { BadFlag } from '../flags.ts';
import { userShell } from '../shell.mjs';

interface Command {
  /** One or more words. */
  name: string;
  synopsis: string;
  summary: string;
  /** `invocation` is what the user types before the arguments. */
  load(): Promise<{
    main(args: string[]): void | Promise<void>;
    usage(invocation: string): string;
  }>;
}

/** The first is the default. */
const COMMANDS: Command[] = [
  {
    name: 'serve',
    synopsis: '[--port N] [--lan]',
    summary: 'serve the page, with --lan to a class (the default command)',
    load: () => import('./serve.ts'),
  },
  {
    name: 'run',
    synopsis: 'FILE [--json]',
    summary: 'run a scenario and print its result',
    load: () => import('./run.ts'),
  },
  {
    name: 'node',
    synopsis: 'OPTIONS',
    summary: 'start a node of a real ring',
    load: () => import('./node.ts'),
  },
  {
    name: 'edge',
    synopsis: '[OPTIONS]',
    summary: 'run a ring on a local workerd, the edge runtime',
    load: () => import('./edge.ts'),
  },
  {
    name: 'futures',
    synopsis: 'FILE OPTIONS',
    summary: 'count the futures of a run in which a predicate holds',
    load: () => import('./futures.ts'),
  },
  {
    name: 'search',
    synopsis: 'FILE [OPTIONS]',
    summary: 'find the fewest faults that break a claim',
    load: () => import('./search.ts'),
  },
  {
    name: 'experiment',
    synopsis: 'NAME',
    summary: "measure one of the paper's tables or figures",
    load: () => import('./experiment.ts'),
  },
  {
    name: 'lab',
    synopsis: 'LAB SOLUTION.js',
    summary: 'grade a solution of the shopping-cart lab',
    load: () => import('./lab.ts'),
  },
  {
    name: 'progress',
    synopsis: 'FILE...',
    summary: 'mark the practice answers of a class, as CSV',
    load: () => import('./progress.ts'),
  },
  {
    name: 'ring init',
    synopsis: '[OPTIONS]',
    summary: 'found a new ring whose nodes were given their secret',
    load: () => import('./ring-init.ts'),
  },
  {
    name: 'ring status',
    synopsis: '[--json]',
    summary: 'show the settings and members of a ring',
    load: () => import('./ring-status.ts'),
  },
  {
    name: 'ring health',
    synopsis: '[OPTIONS]',
    summary: 'check that every key has its replicas, or wait for that',
    load: () => import('./ring-health.ts'),
  },
  {
    name: 'ring remove',
    synopsis: 'NODE',
    summary: 'remove a running or dead node from a ring',
    load: () => import('./ring-remove.ts'),
  },
  {
    name: 'ring keys',
    synopsis: '[--limit N]',
    summary: 'list the keys of a ring',
    load: () => import('./ring-keys.ts'),
  },
  {
    name: 'ring export',
    synopsis: '[FILE]',
    summary: 'write all keys of a ring as JSON Lines',
    load: () => import('./ring-export.ts'),
  },
  {
    name: 'ring import',
    synopsis: '[FILE]',
    summary: 'add the keys of an export to a ring',
    load: () => import('./ring-import.ts'),
  },
  {
    name: 'ring stress',
    synopsis: '[OPTIONS]',
    summary: 'check that a ring keeps its acknowledged writes',
    load: () => import('./ring-stress.ts'),
  },
];

const { npm, npx } = userShell();
/** A clone has no installed command. Its script `ring` runs the commands of that group. */
const isRingScript =
  process.env.npm_package_name === 'dynamo-playground' &&
  process.env.npm_lifecycle_event === 'ring';
/** Without `--no-install`, npx would run whatever a stranger has published under this name. */
const PROGRAM = isRingScript ? `${npm} run ring --` : `${npx} --no-install dynamo-playground`;
const GROUP = isRingScript ? 'ring ' : '';

function overview(): string {
  const available = COMMANDS.filter(({ name }) => name.startsWith(GROUP));
  const rows = available.map(({ name, synopsis, summary }) => {
    return `  ${`${name.slice(GROUP.length)} ${synopsis}`.padEnd(24)} ${summary}`;
  });
  return `Amazon's Dynamo (SOSP 2007) as a playground.

Usage: ${PROGRAM} [COMMAND]

${rows.join('\n')}

COMMAND --help lists the options of a command, and --version prints the release.`;
}

/**
 * npm installs the package on an older Node too, with only a warning. Early versions of Node 26
 * silently drop all zstd frames after the first, so an import would lose keys.
 */
function demandNode(): void {
  // Deno reports the version of Node that it imitates. `ring import` does not use its zstd.
  if (process.versions.deno) return;
  const required = engines.node.replace('>=', '');
  if (process.versions.node.localeCompare(required, 'en', { numeric: true }) >= 0) return;
  throw new BadFlag(`Node ${process.versions.node} is not supported: use ${required} or newer`);
}

async function main(args: string[]): Promise<void> {
  demandNode();
  const isHelp = args.includes('--help') || args.includes('-h');
  const named = COMMANDS.find(({ name }) => name.split(' ').every((word, i) => args[i] === word));
  if (isHelp && !named) return console.log(overview());
  const isVersion = args.includes('--version') || args.includes('-V');
  if (isVersion && !named) return console.log(`dynamo-playground ${version}`);
  const command = !args[0] || args[0].startsWith('-') ? COMMANDS[0] : named;
  if (!command) {
    const isGroup = COMMANDS.some(({ name }) => name.startsWith(`${args[0]} `));
    const found = args.slice(0, isGroup ? 2 : 1).join(' ');
    const allowed = COMMANDS.map(({ name }) => name).join(', ');
    throw new BadFlag(`command: found ${found}, allowed ${allowed}`);
  }
  const module = await command.load();
  if (isHelp) console.log(module.usage(`${PROGRAM} ${command.name.slice(GROUP.length)}`));
  else await module.main(args.slice(named?.name.split(' ').length));
}

main(process.argv.slice(2)).catch(endWith);
