/** The demonstration's questions. Each takes its answer from the run, under any settings. */

import { listed } from '../../../shared/prose.ts';
import { nodesOf } from '../../engine/actions';
import type { App } from '../../state/app';
import { failedChanges, type Share, staleReads } from '../../state/outcomes';
import type { RunQuestion } from '../../state/run-question';
import { RUSH } from '../../state/shop/scenario';
import { lastingRush, shoppersOf } from '../../state/shop/traffic';
import { count, figure } from '../../state/text';
import type { ShopRing, ShopSituation } from '../../ui/shop-ring';
import { isMeasured, scalingResult } from './rush-words';
import { growth } from './scaling';
import { CUT_OFF_ZONE, KILL } from './tasks';

type Deps = Pick<App, 'run' | 'ui' | 'playback'>;
type Maker = (shop: () => ShopSituation, ring: ShopRing, app: Deps) => RunQuestion;

const OUTAGE_MS = 15_000;
const PARTITION_MS = 20_000;
/** For a recovery, or for the measurement of a rush. */
const SETTLE_MS = 10_000;
/** Under some settings a ring never recovers. */
const PATIENCE_MS = 30_000;

const ratio = ({ part, whole }: Share): string => `${figure(part)} of ${figure(whole)}`;
const ageOf = ({ now, incident }: ShopSituation): number => now - (incident?.from_ms ?? now);
const hasFault = ({ incident }: ShopSituation): boolean =>
  Boolean(incident?.causes.some(({ fault, to_ms }) => fault && to_ms === undefined));
const isCalm = (shop: ShopSituation): boolean =>
  shop.report.health.status === 'healthy' &&
  !hasFault(shop) &&
  !lastingRush(shop.incident) &&
  Boolean(shoppersOf(shop.actions)?.requests_per_second);
const isCutOff = (shop: ShopSituation): boolean => CUT_OFF_ZONE.isBegun(shop) && hasFault(shop);
const victimOf = ({ incident }: ShopSituation): string =>
  nodesOf(incident?.causes ?? [], 'kill')[0] ?? '';

/** Returns the index of the only greatest number, or -1. */
function greatest(numbers: number[]): number {
  const most = Math.max(...numbers);
  return numbers.indexOf(most) === numbers.lastIndexOf(most) ? numbers.indexOf(most) : -1;
}

const kill: Maker = (shop, ring) => ({
  text: () => 'If one node dies, how many cart changes fail?',
  choices: ['Fewer than 1 in 20', 'Between 1 in 20 and 1 in 5', 'More than 1 in 5'],
  isReady: () => isCalm(shop()),
  act: async () => ring.act(await KILL.invitation(shop()).commands(ring)),
  isUnderway: () => KILL.isBegun(shop()) && hasFault(shop()),
  answer() {
    if (ageOf(shop()) < OUTAGE_MS) return undefined;
    const failed = failedChanges(shop().report.outcomes);
    const share = failed.part / failed.whole;
    return {
      choice: [share < 1 / 20, share <= 1 / 5, share > 1 / 5].indexOf(true),
      reason: `${ratio(failed)} cart changes failed.`,
    };
  },
});

const recovery: Maker = (shop, ring) => ({
  text: () =>
    `When ${victimOf(shop())} restarts, how does it get most of the writes that it missed?`,
  choices: ['Reads repair its copies', 'Fallback nodes hand them over', 'It compares Merkle trees'],
  isReady: () => KILL.isBegun(shop()) && hasFault(shop()),
  act: () => ring.act([{ restart: { node: victimOf(shop()) } }]),
  isUnderway: () => KILL.isBegun(shop()) && !hasFault(shop()),
  answer() {
    const { now, report } = shop();
    if (!report.recovery) return undefined;
    const { ended_ms, recovery_ms, restored } = report.recovery;
    if (ended_ms === null && now < (recovery_ms ?? now) + PATIENCE_MS) return undefined;
    const { read_repair, handoff, anti_entropy, write } = restored;
    const repairs = [read_repair, handoff, anti_entropy];
    return {
      choice: write > Math.max(...repairs) ? -1 : greatest(repairs),
      reason: `Hinted handoff restored ${count(handoff, 'cart')}, read repair ${read_repair}, anti-entropy ${anti_entropy}, and new writes ${write}.`,
    };
  },
});

const partition: Maker = (shop, ring) => ({
  text() {
    const { n, r, w } = shop().ring;
    return `We cut one data centre off. With N = ${n}, R = ${r} and W = ${w}, will a read be stale?`;
  },
  choices: ['No', 'Yes'],
  isReady: () => isCalm(shop()) && Boolean(shop().zones?.[1]),
  act: async () => ring.act(await CUT_OFF_ZONE.invitation(shop()).commands(ring)),
  isUnderway: () => isCutOff(shop()),
  answer() {
    if (ageOf(shop()) < PARTITION_MS) return undefined;
    const stale = staleReads(shop().report.outcomes);
    return { choice: Number(stale.part > 0), reason: `${ratio(stale)} reads were stale.` };
  },
});

const overlap: Maker = (shop, _, { run, ui }) => ({
  text: () =>
    'Take one stale read, and the write that it missed. How many nodes were in both quorums?',
  choices: ['None', 'One', 'Two or more'],
  shownBy: 'story',
  isReady: () => isCutOff(shop()) && staleReads(shop().report.outcomes).part > 0,
  act: async () =>
    ui.stories?.showExample('stale_or_missing', staleReads(shop().report.outcomes).part),
  isUnderway: () => ui.stories?.exampleKind === 'stale_or_missing',
  answer() {
    const [write, read] = ui.spotlight?.quorums ?? [];
    if (!write || !read) return undefined;
    const names = (nodes: number[]) => listed(nodes.map((node) => run.nodeName(node)));
    return {
      choice: Math.min(2, write.nodes.filter((node) => read.nodes.includes(node)).length),
      reason: `The write’s quorum was ${names(write.nodes)}, and the read’s was ${names(read.nodes)}.`,
    };
  },
});

const majority: Maker = (shop, ring, { ui }) => ({
  text: () => 'What would a strict majority quorum have cost in this partition?',
  choices: ['Nothing', 'Failed cart changes', 'Stale reads', 'Both'],
  shownBy: 'table',
  isReady: () => isCutOff(shop()),
  act: async () => ring.can.compare?.open(),
  isUnderway: () => isCutOff(shop()) && ui.view === 'compare',
  answer() {
    const outcomes = ui.outcomesOfDesign?.('majority');
    if (!outcomes) return undefined;
    if (typeof outcomes === 'string') return { choice: -1, reason: outcomes };
    const [failed, stale] = [failedChanges(outcomes), staleReads(outcomes)];
    return {
      choice: Number(failed.part > 0) + 2 * Number(stale.part > 0),
      reason: `Under Majority, ${ratio(failed)} cart changes failed, and ${ratio(stale)} reads were stale.`,
    };
  },
});

const opinion: Maker = (_, __, { ui }) => ({
  text: () => 'Which of these designs would you choose for a shopping cart?',
  choices: ['Dynamo', 'Majority', 'One copy', 'Last write wins'],
  isReady: () => ui.view === 'compare',
  isOpinion: true,
  act: async () => {},
  isUnderway: () => false,
  answer: () => undefined,
});

const join: Maker = (shop, ring, { run, ui, playback }) => {
  const joinedAt = () => {
    const last = shop().actions.at(-1);
    return last?.kind === 'join' ? last.from_ms : undefined;
  };
  return {
    text: () =>
      'A holiday rush has begun, so we add machines. How will most nodes learn of a new one?',
    choices: ['An administrator tells each', 'A leader broadcasts it', 'From a peer, by gossip'],
    isReady() {
      const { report, incident } = shop();
      const isSettled =
        report.health.status !== 'recovering' || lastingRush(incident) !== undefined;
      const canGrow = !hasFault(shop()) && isSettled && !growth(shop()).obstacle;
      return report.load !== undefined && (isCutOff(shop()) || canGrow);
    },
    async prepare() {
      const { source } = run;
      const settle = () => run.source === source && playback.seek(run.frame.now + SETTLE_MS);
      if (isCutOff(shop())) {
        await ring.act([{ reconnect: {} }]);
        for (let ms = 0; ms < PATIENCE_MS; ms += SETTLE_MS) {
          if (ms === 0 || run.snap?.health?.health.status === 'recovering') await settle();
        }
      }
      if (run.source === source) await ring.act([{ traffic: { requests_per_second: RUSH } }]);
      await settle();
    },
    async act() {
      const { obstacle, commands } = growth(shop());
      if (obstacle) ui.say(obstacle);
      else await ring.act(commands);
    },
    isUnderway: () => joinedAt() !== undefined,
    answer() {
      const [news, age] = [run.snap?.news, shop().now - (joinedAt() ?? 0)];
      if (age < (isMeasured(shop()) ? SETTLE_MS : PATIENCE_MS)) return undefined;
      if (news?.kind !== 'join')
        return { choice: -1, reason: 'The run has no recent news of a join.' };
      const by = (way: string) => news.informed.filter((one) => one.by === way).length;
      const heard = `Of ${count(news.informed.length, 'node')} that know of ${run.nodeName(news.about)}, ${by('gossip')} heard by gossip.`;
      return {
        choice: greatest([by('command'), 0, by('gossip')]),
        reason: `${heard} ${scalingResult(shop())}`,
      };
    },
  };
};

/** Use them only while the run is a shop that has reported its health. */
export const shopQuestions = (ring: ShopRing, app: Deps): RunQuestion[] =>
  [kill, recovery, partition, overlap, majority, opinion, join].map((make) =>
    make(() => ring.situation() as ShopSituation, ring, app),
  );
