/** The live ring's figure, in which a key's mark selects the key that the picture follows. */

import { RingFigure } from '../../ui/ring/figure';
import type { Point } from '../../ui/ring/geometry';
import type { NodeAction } from '../../ui/view';
import type { LiveRing } from './ring';

export class LiveFigure extends RingFigure {
  constructor(
    private readonly ring: LiveRing,
    host: HTMLElement,
    actions: (node: string) => NodeAction[],
  ) {
    super(ring, host, actions);
  }

  protected override get isOverview(): boolean {
    return this.ring.isOverview;
  }

  protected override chooseMark(at: Point): boolean {
    const { ring } = this;
    const isChosen = super.chooseMark(at);
    if (isChosen) ring.ui.guard(ring.follow({ kind: 'key', key: ring.ui.selection.key }));
    return isChosen;
  }
}
