/** What stands beside and between the lines of a scenario's text: colours, time, mistakes. */

import { type Range, StateEffect, StateField, type Text } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  GutterMarker,
  gutter,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view';
import { html, nothing, render } from 'lit';
import type { Expectation, ScenarioError } from '../../engine/types';
import { inlineGlyph } from '../../ui/glyph-svg';
import { GLYPHS } from '../../ui/glyphs';
import { sign } from '../../ui/sign';

interface Entry {
  entry: { at_ms: number; [act: string]: unknown };
  place: [number, number] | undefined;
}

export interface Shown {
  mistake: ScenarioError | null;
  /** The requests, nodes and terms that a valid lesson names, but that do not exist. */
  unknown: readonly ScenarioError[];
  /** The predictions of a valid lesson that do not have exactly one true choice. */
  undecided: readonly ScenarioError[];
  entries: readonly Entry[];
  now: number;
  /** The results of the `expect` entries that have run, in the order of time. */
  expects: readonly Expectation[];
}

export const tell = StateEffect.define<Partial<Shown>>();

/** What was told last, its places moved along by what was typed since. */
export const shown = StateField.define<Shown>({
  create: () => ({ mistake: null, unknown: [], undecided: [], entries: [], now: 0, expects: [] }),
  update(value, { effects, changes, docChanged }) {
    let next = value;
    if (docChanged) {
      const moved = ([from, to]: [number, number]): [number, number] => [
        changes.mapPos(from),
        changes.mapPos(to),
      ];
      const { mistake } = next;
      const entries = next.entries.map((one) => ({ ...one, place: one.place && moved(one.place) }));
      const unknown = next.unknown.map((one) => ({ ...one, place: moved(one.place) }));
      const undecided = next.undecided.map((one) => ({ ...one, place: moved(one.place) }));
      next = {
        ...next,
        undecided,
        entries,
        unknown,
        mistake: mistake && { ...mistake, place: moved(mistake.place) },
      };
    }
    for (const effect of effects) if (effect.is(tell)) next = { ...next, ...effect.value };
    return next;
  },
});

/** An invalid text has one error. Only a valid one is checked for unknown names and predictions. */
export const errorsOf = ({ mistake, unknown, undecided }: Shown): readonly ScenarioError[] =>
  mistake ? [mistake] : [...unknown, ...undecided];

/** Returns each failed `expect` with its place in the text. */
export function failures({ entries, expects }: Shown): { place: [number, number]; why: string }[] {
  const inOrder = entries.filter(({ entry }) => entry.expect);
  inOrder.sort((a, b) => a.entry.at_ms - b.entry.at_ms);
  return inOrder.flatMap(({ place }, i) => {
    const result = expects[i];
    return place && result && !result.ok ? [{ place, why: result.why }] : [];
  });
}

// ── colours: names and signs are paler than what they hold ─────────────────────────────────────

const matcher = new MatchDecorator({
  regexp: /"(?:[^"\\]|\\.)*"(\s*:)?|\/\/.*|[{}[\],:]/g,
  decoration: ([text, colon]) => {
    const look = colon ? 'name' : text.startsWith('/') ? 'aside' : text.length > 1 ? '' : 'point';
    return look ? Decoration.mark({ class: look }) : null;
  },
});

export const coloured = ViewPlugin.fromClass(
  class {
    decorations: DecorationSet;
    constructor(view: EditorView) {
      this.decorations = matcher.createDeco(view);
    }
    update(update: ViewUpdate) {
      this.decorations = matcher.updateDeco(update, this.decorations);
    }
  },
  { decorations: (plugin) => plugin.decorations },
);

// ── the margin is the time ─────────────────────────────────────────────────────────────────────

const [PUT, , , GET] = GLYPHS;

class Beside extends GutterMarker {
  #what: string;

  constructor(what: string) {
    super();
    this.#what = what;
  }

  override eq(other: Beside): boolean {
    return other.#what === this.#what;
  }

  override toDOM(): Node {
    const [act, ...looks] = this.#what.split(' ');
    const beside = document.createElement('span');
    beside.className = `beside ${looks.join(' ')}`;
    const glyph = act === 'put' || act === 'delete' ? PUT : act === 'get' ? GET : null;
    const isBad = act === 'crash' || act === 'mistake';
    render(glyph ? inlineGlyph(glyph) : isBad ? sign('bad') : nothing, beside);
    return beside;
  }
}

/** Lines that were played have a bar, and their sign at the first; the newest ends in *now*. */
function beside(view: EditorView, from: number, to: number): string {
  const { entries, now } = view.state.field(shown);
  const isAt = (place: number) => place >= from && place <= to;
  if (errorsOf(view.state.field(shown)).some(({ place }) => isAt(place[0]))) return 'mistake';
  if (failures(view.state.field(shown)).some(({ place }) => isAt(place[0]))) return 'mistake done';
  const past = entries.filter(({ entry }) => entry.at_ms <= now);
  const here = past.find(({ place }) => place && place[0] <= to && place[1] >= from);
  if (!here?.place) return '';
  const newest = Math.max(...past.map(({ entry }) => entry.at_ms));
  const isNow = here.entry.at_ms === newest && isAt(here.place[1]);
  const act = Object.keys(here.entry).find((name) => name !== 'at_ms');
  return `${isAt(here.place[0]) ? act : '-'} done${isNow ? ' now' : ''}`;
}

export const margin = gutter({
  class: 'margin',
  lineMarker(view, { from, to }) {
    const what = beside(view, from, to);
    return what ? new Beside(what) : null;
  },
  lineMarkerChange: ({ startState, state }) => startState.field(shown) !== state.field(shown),
});

// ── a mistake, below its line ──────────────────────────────────────────────────────────────────

class Below extends WidgetType {
  #mistake: ScenarioError;
  #repair: () => void;

  constructor(mistake: ScenarioError, repair: () => void) {
    super();
    this.#mistake = mistake;
    this.#repair = repair;
  }

  override eq(other: Below): boolean {
    const said = ({ path, found, allowed }: ScenarioError) => [path, found, allowed].join('\n');
    return said(other.#mistake) === said(this.#mistake);
  }

  override toDOM(): HTMLElement {
    const { path, found, allowed } = this.#mistake;
    const repair = this.#mistake.nearest;
    const below = document.createElement('div');
    below.className = 'below';
    const offer = html`<button class="btn" @click=${this.#repair}
      >Change to ${repair}<kbd>Ctrl .</kbd></button>`;
    render(
      html`<p role="alert"><b>${path || 'the input'}</b> found ${found}, allowed ${allowed}</p>
        ${repair ? offer : nothing}`,
      below,
    );
    return below;
  }

  override ignoreEvent(): boolean {
    return true;
  }
}

class Failure extends WidgetType {
  constructor(private readonly why: string) {
    super();
  }

  override eq(other: Failure): boolean {
    return other.why === this.why;
  }

  override toDOM(): HTMLElement {
    const below = document.createElement('div');
    below.className = 'below';
    render(html`<p role="alert"><b>expect</b> failed: ${this.why}</p>`, below);
    return below;
  }
}

/**
 * Places a note below a line by attaching it to the next line. Attached to the line itself, it
 * makes CodeMirror 6.44 drop the line break when the user types at the end of the line.
 */
function noteBelow(doc: Text, offset: number, widget: WidgetType): Range<Decoration> {
  const { to } = doc.lineAt(offset);
  const [at, side] = to < doc.length ? [to + 1, -1] : [to, 1];
  return Decoration.widget({ widget, block: true, side }).range(at);
}

export const mistakes = (repair: () => void) => [
  shown,
  EditorView.decorations.compute([shown], (state) => {
    const marks = failures(state.field(shown)).flatMap(({ place: [from, to], why }) => {
      const line = Decoration.line({ class: 'at' });
      return [line.range(state.doc.lineAt(from).from), noteBelow(state.doc, to, new Failure(why))];
    });
    return Decoration.set(marks, true);
  }),
  EditorView.decorations.compute([shown], (state) => {
    const all = errorsOf(state.field(shown)).flatMap((mistake) => {
      const [from, end] = mistake.place.map((at) => Math.min(at, state.doc.length));
      const line = state.doc.lineAt(from ?? 0);
      // Of what goes over many lines the first is enough.
      const to = Math.min(end ?? 0, line.to);
      const marks: Range<Decoration>[] = [Decoration.line({ class: 'at' }).range(line.from)];
      if (from !== undefined && to > from)
        marks.push(Decoration.mark({ class: 'wrong' }).range(from, to));
      marks.push(noteBelow(state.doc, line.to, new Below(mistake, repair)));
      return marks;
    });
    return Decoration.set(all, true);
  }),
];
