/** The layer above the nodes: values, clients, the quorum and the spread of news. */

import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { KeyView, OpView } from '../../engine/types';
import type { App } from '../../state/app';
import { isFirstMinute } from '../../state/layout';
import { lessonLook } from '../../state/lesson-look';
import { lostWrite } from '../../state/losses';
import type { RunView } from '../../state/run-store';
import { isShop } from '../../state/shop/scenario';
import type { Spotlight } from '../../state/ui-state';
import { hasMade } from '../../state/versions';
import { SMALL_RING, tintOf } from '../tint';
import { drawClientEdge, drawCount, drawEdge, drawQuorum, edgeCurve, onRingOf } from './activity';
import { clientSpots, isCutOff, seated, sideSpots, withNode, zoneSpots } from './clients';
import { type Focus, focusOf, quorumOf } from './focus';
import { type Geometry, hasWords, isShown, nodeAt, ORIGIN, type Point, split } from './geometry';
import { drawExchanges, drawNews } from './gossip';
import { keyAt } from './key';
import { drawLabel, type Label, type Style, type Typeset, typeset } from './label';
import { clientLabel, clientLabels, loadLabels, replicaLabels, sharedLabels } from './labels';
import { keyText } from './numbers';
import {
  boxAround,
  cardReach,
  leaderEnd,
  nearestIn,
  type Outcome,
  type Placed,
  type Placer,
  placeAll,
  type Request,
} from './placement';
import { taskResult } from './task-result';
import { drawTransfers, type Transfers, transfersOf } from './transfers';
import type { Box } from './words';

/** A live ring has no guide. */
type Deps = Pick<App, 'run'> & Partial<Pick<App, 'guide' | 'ui'>>;

/** On a ring with a smaller radius, neighbouring replicas have no room for a card each. */
const CROWDED_ORBIT = 145;
const FONT_MIN_PX = 13;
/** A story is read from the back row, so even its titles have this size where there is room. */
const STORY_FONT_MIN_PX = 16;
const STORY_WORDS_MAX = 20;
/** Labels that do not fit shrink by this factor, step by step. */
const SHRINK = 0.85;

/** The font size of a value. All other text is sized relative to it. */
function fontSize(g: Geometry, scale = g.textScale): number {
  // Among many nodes on the circle, the replicas are close together, and so are their labels.
  const perOrbit = !g.onCircle ? 12 : g.nodes > SMALL_RING ? 14 : 10;
  const fitting = g.plain ? Math.min(30, g.orbit / perOrbit) : Math.min(18, g.s / 17);
  return Math.max(FONT_MIN_PX * scale, (fitting * (1 + scale)) / 2);
}

/** The font size inside the ring, where enlarged text must leave room for the cards. */
export const centreSize = (g: Geometry): number =>
  Math.min(fontSize(g), Math.max(fontSize(g, 1), g.orbit / 9));

/** Returns the room that the count in the centre takes in Learn, or null if there is none. */
export function centreBox(
  app: Deps,
  g: Geometry,
  view: KeyView | null,
  labelling: Labelling,
): Box | null {
  if (!g.plain) return null;
  const { op, news } = focusOf(app.run, view?.key ?? '', labelling !== 'reported');
  const size = news && !g.isSmall ? newsSize(g) : centreSize(g);
  if (news) return boxAround({ x: 0, y: size * 0.4 }, { width: size * 7, height: size * 3.6 });
  const quorum = { width: size * 4.6, height: size * 3.5 };
  return op?.coordinator ? boxAround({ x: 0, y: size * 0.25 }, quorum) : null;
}

/** Returns the room that labels leave to whatever stands in the centre of a ring. */
export function centreRoom(g: Geometry, { x, y }: Point = ORIGIN): Box {
  const size = centreSize(g);
  return boxAround({ x, y: y + size * 0.3 }, { width: size * 6.5, height: size * 4 });
}

const newsSize = (g: Geometry): number => Math.max(centreSize(g), g.s / 17);

/**
 * With `copies`, neither clients nor the key have a label: the whiteboard has its own. `reported` is
 * like `all`, with the clients' latencies and the nodes' suspicions.
 */
export type Labelling = 'none' | 'copies' | 'all' | 'reported';

/** Appends the space that it uses to `taken`. */
export function annotations(
  app: Deps,
  g: Geometry,
  view: KeyView | null,
  taken: Box[],
  labelling: Labelling,
  given: Transfers | null,
) {
  const isPlain = g.plain && labelling !== 'reported';
  const focus = focusOf(app.run, view?.key ?? '', isPlain, lessonLook(app)?.op);
  const transfers = given ?? (g.isSmall ? transfersIn(app, focus) : null);
  const size = centreSize(g);
  // The centre is always reserved, so that labels do not move when it fills.
  for (const centre of g.split?.centres ?? [ORIGIN]) taken.push(centreRoom(g, centre));
  if (g.isSmall) taken.push(...pathBoxes(g, app.ui?.spotlight));
  const hasLabels = labelling !== 'none' && g.isSmall && (g.plain || hasWords(g));
  // In Explore, screen readers get the same data from the inspector and the tables.
  return svg`<g class="annotations" aria-hidden=${!g.plain}>${
    transfers?.total || app.ui?.spotlight ? nothing : activity(app, g, focus, size)
  } ${transfers ? drawTransfers(g, transfers, size, taken) : nothing}
    ${hasLabels ? labels(app, g, view, { ...focus, transfers, labelling }, taken) : nothing}</g>`;
}

/** Returns the room that the arrows of a story need in any of its steps. */
function pathBoxes(g: Geometry, spotlight?: Spotlight | null): Box[] {
  return (spotlight?.paths ?? []).flatMap(({ from, to }) =>
    Array.from({ length: 9 }, (_, i) =>
      boxAround(split(edgeCurve(g, from, to), (i + 1) / 10).at, { width: 4, height: 4 }),
    ),
  );
}

/** A later request replaces the picture of a repair. */
function transfersIn({ run, guide }: Deps, { op }: Focus): Transfers | null {
  const since = guide?.shownRun;
  const transfers = since ? transfersOf(run, since, guide?.detour?.outlook?.from_ms) : null;
  return transfers?.total && op && op.started_ms > transfers.at_ms ? null : transfers;
}

function activity(app: Deps, g: Geometry, { op, news, handoff }: Focus, size: number) {
  const { run, guide, ui } = app;
  const isLesson = guide?.isLesson || ui?.room?.step;
  const task = guide?.isLesson && guide.step?.do ? guide.step : undefined;
  const result = task && taskResult(run, task, guide?.trace?.start_ms ?? 0, op);
  if (result) return svg`${op ? requestEdges(run, g, op) : nothing}${drawCount(...result, size)}`;
  if (news && !g.split)
    return drawNews(g, news, run.nodeName(news.about), g.isSmall ? size : newsSize(g));
  if (handoff) {
    const edge = drawEdge(g, handoff.node ?? 0, handoff.peer ?? 0, 'hinted');
    const route = `${run.nodeName(handoff.node ?? 0)} → ${run.nodeName(handoff.peer ?? 0)}`;
    return svg`${edge}${isLesson ? drawCount(route, 'hint delivered', size) : nothing}`;
  }
  const isGossipOnly = g.plain && !g.isSmall && !run.snap?.key;
  if (isGossipOnly && !op?.coordinator) return drawExchanges(g, run.marks, run.frame.now);
  if (!op?.coordinator) return isLesson ? agreement(run, size) : nothing;
  if (!isShown(g, run.nodeIndex(op.coordinator))) return nothing;
  // A single replica is no quorum.
  const quorum = run.snap?.ring.n === 1 ? nothing : drawQuorum(quorumOf(run, op), size);
  const isSolved = task && guide?.phase === 'over';
  return svg`${requestEdges(run, g, op)}${isSolved ? lastHintEdges(run, g, op) : nothing}${onRingOf(g, run.nodeIndex(op.coordinator), quorum)}`;
}

/** While nothing else happens in a lesson, the centre says if all replicas agree. */
function agreement(run: RunView, size: number) {
  const { key: view, ring } = run.snap ?? {};
  // The line of a network partition would strike the words out.
  if (ring?.cuts?.length) return nothing;
  const detail = { hasClocks: false, isNumbered: false, hasPlaces: false };
  const cards = view ? replicaLabels(run, view, detail) : [];
  if (cards.length !== ring?.n || !cards.every(({ look }) => look.includes('is-current'))) {
    return nothing;
  }
  return drawCount(`All ${ring.n}`, 'replicas agree', size);
}

/** Arrows to the coordinator, and from there to every node that has replied. */
function requestEdges(run: RunView, g: Geometry, op: OpView): SVGTemplateResult[] {
  const look = op.kind === 'get' ? 'reading' : 'writing';
  const edge = (sender: string, receiver: string, style: string) => {
    const [from, to] = [run.nodeIndex(sender), run.nodeIndex(receiver)];
    return from === to || from < 0 || to < 0 ? [] : [drawEdge(g, from, to, style)];
  };
  const { coordinator = '' } = op;
  return [
    ...edge(op.via ?? '', coordinator, 'to-client'),
    ...op.answers.flatMap(({ node, stands_in_for }) =>
      edge(coordinator, node, stands_in_for && op.kind !== 'get' ? 'hinted' : look),
    ),
  ];
}

/** A task may end when a hint is stored, before its holder has replied. */
function lastHintEdges(run: RunView, g: Geometry, op: OpView): SVGTemplateResult[] {
  const from = run.nodeIndex(op.coordinator ?? '');
  return (run.snap?.key?.holders ?? []).flatMap(({ node, hint_for, versions }) => {
    const hasWrite = hint_for !== undefined && versions.some((one) => hasMade(op, one));
    const hasReplied = op.answers.some((answer) => answer.node === run.nodeName(node));
    return hasWrite && !hasReplied && node !== from ? drawEdge(g, from, node, 'hinted') : [];
  });
}

/** A label with its rule of placement. */
interface Pending extends Request {
  label: Typeset;
  /** Draws the line that ties the label to a node. */
  line?(placed: Placed): SVGTemplateResult | undefined;
}

type Shown = Focus & { transfers: Transfers | null; labelling: Labelling };

/** With `isShared`, nodes that store the same have one card. `isBare` omits the replicas' titles. */
type Fit = Omit<Style, 'isShort'> & { isShared?: boolean; isBare?: boolean };

/** Lists the ways to set the labels, best first: each size as it is, and then wrapped. */
function* fitsOf(g: Geometry, isStory: boolean): Generator<Fit> {
  const least = STORY_FONT_MIN_PX * g.textScale;
  const sizes =
    (isStory && g.orbit >= CROWDED_ORBIT) || g.split?.isStacked === false
      ? [Math.max(least, fontSize(g)), least]
      : [];
  for (const isShared of [false, true])
    for (const size of sizes) {
      for (const isNarrow of [false, true]) yield { size, scale: least / 11, isNarrow, isShared };
    }
  for (let size = fontSize(g); ; size = Math.max(FONT_MIN_PX, size * SHRINK)) {
    const scale = Math.min(g.textScale, size / FONT_MIN_PX);
    for (const isNarrow of [false, true]) yield { size, scale, isNarrow };
    if (size <= FONT_MIN_PX) break;
  }
  // The last resorts are values as small as titles, and then values without titles.
  for (const isNarrow of [false, true]) yield { size: 11, scale: 1, isNarrow };
  for (const size of [FONT_MIN_PX, 11]) {
    for (const isNarrow of [false, true]) yield { size, scale: 1, isNarrow, isBare: true };
  }
}

/** Draws the labels at the largest size at which each has a proper position. */
function labels(app: Deps, g: Geometry, view: KeyView | null, focus: Shown, taken: Box[]) {
  const keySpot = view && keyAt(g, view.angle);
  if (keySpot) taken.push(boxAround(keySpot, { width: 16 * g.k, height: 20 * g.k }));

  let best: Outcome<Pending> = { placed: [], faults: Infinity };
  for (const fit of fitsOf(g, Boolean(app.ui?.spotlight))) {
    // Titles are omitted only if a card would otherwise overlap a node or another label.
    if (fit.isBare && best.placed.every(([one, { isClear }]) => isClear || one.isOptional)) break;
    const outcome = placeAll(g, taken, pendingLabels(app, g, view, focus, fit));
    if (outcome.faults < Math.floor(best.faults)) best = outcome;
    if (best.faults < 1) break;
  }
  // Explore omits a label that has no proper position, because its inspector shows the same data.
  const drawn = best.placed.filter(
    ([{ isOptional }, { isClear, isDetached }]) =>
      (isClear && !isDetached) || (g.plain && !isOptional),
  );
  taken.push(...drawn.map(([, { box }]) => box));
  return svg`${drawn.map(([{ line }, placed]) => line?.(placed))}
    ${drawn.map(([{ label }, { box }]) => drawLabel(label, box))}`;
}

function pendingLabels(app: Deps, g: Geometry, view: KeyView | null, focus: Shown, fit: Fit) {
  const { run } = app;
  const { size } = fit;
  const set = (label: Label, factor = 1, isShort = false): Typeset =>
    typeset(label, { ...fit, size: size * factor, isShort });
  const pending: Pending[] = [];
  const addCard = (node: number, label: Typeset, isOptional = false): void => {
    const place = (placer: Placer) => placer.atNode(node, 11, label);
    pending.push({ label, isOptional, place, line: (placed) => leader(g, node, placed) });
  };

  const { ops = [], places = [] } = run.snap ?? {};
  const isReported = focus.labelling === 'reported';
  const hasClients = focus.labelling !== 'copies';
  const requests = hasClients ? ops : [];
  const clients = clientLabels(
    requests.filter((op) => op.key === view?.key && isShown(g, run.nodeIndex(op.via ?? ''))),
    isReported,
    view ? lostWrite(run, view) : undefined,
  );
  if (clients.length === 0 && isFirstMinute(app)) {
    clients.push(clientLabel({ client: 'Ann', sees: [], isLost: false, remarks: [] }));
  }
  const isAlone = clients.length === 1 && !app.guide?.isLesson;
  for (const { op, home, isLow, ...client } of seated(run, g, clients)) {
    const via = op && op === focus.op ? run.nodeIndex(op.via ?? '') : -1;
    const isNamed = via >= 0 && run.snap?.ring.cuts?.length;
    const label = set(isNamed ? withNode(client, op?.via) : client, g.phone ? 1.05 : 1.2, g.phone);
    const row = isAlone ? 0 : isLow ? 0.5 : -0.5;
    const isReply = op?.outcome === 'ok' || op?.outcome === 'refused';
    const spots = sideSpots(g, run.nodeIndex(op?.via ?? '')) ?? [
      ...zoneSpots(run, g, home),
      ...clientSpots(g, size, row, isLow),
    ];
    pending.push({
      label,
      place: (placer) => placer.among(spots, label),
      line: ({ box }) =>
        via < 0 || g.split || isCutOff(run, g, box, via)
          ? undefined
          : drawClientEdge(g, box, via, isReply),
    });
  }

  if (view && hasClients) {
    const text = `${isShop(run) ? view.key : keyText(view, run.snap?.ring, run.labels)} ↻`;
    const label = set({ of: 'Hash', look: 'bare', lines: [{ kind: 'role', text }] }, 1.1);
    const place = (placer: Placer) => placer.beside(keyAt(g, view.angle), 14 * g.k + 4, label);
    pending.push({ label, place });
  }

  const hasClocks = !g.phone && !isShop(run) && (view?.alive.length ?? 0) > 1;
  const hasPlaces = !g.phone || new Set(places).size > 1;
  const look = lessonLook(app);
  const detail = {
    look,
    hasClocks,
    isNumbered: g.onCircle && !isShop(run),
    hasPlaces,
    isBare: fit.isBare,
    isNamed: isReported ? isShop(run) : g.nodes > 8,
    namesMissing: !hasClients,
    hasTimestamps: !hasClients,
  };
  const cards = view
    ? replicaLabels(run, view, { ...detail, asked: app.ui?.spotlight?.asked })
    : loadLabels(run, focus.transfers?.moves);
  // A question about a key's replicas shows only the key's position.
  const carded = cards.filter(({ node }) => isShown(g, node) && !(view && look?.depth === 0));
  const words = carded.flatMap(({ lines }) =>
    lines.flatMap(({ text }) => text.match(/[a-z]{2,}/g) ?? []),
  );
  const isWordy = Boolean(app.ui?.spotlight) && words.length > STORY_WORDS_MAX;
  const isCrowded = isShop(run) && (g.orbit < CROWDED_ORBIT || fit.isShared || isWordy);
  const bySide = g.split?.sides.map((side) => carded.filter(({ node }) => side.includes(node)));
  for (const { node, ...one } of isCrowded && view
    ? (bySide ?? [carded]).flatMap(sharedLabels)
    : carded)
    addCard(node, set(one, 1, g.phone));
  for (let node = 0; g.plain && !view && node < g.nodes; node++) {
    const text = `${run.frame.nodeSlow(node)}× slower`;
    if (run.frame.nodeSlow(node) <= 1) continue;
    addCard(
      node,
      set({ of: run.nodeName(node), look: '', lines: [{ kind: 'datum', text }] }),
      true,
    );
  }
  // The other nodes say where they run, as far as there is room.
  for (const [node, text] of g.nodes <= SMALL_RING && hasPlaces ? places.entries() : []) {
    if (!text || carded.some((one) => one.node === node)) continue;
    const of = `Host of ${run.nodeName(node)}`;
    const label = set({ of, look: 'bare host', lines: [{ kind: 'role', text }] }, 0.9);
    const place = (placer: Placer): Placed => {
      const placed = placer.atNode(node, 7, label);
      const at = nodeAt(g, node);
      const { x, y } = nearestIn(placed.box, at);
      // It has no leader line, so it must stand close to its node.
      return Math.hypot(x - at.x, y - at.y) < cardReach(g) + 16
        ? placed
        : { ...placed, isClear: false };
    };
    pending.push({ label, place, isOptional: true });
  }
  return pending;
}

/** The line that ties a card to its node. For a detached card it is thick, in the node's colour. */
function leader(g: Geometry, index: number, { box, isDetached }: Placed): SVGTemplateResult {
  const [node, radius] = [nodeAt(g, index), g.disc + 2];
  const { x, y } = (isDetached && leaderEnd(g, box, index)) || nearestIn(box, node);
  const part = radius / Math.max(radius, Math.hypot(x - node.x, y - node.y));
  return svg`<line class="leader ${isDetached ? `detached ${tintOf(index, g.tints)}` : ''}"
    x1=${node.x + (x - node.x) * part} y1=${node.y + (y - node.y) * part} x2=${x} y2=${y} />`;
}
