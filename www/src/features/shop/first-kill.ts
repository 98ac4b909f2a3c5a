/** After the first kill, the main button leads to a second, a sloppy write, and failure detection. */

import { FAULTS } from '../../state/faults';
import type { RingPort } from '../../state/ring-port';
import type { Offer, ShopSituation } from '../../state/shop/situation';
import { shoppersOf } from '../../state/shop/traffic';
import type { ShopPage } from '../../ui/shop/shop-page';
import { KILL } from './tasks';

const STEPS = ['neighbour', 'write', 'detection'] as const;
type Step = (typeof STEPS)[number];

/**
 * Returns the node that most often follows the one that is down in a preference list. Returns
 * undefined unless changes need a fallback node after a second kill, and not before.
 */
export function neighbourToKill(situation: ShopSituation): string | undefined {
  const { ring, crashed, running, name, zones = [], refusingFaults = [] } = situation;
  const need = Math.max(ring.r, ring.w);
  const isDecisive = ring.quorum === 'sloppy' && ring.n > 2 && need === ring.n - 1;
  const [down, another] = crashed;
  if (!isDecisive || !down || another || running.length <= need) return undefined;
  // A preference list skips the nodes of a zone that it already has.
  const zone = zones.length > 1 ? zones.find(({ nodes }) => nodes.includes(down)) : undefined;
  const skipped = zone?.nodes ?? [down];
  const owners = ring.owners.flatMap((node) => (node === null ? [] : name(node)));
  const twice = [...owners, ...owners];
  const followers = new Map<string, number>();
  for (const [at, owner] of owners.entries()) {
    const next = owner === down && twice.find((node, i) => i > at && !skipped.includes(node));
    if (next && !refusingFaults.includes(next)) followers.set(next, (followers.get(next) ?? 0) + 1);
  }
  return [...followers].sort(([, one], [, other]) => other - one)[0]?.[0];
}

export class FirstKill {
  #unseen: readonly Step[] = STEPS;
  /** It is not offered again after this kill, even if the visitor has ignored it. */
  #offered: Step | undefined;

  constructor(
    private readonly ring: RingPort,
    private readonly page: ShopPage,
  ) {}

  /** Offers every step again after the next kill. */
  restart(): void {
    [this.#unseen, this.#offered] = [STEPS, undefined];
  }

  observe(situation: ShopSituation): void {
    if (!this.#lasts(situation)) this.#drop(this.#offered);
    else if (situation.crashed.length > 1) this.#drop('neighbour');
  }

  step(situation: ShopSituation): Offer | undefined {
    for (const step of this.#lasts(situation) ? this.#unseen : []) {
      const offer = this.#offer(step, situation);
      if (!offer) continue;
      this.#offered = step;
      const act = () => {
        // A kill stays on offer until the ring shows it, so that no write is followed too early.
        if (step !== 'neighbour') this.#drop(step);
        this.page.changed();
        return offer.act();
      };
      return { ...offer, act };
    }
    return undefined;
  }

  #offer(step: Step, situation: ShopSituation): Offer | undefined {
    const pictures = this.page.pictures?.();
    if (step === 'detection') return pictures && { label: 'Who noticed?', act: pictures.detection };
    if (!shoppersOf(situation.actions)?.requests_per_second) return undefined;
    if (step === 'write') {
      const label = situation.ring.quorum === 'sloppy' ? 'Watch a sloppy write' : 'Watch a write';
      return pictures && { label, act: pictures.write };
    }
    const [node, { begin }] = [neighbourToKill(situation), FAULTS.kill];
    if (!node) return undefined;
    const act = () => this.ring.act(begin.commands([node]));
    return { label: `${begin.label(node)} too`, act, kills: node };
  }

  #drop(step: Step | undefined): void {
    this.#unseen = this.#unseen.filter((it) => it !== step);
  }

  #lasts(situation: ShopSituation): boolean {
    return KILL.isBegun(situation) && situation.crashed.length > 0;
  }
}
