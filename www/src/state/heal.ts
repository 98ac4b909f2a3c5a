/** Heals the network, and nothing else. */

import type { App } from './app';
import { entriesSoFar } from './shop';

/** The command that starts each kind of a node's fault. */
const COMMANDS: Record<string, string> = {
  paused: 'pause',
  slow: 'slow',
  disk: 'disk',
  clock: 'skew',
};

/** `heal` ends all faults, so those of nodes are repeated at once, before any node can run. */
export async function healNetwork({ run, actions }: Pick<App, 'run' | 'actions'>): Promise<void> {
  const { faults = [], state } = run.snap ?? {};
  const entries = entriesSoFar(run);
  const sinceHeal = entries.slice(entries.findLastIndex(({ heal }) => heal) + 1);
  const issued = (command: string, node?: string): object[] =>
    sinceHeal
      .filter((entry) => node && (entry[command] as { node?: string } | undefined)?.node === node)
      .map((entry) => ({ [command]: entry[command] }));
  const lasting = faults.filter(({ to_ms }) => to_ms === undefined);
  const repeated = new Map(
    lasting.map(({ kind, node }) => {
      const all = issued(COMMANDS[kind] ?? '', node);
      // Skews add up.
      return [`${kind} ${node}`, kind === 'clock' ? all : all.slice(-1)];
    }),
  );
  const kills = Object.entries(state?.nodes ?? {}).flatMap(([node, { state }]) =>
    state === 'crashed' ? (issued('crash', node).at(-1) ?? { crash: { node } }) : [],
  );
  await actions.act({ heal: {} }, [...[...repeated.values()].flat(), ...kills]);
}
