/** Puts the outcomes of requests into words, for simulated and live rings. */

import { plural } from '../../../shared/prose.ts';
import type { LatencyPercentiles, Outcomes, ShopSettings } from '../../engine/types';
import {
  answeredReads,
  failedChanges,
  failedRequests,
  latencyText,
  percent,
  readsWithSiblings,
  type Share,
  staleReads,
  wholeMs,
} from '../../state/shop/outcomes';
import type { Situation } from '../../state/shop/situation';
import type { ExampleKind } from '../../state/shop/stories';
import { figure } from '../../state/text';
import { wordsOf } from './cause-words';
import { elapsed } from './health-words';
import type { OutcomeMark } from './outcome-marks';

export interface OutcomeRow {
  mark: OutcomeMark & ExampleKind;
  count: number;
  text: string;
}

/** One of the large figures. */
export interface KeyFigure {
  mark: OutcomeMark;
  value: string;
  text: string;
  /** What a click shows an example of, and how many there are. */
  example?: { kind: ExampleKind; count: number };
}

export interface OutcomeWords {
  title: string;
  period: string;
  /** Only a shop has them. They then stand in front of the counts below. */
  figures: KeyFigure[];
  /** Stands below the counts. */
  remark?: string;
  summary: string;
  /** What the answered reads returned. */
  reads: OutcomeRow[];
  readsAfterLoss: number;
  afterLoss: string;
  others: OutcomeRow[];
  notes: string[];
}

/** Returns since when a report's outcomes are counted. */
export function periodOf({ report, incident, now, hasTimeline }: Situation): string {
  const { from_ms } = report.outcomes;
  if (from_ms === 0) return 'since the start';
  const [cause, rush] = [incident?.causes[0], incident?.rushes[0]];
  const isRush = rush !== undefined && rush.from_ms === incident?.from_ms;
  const time = hasTimeline
    ? `at ${elapsed(from_ms)}`
    : `${elapsed(Math.max(0, now - from_ms))} ago`;
  return `since the ${isRush ? 'rush' : cause ? wordsOf(cause).noun : 'fault'} ${time}`;
}

/** From this share of stale reads or siblings on, among this many reads, they need an explanation. */
const MANY = { share: 0.05, reads: 100 };

/** Explains many stale reads or siblings, if the shop's carts have had a request a minute or more. */
export function busyCartsRemark(shops: readonly ShopSettings[], all: readonly Outcomes[]): string {
  const shop = shops.findLast(({ carts, requests_per_second: rate }) => 60 * rate >= carts);
  const hasMany = all
    .flatMap((outcomes) => [staleReads(outcomes), readsWithSiblings(outcomes)])
    .some(({ part, whole }) => whole >= MANY.reads && part >= MANY.share * whole);
  if (!shop || !hasMany) return '';
  const carts = shop.carts === 1 ? 'This cart is' : `These ${figure(shop.carts)} carts are`;
  // §6.3: 99.94% of the cart service's requests saw exactly one version.
  return `${carts} far busier than Amazon’s (0.06% siblings).`;
}

const latency = (what: string, times: LatencyPercentiles | null): string[] =>
  times
    ? [`${what}: median ${latencyText(times.median_ms)}, 99% in ${latencyText(times.p99_ms)}`]
    : [];

function figuresOf(outcomes: Outcomes): KeyFigure[] {
  const share = (mark: OutcomeMark, kind: ExampleKind, of: Share, text: string): KeyFigure => ({
    mark,
    value: percent(of),
    text,
    example: { kind, count: of.part },
  });
  const rare = (
    kind: 'lost' | 'returned',
    count: number,
    noun: string,
    text: string,
  ): KeyFigure[] =>
    count
      ? [
          {
            mark: kind,
            value: figure(count),
            text: `${plural(count, noun)} ${text}`,
            example: { kind, count },
          },
        ]
      : [];
  return [
    share('failed', 'failed', failedChanges(outcomes), 'changes failed'),
    share('stale', 'stale_or_missing', staleReads(outcomes), 'stale reads'),
    share('siblings', 'siblings', readsWithSiblings(outcomes), 'reads with siblings'),
    {
      mark: 'latency',
      value: wholeMs(outcomes.write_latency?.p99_ms),
      text: 'ms, slowest 1% of writes',
    },
    ...rare('lost', outcomes.writes_lost, 'write', 'lost'),
    ...rare('returned', outcomes.items_returned, 'bought item', 'came back'),
  ];
}

export function outcomeWords(outcomes: Outcomes, period: string, isShop: boolean): OutcomeWords {
  const {
    changes,
    reads,
    reads_after_loss: afterLoss,
    items_returned: items,
    writes_lost: lost,
  } = outcomes;
  const [answered, failed] = [answeredReads(outcomes), failedRequests(outcomes)];
  const noun = isShop ? 'cart' : 'value';
  const row = (mark: OutcomeRow['mark'], count: number, text: string) => ({ mark, count, text });
  const returned = `removed ${plural(items, 'item')} came back`;
  return {
    title: isShop ? 'What shoppers saw' : 'What clients saw',
    period,
    figures: isShop ? figuresOf(outcomes) : [],
    summary: `${figure(answered)} ${plural(answered, 'read')} answered ${period}`,
    reads: [
      row('current', reads.current, `the current ${noun}`),
      row('siblings', reads.siblings, 'siblings to merge'),
      row('stale', reads.stale, `stale: an old ${noun}`),
      row('missing', reads.missing, `stale: no ${noun} at all`),
    ],
    readsAfterLoss: afterLoss,
    afterLoss: afterLoss
      ? `${figure(afterLoss)} lacked only lost writes, which no repair brings back.`
      : '',
    others: [
      row(
        'failed',
        failed.part,
        `of ${figure(failed.whole)} ${plural(failed.whole, 'request')} failed`,
      ),
      ...(items && !isShop ? [row('returned', items, returned)] : []),
      ...(lost && !isShop ? [row('lost', lost, `acknowledged ${plural(lost, 'write')} lost`)] : []),
    ],
    notes: [
      ...(isShop
        ? [
            `Cart changes: ${figure(changes.failed)} failed, ${figure(changes.acknowledged)} acknowledged`,
          ]
        : []),
      ...latency('Reads', outcomes.read_latency),
      ...latency('Writes', outcomes.write_latency),
    ],
  };
}

/** Says how a shop's visits reach its nodes, which decides what a partition costs. */
export function modelSentence(shop: ShopSettings | undefined, zones: number): string {
  if (shop?.away === undefined)
    return 'Each request can go to any node, on either side of a partition.';
  if (zones === 0) return 'Each visit uses one node, on either side of a partition.';
  if (shop.away === 0) return 'Shoppers stay in their home data centre.';
  return `${percent({ part: 1 - shop.away, whole: 1 })} of visits use their home data centre.`;
}
