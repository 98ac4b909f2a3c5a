/** The first minute's own what-if: the coordinator of Ann's next write dies in the middle of it. */

import { type Command, ROUNDING_MS } from '../../engine/actions';
import { Cart } from '../../narrator/cart';
import type { App } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';

/** By then the coordinator has sent the write, and it is half way to the other replicas. */
const MID_WRITE_MS = 20;

/** The kill is an entry of the script, so that it also happens after a pause or a reload. */
export async function killDuringWrite(
  { run, session, actions }: Pick<App, 'run' | 'session' | 'actions'>,
  node: string,
): Promise<void> {
  const write = run.snap && new Cart(run, run.snap).add(node);
  if (!write || !('command' in write)) return;
  const at_ms = run.frame.now;
  const { script = [], ...ring } = JSON.parse(run.kept) as ScenarioJson;
  const kill: Command = { crash: { node, disk: 'keep' } };
  const entries = [
    ...script.filter((entry) => entry.at_ms <= at_ms + ROUNDING_MS),
    { at_ms: at_ms + MID_WRITE_MS, ...kill },
  ];
  const scenario = JSON.stringify({ ...ring, script: entries });
  await session.move('turn', { scenario, given: entries.length, at_ms });
  await actions.command(write.command);
}
