/** Chooses the one activity that the ring illustrates: the most recent one. */

import type { News } from '../../engine/news';
import { faultAtOf, type Handoff } from '../../engine/protocol';
import type { OpView } from '../../engine/types';
import { countedAnswersOf } from '../../state/acknowledgements';
import type { RunView } from '../../state/run-store';
import { isShop, isShopCart } from '../../state/shop/scenario';
import { hasMade } from '../../state/versions';
import { SMALL_RING } from '../tint';
import type { Quorum } from './activity';
import { hasLocalDetection, loadLabels } from './labels';
import { tintsOf } from './turns';

export interface Focus {
  op?: OpView;
  news?: News;
  handoff?: Handoff;
}

/** A finished activity stays on the ring for this much virtual time. */
const LINGER_MS = 8000;

/**
 * `key` is the selected key, or empty. `isPlain`: the ring has the course's style. `chosen` is a request
 * that stands in place of the key's latest one.
 */
export function focusOf(run: RunView, key: string, isPlain = false, chosen = ''): Focus {
  const { snap } = run;
  if (!snap) return {};
  const ofKey = snap.ops.filter((one) => one.key === key);
  const op = key ? (ofKey.find(({ id }) => id === chosen) ?? ofKey[0]) : run.pending();
  if (op?.outcome === 'pending') return { op };
  const { now } = snap;
  // The course teaches that only requests cause suspicion, so it does not show gossip's detector.
  const isSuspicion = snap.news?.kind === 'failure' || snap.news?.kind === 'recovery';
  const isHidden = isPlain && key && isSuspicion && !hasLocalDetection(run);
  const news = isHidden ? null : snap.news;
  const isSpreading = news && news.uninformed.length > 0;
  // Beside load bars, the arrows of finished gossip would look like transfers of keys.
  if (!key && !isSpreading && run.frame.nodes <= SMALL_RING && loadLabels(run).length) return {};
  // A shop runs in real time, in which a visitor's request would fade before it has been studied.
  const since = op && isShop(run) && !isShopCart(key) ? 0 : now - LINGER_MS;
  const candidates: [number, Focus][] = [[since, isSpreading && !key ? { news } : {}]];
  if (op) {
    const end = op.started_ms + (op.latency_ms ?? 0);
    candidates.push([Math.max(end, ...op.answers.map((one) => one.at_ms)), { op }]);
  }
  // A fault, or its end, makes the previous picture obsolete.
  if (key) candidates.push([faultAtOf(snap), {}]);
  if (news && (news.informed.length > 0 || !key)) candidates.push([news.updated_ms, { news }]);
  const handoff = key && run.latestHandoff(key);
  if (handoff) candidates.push([handoff.at_ms, { handoff }]);
  return candidates.reduce((latest, one) => (one[0] >= latest[0] ? one : latest))[1];
}

export function quorumOf(run: RunView, op: OpView): Quorum {
  const isSloppy = run.snap?.ring.quorum === 'sloppy';
  // A coordinator counts its own copy before that is on its disk, so a crash can take it away.
  const { key: view } = run.snap ?? {};
  const isReported = view?.key === op.key && op.made && !view.unreported?.length;
  const isStored = view?.holders.some(({ versions }) => versions.some((one) => hasMade(op, one)));
  const isGone = op.outcome !== 'ok' && isReported && !isStored;
  const counted = isGone ? [] : countedAnswersOf(op, isSloppy);
  const replies = counted.map(({ node }) => ({ node: run.nodeIndex(node), name: node }));
  const title = `${op.kind === 'get' ? 'R' : 'W'} = ${op.need}`;
  return { title, need: op.need, replies, tints: tintsOf(run.snap) };
}
