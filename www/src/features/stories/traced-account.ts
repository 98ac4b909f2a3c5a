/** Gives the account of a traced request, or of its key's copies, at a time that the run need not have reached. */

import { sentencesOf } from '../../account/account';
import type { Sentences } from '../../account/sentences';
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
import { shortened, valueText } from '../../state/text';
import { endOf, type Facts, itemsIn } from './facts';
import { list, wordsOf } from './words';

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

type Answers = [
  unknown,
  OpView[],
  unknown,
  OpView[],
  KeyView,
  Ring,
  WorldState,
  RunAction[],
  HealthReport,
];

/** A trace has only the beginning of a long value, so a stored version stands in for its own. */
function versionOf({ trace }: Facts, view: Stored, number: number): Version[] {
  const traced = trace.versions[number];
  if (!traced) return [];
  const { value, clock } = traced;
  if (value === null) return [{ deleted: true, clock }];
  const candidates = view.holders
    .flatMap(({ versions }) => versions)
    .filter((one) => JSON.stringify(one.clock) === JSON.stringify(clock));
  const isIt = (one: Version) => typeof one.value !== 'string' || one.value.startsWith(value);
  const exact = candidates.find((one) => one.value === value);
  return [exact ?? candidates.find((one) => !one.deleted && isIt(one)) ?? { value, clock }];
}

/** `failed` has the engine's own views of the latest failures, which tell a refusal from a timeout. */
function viewOf(facts: Facts, view: Stored, request: TracedRequest, failed: OpView[]): OpView {
  const { names, timeout_ms } = facts.moment;
  const { op, name, is_read, value, via, coordinator, started_ms, finished_ms, need } = request;
  const kind = is_read ? 'get' : value === null ? 'delete' : 'put';
  const isIt = (one: OpView) =>
    one.key === view.key && one.kind === kind && one.started_ms === started_ms;
  const answers = request.calls.flatMap(({ node, fallback_for, answered_ms }) =>
    answered_ms === null
      ? []
      : { node: names[node] ?? '', stands_in_for: names[fallback_for ?? -1], at_ms: answered_ms },
  );
  const hasFailed = request.outcome === 'failed';
  // Among many failures, the engine may have listed only later ones.
  const isRefused = coordinator === null && endOf(request) < started_ms + timeout_ms / 2;
  const failure = isRefused ? 'refused' : 'timeout';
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
    need,
    got: answers.length,
    answers,
    versions: hasFailed ? [] : request.versions.flatMap((one) => versionOf(facts, view, one)),
    stale: request.lacks.length > 0,
    ...failed.find(isIt),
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
): Promise<Sentences> {
  const { trace, moment } = facts;
  const ended_ms = request?.outcome === 'failed' ? endOf(request) : at_ms;
  const questions: TrialQuestion[] = [
    ['seek', ended_ms],
    ['failedLoadOps'],
    ['seek', at_ms],
    ['ops'],
    ['key', trace.key],
    ['ring'],
    ['glance'],
    ['actions'],
    ['healthReport'],
  ];
  const answers = await session.ask('peek', { from_ms: ended_ms, questions });
  const [, failed, , ops, view, ring, state, actions, health] = answers as Answers;
  const own = request && viewOf(facts, view, request, [...ops, ...failed]);
  const others = [...trace.versions.keys()].filter((one) => !request?.versions.includes(one));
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
  const items = returned.filter((item) => stored.includes(item)).map((item) => shortened(item));
  const back = `The cart has ${list(items)} again, despite the checkout.`;
  const withItems = ({ harm = [], ...rest }: Sentences): Sentences => ({
    ...rest,
    harm: items.length > 0 ? [...harm, back] : harm,
  });
  if (!request || !own) return withItems(sentencesOf({ ...ofKey, node }));
  const earlier = others.flatMap((one) => versionOf(facts, view, one));
  const account = sentencesOf({ ...known, node, request: own, requests: [own], earlier });
  if (!isOvertaken(facts, request, at_ms)) return withItems(account);
  const { required, ...rest } = sentencesOf(ofKey);
  const sequel = own.stale ? 'That was stale, and a write has followed.' : 'A write has followed.';
  const change = request.is_read ? sequel : 'Another write has superseded it.';
  return withItems({ ...rest, required: [...account.required.slice(0, 1), change, ...required] });
}
