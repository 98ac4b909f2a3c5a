/** After the first kill, the main button leads to a sloppy write, and then to failure detection. */

import { shoppersOf } from '../../state/shop/traffic';
import type { Prompt, ShopPage, ShopRing, ShopSituation } from '../../ui/shop-ring';
import { KILL } from './tasks';

type Picture = 'write' | 'detection';

export class FirstKill {
  #unseen: Picture[];
  /** It is not offered again after this kill, even if the visitor has ignored it. */
  #offered: Picture | undefined;

  /** `isOver` if the visitor has killed a node before. */
  constructor(
    private readonly ring: ShopRing,
    private readonly page: ShopPage,
    isOver: boolean,
  ) {
    this.#unseen = isOver ? [] : ['write', 'detection'];
  }

  observe(situation: ShopSituation): void {
    if (!this.#lasts(situation)) this.#unseen = this.#unseen.filter((it) => it !== this.#offered);
  }

  step(situation: ShopSituation): Pick<Prompt, 'offer' | 'skip'> | undefined {
    const pictures = this.#lasts(situation) && this.ring.can.pictures?.();
    const hasWrites = shoppersOf(situation.actions)?.requests_per_second;
    const picture = this.#unseen.find((it) => it !== 'write' || hasWrites);
    if (!pictures || !picture) return undefined;
    this.#offered = picture;
    const skip = () => {
      this.#unseen = this.#unseen.filter((it) => it !== picture);
      this.page.changed();
    };
    const act = () => {
      skip();
      pictures[picture]();
    };
    const write = situation.ring.quorum === 'sloppy' ? 'Watch a sloppy write' : 'Watch a write';
    return { offer: { label: picture === 'write' ? write : 'Who noticed?', act }, skip };
  }

  #lasts(situation: ShopSituation): boolean {
    return KILL.isBegun(situation) && situation.crashed.length === 1;
  }
}
