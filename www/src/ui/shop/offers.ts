/** The health panel's offers of a story. */

import type { App } from '../../state/app';
import type { Topic } from '../../state/shop/gossip';
import type { Offer, Situation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import type { UiState } from '../../state/ui-state';

/** An offer disappears once it is taken, so the focus moves to the element around it. */
export function keepingFocus({ label, act }: Offer, host: ParentNode, selector: string): Offer {
  const focusAndAct = () => {
    host.querySelector<HTMLElement>(selector)?.focus({ preventScroll: true });
    return act();
  };
  return { label, act: focusAndAct };
}

export function recoveryOffer({ recovery, guard }: UiState): Offer[] {
  return recovery?.canReplay
    ? [{ label: 'Watch it again', act: () => guard(recovery.replay()) }]
    : [];
}

export function skipOffer({ recovery, guard }: UiState): Offer[] {
  return recovery?.showing || recovery?.canSkip
    ? [{ label: 'Skip to the end', act: () => guard(recovery.skip()) }]
    : [];
}

export function writeOffer({ stories, guard }: UiState, { report, actions }: Situation): Offer[] {
  const { down, is_partitioned } = report.health.outstanding;
  const isAffected =
    shoppersOf(actions)?.requests_per_second && (down.length > 0 || is_partitioned);
  if (!stories || !isAffected) return [];
  return [{ label: 'Follow one write', act: () => guard(stories.followWrite()) }];
}

/** A lesson and a class's presenter decide for themselves what the stage shows. */
export function gossipOffer(
  { ui, guide, session }: Pick<App, 'ui' | 'guide' | 'session'>,
  topic?: Topic,
): Offer[] {
  const { stories } = ui;
  if (!stories || guide.isLesson || ui.room?.title || ui.excerpt) return [];
  // A shop that is still opening would start its clock, which closes the picture.
  const follow = () => session.settled().then(() => stories.followGossip(topic));
  return [{ label: 'Follow gossip', act: () => ui.guard(follow()) }];
}
