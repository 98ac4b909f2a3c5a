/** Gives the account of a traced request, or of its key's copies, at a time that the run need not have reached. */

import { draftOf } from '../../account/account';
import type { Claim } from '../../account/claims';
import type { Draft } from '../../account/sentences';
import { ROUNDING_MS } from '../../engine/actions';
import type { TrialQuestion } from '../../engine/protocol';
import type {
  HealthReport,
  KeyView,
  OpView,
  Ring,
  RunAction,
  TracedRequest,
  Version,
  WorldState,
} from '../../engine/types';
import { isInFlight } from '../../state/in-flight';
import type { Outlook } from '../../state/outlook/outlook';
import type { Session } from '../../state/session';
import { valueText } from '../../state/text';
import { endOf, type Facts, itemsIn } from './facts';
import { wordsOf } from './words';

export interface AccountQuery {
  at_ms: number;
  /** Without one, the account is about the key. */
  request?: TracedRequest;
  outlook?: Outlook;
  /** The node that the visitor has broken. */
  node?: string;
  /** When the what-if began. */
  began_ms?: number;
  /** The items that the story's reads have found in the cart again. */
  returned?: readonly string[];
}

type Stored = Pick<KeyView, 'key' | 'holders'>;

type Answers = [unknown, OpView[], KeyView, Ring, WorldState, RunAction[], HealthReport];

/** A trace has only the beginning of a long value, so a stored version stands in for its own. */
function versionOf({ trace }: Facts, view: Stored, number: number): Version[] {
  const traced = trace.versions[number];
  if (!traced) return [];
  const { id, value, clock } = traced;
  const stored = view.holders.flatMap(({ versions }) => versions).find((one) => one.id === id);
  return [stored ?? (value === null ? { id, deleted: true, clock } : { id, value, clock })];
}

/** `scripted` has the engine's own views of the requests that have names. */
function viewOf(facts: Facts, view: Stored, request: TracedRequest, scripted: OpView[]): OpView {
  const { names } = facts.moment;
  const { op, name, is_read, value, via, coordinator, started_ms, finished_ms, need } = request;
  const kind = is_read ? 'get' : value === null ? 'delete' : 'put';
  const answers = request.calls.flatMap(({ node, fallback_for, answered_ms }) =>
    answered_ms === null
      ? []
      : { node: names[node] ?? '', stands_in_for: names[fallback_for ?? -1], at_ms: answered_ms },
  );
  const hasFailed = request.outcome === 'failed';
  const failure = request.is_refused ? 'refused' : 'timeout';
  const versions = request.versions.flatMap((one) => versionOf(facts, view, one));
  return {
    id: name ?? `${op}`,
    kind,
    key: view.key,
    via: names[via ?? -1] ?? null,
    coordinator: names[coordinator ?? -1],
    value: value ?? undefined,
    started_ms,
    latency_ms: finished_ms === null ? undefined : finished_ms - started_ms,
    outcome: finished_ms === null ? 'pending' : hasFailed ? failure : 'ok',
    error: request.error || undefined,
    is_unanswered: request.is_unanswered,
    need,
    got: answers.length,
    answers,
    versions: hasFailed ? [] : versions,
    made: is_read ? undefined : versions.map(({ id }) => id),
    stale: request.lacks.length > 0,
    ...scripted.find(({ id }) => id === name),
    client: request.client ?? `The ${wordsOf(facts).person}`,
  };
}

/** Whether a request is in flight at the facts' moment, or begins after it. */
export function isOpen(facts: Facts, request: TracedRequest): boolean {
  const { now, n, timeout_ms } = facts.moment;
  const view = viewOf(facts, { key: facts.trace.key, holders: [] }, request, []);
  return isInFlight(view, now - ROUNDING_MS, { n, request_timeout_ms: timeout_ms });
}

/** Whether a later write has replaced a write's version, or changed what a read was about. */
function isOvertaken(facts: Facts, request: TracedRequest, at_ms: number): boolean {
  const storedAt = (ms: number) => facts.copiesAt(ms).flatMap(({ versions }) => versions);
  const own = request.is_read ? storedAt(request.started_ms) : request.versions;
  const later = storedAt(at_ms).filter((one) => !own.includes(one));
  if (!request.is_read) return own.length > 0 && own.every((one) => facts.has(later, one));
  return request.outcome !== 'failed' && later.some((one) => !request.versions.includes(one));
}

export async function tracedAccount(
  session: Pick<Session, 'ask'>,
  facts: Facts,
  { at_ms, request, node, outlook, began_ms, returned = [] }: AccountQuery,
): Promise<Draft> {
  const { trace, moment } = facts;
  const questions: TrialQuestion[] = [
    ['seek', at_ms],
    ['ops'],
    ['key', trace.key],
    ['ring'],
    ['glance'],
    ['actions'],
    ['healthReport'],
  ];
  const answers = await session.ask('peek', { from_ms: at_ms, questions });
  const [, ops, view, ring, state, actions, health] = answers as Answers;
  const own = request && viewOf(facts, view, request, ops);
  // The writes, newest first, tell who has made a version, and who has acknowledged it.
  const writes = trace.requests.filter(
    (one) => !one.is_read && one !== request && one.outcome !== 'failed' && endOf(one) <= at_ms,
  );
  const known = {
    snap: { ring, state, actions },
    versioning: moment.config.versioning,
    keyName: moment.keyName(trace.key),
    view,
    lost: health.lost,
    outlook,
    began_ms,
  };
  const ofKey = {
    ...known,
    requests: writes.map((one) => viewOf(facts, view, one, ops)).reverse(),
  };
  const stored = view.alive.flatMap(({ value }) => itemsIn(valueText(value)));
  const items = returned.filter((item) => stored.includes(item));
  const withItems = ({ harm = [], ...rest }: Draft): Draft => ({
    ...rest,
    harm: items.length > 0 ? [...harm, { is: 'items-back', items }] : harm,
  });
  if (!request || !own) return withItems(draftOf({ ...ofKey, node }));
  const account = draftOf({ ...known, node, request: own, requests: [own] });
  if (!isOvertaken(facts, request, at_ms)) return withItems(account);
  const { required, ...rest } = draftOf(ofKey);
  const change: Claim = request.is_read
    ? { is: 'write-followed', wasStale: Boolean(own.stale) }
    : { is: 'superseded' };
  return withItems({ ...rest, required: [...account.required.slice(0, 1), change, ...required] });
}
