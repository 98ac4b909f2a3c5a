/** The shop's sentence and main button while a recovery is slowed or replayed. */

import { plural } from '../../../shared/prose.ts';
import type { RecoveryScene } from '../../state/recovery';
import type { Situation } from '../../state/situation';
import { caption, isOverloaded, reason } from '../../ui/health-words';
import { groupOf } from '../../ui/node-groups';
import type { Prompt, ShopPage, ShopRing } from '../../ui/shop-ring';

function mechanismOf(situation: Situation, scene?: RecoveryScene): string {
  const { report, hasHandoff, name } = situation;
  const { suspicious, moving } = report.health.outstanding;
  if (suspicious > 0 && scene?.isBeforeHandoff) return 'Each node has to notice that.';
  if (moving > 0 || !hasHandoff || report.hints.length === 0) return caption(situation);
  // Those that have finished stay in the sentence, so that it holds still.
  const holders = (report.recovery?.hint_holders ?? []).map(name).sort();
  const verb = plural(
    holders.length,
    'hands over the writes that it',
    'hand over the writes that they',
  );
  return `${groupOf(holders)} ${verb} kept meanwhile.`;
}

/** Returns `usual` unless a recovery is being watched. */
export function whileWatching(
  ring: ShopRing,
  page: ShopPage,
  situation: Situation,
  usual: Prompt,
): Prompt {
  const player = page.recovery?.();
  if (!player?.showing) return usual;
  const isRecovering = situation.report.health.status === 'recovering';
  // While the ring is impaired, `reason` names that instead of what began the recovery.
  const isImpaired = situation.impairments.length > 0 || isOverloaded(situation);
  const text =
    isRecovering && !isImpaired
      ? `${reason(situation)} ${mechanismOf(situation, player.scene())}`
      : usual.text;
  if (ring.can.clock?.isPlaying() === false && !player.showing.isReplay) return { ...usual, text };
  return { text, offer: { label: 'Skip to the end', act: () => player.skip().catch(page.say) } };
}
