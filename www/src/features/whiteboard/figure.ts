/** The whiteboard's ring: the first minute's, with the keys named or as dots, gossip, and each node's suspicions. */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { FIRST_LOAD_OP, isBackground, isRestoring, LOST_KIND } from '../../engine/frame';
import { pauseOf } from '../../state/board-value';
import { EXCHANGE_MS } from '../../state/detection';
import { showsGossip } from '../../state/gossip-switch';
import type { RingExchange } from '../../state/ring-port';
import { reused } from '../../state/same';
import { REPAIRS, repairsOff } from '../../state/switches';
import { GLYPHS } from '../../ui/glyphs';
import { stateWord } from '../../ui/names';
import { drawEdge } from '../../ui/ring/activity';
import type { Labelling } from '../../ui/ring/annotations';
import { type DetectionLayer, drawBadge } from '../../ui/ring/detection';
import { RingFigure } from '../../ui/ring/figure';
import { type Geometry, type Point, reach } from '../../ui/ring/geometry';
import { Marks } from '../../ui/ring/marks';
import { nodeActions } from '../../ui/ring/node-actions';
import type { Scene } from '../../ui/ring/scene';
import type { LiveGeometry } from '../../ui/ring/sockets';
import type { Transfers } from '../../ui/ring/transfers';
import { tintOf } from '../../ui/tint';
import type { Board } from './board';
import { drawTravellers, ownerAt, transfersOfBoard } from './data-layer';
import { boardGeometry } from './geometry';
import { keyLabels } from './key-labels';
import { drawKeyNames } from './key-names';

/** Gossip has arrows of its own, and of anti-entropy only the records matter. */
const HIDDEN = [...GLYPHS.keys()].filter((kind) => isBackground(kind) && !isRestoring(kind));
/** A mark has room for this many suspects. */
const SUSPECTS_MAX = 3;
/** Among more nodes, a phone has room only for brief marks. */
const ROOMY_NODES_MAX = 6;
const GOSSIP_OPACITY = 0.5;

export class BoardFigure extends RingFigure {
  /** By exchange, as it was when first drawn. A later restart does not deliver it. */
  #isLost = new Map<RingExchange['id'], boolean>();
  #arranged: LiveGeometry | undefined;
  readonly #dots = new Marks();
  #transfers: Transfers | null = null;

  constructor(
    private readonly board: Board,
    host: HTMLElement,
  ) {
    const { ring } = board;
    super(ring, host, (node) => {
      const inspect = { label: 'Look inside', act: () => board.openNode(ring.run.nodeIndex(node)) };
      return nodeActions(ring, node, { followGossip: board.hooks.followGossip?.(node), inspect });
    });
  }

  protected override get isOverview(): boolean {
    return false;
  }

  protected override get smallMax(): number {
    return Infinity;
  }

  protected override get labelling(): Labelling {
    return pauseOf(this.board.ring)?.hidesKeys ? 'none' : 'copies';
  }

  /** The dots need the room of the walk's numbers. */
  protected override get showsWalk(): boolean {
    return !this.board.showsData;
  }

  protected override get standsAtTokens(): boolean {
    return true;
  }

  protected override geometry(): LiveGeometry {
    const { channels } = this.board.ring;
    this.#arranged = reused(this.#arranged, { ...boardGeometry(super.geometry()), channels });
    return this.#arranged;
  }

  protected override keyNames(): string[] {
    return this.board.keys.filter((key) => this.board.ring.run.spots.has(key));
  }

  protected override sceneChanges(): Partial<Scene> {
    const { rate, pace } = this.board.ring.clock;
    // Where a message goes could answer a lesson's question.
    const hidden = pauseOf(this.board.ring)?.hidesKeys ? [LOST_KIND, ...GLYPHS.keys()] : HIDDEN;
    return { rate, playing: pace.is !== 'paused', hidden, faintFrom: FIRST_LOAD_OP };
  }

  protected override transfers(): Transfers | null {
    this.#transfers = this.board.showsData ? transfersOfBoard(this.board) : null;
    return this.#transfers;
  }

  /** The dots come last, because they give way to everything else. */
  protected override extras(g: Geometry): unknown {
    const { health, ring } = this.board.ring.run.snap ?? {};
    if (!this.board.showsData || !health || !ring) return nothing;
    const tintAt = (angle: number): string => tintOf(ownerAt(ring, angle), g.tints);
    return [
      this.#dots.draw(g, health, { cards: this.taken, tintAt }),
      this.#transfers ? drawTravellers(g, this.#transfers) : nothing,
    ];
  }

  protected override chooseMark(at: Point): boolean {
    const key =
      this.board.showsData && this.#dots.keyAt(at, reach(this.geometry(), this.coarse.matches));
    if (key) this.board.takeKey(key);
    return Boolean(key);
  }

  /** A wide screen says in its header what is switched off. */
  protected override layers(): TemplateResult {
    const { run, ui, history } = this.board.ring;
    const off = history && ui.isPhone ? repairsOff(run).map((repair) => REPAIRS[repair]) : [];
    const note = html`<p class="board-off">Off: ${off.join(', ')}</p>`;
    return html`${super.layers()} ${off.length > 0 ? note : nothing}`;
  }

  protected override choose(thing: SVGGElement): void {
    const { ui } = this.board.ring;
    const { key, node } = thing.dataset;
    if (key !== undefined) this.board.showKey(key);
    else if (!ui.picked) super.choose(thing);
    else if (!ui.picked.delete(Number(node))) ui.picked.add(Number(node));
    ui.changed();
  }

  protected override overlay(g: Geometry): DetectionLayer | undefined {
    if (g.dots) return undefined;
    // The guided steps have marks of their own, with the age of each node's news.
    const guided = super.overlay(g);
    const suspicions = guided ? [guided] : this.#suspicions(g);
    const boxes = suspicions.flatMap((one) => one.boxes);
    const { run } = this.board.ring;
    const labels = keyLabels(run, this.board.keys);
    const keys = this.keyNames().map((key) => ({
      name: labels.get(key) ?? key,
      angle: run.spots.get(key)?.angle ?? 0,
    }));
    const names = drawKeyNames(g, keys, boxes);
    return {
      boxes,
      drawing: svg`<g class="detection">${showsGossip(this.board.ring.ui) ? this.#gossip(g) : nothing}
        <g class="board-names" aria-hidden="true">${names}</g>${suspicions.map((one) => one.drawing)}</g>`,
    };
  }

  #gossip(g: Geometry): unknown {
    const { run, exchanges } = this.board.ring;
    // Otherwise gossip would be taken for a transfer.
    const fullOpacity = GOSSIP_OPACITY * (this.#transfers?.routes.length ? 0.4 : 1);
    const arrows = exchanges.flatMap(({ id, from, to, age_ms }) => {
      const ends = { from: run.nodeIndex(from), to: run.nodeIndex(to) };
      const opacity = fullOpacity * Math.max(0.2, 1 - age_ms / EXCHANGE_MS);
      if (ends.from < 0 || ends.to < 0) return [];
      // Nothing tells whether an exchange has reached a node that does not report.
      return stateWord(run.frame.nodeState(ends.to)) === 'unknown' ? [] : { id, ...ends, opacity };
    });
    const isLost = (from: number, to: number): boolean =>
      stateWord(run.frame.nodeState(to)) === 'crashed' ||
      (run.snap?.ring.cuts ?? []).some(
        (cut) =>
          (cut.from.includes(from) && cut.to.includes(to)) ||
          (!cut.one_way && cut.to.includes(from) && cut.from.includes(to)),
      );
    const known = this.#isLost;
    this.#isLost = new Map(
      arrows.map(({ id, from, to }) => [id, known.get(id) ?? isLost(from, to)]),
    );
    const arrow = ({ id, from, to, opacity }: (typeof arrows)[number]) =>
      svg`<g class="board-exchange"
        opacity=${opacity.toFixed(2)}>${drawEdge(g, from, to, this.#isLost.get(id) ? 'blocked' : 'gossiped')}</g>`;
    return svg`<g aria-hidden="true">${repeat(arrows, ({ id }) => id, arrow)}</g>`;
  }

  #suspicions(g: Geometry): DetectionLayer[] {
    const { run } = this.board.ring;
    const { members, running } = this.board;
    const isCrowded = g.phone && g.nodes > ROOMY_NODES_MAX;
    const style = { namesMax: isCrowded ? 1 : SUSPECTS_MAX, isBrief: isCrowded };
    return running.flatMap((node) => {
      const suspected = run.snap?.state.nodes[node]?.suspects ?? [];
      const suspects = members.filter((name) => suspected.includes(name));
      if (suspects.length === 0) return [];
      const badge = { is: 'suspicion', node, suspects } as const;
      return drawBadge(g, run.nodeIndex(node), badge, style);
    });
  }
}
