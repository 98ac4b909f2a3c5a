// The presenter and the students. They use the real screens of a class, around a lesson without a simulator.

import { vi } from 'vitest';
import { openClass } from '../../www/src/features/classroom/lesson-presenter';
import { follow } from '../../www/src/features/classroom/panel';
import { UiState } from '../../www/src/state/ui-state';
import { save } from '../../www/src/ui/save';
import { Device, Tab } from './hall.mjs';

// Compression runs outside the virtual clock.
vi.mock('../../www/src/state/share', () => ({
  DIGEST_VERSION: 1,
  pack: async (text) => text,
  readRun: async (link) => JSON.parse(link.slice('#run=1.'.length)),
}));
vi.mock('../../www/src/ui/save', () => ({ save: vi.fn() }));

export const CHOICES = ['Red', 'Green', 'Blue'];
const STEPS = Array.from({ length: 99 }, (_, at) => ({
  say: '',
  ask: {
    question: `Question ${at + 1}?`,
    choices: CHOICES.map((text) => ({ text })),
    right: '',
    wrong: 'Because.',
  },
}));

function newApp(guide) {
  const run = { kept: '{}', frame: { now: 0 }, subject: { kind: 'lesson', id: '1' } };
  const done = async () => {};
  const goTo = async (now) => Object.assign(run.frame, { now });
  return {
    run,
    guide,
    ui: new UiState(true),
    session: { settled: done, ask: async () => 'digest' },
    playback: { player: { follow() {} }, pause: done, goTo },
    actions: { load: done, restore: done },
  };
}

/** Returns a template's markup, with `@i` in the place of the listener at index i. */
function markupOf(part, listeners = []) {
  if (Array.isArray(part)) return part.map((one) => markupOf(one, listeners)).join('');
  if (part?.strings)
    return part.strings.map((text, i) => text + markupOf(part.values[i], listeners)).join('');
  if (typeof part === 'function') return `@${listeners.push(part) - 1}`;
  return ['string', 'number', 'boolean'].includes(typeof part) ? String(part) : '';
}

const plain = (markup) => markup.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ');

class Person {
  constructor(hall, device = new Device()) {
    Object.assign(this, { hall, device });
  }

  #screen(listeners) {
    this.hall.scheduler.current = this.tab;
    const { room, notice } = this.app.ui;
    return markupOf([room?.guide?.(), room?.votes?.(), room?.bar(), notice], listeners);
  }

  get text() {
    return plain(this.#screen());
  }

  /** The label of the answer that is marked as chosen. */
  get chosen() {
    return /aria-pressed=true.*?<span>(.*?)</s.exec(this.#screen())?.[1];
  }

  /** Returns false if the screen has no such button. */
  press(label) {
    return this.hall.do(this.tab, () => {
      const listeners = [];
      const buttons = [...this.#screen(listeners).matchAll(/@click=@(\d+)[^>]*>(.*?)<\/button/gs)];
      const button = buttons.find(([, , content]) => plain(content).includes(label));
      listeners[button?.[1]]?.({});
      return button !== undefined;
    });
  }

  reload() {
    this.tab.end();
    return this.open(this.tab.sessionStorage);
  }
}

export class Student extends Person {
  /** Without `sessionStorage`, this is a scan: the camera opens a new tab. */
  async open(sessionStorage) {
    this.tab = new Tab(this.hall, this.device, `#room=${this.hall.code}`, sessionStorage);
    this.app = newApp();
    await this.hall.do(this.tab, () => follow(this.app, null));
    return this;
  }

  get name() {
    return /You are (\w+)\./.exec(this.text)?.[1];
  }
}

export class Teacher extends Person {
  guide = {
    steps: STEPS,
    step: STEPS[0],
    get shown() {
      return this.step;
    },
    at: 0,
    screen: 0,
    phase: 'asked',
    jumpTarget: null,
    isBetweenSteps: false,
    traces: [],
    isLesson: true,
    isPresented: true,
    scenario: { title: 'Lesson' },
    present() {},
    jump() {},
    choose: () => {
      this.guide.traces[this.guide.at] = { truth: 0 };
      this.#show({ phase: 'over', trace: { truth: 0 } });
    },
  };

  /** Opens the lesson at its present step, and presses Class. */
  async open(sessionStorage) {
    this.tab = new Tab(this.hall, this.device, '', sessionStorage);
    this.app = newApp(this.guide);
    await this.hall.do(this.tab, () => openClass(this.app, null, true).catch(this.app.ui.say));
    this.hall.code ??= /\d{6}/.exec(this.text)[0];
    await this.press('Hide code');
    return this;
  }

  /** The clicker closes the vote, then reveals the answer, and then goes to the next question. */
  next() {
    const at = this.guide.at + 1;
    return this.hall.do(this.tab, () => {
      if (!this.app.ui.room?.next()) this.#show({ at, step: STEPS[at], phase: 'asked', trace: {} });
    });
  }

  #show(change) {
    Object.assign(this.guide, change);
    this.app.ui.changed();
  }

  /** Returns the rows of the downloaded file. */
  async download() {
    if (!(await this.press('Download votes'))) return [];
    const [, ...lines] = (await save.mock.lastCall[1].text()).trim().split('\r\n');
    return lines.map((line) => {
      const [, , step, , , answer, , votes] = JSON.parse(`[${line}]`);
      return { step, answer, votes };
    });
  }
}
