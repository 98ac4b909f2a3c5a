/** The figure of a live shop or a class, in which a key's mark selects the key whose copies are shown. */

import { html, nothing, type TemplateResult } from 'lit';
import { channelsOf } from '../../live/observing/transports';
import type { LiveRing } from '../../live/ring';
import { reused } from '../../state/same';
import type { Labelling } from '../../ui/ring/annotations';
import { RingFigure } from '../../ui/ring/figure';
import type { Point } from '../../ui/ring/geometry';
import type { OpenCount } from '../../ui/ring/side-panels';
import type { LiveGeometry } from '../../ui/ring/sockets';
import type { NodeAction } from '../../ui/view';

export class LiveFigure extends RingFigure {
  #withChannels: LiveGeometry | undefined;

  constructor(
    private readonly ring: LiveRing,
    host: HTMLElement,
    actions: (node: string) => NodeAction[],
    private readonly followWrite: (via: number[]) => void,
  ) {
    super(ring, host, actions);
  }

  protected override get isOverview(): boolean {
    return this.ring.isShop;
  }

  /** A live ring has no other view, so it shows its values at any size. */
  protected override get smallMax(): number {
    return Infinity;
  }

  protected override get hasInnerMarks(): boolean {
    return this.isOverview;
  }

  protected override get labelling(): Labelling {
    return 'reported';
  }

  protected override geometry(): LiveGeometry {
    const { follower, members } = this.ring;
    const channels = channelsOf(follower.story?.members ?? members);
    if (!channels) return super.geometry();
    this.#withChannels = reused(this.#withChannels, { ...super.geometry(), channels });
    return this.#withChannels;
  }

  protected override layers(): TemplateResult {
    const note = html`<p class="playback-note">A recording</p>`;
    return html`${super.layers()} ${this.ring.stage.isReplaying ? note : nothing}`;
  }

  protected override showKey(key: string): void {
    this.ring.ui.guard(this.ring.show(key));
  }

  protected override openCount: OpenCount = (kind, { index, nodes }) => {
    const { outcomes, members, ui } = this.ring;
    const side = outcomes.sides[index];
    if (kind === 'hints') return this.followWrite(nodes.flatMap((node) => members[node]?.id ?? []));
    if (side) outcomes.examples.showFrom(side, kind);
    ui.emit('told');
    ui.changed();
  };

  protected override chooseMark(at: Point): boolean {
    const { ring } = this;
    if (!ring.isShop || ring.follower.story) return false;
    const isChosen = super.chooseMark(at);
    ring.ui.guard(ring.show(isChosen ? ring.ui.selection.key : ''));
    return isChosen;
  }
}
