/**
 * A message in the hand: which one is meant on the ring, and what can be done with it. Each act is
 * the command `message`, so it replays, and travels in links.
 */

import { html, nothing, svg, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Command } from '../../engine/actions';
import type { FrameView } from '../../engine/frame';
import { isBackground, LOST_KIND } from '../../engine/frame';
import type { Question } from '../../engine/protocol';
import type { MessageView } from '../../engine/types';
import type { App } from '../../state/app';
import { keyOf } from '../../state/key-press';
import { glyphOf, messageName } from '../../ui/glyphs';
import { flight, type Geometry, nodeAt, type Point, split } from '../../ui/ring/geometry';
import type { Box } from '../../ui/ring/words';

type Deps = Pick<App, 'run' | 'ui' | 'playback' | 'actions'>;

export type Deed = 'drop' | 'hold' | 'deliver' | 'duplicate';

/** Sign, name and key of each act, in the order in which they stand. */
export const DEEDS: readonly { deed: Deed; name: string; key: string; sign: string }[] = [
  { deed: 'drop', name: 'Drop', key: 'x', sign: 'M3 3L13 13M13 3L3 13' },
  {
    deed: 'hold',
    name: 'Hold',
    key: 'h',
    sign: 'M3.5 7.5H12.5V14H3.5ZM5.5 7V5A2.5 2.5 0 0 1 10.5 5V7',
  },
  {
    deed: 'deliver',
    name: 'Deliver now',
    key: 'n',
    sign: 'M2 8H11M7.5 4.5L11 8L7.5 11.5M13.5 3V13',
  },
  {
    deed: 'duplicate',
    name: 'Duplicate',
    key: 'd',
    sign: 'M2.5 5.5H10.5V13.5H2.5ZM5.5 5V2.5H13.5V10.5H11',
  },
];

/** The line of the script that does it; nothing where the message is out of everybody's hands. */
export function commandOf(told: MessageView, deed: Deed, names: readonly string[]): Command | null {
  const { from, to, kind, nth, is } = told;
  if (nth === undefined || is === 'lost') return null;
  const act = deed === 'hold' && is === 'held' ? 'deliver' : deed;
  return { message: { from: names[from], to: names[to], kind, nth, do: act } } as Command;
}

/** A message as the frame has it. */
export interface Seen {
  id: number;
  kind: number;
  name?: string;
  from: number;
  to: number;
  is: MessageView['is'];
  /** How much of its way it has behind it. */
  part: number;
}

/** All that are drawn: on their way, held, and those that were lost after this moment. */
export function allSeen(frame: FrameView, hidden: ReadonlySet<number>, lostSince: number): Seen[] {
  const seen: Seen[] = [];
  for (let i = 0; i < frame.messages; i++) {
    if (hidden.has(frame.kind(i))) continue;
    const way = { id: frame.id(i), kind: frame.kind(i), from: frame.from(i), to: frame.to(i) };
    seen.push({
      ...way,
      name: messageName(way.kind, frame.letter(i)),
      is: frame.isHeld(i) ? 'held' : 'flying',
      part: frame.part(i),
    });
  }
  for (let i = 0; i < frame.lost && !hidden.has(LOST_KIND); i++) {
    if (frame.lostDied(i) < lostSince) continue;
    const [from, to] = [frame.lostFrom(i), frame.lostTo(i)];
    const way = { id: frame.lostId(i), kind: frame.lostKind(i), from, to };
    seen.push({ ...way, is: 'lost', part: frame.lostPart(i) });
  }
  return seen;
}

/** Where it is drawn; without motion at the middle of its way. */
export function spotOf(g: Geometry, { id, from, to, is, part }: Seen, reduced: boolean): Point {
  const u = is === 'lost' ? Math.min(part, 1 - 14 / g.s) : reduced ? 0.5 : part;
  return split(flight(g, from, to, id), u).at;
}

/** The message nearest to a point, by its id; −1 for none. */
export function messageAt(
  g: Geometry,
  seen: readonly Seen[],
  at: Point,
  within: number,
  reduced: boolean,
): number {
  let [nearest, least] = [-1, within];
  for (const one of seen) {
    const { x, y } = spotOf(g, one, reduced);
    const far = Math.hypot(x - at.x, y - at.y);
    if (far < least) [nearest, least] = [one.id, far];
  }
  return nearest;
}

/** More would be too many stops on the way round the ring. */
const STOPS_MAX = 40;
const ACTS = { width: 148, height: 116, far: 40 };

export class Hand {
  #app: Deps;
  /** A message that was chosen by pointer has the focus next: its keys act at once. */
  #focus = -1;

  constructor(app: Deps) {
    this.#app = app;
  }

  get #chosen(): number {
    return this.#app.ui.selection.message;
  }

  get #told(): MessageView | null {
    const told = this.#app.run.snap?.answers?.message;
    return told && told.id === this.#chosen ? told : null;
  }

  questions(): Record<string, Question> {
    return this.#chosen < 0 ? {} : { message: ['message', this.#chosen] };
  }

  /** Whoever takes a message in the hand has time to look at it: the run stands. */
  choose(id: number): void {
    this.#focus = id;
    this.#app.ui.select({ message: id });
    void this.#app.playback.pause().catch(this.#app.ui.say);
    this.#app.ui.emit('inspect');
  }

  /** What is drawn now; of the lost ones those of the last second on the screen. */
  #seen(): Seen[] {
    const { frame } = this.#app.run;
    const { hidden } = this.#app.ui;
    const { player } = this.#app.playback;
    return allSeen(frame, hidden, frame.now - player.rate);
  }

  at(g: Geometry, at: Point, within: number, reduced: boolean): number {
    return messageAt(g, this.#seen(), at, within, reduced);
  }

  /** Those that the keyboard can reach: requests, whatever is held, and the chosen one. */
  things(g: Geometry, isStop: (place: number) => boolean) {
    const isReached = ({ id, kind, is }: Seen) =>
      id === this.#chosen ||
      (!this.#app.playback.player.playing && (!isBackground(kind) || is === 'held'));
    const name = (node: number) => this.#app.run.nodeName(node);
    return repeat(
      this.#seen().filter(isReached).slice(0, STOPS_MAX),
      ({ id }) => id,
      (
        { id, kind, name: what = glyphOf(kind).name, from, to, is },
        place,
      ) => svg`<g class="message" role="button"
          data-message=${id} tabindex=${isStop(place) ? 0 : -1} aria-pressed=${id === this.#chosen}
          aria-label="Message ${what}, ${name(from)} to ${name(to)}${
            is === 'flying' ? '' : `, ${is}`
          }">
          <circle class="hit" r=${Math.max(15, 18 * g.k)} />
          <circle class="focus1" r=${20 * g.k} /><circle class="focus2" r=${20 * g.k + 3} /></g>`,
    );
  }

  /** Once for each frame of the screen: what can be hit goes along with what is drawn. */
  draw(view: Element, g: Geometry, reduced: boolean): void {
    const things = view.querySelectorAll<SVGGElement>('[data-message]');
    if (!things.length) return;
    const seen = new Map(this.#seen().map((one) => [String(one.id), one]));
    for (const thing of things) {
      const one = seen.get(thing.dataset.message ?? '');
      if (!one) continue;
      const { x, y } = spotOf(g, one, reduced);
      thing.setAttribute('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
    }
  }

  rendered(view: Element): void {
    if (this.#focus < 0) return;
    const thing = view.querySelector<SVGGElement>(`[data-message="${this.#focus}"]`);
    this.#focus = -1;
    thing?.focus();
  }

  /** True when the key did something with the message that has the focus. */
  key(event: KeyboardEvent): boolean {
    const thing = (event.target as Element).closest<SVGElement>('[data-message]');
    const deed = DEEDS.find(({ key }) => key === keyOf(event).toLowerCase())?.deed;
    if (!thing || !deed || event.ctrlKey || event.metaKey || event.altKey) return false;
    event.preventDefault();
    void this.act(deed, Number(thing.dataset.message));
    return true;
  }

  async act(deed: Deed, id = this.#chosen): Promise<void> {
    const app = this.#app;
    if (id !== this.#chosen) app.ui.select({ message: id });
    // Which one it is by number is true for one moment only.
    await app.playback.pause();
    const told = this.#told;
    const names = app.run.snap?.ring.nodes.map((node) => node.name) ?? [];
    const command = told && commandOf(told, deed, names);
    if (command) await app.actions.act(command);
    else app.ui.say(told ? 'This message was lost.' : 'This message has already arrived.');
  }

  /** Where the acts stand: off its way, and towards the middle, as the discs are outside. */
  box(g: Geometry, reduced: boolean): Box | null {
    if (g.phone || !this.#told || this.#told.is === 'lost') return null;
    const one = this.#seen().find(({ id }) => id === this.#chosen);
    if (!one) return null;
    const { x, y } = spotOf(g, one, reduced);
    const { width, height, far } = ACTS;
    const [a, b] = [nodeAt(g, one.from), nodeAt(g, one.to)];
    const isFlat = Math.abs(b.x - a.x) > Math.abs(b.y - a.y);
    const beside = x > 0 ? x - far - width : x + far;
    const left = isFlat ? x - width / 2 : beside;
    const wished = isFlat ? (y > 0 ? y - far - height : y + far) : y - height / 2;
    const top = Math.max(-g.height / 2 + 8, Math.min(g.height / 2 - 8 - height, wished));
    return { left, right: left + ACTS.width, top, bottom: top + ACTS.height };
  }

  acts(g: Geometry, reduced: boolean): TemplateResult | typeof nothing {
    const told = this.#told;
    const box = this.box(g, reduced);
    if (!told || told.is === 'lost' || (!box && !g.phone)) return nothing;
    const at = box ? `left:${box.left + g.width / 2}px;top:${box.top + g.height / 2}px` : '';
    return html`<div class="hand" .style=${at} role="group" aria-label="Message actions">
      ${DEEDS.map(({ deed, name, key, sign }) => {
        const isHeld = told.is === 'held';
        // To let go what is held is to deliver it.
        if (isHeld && deed === 'deliver') return nothing;
        const words = isHeld && deed === 'hold' ? 'Release' : name;
        return html`<button type="button" @click=${() => void this.act(deed)}>${words}
          <svg viewBox="0 0 16 16" aria-hidden="true">${svg`<path d=${sign} />`}</svg>
          <kbd>${key.toUpperCase()}</kbd></button>`;
      })}</div>`;
  }
}
