/** The controls of the whole ring: its size and quorums, joins, partitions, gossip, time and Undo. */

import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Direction } from '../../state/board-steps';
import { tied } from '../../state/content/format';
import type { RingClock } from '../../state/ring-port';
import type { Guidance } from '../../ui/board-view';
import { gossipSwitch } from '../../ui/gossip-switch';
import { withDiscs } from '../../ui/node-tag';
import { SMALL_RING } from '../../ui/tint';
import type { Board } from './board';
import { exchangeButtons } from './data-controls';

/** With more replicas, the buttons for R and W would not fit. */
const N_MAX = 6;

const upTo = (most: number): number[] => Array.from({ length: most }, (_, i) => i + 1);

function nField(board: Board): TemplateResult {
  const { history } = board.ring;
  const { n } = board.quorums;
  if (!history) return html`<span>N <b>${n}</b></span>`;
  const choose = ({ target }: Event) => board.setN(Number((target as HTMLSelectElement).value));
  const option = (size: number) =>
    html`<option value=${size} .selected=${live(size === n)}>${size}</option>`;
  return html`<label><span>N</span><select aria-label="N" @change=${choose}
    >${[...new Set([...upTo(Math.min(N_MAX, history.nMax)), n])].map(option)}</select></label>`;
}

/** A new board's number of nodes is chosen here. After that, it changes by joins and removals. */
function startOverForm(board: Board, size: number): TemplateResult {
  const close = ({ currentTarget }: Event): void => {
    const root = (currentTarget as Element).getRootNode() as ShadowRoot;
    root.querySelector<HTMLElement>('.board-start-over')?.focus();
    board.isStartingOver = false;
    board.ring.ui.changed();
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const nodes = Number(new FormData(event.currentTarget as HTMLFormElement).get('nodes'));
    close(event);
    void board.startOver(nodes);
  };
  const option = (nodes: number) => html`<option ?selected=${nodes === size}>${nodes}</option>`;
  return html`<form class="board-row" aria-label="Start over" @submit=${submit}>
    <label><span>Nodes</span><select name="nodes" aria-label="Nodes">${upTo(SMALL_RING).map(option)}</select></label>
    <button class="go">Start a new board</button>
    <button type="button" class="quiet" @click=${close}>Cancel</button></form>`;
}

function quorumField(board: Board, name: 'r' | 'w', meaning: string): TemplateResult {
  const { quorums } = board;
  const letter = name.toUpperCase();
  const button = (size: number) => html`<button aria-label="${letter} = ${size}"
    aria-pressed=${size === quorums[name]} @click=${() => board.setQuorum(name, size)}>${size}</button>`;
  return html`<span class="board-quorum" role="group" aria-label=${meaning} title=${meaning}
    ><span translate="no">${letter}</span><span class="seg">${upTo(quorums.n).map(button)}</span></span>`;
}

/** Closes the form, and returns the focus to the button that has opened it. */
function closePartition({ ring: { ui } }: Board, { currentTarget }: Event): void {
  const root = (currentTarget as Element).getRootNode() as ShadowRoot;
  root.querySelector<HTMLElement>('.board-cut')?.focus();
  ui.picked = null;
  ui.changed();
}

function partitionForm(board: Board, side: Set<number>): TemplateResult {
  const { run, ui } = board.ring;
  const names = run.snap?.ring.nodes.map(({ name }) => name) ?? [];
  const from = names.filter((_, node) => side.has(node));
  const to = names.filter((_, node) => !side.has(node));
  const toggle = (name: string) => {
    const node = run.nodeIndex(name);
    const flip = (): void => {
      if (!side.delete(node)) side.add(node);
      ui.changed();
    };
    return html`<button type="button" translate="no" aria-pressed=${side.has(node)} @click=${flip}
      >${name}</button>`;
  };
  const submit = (event: Event): void => {
    event.preventDefault();
    const isOneWay = new FormData(event.currentTarget as HTMLFormElement).has('one-way');
    closePartition(board, event);
    void board.act([{ cut: { from, to, ...(isOneWay && { one_way: true }) } }]);
  };
  const oneWay = html`<label class="check" title="Drop only the messages that this side sends"
    ><input type="checkbox" name="one-way" />One way</label>`;
  return html`<form class="board-row" aria-label="Partition the network" @submit=${submit}>
    <span>One side:</span><span class="seg sides">${board.members.map(toggle)}</span>
    ${board.ring.can.cutOneWay ? oneWay : nothing}
    <button class="go" ?disabled=${from.length === 0 || to.length === 0}>Partition</button>
    <button type="button" class="quiet" @click=${(event: Event) => closePartition(board, event)}
      >Cancel</button></form>`;
}

function settingsRow(board: Board): TemplateResult {
  const { members } = board;
  if (members.length === 0) return html`<div class="board-row"></div>`;
  return html`<div class="board-row"><span>Nodes <b>${members.length}</b></span> ${nField(board)}
    ${quorumField(board, 'r', 'Responses that a read waits for')}
    ${quorumField(board, 'w', 'Acknowledgements that a write waits for')}</div>`;
}

/** The form for a partition takes the place of the settings, so that the ring keeps its size. */
export function ringControls(board: Board, further: unknown = nothing): TemplateResult {
  const { ui, startOver, history } = board.ring;
  const isStarting = board.members.length === 0;
  const togglePartition = (): void => {
    ui.picked = ui.picked ? null : new Set();
    board.isStartingOver = false;
    ui.changed();
  };
  const start = (): void => {
    ui.picked = null;
    board.isStartingOver = history !== undefined && !board.isStartingOver;
    if (startOver) ui.guard(startOver());
    ui.changed();
  };
  const startButton = html`<button class="quiet board-start-over" data-once
    aria-expanded=${history ? board.isStartingOver : nothing} @click=${start}>Start over</button>`;
  const row = (): TemplateResult => {
    if (ui.picked) return partitionForm(board, ui.picked);
    const isOpen = history && board.isStartingOver;
    return isOpen ? startOverForm(board, Math.min(SMALL_RING, history.nMax)) : settingsRow(board);
  };
  return html`<div class="board-controls" role="group" aria-label="Ring">
    <div class="board-row">
      <button class="btn" data-once ?disabled=${isStarting} @click=${() => board.addNode()}>Add a node</button>
      <button class="btn board-cut" ?disabled=${isStarting} aria-expanded=${ui.picked !== null}
        @click=${togglePartition}>Partition…</button>
      ${gossipSwitch(ui)} ${further}
      ${startOver || history ? startButton : nothing}
    </div>
    ${row()}</div>`;
}

export function togglePause({ ring: { clock, ui } }: Board): void {
  if (clock.pace.is === 'paused') clock.play();
  else ui.guard(clock.pause());
}

function paceText({ pace, note }: RingClock): string {
  if (note !== undefined) return note;
  if (pace.is === 'sped-up') return `Sped up ${pace.factor}×`;
  return { paused: 'Paused', slowed: 'Slow motion', steady: '' }[pace.is];
}

export const scriptFooter = (sentence: unknown): TemplateResult =>
  html`<section class="board-footer" aria-label="Caption"><div class="board-caption">${sentence}</div></section>`;

/** The caption, and the buttons that control time. `offer` stands before them. */
export function footer(
  board: Board,
  guidance?: Guidance,
  offer: unknown = nothing,
): TemplateResult {
  const { run, ui, clock, history } = board.ring;
  const remedy = !guidance || guidance.offersRemedy(board.remedy?.label) ? board.remedy : undefined;
  const isPaused = clock.pace.is === 'paused';
  /** For a button that is about to go: Pause takes its focus. */
  const leaving =
    (act: () => Promise<void> | undefined) =>
    ({ currentTarget }: Event): void => {
      const bar = (currentTarget as Element).closest('.board-time');
      bar?.querySelector<HTMLElement>('.board-pause, .go:last-child')?.focus();
      ui.guard(Promise.resolve(act()));
    };
  const skip = html`<button class="quiet" data-once @click=${leaving(() => clock.skip?.())}>Skip</button>`;
  const canHop = isPaused && clock.hasHop;
  const hop = html`<button class="btn" aria-disabled=${!canHop} title="While paused: let the messages arrive"
    @click=${() => canHop && ui.guard(Promise.resolve(clock.nextHop?.()))}>Next hop</button>`;
  const step = (direction: Direction, label: string) =>
    html`<button class="btn" aria-disabled=${!history?.can(direction)} @click=${() => board.go(direction)}>${label}</button>`;
  const differences = html`<button class="quiet" aria-expanded=${board.listsDifferences}
    @click=${() => board.toggleDifferences()}>List the differences</button>`;
  const pause = html`<button class="btn board-pause" @click=${() => togglePause(board)}
    >${isPaused ? 'Play' : 'Pause'}</button>`;
  return html`<section class="board-footer" aria-label="Caption and time">
    <p class="board-caption" data-announce data-testid="caption"
      ><span>${withDiscs(run, tied(guidance?.caption ?? board.sentence))}</span></p>
    <div class="board-time" role="group" aria-label="Time">
      <p class="board-pace">${offer} ${board.differences.length > 0 ? differences : nothing}
        ${board.note ? nothing : exchangeButtons(board, board.statement)}<span>${paceText(clock)}</span>
        ${(clock.pace.is === 'sped-up' || guidance?.offersSkip) && clock.skip ? skip : nothing}</p>
      <div class="board-row">${guidance?.beside}
        ${remedy ? html`<button class=${guidance ? 'btn' : 'go'} @click=${leaving(() => board.act(remedy.commands))}>${remedy.label}</button>` : nothing}
        ${history ? [step('undo', 'Undo'), step('redo', 'Redo')] : nothing}
        ${clock.nextHop ? hop : nothing} ${guidance?.replacesPause ? nothing : pause} ${guidance?.main}
      </div></div></section>`;
}
