/** A task's own controls: each command is a sentence, with a choice in place of each `{field}`. */

import { html, type TemplateResult } from 'lit';
import type { App } from '../../state/app';
import type { Control } from '../../state/content/format';
import { CART } from '../../state/content/scenarios';
import type { Trace } from '../../state/guide/reading';
import { commandOf, type Field, lastReply } from './task-command';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'guide'>;
/** Each option's value, and its text. */
type Options = readonly (readonly [string, string])[];

const BUTTONS = {
  put: 'Write',
  get: 'Read',
  delete: 'Delete',
  join: 'Add',
  cut: 'Partition',
  pause: 'Pause',
};
const NODE_BUTTONS_MAX = 7;
const LABELS = { key: 'Key', value: 'Value', via: 'Node', context: 'Context' };

class TaskControls {
  /** The reader's choices in the current attempt, by control and field. */
  #choices = new Map<Control, Partial<Record<Field, string>>>();
  #isolated = new Set<string>();
  #trace: Trace | undefined;

  constructor(private readonly app: Deps) {
    app.session.on('pulled', () => this.#followSolution());
  }

  template(): TemplateResult {
    const { step, trace, phase } = this.app.guide;
    if (trace !== this.#trace) this.#reset(trace);
    const rows = (step?.do?.controls ?? []).map((control) => this.#row(control));
    return html`<fieldset class="task-controls" aria-label="Controls of the task"
      ?disabled=${phase !== 'task'}>${rows}</fieldset>`;
  }

  #reset(trace: Trace | undefined): void {
    this.#trace = trace;
    this.#choices.clear();
    this.#isolated.clear();
  }

  #row(control: Control): TemplateResult {
    if (this.#isOneClick(control)) return this.#nodeButtons(control);
    const [label, act] = this.#button(control);
    const parts = control.say.split(/\{(\w+)\}/).map((part, i) => {
      if (i % 2 === 0) return part;
      return part === 'nodes' ? this.#nodeToggles() : this.#select(control, part as Field);
    });
    return html`<div role="group" aria-label=${control.say.replace(/\{\w+\}/g, '…')}>
      <p>${parts}</p>
      <button class="go" aria-disabled=${!act} @click=${act}>${label}</button></div>`;
  }

  /** Whether the task's only control ends in its only choice, a node. */
  #isOneClick(control: Control): boolean {
    const isAlone = this.app.guide.step?.do?.controls?.length === 1;
    const isSmall = this.#options(control, 'via').length <= NODE_BUTTONS_MAX;
    return isAlone && isSmall && control.action !== 'join' && /^[^{]*\{via\}$/.test(control.say);
  }

  /** Each button sends the request through its node. */
  #nodeButtons(control: Control): TemplateResult {
    const send = (via: string) => {
      this.#choices.set(control, { via });
      this.#send(control);
    };
    const buttons = this.#options(control, 'via').map(
      ([via]) => html`<button aria-label="${BUTTONS[control.action]} through ${via}"
        @click=${() => send(via)}>${via}</button>`,
    );
    return html`<div role="group" aria-label=${control.say.replace('{via}', '…')}>
      <p>${control.say.replace('{via}', '')}<span class="node-toggles" translate="no">${buttons}</span></p></div>`;
  }

  #button(control: Control): [label: string, act?: () => unknown] {
    const { run, ui, playback, actions } = this.app;
    if (control.action === 'pause') {
      if (!playback.player.playing) return ['Play', () => playback.play()];
      return ['Pause', () => ui.guard(playback.pause().then(() => ui.changed()))];
    }
    if (control.action === 'cut' && run.snap?.ring.cuts?.length) {
      return ['Heal', () => actions.act({ reconnect: {} })];
    }
    if (control.action === 'join' && run.nodeIndex(control.name ?? '') >= 0) return ['Added'];
    return [BUTTONS[control.action], () => this.#send(control)];
  }

  #options(control: Control, field: Field): Options {
    const { run, guide } = this.app;
    if (field === 'context') {
      const read = lastReply(run.snap?.ops ?? [], control, this.#chosen(control, 'key'), 'get');
      const isInTask = read && read.started_ms >= (guide.trace?.start_ms ?? 0);
      return [['', 'no context'], ...(isInTask ? [[read.id, 'the read’s context'] as const] : [])];
    }
    const texts = {
      key: control.keys ?? [guide.step?.look?.key ?? CART],
      value: control.values ?? [],
      via: control.via ?? run.snap?.ring.nodes.map(({ name }) => name) ?? [],
    };
    return texts[field].map((text) => [text, text]);
  }

  #chosen(control: Control, field: Field): string {
    const options = this.#options(control, field).map(([value]) => value);
    const own = this.#choices.get(control)?.[field];
    // A write has the latest read's context, unless the reader has chosen none since.
    if (field === 'context') return own === '' ? '' : (options.at(-1) ?? '');
    const choice = own ?? (field === 'key' ? this.app.guide.step?.look?.key : '') ?? '';
    return options.includes(choice) ? choice : (options[0] ?? '');
  }

  #select(control: Control, field: Field): TemplateResult {
    const chosen = this.#chosen(control, field);
    const choose = ({ target }: Event) => {
      const { value } = target as HTMLSelectElement;
      this.#choices.set(control, { ...this.#choices.get(control), [field]: value });
      if (field === 'key') this.app.ui.select({ tab: 'key', key: value });
      else this.app.ui.changed();
    };
    return html`<select translate=${field === 'context' ? 'yes' : 'no'} aria-label=${LABELS[field]} @change=${choose}
      >${this.#options(control, field).map(
        ([value, text]) =>
          html`<option value=${value} .selected=${value === chosen}>${text}</option>`,
      )}</select>`;
  }

  #nodeToggles(): TemplateResult {
    const toggle = (name: string) => {
      if (!this.#isolated.delete(name)) this.#isolated.add(name);
      this.app.ui.changed();
    };
    return html`<span class="node-toggles" translate="no">${this.app.run.snap?.ring.nodes.map(
      ({ name }) => html`<button aria-pressed=${this.#isolated.has(name)}
        aria-label="Side of node ${name}" @click=${() => toggle(name)}>${name}</button>`,
    )}</span>`;
  }

  #send(control: Control): void {
    const { run, ui, actions } = this.app;
    if (control.action === 'cut') {
      const from = [...this.#isolated];
      const to = (run.snap?.ring.nodes ?? []).flatMap((one) =>
        from.includes(one.name) ? [] : one.name,
      );
      if (from.length && to.length) void actions.act({ cut: { from, to } });
      else ui.say('Choose at least one node for each side of the partition.');
    } else {
      const of = (field: Field) => this.#chosen(control, field);
      const chosen = { key: of('key'), value: of('value'), via: of('via'), context: of('context') };
      if (control.action !== 'join') ui.select({ tab: 'key', key: chosen.key });
      for (const [other, choices] of this.#choices) {
        if (control.action === 'get' && other.name === control.name) delete choices.context;
      }
      void actions.act(commandOf(control, chosen, run.snap?.ops ?? []));
    }
  }

  /** While "Show me" runs, the ring shows the key of the solution's latest request. */
  #followSolution(): void {
    const { run, ui, guide } = this.app;
    const [op] = run.snap?.ops ?? [];
    const { ending, start_ms = Infinity } = guide.trace ?? {};
    if (!guide.isLesson || !ending || !op || op.started_ms < start_ms) return;
    if (guide.phase !== 'entering' && ui.selection.key && ui.selection.key !== op.key) {
      ui.select({ key: op.key });
    }
  }
}

/** Each page keeps its reader's choices. */
const byGuide = new WeakMap<Deps['guide'], TaskControls>();

export function controlsOfTask(app: Deps): TemplateResult {
  const controls = byGuide.get(app.guide) ?? new TaskControls(app);
  byGuide.set(app.guide, controls);
  return controls.template();
}
