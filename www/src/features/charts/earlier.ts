/** The latencies of an earlier step's run, which a lesson compares the current run with. */

import { Engine } from '../../engine/client';
import type { LatencySeries, WorldState } from '../../engine/types';
import { settingsAt, under } from '../../state/content/format';
import type { Guide } from '../../state/guide/guide';

export interface Latency {
  series: LatencySeries;
  load: WorldState['load'];
}

/** If the reader has not run the previous step, it is this step under the previous settings. */
function previousRun({ scenario, steps, at, step, traces }: Guide) {
  const trace = traces[at - 1];
  if (trace?.end_ms) return trace;
  return { after: JSON.stringify(under(scenario, settingsAt(steps, at - 1))), end_ms: step?.at_ms };
}

/** Replays the step in an engine of its own, so that this also works after a reload. */
export async function replayLatency(guide: Guide): Promise<Latency | null> {
  const { after, end_ms } = previousRun(guide);
  const engine = new Engine(() => {});
  try {
    await engine.call('load', { scenario: after });
    await engine.call('seek', { ms: end_ms ?? 0 });
    const questions = { course: ['course'] as const };
    const request = { key: '', node: -1, spots: [], marksFrom: 0, questions };
    const { answers, state } = await engine.call('snapshot', request);
    return answers?.course?.slices.length ? { series: answers.course, load: state.load } : null;
  } finally {
    engine.stop();
  }
}
