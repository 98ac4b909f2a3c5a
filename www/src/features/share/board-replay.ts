/** Replays a board in an engine of its own, so that the narrator can describe any of its moments. */

import type { OpView } from '../../engine/types';
import { narrate } from '../../narrator/narrator';
import { markedSentenceOf } from '../../narrator/sentences';
import type { Statement } from '../../narrator/statements';
import { simulatedPort } from '../../ports/simulated/port';
import { type App, createApp } from '../../state/app';
import type { ScenarioJson } from '../../state/content/scenarios';
import { plainText } from '../../state/node-marks';
import type { Connect } from '../../state/session';
import { UiState } from '../../state/ui-state';

export interface Narration {
  /** Empty if the narrator has nothing to say. */
  sentence: string;
  /** The request that the sentence is about, as it was then. */
  request?: OpView;
}

export interface BoardReplay extends Pick<App, 'run' | 'session'> {
  /** The first key is the selected one. */
  narrationAt(ms: number, keys: readonly string[]): Promise<Narration>;
}

/** A lesson has no table of keys, so it cannot say what moves "in the table". */
function withoutTable(statement: Statement): Statement {
  return 'hasOtherKeys' in statement && statement.hasOtherKeys
    ? { ...statement, moves: undefined }
    : statement;
}

function requestIn(statement: Statement): OpView | undefined {
  if (statement.is === 'account') return statement.facts.request;
  const { is } = statement;
  return is === 'pending' || is === 'saved' || is === 'read' ? statement.request : undefined;
}

/** The engine ends with `work`. Without `connect`, it is a worker. */
export async function withReplay<T>(
  scenario: ScenarioJson,
  work: (replay: BoardReplay) => Promise<T>,
  connect?: Connect,
): Promise<T> {
  const app = createApp(new UiState(), connect);
  const { run, ui, session, playback } = app;
  const lookups: Promise<unknown>[] = [];
  ui.guard = (lookup) => void lookups.push(lookup);
  const port = simulatedPort(app);

  async function narrationAt(ms: number, keys: readonly string[]): Promise<Narration> {
    await playback.goTo(ms);
    port.watch(keys);
    await port.show(keys[0] ?? '');
    let { statement } = narrate(port);
    // The port answers some of the narrator's questions only after it has asked the engine.
    while (lookups.length > 0) {
      await Promise.all(lookups.splice(0));
      statement = narrate(port).statement;
    }
    if (!statement) return { sentence: '' };
    const sentence = plainText(markedSentenceOf(withoutTable(statement), run));
    return { sentence, request: requestIn(statement) };
  }

  try {
    await app.actions.load(scenario);
    return await work({ run, session, narrationAt });
  } finally {
    session.stop();
  }
}
