/** A JavaScript editor that shows an error under its line. */

import { defaultKeymap, history, historyKeymap, isolateHistory } from '@codemirror/commands';
import { javascriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput, syntaxHighlighting } from '@codemirror/language';
import { StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  type DecorationSet,
  EditorView,
  keymap,
  lineNumbers,
  WidgetType,
} from '@codemirror/view';
import { classHighlighter } from '@lezer/highlight';

export interface LineError {
  message: string;
  line?: number;
}

class ErrorWidget extends WidgetType {
  constructor(private readonly message: string) {
    super();
  }

  override toDOM(): HTMLElement {
    const element = document.createElement('p');
    element.className = 'lab-line-error';
    element.textContent = this.message;
    return element;
  }
}

const setMarks = StateEffect.define<DecorationSet>();

const marks = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (old, { effects, changes }) =>
    effects.find((effect) => effect.is(setMarks))?.value ?? old.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

export class CodeEditor {
  #view: EditorView;

  constructor(root: ShadowRoot, source: string, onChange: () => void) {
    this.#view = new EditorView({
      root,
      doc: source,
      extensions: [
        javascriptLanguage,
        syntaxHighlighting(classHighlighter),
        indentOnInput(),
        bracketMatching(),
        lineNumbers(),
        history(),
        marks,
        // Ctrl+Enter is the lab's. Tab is not bound, so it moves the focus on.
        keymap.of([...defaultKeymap.filter(({ key }) => key !== 'Mod-Enter'), ...historyKeymap]),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': 'Your code', tabindex: '0' }),
        EditorView.updateListener.of(({ docChanged }) => docChanged && onChange()),
      ],
    });
  }

  get dom(): HTMLElement {
    return this.#view.dom;
  }

  get source(): string {
    return this.#view.state.doc.toString();
  }

  /** Replaces all the code, as one step that can be undone. */
  replace(source: string): void {
    this.#view.dispatch({
      changes: { from: 0, to: this.#view.state.doc.length, insert: source },
      effects: setMarks.of(Decoration.none),
      annotations: isolateHistory.of('full'),
    });
  }

  showError(error: LineError | undefined): void {
    if (!error?.line) {
      this.#view.dispatch({ effects: setMarks.of(Decoration.none) });
      return;
    }
    const { from, to } = this.#line(error.line);
    const widget = new ErrorWidget(error.message);
    const set = Decoration.set([
      Decoration.line({ class: 'lab-bad-line' }).range(from),
      Decoration.widget({ widget, block: true, side: 1 }).range(to),
    ]);
    this.#view.dispatch({ effects: setMarks.of(set) });
  }

  goTo(line: number): void {
    const anchor = this.#line(line).to;
    const effects = EditorView.scrollIntoView(anchor, { y: 'center' });
    this.#view.dispatch({ selection: { anchor }, effects });
    this.#view.focus();
  }

  destroy(): void {
    this.#view.destroy();
  }

  #line(number: number): { from: number; to: number } {
    const { doc } = this.#view.state;
    return doc.line(Math.min(number, doc.lines));
  }
}
