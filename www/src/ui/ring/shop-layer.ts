/** All that the shop adds to the picture of a ring. The figure loads it on first use. */

import { html, nothing, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { hasLeft } from '../../engine/members';
import type { KeyView } from '../../engine/types';
import type { App } from '../../state/app';
import { showsGossip } from '../../state/gossip-switch';
import { CIRCLE_MAX } from '../../state/shop/scenario';
import { diamond } from '../glyph-svg';
import { markKey } from '../mark-key';
import { onEachRing } from './activity';
import { drawDotLabels, namedNodes, placeLabels } from './dot-labels';
import { FollowedRequest } from './followed-request';
import { clockwise, type Geometry, isShown, nodeAt, pt, type Split, shifted } from './geometry';
import { keyAt } from './key';
import { LINE_LENGTH } from './key-room';
import { MovingMessages } from './moving-messages';
import { drawOverview, drawSpotlight } from './overview';
import { boxAround } from './placement';
import { drawRanges, Flights } from './recovery';
import type { Scene } from './scene';
import { drawShopCuts, withIsolated } from './shop-cuts';
import { drawGossip, drawNews } from './shop-gossip';
import { type ShopPicture, shopPicture, type Viewing } from './shop-picture';
import { oneSideLayout, type SideLayout, shrunk, sideLayout, TITLE_PX } from './side-layout';
import { type OpenCount, sidePanels } from './side-panels';
import {
  drawSplit,
  interleavedSides,
  isMotionWanted,
  Separation,
  splitGeometry,
  twoSides,
  withRemoved,
} from './two-rings';
import type { Box } from './words';

/** A narrower stage has no room for the key's explanations. */
const FULL_KEY_PX = 610;
/** The mean width of a character in the key. */
const CHARACTER_PX = { phone: 6, wide: 6.8 };

export class ShopLayer {
  readonly #follower = new FollowedRequest();
  readonly #flights = new Flights();
  readonly #messages = new MovingMessages();
  readonly #separation: Separation;
  #sides: Split['sides'] | undefined;
  #drawn: Pick<App['run'], 'snap' | 'epoch'> | undefined;
  #layout: SideLayout | undefined;
  #picture: ShopPicture | undefined;

  constructor(private readonly app: Pick<App, 'run' | 'ui'>) {
    this.#separation = new Separation(() => app.ui.changed());
  }

  /** Splits the ring for a partition, or moves an isolated node behind its wall. */
  arrange(g: Geometry, hasCards: boolean, isCompared: boolean): Geometry {
    const { snap, epoch } = this.app.run;
    if (!snap) return g;
    // A load or a rewind is no reconnection. It changes the epoch before its snapshot arrives.
    if (epoch !== this.#drawn?.epoch) this.#separation.reset();
    if (snap !== this.#drawn?.snap) this.#drawn = { snap, epoch };
    const { ring } = snap;
    const order =
      ring.cuts.length > 0 ? clockwise(g).filter((node) => !hasLeft(ring, this.#nameOf(node))) : [];
    const both = twoSides(ring.cuts, order);
    const interleaved = isCompared ? undefined : interleavedSides(ring.cuts, order);
    const parted = this.#separation.follow(
      interleaved && withRemoved(interleaved, ring.cuts, clockwise(g)),
    );
    const [lone, another] = both?.[1] ?? [];
    const isAlone = lone !== undefined && another === undefined;
    this.#sides =
      isCompared && !isAlone ? both && withRemoved(both, ring.cuts, clockwise(g)) : parted?.sides;
    this.#layout = parted && sideLayout(g, hasCards);
    if (!parted || !this.#layout) return isAlone ? withIsolated(g, lone) : g;
    const only = this.#formsSide(parted.sides);
    if (only) this.#layout = oneSideLayout(g);
    const { radius, ringCentres: centres, isStacked } = this.#layout;
    return splitGeometry(g, shrunk(g, radius), { ...parted, ...only, centres, isStacked });
  }

  /** Above the key form, a phone has room only for the side that the form uses. */
  #formsSide(both: Split['sides']): Pick<Split, 'sides' | 'unshown'> | undefined {
    const { run, ui } = this.app;
    const [name] = (ui.isPhone && !ui.spotlight && ui.keySide()) || [];
    const side = name && both.find((nodes) => nodes.includes(run.nodeIndex(name)));
    return side ? { sides: [side], unshown: both.find((nodes) => nodes !== side) } : undefined;
  }

  /** Call it before each rendering. */
  update(
    g: Geometry,
    viewing: Pick<Viewing, 'choice' | 'hasCards' | 'isCompared' | 'speed'>,
  ): void {
    const { run, ui } = this.app;
    const report = run.snap?.health;
    const framing = ui.presentersFraming ?? ui.demonstration?.framing;
    // These pictures make one point each, and have no switch.
    const isStaged =
      framing ||
      ui.excerpt ||
      viewing.isCompared ||
      run.subject.kind === 'demonstration' ||
      run.frame.nodes > CIRCLE_MAX;
    this.#picture =
      report &&
      shopPicture(run, report, {
        ...viewing,
        spotlight: ui.spotlight,
        hasDots: g.dots,
        showsGossip: isStaged ? undefined : showsGossip(ui),
        isBrief: g.width < FULL_KEY_PX * g.textScale,
        lineLength: Math.min(
          LINE_LENGTH,
          g.width / (CHARACTER_PX[g.phone ? 'phone' : 'wide'] * g.textScale),
        ),
        follower: this.#follower,
        sides: this.#sides,
        recovery: ui.recovery?.scene(),
        isWatched: Boolean(ui.recovery?.showing ?? ui.presentersPlayback),
        framing,
        hasMotion: isMotionWanted(),
        messages: this.#messages.entry(),
      });
    this.#flights.begin(this.#picture?.recovery);
  }

  /** Whether the recovery's flights stand for its messages. */
  get showsRecovery(): boolean {
    return this.#picture?.recovery !== undefined;
  }

  get circledKeys(): readonly string[] {
    return this.#picture?.circled ?? [];
  }

  /** Whether the key has no room to name single messages. */
  get isKeyFull(): boolean {
    return this.#picture?.isFull ?? false;
  }

  /** Has the key name the single messages that a scene draws. */
  nameMessages(real: number, scene: Scene): void {
    if (this.#messages.see(real, this.app.run.frame, scene)) this.app.ui.changed();
  }

  /** Call it once for each animation frame. */
  move(root: Element): void {
    this.#flights.move(root, this.#picture?.recovery?.clock() ?? 0);
  }

  belowNodes(g: Geometry): unknown {
    const { ring } = this.app.run.snap ?? {};
    const ranges = this.#picture?.recovery?.ranges ?? [];
    const { gossip } = this.#picture ?? {};
    return [
      gossip && !(g.split && g.split.apart < 1) ? drawGossip(g, gossip) : nothing,
      ranges.length > 0 ? onEachRing(g, (one) => drawRanges(one, ranges)) : nothing,
      guard([g, ring], () =>
        g.split ? drawSplit(g, this.#memberName) : drawShopCuts(g, ring?.cuts ?? []),
      ),
    ];
  }

  spotlight(g: Geometry): unknown {
    const { run, ui } = this.app;
    return ui.spotlight ? drawSpotlight(g, run, ui.spotlight) : nothing;
  }

  /** `view` is that of the selected key, whose cards take the place of the overview. */
  aboveNodes(g: Geometry, view: KeyView | null): unknown {
    const [{ run, ui }, picture] = [this.app, this.#picture];
    const [flights, nameOf] = [this.#flights, this.#nameOf];
    const twin = view && this.#secondKeyAt(g, view);
    const overview = view ? undefined : picture;
    const onRing = (ring: Geometry, isHere: (node: number) => boolean) => {
      // An envelope or a card names its holder.
      const holders = new Set(
        view && g.isSmall
          ? view.holders.map(({ node }) => node)
          : overview?.hints.flatMap((it) => (it.count > 0 ? it.holder : [])),
      );
      const named = ring.dots && !(g.split && !view) ? namedNodes(run, ui).filter(isHere) : [];
      const unnamed = named.filter((node) => !holders.has(node));
      const labels = placeLabels(ring, unnamed, nameOf, !view && !g.split);
      const isSide = g.split !== undefined;
      return [
        overview
          ? drawOverview(ring, overview, { flights, nameOf, isHere, labels, isSide })
          : nothing,
        labels.length > 0 ? drawDotLabels(ring, run, labels) : nothing,
      ];
    };
    return [
      overview?.gossip ? drawNews(g, overview.gossip) : nothing,
      onEachRing(g, onRing),
      twin
        ? svg`<g aria-hidden="true" transform="translate(${pt(twin)})">${diamond(g.k)}</g>`
        : nothing,
    ];
  }

  /** Returns what cards must keep clear of: the wall, the titles and the other side's places. */
  obstacles(g: Geometry, view: KeyView | null): Box[] {
    if (!g.split || !this.#layout || !view) return [];
    const { width, height, centres, isStacked } = this.#layout;
    const { sides, unshown } = g.split;
    const wall = isStacked ? { width, height: 4 } : { width: 12, height };
    const titles = centres.map(({ x, y }) =>
      isStacked
        ? boxAround(
            { x: -width * 0.36, y: y - height / 2 },
            { width: width * 0.28, height: 1.5 * TITLE_PX },
          )
        : boxAround({ x, y: -height / 2 }, { width: width * 0.6, height: 1.5 * TITLE_PX }),
    );
    const places = (unshown ? [unshown] : sides).flatMap((nodes, side) =>
      nodes.map((node) => nodeAt(g, node, sides[1 - side]?.[0])),
    );
    const marks = [...places, this.#secondKeyAt(g, view) ?? []].flat();
    const size = { width: g.disc, height: g.disc };
    const walls = unshown ? [] : [boxAround({ x: 0, y: 0 }, wall)];
    return [...walls, ...titles, ...marks.map((at) => boxAround(at, size))];
  }

  /** Returns the sides' counts and the key, which are text around the drawing. */
  captions(g: Geometry, hasKey: boolean, open?: OpenCount): unknown {
    const [layout, { sides, key } = {}] = [this.#layout, this.#picture];
    const isApart = g.split?.apart === 1 && this.app.run.snap?.ring.cuts.length;
    const shown = sides?.filter(({ nodes }) => nodes.some((node) => isShown(g, node)));
    return html`${layout && shown && isApart ? sidePanels(layout, shown, open) : nothing}
      ${key && hasKey ? markKey(key) : nothing}`;
  }

  #secondKeyAt({ split }: Geometry, { angle }: KeyView) {
    return split?.centres[1] && shifted(keyAt(split.ring, angle), split.centres[1]);
  }

  /** A removed node has no place on the other side's ring. */
  #memberName = (node: number): string => {
    const { ring } = this.app.run.snap ?? {};
    return ring && hasLeft(ring, this.#nameOf(node)) ? '' : this.#nameOf(node);
  };

  #nameOf = (node: number): string => this.app.run.nodeName(node);
}
