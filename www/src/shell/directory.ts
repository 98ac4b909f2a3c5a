/** Collects all that the course map and the gallery offer. It is loaded when they first open. */

import { html, nothing, type TemplateResult } from 'lit';
import { writeLink } from '../engine/link';
import { earlierVotes } from '../features/classroom/earlier-votes';
import { askForCode } from '../features/classroom/entry';
import type { Entry, Group } from '../features/course/entry';
import { courseOf } from '../features/course/lessons';
import { type Contents, courseMap, gallery, matches } from '../features/course/pages';
import { findPassages, passageList } from '../features/course/passages';
import { revision } from '../features/course/revision';
import { teachingOf } from '../features/course/teaching';
import { owned } from '../features/editor/own';
import { EXPERIMENTS } from '../features/experiments/experiments';
import { PUZZLES, progressText, scoreOf } from '../features/puzzles/catalogue';
import { type Example, TOPICS } from '../state/content/catalogue';
import { opening, splitTitle } from '../state/content/scenarios';
import { isSameSubject } from '../state/content/subject';
import { canLearn } from '../state/layout';
import type { Destination } from '../state/place';
import { goToRing } from '../state/ring-address';
import { knownRings } from '../state/rings';
import { SHOP } from '../state/shop/scenario';
import type { UiState } from '../state/ui-state';
import { GLOSSARY, hasManual, MANUAL, manualLink } from '../ui/manual';
import { sourceLink } from '../ui/repository';
import type { MenuPage } from './menu';
import type { Parts } from './parts';
import { VIEWS } from './views';

export { default as styles } from '../features/course/course.css?inline';

const CLASS_CODE = /^\s*\d{3} ?\d{3}\s*$/;

export function directory(parts: Parts, page: MenuPage, query: string): TemplateResult {
  const { ui } = parts.app;
  const all = new Directory(parts);
  const contents = all.contents();
  if (query.trim()) return results(ui, all.search(contents, query, page), query, page);
  if (page === 'revise') return revision(ui);
  const shown =
    page === 'scenarios'
      ? gallery([...contents.topics, ...all.tools()])
      : courseMap(ui, contents, parts.menu.fold);
  const progress = ui.link({ page: { kind: 'practice', name: 'progress' } });
  const reading = html`${manualLink(MANUAL, 'Manual')} ${manualLink(GLOSSARY, 'Glossary')}`;
  return html`${shown} <p class="reading"><button class="link" @click=${progress}>My progress</button>
    ${hasManual(ui) ? reading : nothing} ${sourceLink(ui)}</p>`;
}

/** The gallery puts its own entries first, and the other pages put the passages first. */
function results(ui: UiState, entries: Group[], query: string, page: MenuPage): TemplateResult {
  const { hits, note } = CLASS_CODE.test(query) ? { hits: [], note: '' } : findPassages(ui, query);
  const lists = [
    hits.length > 0 ? passageList(ui, hits) : nothing,
    entries.length > 0 ? gallery(entries) : nothing,
  ];
  const status = note || (hits.length + entries.length === 0 ? 'Nothing matches your search.' : '');
  return html`<div class="found">${page === 'scenarios' ? lists.reverse() : lists}</div>
    <p data-announce>${status}</p>`;
}

class Directory {
  constructor(private readonly parts: Parts) {}

  contents(): Contents {
    const course = courseOf(this.parts.app);
    const topics = TOPICS.map(({ name, paper, examples }) => {
      return { name, note: paper, entries: examples.map((one) => this.#example(one)) };
    });
    const hasEntries = ({ entries }: Group) => entries.length > 0;
    return {
      course,
      teaching: teachingOf(this.parts.app.ui),
      beyond: [
        this.#figures(),
        this.#practice(),
        this.#puzzles(),
        ...this.tools(),
        this.#classes(),
      ].filter(hasEntries),
      topics: [this.#freePlay(), ...topics, this.#rings()].filter(hasEntries),
    };
  }

  /** They work on the open run, so the gallery lists them too. */
  tools(): Group[] {
    return [this.#tools(), this.#experiments()];
  }

  /** Six digits are taken as the code of a class. */
  search(contents: Contents, query: string, page: MenuPage): Group[] {
    const isCode = CLASS_CODE.test(query) && this.parts.app.ui.isWhole;
    if (isCode) return [{ name: 'Class', entries: [this.#joinClass(query)] }];
    return matches(contents, query, page === 'scenarios');
  }

  #entry(name: string, about: string, to: Destination): Entry {
    return { name, about, open: this.parts.app.ui.link(to) };
  }

  /** An entry that returns to the stage, and then acts there. */
  #action(name: string, about: string, act: () => unknown): Entry {
    const { ui } = this.parts.app;
    return { name, about, open: () => ui.guard(ui.go({}).then(act)) };
  }

  #example({ id, title, keywords }: Example): Entry {
    const subject = { kind: 'scenario', id } as const;
    const isCurrent = isSameSubject(this.parts.app.run.subject, subject);
    // An embedded element keeps the layout that its page has chosen.
    const layout = this.parts.app.ui.isWhole ? 'explore' : undefined;
    const to: Destination = { subject, isFresh: isCurrent, layout };
    return { ...this.#entry(...splitTitle(title), to), keywords, isCurrent };
  }

  #freePlay(): Group {
    const { app, door } = this.parts;
    const entries = [
      this.#entry('The first minute', 'A write survives the failure of a replica', {
        subject: { kind: 'first-minute' },
      }),
      this.#entry('The whiteboard', 'Two clients, your own keys, and any fault', {
        subject: { kind: 'whiteboard' },
      }),
      this.#entry(SHOP.title ?? '', 'Kill a node, and watch every cart recover', {
        subject: { kind: 'shop' },
      }),
      this.#entry(opening().title, 'Six quiet nodes, for one request at a time', {
        subject: { kind: 'six-nodes' },
        isFresh: app.ui.place.subject.kind === 'six-nodes',
      }),
      this.#action('Open a file…', 'Or drop it onto the page, or paste its text', door.pick),
      this.#entry('Write a scenario', 'Edit its JSON while the ring runs it', { draft: '' }),
      ...owned().map((own) => {
        return { name: own.title, about: '', open: () => app.ui.guard(door.open(own)) };
      }),
    ];
    return { name: 'Free play', entries };
  }

  #puzzles(): Group {
    const { app } = this.parts;
    const entries = (canLearn(app) ? PUZZLES : []).map((puzzle) => {
      const { title = '', search } = puzzle.question;
      const entry = this.#entry(title, search.puzzle?.goal ?? '', {
        subject: { kind: 'puzzle', id: puzzle.id },
      });
      return { ...entry, isDone: scoreOf(puzzle) !== undefined };
    });
    return { name: 'Puzzles', note: progressText(), entries };
  }

  #figures(): Group {
    const entries = VIEWS.filter(({ isFigure }) => isFigure).map(({ id, name, title }) => ({
      ...this.#entry(name, title, { subject: { kind: 'figure', id } }),
      keywords: id,
    }));
    return { name: 'Figures', entries };
  }

  #practice(): Group {
    const rows = [
      ['', 'Questions', 'Endless exam questions, marked by the simulator'],
      ['problem', 'Enter a problem', 'Turn the tokens of your homework into a ring'],
    ] as const;
    const entries = rows.map(([page, name, about]) =>
      this.#entry(name, about, { page: { kind: 'practice', name: page } }),
    );
    return { name: 'Practice', entries };
  }

  #tools(): Group {
    const rows = VIEWS.filter(({ isAskedFor, id }) => isAskedFor && id !== 'puzzles');
    // These views need the timeline.
    const views = rows.map(({ id, name, title }) =>
      this.#entry(name, title, { layout: 'explore', view: id, isPresented: false }),
    );
    const about = 'Write the merge in JavaScript and test it';
    const lab = this.#entry('Lab: the shopping cart', about, {
      page: { kind: 'lab', name: 'cart' },
    });
    const editor = this.#entry('Editor', 'Edit the JSON of this scenario', { draft: '' });
    return { name: 'Lab and tools', entries: [lab, ...views, editor] };
  }

  #experiments(): Group {
    const { experiments } = this.parts;
    const entries = EXPERIMENTS.map(({ name, title, about }) =>
      this.#action(title, about, () => experiments.open(name)),
    );
    return { name: 'Experiments', entries };
  }

  #classes(): Group {
    const { ui } = this.parts.app;
    const classes = [this.#joinClass()];
    if (earlierVotes().length > 0) {
      const download = async () => {
        const { downloadVotes } = await import('../features/classroom/votes-csv');
        downloadVotes(
          'earlier',
          earlierVotes().flatMap(({ polls }) => polls),
        );
      };
      const open = () => ui.guard(download());
      classes.push({
        name: 'Download earlier votes',
        about: 'The counts of classes that were not ended',
        open,
      });
    }
    return { name: 'Classes', entries: ui.isWhole ? classes : [] };
  }

  #joinClass(code = ''): Entry {
    const about = 'Enter the code from the presenter screen';
    return { name: 'Join a class', about, open: askForCode(this.parts.app, code) };
  }

  #rings(): Group {
    const entries = (this.parts.app.ui.isWhole ? knownRings() : []).map((link) => {
      return { name: `Ring ${link.ring}`, about: '', open: () => goToRing(writeLink(link)) };
    });
    return { name: 'Rings that you have joined', entries };
  }
}
