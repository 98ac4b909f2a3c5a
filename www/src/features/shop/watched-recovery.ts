/** The shop's sentence and main button while a recovery is slowed, replayed or can be skipped. */

import { plural } from '../../../shared/prose.ts';
import type { RingPort } from '../../state/ring-port';
import type { RecoveryScene } from '../../state/shop/recovery';
import type { Prompt, Situation } from '../../state/shop/situation';
import { isUnderLoad } from '../../state/shop/traffic';
import { groupOf } from '../../ui/node-groups';
import { caption, isOverloaded, reason } from '../../ui/shop/health-words';
import type { ShopPage } from '../../ui/shop/shop-page';
import { spreadClause } from './news-words';
import { firstFitting } from './words';

function mechanismOf(situation: Situation, scene?: RecoveryScene): string {
  const { report, hasHandoff, name, news } = situation;
  const { suspicious, moving } = report.health.outstanding;
  const spread = news && news.kind !== 'failure' ? spreadClause(news) : '';
  if (spread && scene?.isBeforeHandoff) return `${spread}.`;
  if (suspicious > 0 && scene?.isBeforeHandoff) return 'Each node has to notice that.';
  if (moving > 0 || !hasHandoff || report.hints.length === 0) return caption(situation);
  // Those that have finished stay in the sentence, so that it holds still.
  const holders = (report.recovery?.hint_holders ?? []).map(name).sort();
  if (spread)
    return `${spread}, and ${groupOf(holders)} ${plural(holders.length, 'hands', 'hand')} over the hints.`;
  const verb = plural(
    holders.length,
    'hands over the writes that it',
    'hand over the writes that they',
  );
  return `${groupOf(holders)} ${verb} kept meanwhile.`;
}

/** Returns `usual` unless a recovery is being watched, or can be skipped. */
export function whileWatching(
  ring: RingPort,
  page: ShopPage,
  situation: Situation,
  usual: Prompt,
): Prompt {
  const player = page.recovery?.();
  if (!player) return usual;
  const offer = { label: 'Skip to the end', act: () => player.skip().catch(page.say) };
  const isPaused = ring.can.clock?.isPlaying() === false;
  if (!player.showing) {
    // In a rush, the main button goes on adding nodes while ranges move.
    const isRush = isUnderLoad(situation.report, situation.incident);
    return player.canSkip && !isPaused && !isRush ? { ...usual, offer } : usual;
  }
  const isRecovering = situation.report.health.status === 'recovering';
  // While the ring is impaired, `reason` names that instead of what began the recovery.
  const isImpaired = situation.impairments.length > 0 || isOverloaded(situation);
  const text =
    isRecovering && !isImpaired
      ? firstFitting(
          `${reason(situation)} ${mechanismOf(situation, player.scene())}`,
          reason(situation),
        )
      : usual.text;
  return isPaused && !player.showing.isReplay ? { ...usual, text } : { text, offer };
}
