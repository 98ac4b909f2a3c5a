/** For unit tests: a whiteboard on the real simulator, without rendering. */

import type { OpKind } from '../../engine/types';
import { simulatedPort } from '../../ports/simulated/port';
import type { App } from '../../state/app';
import { isWhiteboard } from '../../state/layout';
import { plainText } from '../../state/node-marks';
import { openApp } from '../../state/test-engine';
import { startWhiteboard } from '../../state/whiteboard-runs';
import type { Draft } from '../../ui/key-form/key-client';
import type { Client } from './board';
import { Board } from './board';
import { insideOf } from './inside';

const nextTask = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

export function attachBoard(app: App) {
  const { run, ui, session, playback } = app;
  const background: Promise<unknown>[] = [];
  ui.guard = (work) => void background.push(work);
  const engine = simulatedPort(app);
  const board = new Board(engine);
  ui.on('change', () => isWhiteboard(app) && board.update());
  // A card sends without the test's knowledge, such as a delete after its get.
  const begin = board.begin.bind(board);
  board.begin = (request) => {
    const begun = begin(request);
    background.push(begun.catch(() => {}));
    return begun;
  };

  /** Reads what a rendering would, until the engine has answered all that this asks. */
  const settle = async (): Promise<void> => {
    do {
      await Promise.all(background.splice(0));
      await session.pull();
      await nextTask();
      void [board.statement, insideOf(board), engine.clock.hasHop];
    } while (background.length > 0);
  };
  const wait = async (ms: number): Promise<void> => {
    await playback.goTo(run.frame.now + ms);
    await settle();
  };
  /** Fills in a card, presses one of its buttons, and lets the request end. */
  const send = async (client: Client, kind: OpKind, draft: Partial<Draft> = {}, ms = 3000) => {
    board.card(client).edit(draft);
    void board.card(client).send(kind);
    await settle();
    await wait(ms);
  };
  return { app, engine, board, settle, wait, send, caption: () => plainText(board.sentence) };
}

export async function openBoard() {
  const app = await openApp();
  const open = attachBoard(app);
  app.ui.adjust({ subject: { kind: 'whiteboard' } });
  await startWhiteboard(app);
  await open.wait(1000);
  return open;
}

export type OpenBoard = Awaited<ReturnType<typeof openBoard>>;
