/** Connects a client's card to the whiteboard. */

import { html } from 'lit';
import { hasLeft } from '../../engine/members';
import type { Snapshot } from '../../engine/protocol';
import type { OpView } from '../../engine/types';
import { isOfWorkload } from '../../state/request-names';
import type { BoardEngine, BoardRequest } from '../../state/whiteboard';
import type { KeyRequest, KeyRing, NodeChoice } from '../../ui/key-form/key-client';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { isLostWrite } from '../../ui/ring/losses';
import { hasNumbers } from '../../ui/ring/numbers';
import { clockLabel } from './names';

export const CLIENTS = ['Ann', 'Bob'] as const;

/** The nameless client has the one card of a lesson or a class. */
export type Client = (typeof CLIENTS)[number] | '';

/** What a card needs of the whiteboard. */
export interface CardHost {
  readonly engine: BoardEngine;
  readonly members: string[];
  readonly running: string[];
  showKey(key: string): void;
  previewKey(key: string): void;
  /** Resolves to the request once it has begun. A lesson may send none. */
  begin(request: Omit<BoardRequest, 'quorum'>): Promise<OpView | undefined>;
}

function outageText({ ring, state }: Snapshot, node: string): string {
  if (hasLeft(ring, node)) return 'has left';
  if (!state.nodes[node]) return 'does not report';
  return state.nodes[node].state === 'paused' ? 'is paused' : 'is down';
}

function nodeChoice(board: CardHost, client: Client): NodeChoice {
  const { run } = board.engine;
  return {
    members: () => board.members,
    usual: () =>
      (client ? board.members[CLIENTS.indexOf(client)] : board.running[0]) ??
      board.members[0] ??
      '',
    outage(node) {
      if (!run.snap || !node || board.running.includes(node)) return undefined;
      return html`${markIcon('down')} ${nodeTag(run, node)} ${outageText(run.snap, node)}.`;
    },
  };
}

/** Resolves once a request has its outcome, or is no longer part of the run. */
function outcomeOf({ run, ui }: BoardEngine, request: OpView | undefined): Promise<void> {
  return new Promise((resolve) => {
    const check = (): void => {
      if (run.snap?.ops.some(({ id, outcome }) => id === request?.id && outcome === 'pending'))
        return;
      ui.off('change', check);
      resolve();
    };
    ui.on('change', check);
    check();
  });
}

export function cardRing(board: CardHost, client: Client): KeyRing {
  const { engine } = board;
  const { run, ui } = engine;
  const sendAt = async (position: string, request: Omit<KeyRequest, 'key'>): Promise<string> => {
    const begun = await board.begin({ ...request, key_at: await engine.positionOf?.(position) });
    if (begun) board.showKey(begun.key);
    return begun?.key ?? ui.selection.key;
  };
  const positions = { send: sendAt, nameOf: (key: string) => run.keyName(key) };
  return {
    requests: () => run.snap?.ops.filter(({ id }) => !isOfWorkload(id)) ?? [],
    receipts: () => engine.receipts,
    send: async (request) => outcomeOf(engine, await board.begin(request)),
    show: async (key) => board.showKey(key || ui.selection.key),
    preview: (key) => board.previewKey(key),
    placement: () => undefined,
    facts: () => undefined,
    nodes: () => board.running,
    // Ann and Bob take their contexts with them. The nameless client stands for one on each side.
    situation: () => (client ? null : { actions: run.actions }),
    versioning: () => run.versioning,
    participant: () => client,
    nodeChoice: nodeChoice(board, client),
    positions: () =>
      engine.positionOf && run.snap && hasNumbers(run.snap.ring, run.labels)
        ? positions
        : undefined,
    clockOf: clockLabel(run),
    isLost(write) {
      const view = engine.viewOf(write.key);
      return view !== undefined && isLostWrite(run, view, write);
    },
    changed: () => ui.changed(),
  };
}
