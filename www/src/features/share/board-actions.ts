/** Lists what was done on a board, and how each request ended. */

import { FrameHead } from '../../../pkg/frame.js';
import { INSTANT_MS, ROUNDING_MS } from '../../engine/actions';
import type { LogEvent, OpView } from '../../engine/types';
import { clientOf } from '../../state/clients';
import type { ScriptEntry } from '../../state/content/format';
import { isRequest } from '../../state/detour-script';
import { isInFlight } from '../../state/in-flight';
import { isOfWorkload, quorumText } from '../../state/request-names';
import { shortened } from '../../state/text';
import type { BoardReplay } from './board-replay';
import { quoted } from './lesson-text';

export interface BoardAction {
  at_ms: number;
  /** When its consequences are over, if nobody acts again. */
  settled_ms: number;
  /** What was done, without a word on what came of it. */
  text: string;
  /** A request, as it has ended. */
  request?: OpView;
  /** How many other entries of the script it stands for. Those of one instant are one action. */
  entries: number;
}

export type BoardRequest = BoardAction & { request: OpView };

export const isBoardRequest = (action: BoardAction): action is BoardRequest =>
  action.request !== undefined;

/** The engine's unit of time. */
const NANOSECOND_MS = ROUNDING_MS / 10;
/** Covers the failure detector's limit, and the delivery of hints. */
const SETTLING_MS = 15_000;
/** A request's picture goes on for this long after its last message. */
const TAIL_MS = 60;
const EVENTS_MAX = 1000;
const TEXT_CHARS_MAX = 30;

const isAt = (ms: number, other: number): boolean => Math.abs(ms - other) < 2 * INSTANT_MS;

export const answeredAt = ({ started_ms, latency_ms = 0 }: OpView): number =>
  started_ms + latency_ms;

/** `isRewrite` is set if the key was written before, so that a missing context matters. */
function describeRequest(request: OpView, keyName: string, isRewrite: boolean): string {
  const { kind, value = '', via, context, need } = request;
  const verb = {
    put: `writes ${quoted(value, TEXT_CHARS_MAX)} to`,
    get: 'reads',
    delete: 'deletes',
  };
  const client = request.client === undefined ? 'A client' : clientOf(request);
  const route = via ? ` through ${via}` : '';
  const blind = kind !== 'get' && isRewrite && !context ? ', without a context' : '';
  const key = shortened(keyName, TEXT_CHARS_MAX);
  return `${client} ${verb[kind]} ${key}${route}${blind} (${quorumText(kind, need)}).`;
}

/** For an entry of which the engine's log does not tell. */
function describeEntry({ at_ms, ...command }: ScriptEntry): string {
  const [[name, fields] = ['', {}]] = Object.entries(command);
  const details = Object.entries(typeof fields === 'object' ? (fields ?? {}) : {})
    .filter(([, value]) => typeof value !== 'object')
    .map(([field, value]) => `${field.replaceAll('_', ' ')} ${shortened(String(value))}`);
  return `The command “${name}” runs${details.length > 0 ? `: ${details.join(', ')}` : ''}.`;
}

function settledAt(request: OpView, ring: Parameters<typeof isInFlight>[2]): number {
  const last_ms = Math.max(answeredAt(request), ...request.answers.map(({ at_ms }) => at_ms));
  const isWaiting = isInFlight(request, last_ms + TAIL_MS, ring);
  return (isWaiting ? request.started_ms + ring.request_timeout_ms : last_ms) + TAIL_MS;
}

/** Runs the entries of one instant. Returns the requests that they begin, and the faults that they log. */
async function runInstant({ session }: BoardReplay, at_ms: number) {
  const { frame } = await session.seek(Math.max(0, at_ms - NANOSECOND_MS));
  const first = at_ms > 0 ? frame[FrameHead.NextEvent] : 0;
  await session.seek(at_ms);
  const events = await session.ask('read', { question: ['events', first, EVENTS_MAX] });
  const newest = await session.ask('read', { question: ['ops'] });
  return {
    faults: (events as LogEvent[]).filter(({ kind }) => kind === 'fault'),
    requests: (newest as OpView[])
      .filter(({ id, started_ms }) => !isOfWorkload(id) && isAt(started_ms, at_ms))
      .reverse(),
  };
}

/** `script` is that of the replay, in the order of time. */
export async function actionsOf(
  replay: BoardReplay,
  script: readonly ScriptEntry[],
): Promise<BoardAction[]> {
  const { run, session } = replay;
  const { until } = run.frame;
  const actions: BoardAction[] = [];
  for (const at_ms of new Set(script.map((entry) => entry.at_ms))) {
    const { faults, requests } = await runInstant(replay, at_ms);
    const others = script.filter((entry) => entry.at_ms === at_ms && !isRequest(entry));
    const texts = faults.length > 0 ? faults.map(({ text }) => text) : others.map(describeEntry);
    const times = { at_ms, settled_ms: Math.min(until, at_ms + SETTLING_MS) };
    if (others.length > 0)
      actions.push({ ...times, text: texts.join(' '), entries: others.length });
    actions.push(...requests.map((request) => ({ ...times, text: '', request, entries: 0 })));
  }

  const ring = { ...run.settings, n: run.snap?.ring.n ?? 0 };
  const last_ms = actions.at(-1)?.at_ms ?? 0;
  await session.seek(Math.min(until, last_ms + ring.request_timeout_ms + SETTLING_MS));
  const written = new Set<string>();
  for (const action of actions.filter(isBoardRequest)) {
    const request = (await session.ask('read', { question: ['op', action.request.id] })) as OpView;
    action.request = request;
    action.settled_ms = Math.min(until, settledAt(request, ring));
    action.text = describeRequest(request, run.keyName(request.key), written.has(request.key));
    if (request.kind !== 'get') written.add(request.key);
  }
  return actions;
}
