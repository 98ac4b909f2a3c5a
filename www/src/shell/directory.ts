/** Collects all that the course map and the gallery offer. It is loaded when they first open. */

import { html, nothing, type TemplateResult } from 'lit';
import { writeLink } from '../engine/link';
import { askForCode } from '../features/classroom/entry';
import type { Entry, Group } from '../features/course/entry';
import { type Choose, courseOf } from '../features/course/lessons';
import { type Contents, courseMap, gallery, matches } from '../features/course/pages';
import { begin } from '../features/editor/door';
import { owned } from '../features/editor/own';
import { EXPERIMENTS } from '../features/experiments/experiments';
import { enterLab } from '../features/lab/entry';
import { enterPractice } from '../features/practice/entry';
import { PUZZLES, progressText, scoreOf } from '../features/puzzles/catalogue';
import { type Example, TOPICS } from '../state/content/catalogue';
import { opening, splitTitle } from '../state/content/scenarios';
import { canLearn } from '../state/layout';
import { goToRing } from '../state/ring-address';
import { knownRings } from '../state/rings';
import { openShop, SHOP } from '../state/shop';
import { ARTICLE, GLOSSARY, hasManual, MANUAL, manualLink } from '../ui/manual';
import type { MenuPage } from './menu';
import type { Parts } from './parts';
import { VIEWS } from './views';
import { openPuzzle } from './wish';

export { default as styles } from '../features/course/course.css?inline';

const CLASS_CODE = /^\s*\d{3} ?\d{3}\s*$/;

export function directory(
  parts: Parts,
  page: MenuPage,
  query: string,
  choose: Choose,
): TemplateResult {
  const all = new Directory(parts, choose);
  const contents = all.contents();
  const found = query.trim() ? all.search(contents, query, page) : null;
  const shown = found ?? (page === 'scenarios' ? [...contents.topics, ...all.tools()] : null);
  const reading = html`<p class="reading">${manualLink(ARTICLE, 'How Dynamo works')}
    ${manualLink(MANUAL, 'Manual')} ${manualLink(GLOSSARY, 'Glossary')}</p>`;
  return html`${shown ? gallery(shown) : courseMap(contents)}
    <p class=${found?.length === 0 ? '' : 'unseen'} role="status"
      >${found?.length === 0 ? 'Nothing matches your search.' : ''}</p>
    ${!found && hasManual(parts.app.ui) ? reading : nothing}`;
}

class Directory {
  constructor(
    private readonly parts: Parts,
    private readonly choose: Choose,
  ) {}

  contents(): Contents {
    const course = courseOf(this.parts.app, this.choose);
    const topics = TOPICS.map(({ name, paper, examples }) => {
      return { name, note: paper, entries: examples.map((one) => this.#example(one)) };
    });
    const hasEntries = ({ entries }: Group) => entries.length > 0;
    return {
      course,
      beyond: [
        this.#practice(),
        this.#puzzles(),
        ...this.tools(),
        this.#more(course.lecture),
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

  #entry(name: string, about: string, work: () => unknown): Entry {
    return { name, about, open: this.choose(work) };
  }

  #example({ title, keywords, scenario }: Example): Entry {
    const { app } = this.parts;
    const entry = this.#entry(...splitTitle(title), () => begin(app, scenario));
    return { ...entry, keywords, isCurrent: app.run.source.title === title };
  }

  #freePlay(): Group {
    const { app, door, firstMinute } = this.parts;
    const { title, scenario } = opening();
    const entries = [
      this.#entry('The first minute', 'A write survives the failure of a replica', () => {
        app.ui.layout = app.ui.chosenLayout;
        return firstMinute.open();
      }),
      this.#entry(SHOP.title ?? '', 'Kill a node, and watch every cart recover', () =>
        openShop(app),
      ),
      this.#entry(title, 'Six quiet nodes, for one request at a time', () =>
        begin(app, scenario, false),
      ),
      this.#entry('Open a file…', 'Or drop it onto the page, or paste its text', door.pick),
      this.#entry('Write a scenario', 'Edit its JSON while the ring runs it', door.write),
      ...owned().map((own) => this.#entry(own.title, '', () => door.open(own))),
    ];
    return { name: 'Free play', entries };
  }

  #puzzles(): Group {
    const { app } = this.parts;
    const entries = (canLearn(app) ? PUZZLES : []).map((puzzle) => {
      const { title = '', search } = puzzle.question;
      const entry = this.#entry(title, search.puzzle?.goal ?? '', () => openPuzzle(app, puzzle.id));
      return { ...entry, isDone: scoreOf(puzzle) !== undefined };
    });
    return { name: 'Puzzles', note: progressText(), entries };
  }

  #practice(): Group {
    const { app, host } = this.parts;
    const rows = [
      ['', 'Questions', 'Endless exam questions, marked by the simulator'],
      ['problem', 'Enter a problem', 'Turn the tokens of your homework into a ring'],
      ['set', 'Make a set', 'A link for a class, and a sheet to print with its answer key'],
      ['progress', 'My progress', 'Save it as a file, or open one'],
    ] as const;
    const entries = rows.map(([page, name, about]) =>
      this.#entry(name, about, () => enterPractice(app, host, { practice: page })),
    );
    return { name: 'Practice', entries };
  }

  #tools(): Group {
    const { app, host, door } = this.parts;
    const rows = VIEWS.filter(({ isAskedFor, id }) => isAskedFor && id !== 'puzzles');
    const views = rows.map(({ id, name, title }) =>
      this.#entry(name, title, () => {
        // These views need the timeline.
        app.ui.layout = 'explore';
        app.ui.showView(id);
      }),
    );
    const about = 'Write the merge in JavaScript and test it';
    const lab = this.#entry('Lab: the shopping cart', about, () => enterLab(app, host));
    const editor = this.#entry('Editor', 'Edit the JSON of this scenario', door.write);
    return { name: 'Lab and tools', entries: [lab, ...views, editor] };
  }

  #experiments(): Group {
    const { experiments } = this.parts;
    const entries = EXPERIMENTS.map(({ name, title, about }) => {
      return { name: title, about, open: () => void experiments.open(name) };
    });
    return { name: 'Experiments', entries };
  }

  #more(lecture: Entry): Group {
    const { ui } = this.parts.app;
    const about = 'Students follow along and vote by phone';
    const classes = [this.#entry('Open a class', about, () => ui.emit('class')), this.#joinClass()];
    return { name: 'Teach', entries: [lecture, ...(ui.isWhole ? classes : [])] };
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
