/** Completion and hover help for the editor, from the scenario format's schema. */

import {
  acceptCompletion,
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  closeCompletion,
  completionKeymap,
  completionStatus,
  snippet,
  startCompletion,
} from '@codemirror/autocomplete';
import { type Extension, Prec } from '@codemirror/state';
import {
  activateHover,
  type EditorView,
  hoverTooltip,
  keymap,
  type Tooltip,
  tooltips,
} from '@codemirror/view';
import { getLocation } from 'jsonc-parser';
import { html, render } from 'lit';
import { endOf, normalised } from './jsonc';
import { allowedIn, descriptionOf, type Field, fieldAt } from './schema';
import { type Context, suggest } from './suggestions';

export const help = (context: () => Context): Extension => [
  autocompletion({
    override: [(at) => complete(at, context())],
    icons: false,
    defaultKeymap: false,
  }),
  hoverTooltip(hover, { hideOnChange: true }),
  // The panel around the editor would clip a tooltip that reaches out of it.
  tooltips({ position: 'absolute', tooltipSpace: (view) => view.dom.getBoundingClientRect() }),
  Prec.highest(
    keymap.of([
      ...completionKeymap.filter(({ key }) => key !== 'Escape'),
      { key: 'Escape', run: closeList },
      { key: 'Tab', run: acceptCompletion },
      { key: 'F1', run: explainCursor },
    ]),
  ),
];

/** Escape is used up only if a list is visible; otherwise it leaves the editor. */
function closeList(view: EditorView): boolean {
  const isVisible = completionStatus(view.state) === 'active';
  return closeCompletion(view) && isVisible;
}

function complete(at: CompletionContext, context: Context): CompletionResult | null {
  const text = at.state.doc.toString();
  const found = suggest(text, at.pos, context);
  if (!found || (found.from === found.to && !at.explicit)) return null;
  const { from, to } = found;
  const options = found.options.map(({ label, field, snippet: template }): Completion => {
    const apply: Completion['apply'] = (view, completion) => {
      snippet(template)(view, completion, from, to);
      // Offer the values of the placeholder that now has the cursor.
      if (view.state.selection.main.empty && template.includes('#{')) startCompletion(view);
    };
    return { label, apply, ...(field.length > 0 && { info: () => explanation(label, field) }) };
  });
  // The filter matches what was typed after the opening quote.
  return { from: text[from] === '"' && from < to ? from + 1 : from, options };
}

function hover(view: EditorView, offset: number): Tooltip | null {
  const { path, previousNode: node } = getLocation(normalised(view.state.doc.toString()), offset);
  if (!node || offset > endOf(node)) return null;
  const named = path.slice(0, path.findLastIndex((step) => typeof step === 'string') + 1);
  const field = fieldAt(named);
  if (named.length === 0 || field.length === 0) return null;
  const dom = explanation(String(named.at(-1)), field);
  return { pos: node.offset, end: endOf(node), create: () => ({ dom }) };
}

function explainCursor(view: EditorView): boolean {
  const { head } = view.state.selection.main;
  activateHover(view, head, 1, { until: ({ selection }) => selection !== undefined });
  return true;
}

function explanation(name: string, field: Field): HTMLElement {
  const parts = descriptionOf(field).split('`');
  const element = document.createElement('div');
  element.className = 'field-help';
  element.role = 'status';
  render(
    html`<p><code>${name}</code> <span>${allowedIn(field)}</span></p>
      <p>${parts.map((part, i) => (i % 2 ? html`<code>${part}</code>` : part))}</p>`,
    element,
  );
  return element;
}
