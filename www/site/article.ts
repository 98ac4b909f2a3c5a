/** The article's script: its figures, its definitions and its folds. */

import type { Excerpt } from '../src/state/ui-state.ts';

const ELEMENT = '../dynamo-playground.js';

const root = document.documentElement;

/** An element starts its simulator when it comes into sight, and pauses when it leaves. */
function addFigure(figure: HTMLElement): void {
  const excerpt: Excerpt = { name: figure.dataset.name ?? '', stage: Number(figure.dataset.stage) };
  const element = Object.assign(document.createElement('dynamo-playground'), { excerpt });
  const followTheme = () => element.setAttribute('theme', root.dataset.theme ?? 'light');
  followTheme();
  new MutationObserver(followTheme).observe(root, { attributeFilter: ['data-theme'] });
  figure.replaceChildren(element);
}

async function addFigures(): Promise<void> {
  const figures = document.querySelectorAll<HTMLElement>('figure.live');
  try {
    await import(/* @vite-ignore */ new URL(ELEMENT, location.href).href);
    figures.forEach(addFigure);
  } catch {
    for (const figure of figures) {
      figure.textContent = 'The figure could not be loaded. Reload the page to try again.';
    }
  }
}

/** Turns a link to the glossary into a button that shows the definition below its paragraph. */
function defineInPlace(term: HTMLAnchorElement): void {
  const note = Object.assign(document.createElement('span'), {
    className: 'definition',
    role: 'note',
  });
  const name = Object.assign(document.createElement('dfn'), { textContent: term.textContent });
  note.append(name, `: ${term.dataset.definition}`);
  const toggle = (event: Event) => {
    event.preventDefault();
    if (note.isConnected) note.remove();
    else term.closest('p, li')?.append(note);
    term.ariaExpanded = String(note.isConnected);
    note.scrollIntoView({ block: 'nearest' });
  };
  Object.assign(term, { role: 'button', ariaExpanded: 'false' });
  term.addEventListener('click', toggle);
  term.addEventListener('keydown', (event) => event.key === ' ' && toggle(event));
}

function openTargetFold(): void {
  const target = document.getElementById(location.hash.slice(1));
  const fold = target?.closest('details');
  if (!fold || fold.open) return;
  fold.open = true;
  target?.scrollIntoView();
}

function openFoldsForPrint(): void {
  const closed = document.querySelectorAll<HTMLDetailsElement>('details:not([open])');
  const setOpen = (isOpen: boolean) => {
    for (const fold of closed) fold.open = isOpen;
  };
  setOpen(true);
  addEventListener('afterprint', () => setOpen(false), { once: true });
}

document.querySelectorAll<HTMLAnchorElement>('a[data-definition]').forEach(defineInPlace);
openTargetFold();
addEventListener('hashchange', openTargetFold);
addEventListener('beforeprint', openFoldsForPrint);
void addFigures();
