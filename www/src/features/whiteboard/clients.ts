/** What a client has typed, what it remembers of a key, and the requests that follow from both. */

import type { OpKind, OpView, Version } from '../../engine/types';
import { merged } from '../../state/text';
import type { BoardEngine, BoardRequest, Receipt } from '../../state/whiteboard';
import { isPlainList, metadataChoices } from '../../ui/key-form/key-merge';
import { lostWrite } from '../../ui/ring/losses';

export const CLIENTS = ['Ann', 'Bob'] as const;
export type Client = (typeof CLIENTS)[number];

/** The fields of a client's card. */
export interface Draft {
  key: string;
  value: string;
  via: string;
  /** One `name: value` on each line. */
  metadata: string;
  /** For the next write only. By default it passes the client's own latest context. */
  context: { is: 'own' | 'none' } | { is: 'other'; id: string };
}

export type Result =
  | { is: 'pending' | 'saved' | 'lost' | 'timeout' | 'refused'; kind: OpKind }
  | { is: 'read'; versions: Version[]; isStale: boolean };

export interface CardState {
  /** The client's latest successful request for the card's key. */
  seen?: Receipt;
  /** The request whose context the next write passes. */
  context?: Receipt;
  /** What came back from the client's latest request for that key. */
  result?: Result;
  /** Whether the next write would replace siblings. */
  hasSiblings: boolean;
  /** The union of the siblings that the client has read. Absent unless they are plain lists whose metadata agrees. */
  merge?: { value: string; metadata?: Record<string, string> };
}

const hasSiblings = (receipt?: Receipt): receipt is Receipt =>
  receipt !== undefined &&
  receipt.versions.length > 1 &&
  receipt.versions.some(({ deleted }) => !deleted);

/** Returns the successful requests for a key, newest first. Each has a context. */
export const contextsOf = ({ receipts }: BoardEngine, key: string): Receipt[] =>
  receipts.filter((one) => one.key === key && one.outcome === 'ok');

function resultOf(engine: BoardEngine, request: OpView): Result {
  const { kind, outcome, versions, stale = false } = request;
  if (outcome !== 'ok') return { is: outcome, kind };
  if (kind === 'get') return { is: 'read', versions, isStale: stale };
  const view = engine.viewOf(request.key);
  return { is: view && lostWrite(engine.run, view) === request ? 'lost' : 'saved', kind };
}

function mergeOf({ versions }: Receipt): CardState['merge'] {
  const choices = metadataChoices(versions);
  const isPlain = versions.every((one) => one.deleted || isPlainList(one));
  if (!isPlain || choices.some(({ picked }) => picked === undefined)) return undefined;
  const entries = choices.map(({ name, picked }) => [name, picked]);
  const metadata = entries.length > 0 ? Object.fromEntries(entries) : undefined;
  return { value: merged(versions), metadata };
}

export function cardOf(engine: BoardEngine, client: Client, draft: Draft): CardState {
  const contexts = contextsOf(engine, draft.key);
  const seen = contexts.find((one) => one.client === client);
  const choice = draft.context;
  const chosen = choice.is === 'other' ? contexts.find(({ id }) => id === choice.id) : undefined;
  const context = choice.is === 'none' ? undefined : (chosen ?? seen);
  const request = engine.run.snap?.ops.find((op) => op.client === client && op.key === draft.key);
  const isUnmerged = hasSiblings(seen) && request?.outcome !== 'pending';
  return {
    seen,
    context,
    result: request && resultOf(engine, request),
    hasSiblings: hasSiblings(context),
    merge: isUnmerged ? mergeOf(seen) : undefined,
  };
}

/** Throws if a line has no name. */
export function metadataIn(text: string): Record<string, string> | undefined {
  const lines = text.split('\n').filter((line) => line.trim());
  const entries = lines.map((line, i) => {
    const [, name, value] = /^\s*([^:\s][^:]*?)\s*:\s*(.*?)\s*$/.exec(line) ?? [];
    if (!name) throw new Error(`Line ${i + 1} of the metadata has no name. Write “name: value”.`);
    return [name, value];
  });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

export type Verb = OpKind | 'merge';

/** Returns what one of a card's buttons sends. Throws if the card does not allow it. */
export function requestOf(
  verb: Verb,
  { key, value, via, metadata }: Draft,
  { context, seen, merge }: CardState,
): Omit<BoardRequest, 'client' | 'quorum'> {
  if (!key) throw new Error('The key is empty. Type one.');
  if (verb === 'get') return { kind: 'get', key, via };
  if (verb === 'delete') return { kind: 'delete', key, via, context: context?.id };
  if (verb === 'put')
    return { kind: 'put', key, via, value, metadata: metadataIn(metadata), context: context?.id };
  if (!merge) throw new Error('There are no siblings to merge. Get the key first.');
  return { kind: 'put', key, via, ...merge, context: seen?.id };
}
