/** Measures a table or figure of the paper, as the native command line does but on one core. */

import { Experiment } from '../../../pkg/dynamo_swarm.js';
import { BadFlag, parseFlags } from '../flags.ts';
import {
  integerFlag,
  print,
  progressReporter,
  SIMULATOR_OPTIONS,
  SIMULATOR_USAGE,
  simulate,
} from '../simulator.ts';

const EXPERIMENTS = {
  partitioning: 'Figure 8: how evenly the three strategies of §6.2 spread the load',
  throughput: 'throughput against the number of machines',
  coordination: 'Table 2: client-driven against server-driven coordination',
  'write-buffer': 'Figure 5: what a write buffer gains, and what it can lose',
  divergence: 'how many versions reads return (§6.3)',
  endurance: 'the size of each table in memory, hour by hour, in a busy ring',
  staleness: 'how often a read misses the latest write, by N, R, W and time',
  gossip: 'the rounds of gossip until every node is informed',
};

const OPTIONS = {
  ...SIMULATOR_OPTIONS,
  rings: { type: 'string', default: '1000' },
  hours: { type: 'string', default: '10' },
  puts: { type: 'string', default: '400000' },
  network: { type: 'string' },
  nodes: { type: 'string', default: '10000' },
} as const;

const rows = Object.entries(EXPERIMENTS).map(([name, what]) => `  ${name.padEnd(17)} ${what}`);

export const usage = (invocation: string): string => `\
Measures one of the paper's tables or figures. With the defaults, some take many minutes.

  ${invocation} NAME [OPTIONS]

${rows.join('\n')}

  --rings N         partitioning: random rings for each point (default: ${OPTIONS.rings.default})
  --hours N         endurance: hours of virtual time (default: ${OPTIONS.hours.default})
  --puts N          staleness: writes for each N, R and W (default: ${OPTIONS.puts.default})
  --network NAME    staleness: measure only this network
  --nodes N         gossip: the largest ring (default: ${OPTIONS.nodes.default})
${SIMULATOR_USAGE}`;

export function main(args: string[]): void {
  const { values, positionals } = parseFlags({ args, options: OPTIONS, allowPositionals: true });
  const name = positionals.join(' ');
  checkChoice('experiment', name, Object.keys(EXPERIMENTS));
  const rings = integerFlag('rings', values.rings, 1, 10_000);
  const hours = integerFlag('hours', values.hours, 1, 10);
  const puts = integerFlag('puts', values.puts, 100, 10_000_000);
  const nodes = integerFlag('nodes', values.nodes, 10, 10_000);
  const { network, json = false } = values;
  simulate(values['max-memory'], () => {
    if (network !== undefined) checkChoice('--network', network, Experiment.networks());
    const report = progressReporter();
    const experiment = new Experiment(rings, hours, puts, network, nodes);
    print(experiment.run(name, json, (line) => report(() => line)));
    return 0;
  });
}

function checkChoice(what: string, found: string, allowed: string[]): void {
  if (allowed.includes(found)) return;
  throw new BadFlag(`${what}: found ${found || 'nothing'}, allowed ${allowed.join(', ')}`);
}
