/** The controls below the ring during an attempt: the allowed faults, and the way forward. */

import { html, nothing, type TemplateResult } from 'lit';
import { isBackground } from '../../engine/frame';
import type { App } from '../../state/app';
import { count } from '../../state/text';
import { stateWord } from '../../ui/names';
import { tintOf } from '../../ui/tint';
import type { NodeAction } from '../../ui/view';
import type { Attempt } from './attempt';
import { type FaultKind, isSolution, refusal, requestName } from './question';

type Deps = Pick<App, 'run' | 'ui'>;

interface NodeButton {
  label: string;
  act(): unknown;
  isOff?: boolean;
  isPressed?: boolean;
}

export class Controls {
  /** The nodes chosen for one side of a network partition. */
  #side = new Set<string>();

  constructor(
    private readonly app: Deps,
    private readonly attempt: Attempt,
  ) {}

  /** What a click on a node of the ring offers. */
  nodeActions = (node: string): NodeAction[] => {
    const { attempt } = this;
    if (attempt.isOver || isSolution(attempt.question)) return [];
    const { due } = attempt;
    return [
      ...(due && !due.body.via ? [this.#send(node)] : []),
      ...(this.#offers('crash') ? [this.#crashOrRestart(node)] : []),
      ...(this.#offers('wipe') ? [this.#wipe(node)] : []),
    ];
  };

  /** What the K key does. */
  kill(node: string): void {
    if (!isSolution(this.attempt.question)) this.#crashOrRestart(node).act();
  }

  template(): TemplateResult {
    const { attempt } = this;
    const { due } = attempt;
    const undo = html`<button class="quiet" aria-disabled=${!attempt.canUndo}
      @click=${attempt.undo}>Undo</button>`;
    const title = due && `Send ${requestName(due)} to`;
    return html`<p class="status" data-announce data-testid="puzzle-status">${this.#status()}</p>
      ${isSolution(attempt.question) ? nothing : this.#faults()}
      <div class="onward">
        ${
          title && !due.body.via
            ? [this.#row(title, (node) => this.#send(node), 'send'), undo]
            : [this.#buttons(title && `${title} ${due.body.via}`), undo]
        }
      </div>`;
  }

  #buttons(send: string | undefined): TemplateResult {
    const { attempt } = this;
    const { nextRequest } = attempt;
    const skip = nextRequest ? `Skip to ${requestName(nextRequest)}` : 'Skip to the end';
    return html`<button class="go" data-main data-stepper @click=${attempt.next}>${send ?? 'Next step'}</button>
      ${send ? nothing : html`<button class="quiet" @click=${attempt.skip}>${skip}</button>`}`;
  }

  #status(): string {
    const { due, flights, waiting, question, isBusy } = this.attempt;
    if (isBusy) return 'Running…';
    const time = `${Math.round(this.app.run.frame.now)} ms`;
    if (due) {
      const choice = isSolution(question) ? '' : ' You can add faults first, or while it runs.';
      return `${time}: ${requestName(due)} is about to start.${choice}`;
    }
    const names = flights.map(({ name, from, to }) => `${name} ${from} → ${to}`);
    if (names.length > 3) return `${time}: ${count(names.length, 'message')} are in flight.`;
    if (names.length) return `${time}: in flight: ${names.join(', ')}.`;
    const { frame } = this.app.run;
    const isLost = (_: unknown, i: number) =>
      frame.lostDied(i) > frame.now && !isBackground(frame.lostKind(i));
    const lost = Array.from({ length: frame.lost }).filter(isLost).length;
    const state = lost ? `the network loses ${count(lost, 'message')}` : 'nothing is in flight';
    return `${time}: ${state}${waiting ? ', and a request is still waiting' : ''}.`;
  }

  #faults(): TemplateResult {
    return html`
      ${this.#offers('crash') ? this.#row('Crash or restart', this.#crashOrRestart) : nothing}
      ${this.#offers('wipe') ? this.#row('Erase the disk of', this.#wipe) : nothing}
      ${this.#offers('cut') ? this.#partition() : nothing}
      ${this.#offers('drop') ? this.#messages('drop', 'Drop') : nothing}
      ${this.#offers('delay') ? this.#messages('delay', 'Delay') : nothing}`;
  }

  #offers(kind: FaultKind): boolean {
    return this.attempt.question.search.faults.includes(kind);
  }

  #isOff(kind: FaultKind): boolean {
    return refusal(this.attempt.question, kind) !== '';
  }

  get #nodes(): string[] {
    return this.app.run.snap?.ring.nodes.map(({ name }) => name) ?? [];
  }

  #isDown(node: string): boolean {
    const { run } = this.app;
    return stateWord(run.frame.nodeState(run.nodeIndex(node))) === 'crashed';
  }

  #send(node: string): NodeButton {
    const { due } = this.attempt;
    const label = `Send ${due ? requestName(due) : 'it'} to ${node}`;
    return { label, act: () => this.attempt.send(node) };
  }

  #crashOrRestart = (node: string): NodeButton =>
    this.#isDown(node)
      ? { label: `Restart ${node}`, act: () => this.attempt.restart(node) }
      : {
          label: `Crash ${node}`,
          act: () => this.attempt.crash(node),
          isOff: this.#isOff('crash'),
        };

  #wipe = (node: string): NodeButton => ({
    label: `Erase the disk of ${node}`,
    act: () => this.attempt.wipe(node),
    isOff: this.#isOff('wipe'),
  });

  /** A button that is off keeps the focus, and says why when it is pressed. */
  #row(title: string, of: (node: string) => NodeButton, look = '', after: unknown = nothing) {
    const button = (node: string, index: number) => {
      const { label, act, isOff = false, isPressed } = of(node);
      return html`<button class="node-choice ${tintOf(index)} ${this.#isDown(node) ? 'down' : ''}"
        aria-label=${label} title=${label} aria-disabled=${isOff}
        aria-pressed=${isPressed ?? nothing} ?data-main=${look === 'send' && index === 0}
        @click=${act}>${node}</button>`;
    };
    return html`<div class="choice-row ${look}" role="group" aria-label=${title}>
      <span>${title}</span><div>${this.#nodes.map(button)}${after}</div></div>`;
  }

  #partition(): TemplateResult {
    const { ui } = this.app;
    const isOff = this.#isOff('cut');
    const side = this.#nodes.filter((node) => this.#side.has(node));
    const rest = this.#nodes.filter((node) => !this.#side.has(node));
    const toggle = (node: string): NodeButton => ({
      label: `Separate ${node}`,
      isOff,
      isPressed: this.#side.has(node),
      act: () => {
        if (isOff) return ui.say(refusal(this.attempt.question, 'cut'));
        if (!this.#side.delete(node)) this.#side.add(node);
        ui.changed();
      },
    });
    const isReady = side.length > 0 && rest.length > 0;
    const cut = () => {
      if (!isReady && !isOff) return ui.say('First choose the nodes on one side.');
      this.#side.clear();
      return this.attempt.cut(side, rest);
    };
    const button = html`<button class="btn" aria-disabled=${isOff || !isReady} @click=${cut}
      >Partition</button>`;
    return this.#row('Separate from the rest', toggle, '', button);
  }

  #messages(kind: 'drop' | 'delay', verb: string): TemplateResult {
    const { attempt, app } = this;
    // The list would flicker while messages move.
    const flights = attempt.isBusy ? [] : attempt.flights;
    const buttons = flights.map((flight) => {
      const name = `${flight.name} ${flight.from} → ${flight.to}`;
      return html`<button class="btn" aria-label="${verb} ${name}"
        aria-disabled=${this.#isOff(kind)}
        @click=${() => app.ui.guard(attempt[kind](flight))}>${name}</button>`;
    });
    const none = html`<i>Messages appear here while they are in flight.</i>`;
    return html`<div class="choice-row" role="group" aria-label="${verb} a message">
      <span>${verb} a message</span><div>${buttons.length ? buttons : none}</div></div>`;
  }
}
