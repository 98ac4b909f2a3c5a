/** Tracks the node or range that the pointer or the keyboard indicates, so that the band can show it. */

import type { Ring } from '../../engine/types';
import type { RimFocus } from './rim';

export class Pointing {
  readonly #onChange: () => void;
  /** The `data-node` or `data-range` under the pointer, and that of the keyboard's focus. */
  #pointer?: DOMStringMap;
  #focus?: DOMStringMap;

  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /** Takes `pointerover`, `pointerleave`, `focusin` and `focusout`. The latest of them wins. */
  handleEvent({ type, target, pointerType }: Event & { pointerType?: string }): void {
    const thing = (target as Element).closest<SVGGElement>('[data-node], [data-range]');
    // A finger leaves as soon as it has tapped.
    if (type === 'pointerleave' && pointerType === 'touch') return;
    if (pointerType !== undefined) this.#pointer = thing?.dataset;
    else {
      this.#focus =
        type === 'focusin' && thing?.matches(':focus-visible') ? thing.dataset : undefined;
      if (this.#focus) this.#pointer = undefined;
    }
    this.#onChange();
  }

  on({ owners }: Ring): Pick<RimFocus, 'pointed' | 'named'> {
    const { node, range = -1 } = this.#pointer ?? this.#focus ?? {};
    const named = Number(range) < owners.length ? Number(range) : -1;
    return { pointed: Number(node ?? owners[named] ?? -1), named };
  }
}
