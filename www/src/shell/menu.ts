/**
 * The menu of scenarios: all of them in groups, each with the sentence of what to watch for, and
 * a search. What it offers is loaded when it first opens.
 */

import { html, nothing, type TemplateResult } from 'lit';
import { writeLink } from '../engine/link';
import { askForCode } from '../features/classroom/entry';
import { begin, type Door } from '../features/editor/door';
import { EXPERIMENTS, type ExperimentName } from '../features/experiments/experiments';
import { fitting, lessonsPart } from '../features/lessons/way';
import type { App } from '../state/app';
import type { Group } from '../state/content/catalogue';
import type { Lesson } from '../state/content/lessons';
import type { Offer } from '../state/content/scenarios';
import { canLearn, isLearn } from '../state/layout';
import { knownRings } from '../state/rings';
import { notLoaded } from '../state/text';
import { ARTICLE, GLOSSARY, hasManual, MANUAL, manualLink } from '../ui/manual';
import { sign } from '../ui/sign';
import { VIEWS } from './views';

type Catalogue = typeof import('../state/content/catalogue');

/** Where else the menu leads. */
interface Ways {
  experiment(name: ExperimentName): void;
  own: Door;
  firstMinute(): void;
}

export class ScenarioMenu {
  #app: App;
  #changed: () => void;
  #ways: Ways;
  #catalogue: Catalogue | null = null;
  #trouble = '';
  #search = '';
  isOpen = false;

  /** `changed` is told when the menu opened, closed, or has something else to show. */
  constructor(app: App, changed: () => void, ways: Ways) {
    this.#app = app;
    this.#changed = changed;
    this.#ways = ways;
    app.ui.on('lessons', this.toggle);
    app.ui.on('pasted', () => this.isOpen && this.close());
  }

  toggle = (): void => {
    if (this.isOpen) this.close();
    else void this.#open();
  };

  close = (): void => {
    this.isOpen = false;
    this.#changed();
  };

  async #open(): Promise<void> {
    this.isOpen = true;
    this.#search = '';
    this.#trouble = '';
    this.#changed();
    if (this.#catalogue) return;
    try {
      this.#catalogue = await import('../state/content/catalogue');
    } catch {
      this.#trouble = notLoaded('The scenarios');
    }
    this.#changed();
  }

  /** What is open now, by its short name where the menu has it. */
  name(): string {
    const title = this.#app.run.source.title ?? '';
    return this.#catalogue?.called(title) ?? title;
  }

  button(): TemplateResult {
    return html`<button class="scenario" aria-haspopup="dialog" aria-expanded=${this.isOpen}
      title="All scenarios" @click=${this.toggle}><span class="unseen">Scenario: </span
      ><b>${this.name() || 'a scenario'}</b><i class="caret"></i></button>`;
  }

  template(): TemplateResult | typeof nothing {
    if (!this.isOpen) return nothing;
    return html`<section class="allkeys menu" role="dialog" aria-labelledby="menu-title"
        tabindex="-1" @keydown=${this.#keys}>
      <div class="menuhead"><h2 id="menu-title">Scenarios</h2>
        <input type="search" aria-label="Search scenarios" placeholder="Search"
          autocomplete="off" .value=${this.#search} @input=${this.#look} />
        <button class="btn" @click=${this.close}>Close</button></div>
      <div class="menulist">${this.#reading()} ${this.#list()}</div></section>`;
  }

  #reading(): TemplateResult | typeof nothing {
    if (this.#search || !hasManual(this.#app.ui)) return nothing;
    return html`<p class="reading">${manualLink(ARTICLE, 'How Dynamo works')}
      ${manualLink(MANUAL, 'Manual')} ${manualLink(GLOSSARY, 'Glossary')}</p>`;
  }

  #list(): TemplateResult {
    const all = this.#catalogue;
    if (this.#trouble) return html`<p class="why" role="alert">${sign('bad')}${this.#trouble}</p>`;
    if (!all) return html`<p class="note" role="status">Loading…</p>`;
    const found = (groups: readonly Group[]) =>
      groups.flatMap((group) => all.found(group, this.#search) ?? []);
    const [begin, behaviours, traces] = [[all.OPENING], all.BEHAVIOURS, all.TRACES].map(found);
    const others = found([all.OTHERS]);
    const lessons = fitting(all.LESSONS, this.#search);
    const tasks = [...this.#puzzles(), ...this.#lab()];
    const many =
      [begin, behaviours, traces, others, lessons, tasks].flat().length + this.#fitting().length;
    const own = html`${this.#part('Start here', begin ?? [])}
      ${this.#ways.own.rows(this.#search, this.close)}`;
    const course = [lessonsPart(this.#app, lessons, this.#learn), tasks];
    return html`${isLearn(this.#app) ? [this.#firstMinute(), course, own] : [own, course]}
      ${this.#part('Mechanisms from the paper', behaviours ?? [])}
      ${this.#part('Well-known failures', traces ?? [])} ${this.#part('More scenarios', others)}
      ${this.#experiments()} ${this.#app.ui.isWhole ? this.#together() : nothing}
      <p class=${many ? 'unseen' : 'note'} role="status">${
        this.#search && !many ? 'Nothing matches your search.' : ''
      }</p>`;
  }

  #firstMinute(): TemplateResult | typeof nothing {
    if (this.#search) return nothing;
    const open = () => {
      this.#ways.firstMinute();
      this.close();
    };
    return html`<button class="offer" @click=${open}><b>The first minute</b>
      <span>A write survives the failure of a replica.</span></button>`;
  }

  #puzzles(): TemplateResult[] {
    const { name = '', title = '' } = VIEWS.find(({ id }) => id === 'puzzles') ?? {};
    if (!canLearn(this.#app) || !this.#fits(`${name} ${title}`)) return [];
    const open = () => {
      this.#app.ui.showView('puzzles');
      this.close();
    };
    return [
      html`<button class="offer" @click=${open}><b>${name}</b><span>${title}</span></button>`,
    ];
  }

  #lab(): TemplateResult[] {
    const [name, about] = ['Lab: the shopping cart', 'Write the merge in JavaScript and test it'];
    if (!this.#fits(`${name} ${about}`)) return [];
    const open = () => {
      this.close();
      this.#app.ui.emit('lab');
    };
    return [
      html`<button class="offer" @click=${open}><b>${name}</b><span>${about}</span></button>`,
    ];
  }

  #fits(text: string): boolean {
    const words = this.#search.toLowerCase().split(/\s+/);
    return words.every((word) => text.toLowerCase().includes(word));
  }

  #part(title: string, groups: readonly Group[]): TemplateResult | typeof nothing {
    if (!groups.length) return nothing;
    return html`<h3>${title}</h3>${groups.map((group) => this.#group(group))}`;
  }

  #group({ number, what, paper, offers }: Group): TemplateResult {
    const head = html`<h4>${number ? html`<b>${number}</b>` : nothing}<span>${what}</span>${
      paper ? html`<i>${paper}</i>` : nothing
    }</h4>`;
    return html`<section class="offers">${what ? head : nothing}
      <ul>${offers.map((offer) => html`<li>${this.#offer(offer)}</li>`)}</ul></section>`;
  }

  #offer(offer: Offer): TemplateResult {
    const isHere = this.#app.run.source.title === offer.title;
    return html`<button class="offer" aria-current=${isHere ? 'true' : nothing}
      @click=${() => this.#choose(offer)}><b>${offer.name}</b>${
        offer.name === offer.title ? nothing : html`<span>${offer.title}</span>`
      }</button>`;
  }

  /** Views that are asked for, of this very run, and experiments that are played aside. */
  #fitting() {
    const views = VIEWS.filter((row) => row.isAskedFor && row.id !== 'puzzles').map(
      ({ id, name, title }) => ({
        ...{ title: name, about: title },
        open: () => {
          // These views need the timeline.
          this.#app.ui.layout = 'explore';
          this.#app.ui.showView(id);
          this.close();
        },
      }),
    );
    const played = EXPERIMENTS.map(({ name, title, about }) => ({
      ...{ title, about },
      open: () => this.#ways.experiment(name),
    }));
    return [...views, ...played].filter(({ title, about }) => this.#fits(`${title} ${about}`));
  }

  #experiments(): TemplateResult | typeof nothing {
    const fitting = this.#fitting();
    if (!fitting.length) return nothing;
    return html`<h3>Experiments</h3><section class="offers"><ul>${fitting.map(
      ({ title, about, open }) => html`<li><button class="offer" @click=${open}
        ><b>${title}</b><span>${about}</span></button></li>`,
    )}</ul></section>`;
  }

  /** Real rings and classes. A search for six digits is taken as a class code. */
  #together(): TemplateResult | typeof nothing {
    if (!this.#search) return this.#rings();
    return /^\s*\d{3} ?\d{3}\s*$/.test(this.#search) ? this.#joinClass() : nothing;
  }

  #joinClass(): TemplateResult {
    return html`<button class="offer" @click=${askForCode(this.#app, this.#search)}
      ><b>Join a class</b><span>Enter the code from the presenter screen.</span></button>`;
  }

  #rings(): TemplateResult {
    const known = knownRings().map((link) => {
      const enter = () => location.assign(writeLink(link));
      return html`<li><button class="offer" @click=${enter}><b>Ring ${link.ring}</b></button></li>`;
    });
    const rings = html`<h3>Rings that you have joined</h3>
      <section class="offers"><ul>${known}</ul></section>`;
    const teach = () => {
      this.close();
      this.#app.ui.emit('class');
    };
    return html`${known.length ? rings : nothing}
      <h3>With a class</h3><section class="offers"><ul><li><button class="offer" @click=${teach}
        ><b>Open a class</b><span>Students follow along and vote by phone.</span></button>
      </li><li>${this.#joinClass()}</li></ul></section>`;
  }

  #learn = ({ scenario }: Lesson): void => {
    this.#app.guide.open(scenario).catch(this.#app.ui.say);
    this.close();
  };

  #choose(offer: Offer): void {
    const work = begin(this.#app, offer.scenario, offer.id !== 'opening');
    work.catch(this.#app.ui.say);
    this.close();
  }

  #look = (event: Event): void => {
    this.#search = (event.target as HTMLInputElement).value;
    this.#changed();
  };

  /** Up and down go through the search and what it found. */
  #keys = (event: KeyboardEvent): void => {
    const move = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (event.key === 'Escape') this.close();
    else if (move) {
      const panel = event.currentTarget as HTMLElement;
      const stops = [...panel.querySelectorAll<HTMLElement>('input, .offer')];
      const root = panel.getRootNode() as ShadowRoot;
      stops[stops.indexOf(root.activeElement as HTMLElement) + move]?.focus();
    } else return;
    event.preventDefault();
  };
}
