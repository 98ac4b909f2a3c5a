/**
 * The simulated whiteboard's one history. Whatever changes the run or a quorum is a step, and Undo
 * restores the board as it was before that. Each change also goes to the browser's storage.
 */

import { type Command, ROUNDING_MS } from '../../engine/actions';
import type { App } from '../../state/app';
import {
  BoardSteps,
  type BoardValue,
  type Change,
  changeBy,
  type Direction,
  fileOf,
  STEPS_MAX,
  type Step,
  type TokenChoice,
} from '../../state/board-steps';
import { choicesOf } from '../../state/board-value';
import { lineName } from '../../state/branches';
import type { ScenarioJson } from '../../state/content/scenarios';
import { isWhiteboard } from '../../state/layout';
import type { HistoryReport, RingHistory } from '../../state/ring-port';
import { type StoredAs, storeBoard, updateBoard } from '../../state/stored-boards';
import {
  NEW_WHITEBOARD,
  openBoard,
  restoreWhiteboard,
  valueOfRun,
} from '../../state/whiteboard-runs';
import { configOf, foundersOf, newWhiteboard } from './founders';
import { replayed, withSettings } from './replay';
import { tokensOf, withTokens } from './tokens';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'actions' | 'past'>;

/** The run as it was last seen, in the place that has these parameters. */
interface Seen {
  asked: object;
  kept: string;
  at_ms: number;
}

const ringOf = (scenario: ScenarioJson): string => JSON.stringify({ ...scenario, script: [] });

export class SimulatedHistory implements RingHistory {
  report: HistoryReport | undefined;
  isUnstored = false;
  #seen: Seen | undefined;
  #isRestoring = false;
  /** The id of the read whose step the next command continues. */
  #continued: string | undefined;

  constructor(private readonly app: Deps) {
    app.session.on('moved', this.#observe);
    app.ui.on('change', this.#observe);
  }

  get #steps(): BoardSteps {
    return new BoardSteps(this.app.ui);
  }

  get storedAs(): StoredAs | undefined {
    return (this.app.ui.asked.storedAs as StoredAs | null) ?? undefined;
  }

  /** Whether the browser keeps this page's boards. A frame or an element keeps none. */
  get storesBoards(): boolean {
    return this.app.ui.isWhole && globalThis.parent === globalThis.self;
  }

  can(direction: Direction): boolean {
    return this.#seen !== undefined && this.#steps.has(direction);
  }

  get nMax(): number {
    return foundersOf(this.app.run.source).length;
  }

  setQuorum(name: 'r' | 'w', size: number): void {
    this.#add({ ...valueOfRun(this.app), change: { is: 'quorum', name, size } });
    choicesOf(this.app.ui)[name] = size;
    this.#store();
  }

  /** Sends a request as a part of an earlier read's step, unless another step has come between them. */
  async continuing<T>(read: string | undefined, send: () => Promise<T>): Promise<T> {
    this.#continued = read;
    try {
      return await send();
    } finally {
      this.#continued = undefined;
    }
  }

  async go(direction: Direction): Promise<void> {
    const steps = this.#steps;
    const step = this.can(direction) ? steps.peek(direction) : undefined;
    if (!step) return;
    const { change, storedAs } = step;
    const { asked } = this.app.ui;
    const here = { ...valueOfRun(this.app), change };
    if (storedAs !== undefined) this.storeMoment();
    await this.#restore(step);
    steps.drop(direction);
    const back = storedAs === undefined ? here : { ...here, storedAs: this.storedAs ?? null };
    steps.push(direction === 'undo' ? 'redo' : 'undo', back);
    // Undo and Redo leave the stored board alone, so it keeps the undone actions until the next one.
    if (storedAs !== undefined) asked.storedAs = storedAs;
    this.#tell({ is: direction, change });
  }

  setN(n: number): Promise<void> {
    const { config } = this.app.run.source;
    return this.replay({ config: { ...config, n } }, { is: 'n', n });
  }

  get tokens(): TokenChoice | undefined {
    return tokensOf(this.app.run.source);
  }

  setTokens(choice: TokenChoice): Promise<void> {
    return this.replay(withTokens(this.app.run.source, choice), { is: 'tokens', choice });
  }

  async replay(
    form: Pick<ScenarioJson, 'config' | 'seed'>,
    change: Change = { is: 'settings' },
  ): Promise<void> {
    const { run, session } = this.app;
    const before = valueOfRun(this.app);
    const config = configOf(form);
    const quorums = {
      n: config.n ?? run.settings.n,
      r: config.r ?? run.settings.r,
      w: config.w ?? run.settings.w,
    };
    const wanted = structuredClone(before);
    // A quorum that the settings change applies to the next requests too.
    for (const name of ['r', 'w'] as const) {
      if (quorums[name] === run.settings[name]) continue;
      wanted.choices[name] = undefined;
      delete wanted.choices.lowered?.[name];
    }
    const settings = { seed: form.seed ?? before.scenario.seed, config: { ...config, ...quorums } };
    const { board, differences } = await replayed(session, before, withSettings(wanted, settings));
    this.#keepLaterActions(before);
    await this.#restore(board);
    this.#add({ ...before, change });
    this.#store();
    this.#tell({ is: 'replay', change, differences });
  }

  async startOver(nodes = foundersOf(NEW_WHITEBOARD).length): Promise<void> {
    const { ui, run } = this.app;
    const { origin, steps } = ui.asked;
    const before = { ...valueOfRun(this.app), storedAs: this.storedAs ?? null };
    this.storeMoment();
    const board = { scenario: newWhiteboard(nodes), at_ms: 0, choices: { drafts: {} }, key: '' };
    const load = async (): Promise<void> => {
      await openBoard(this.app, board);
      Object.assign(ui.asked, { origin, steps: structuredClone(steps) });
      this.app.playback.play();
    };
    await ui.go({ subject: run.subject, load });
    this.#add({ ...before, change: { is: 'start-over' } });
    ui.changed();
  }

  /** Stores the present time and the cards' text, which are no steps. Call it before the board is left. */
  storeMoment = (): void => {
    const { storedAs } = this;
    if (!storedAs || !this.#seen || this.#isRestoring) return;
    const board = valueOfRun(this.app);
    const undone = this.#steps.peek('redo');
    const isRewound = board.scenario.script?.some((it) => it.at_ms > board.at_ms + ROUNDING_MS);
    if (isRewound || (undone && undone.change.is !== 'start-over')) return;
    try {
      updateBoard(fileOf(this.app.ui, board), storedAs);
    } catch {
      // The stored board has all the actions.
    }
  };

  /** Tries again, after the visitor has made room. */
  storeAgain(): void {
    if (this.isUnstored) this.#store();
  }

  #store(): void {
    const { ui } = this.app;
    if (!this.storesBoards) return;
    try {
      ui.asked.storedAs = storeBoard(fileOf(ui, valueOfRun(this.app)), this.storedAs);
      this.isUnstored = false;
    } catch {
      this.isUnstored = true;
    }
  }

  #tell(report: HistoryReport): void {
    this.report = report;
    this.app.ui.changed();
  }

  /** Adds the board as it was before a change. What could be redone becomes a branch. */
  #add(step: Step): void {
    const steps = this.#steps;
    const future = steps.peek('redo', 0);
    if (future && step.change.is !== 'start-over') this.#keepAsBranch(future);
    steps.drop('redo', STEPS_MAX);
    steps.push('undo', step);
    steps.trim();
    this.report = undefined;
  }

  /** A replay has only the actions up to the present. */
  #keepLaterActions(board: BoardValue): void {
    const last_ms = Math.max(...(board.scenario.script ?? []).map(({ at_ms }) => at_ms));
    const { end_ms = last_ms } = this.app.past.later ?? {};
    if (last_ms > board.at_ms + ROUNDING_MS) this.#keepAsBranch({ ...board, at_ms: end_ms });
  }

  #keepAsBranch({ scenario, at_ms }: BoardValue): void {
    const { past, run } = this.app;
    const text = JSON.stringify(scenario);
    past.runs.leave({
      subject: run.subject,
      name: scenario.title ?? '',
      scenario: text,
      given: 0,
      at_ms,
    });
  }

  async #restore({ scenario, at_ms, choices, key }: BoardValue): Promise<void> {
    const { ui, run, session, playback, past } = this.app;
    const { node, tab } = ui.selection;
    const name = run.nodeName(node);
    this.#isRestoring = true;
    try {
      playback.beats.stop();
      if (ringOf(scenario) === ringOf(JSON.parse(run.kept))) {
        await playback.whilePaused(async () => {
          await session.move('turn', { scenario: JSON.stringify(scenario), given: 0, at_ms });
          past.forget();
        });
      } else await restoreWhiteboard(this.app, scenario, at_ms, run.subject);
    } finally {
      this.#isRestoring = false;
      this.#seen = { asked: ui.asked, kept: run.kept, at_ms: run.frame.now };
    }
    const present = choicesOf(ui);
    // A card that is unchanged keeps its draft, and with it whatever is open in the card.
    for (const [client, draft] of Object.entries(present.drafts)) {
      if (JSON.stringify(draft) === JSON.stringify(choices.drafts[client]))
        choices.drafts[client] = draft;
    }
    const { drafts, r, w, lowered } = choices;
    Object.assign(present, { drafts, r, w, lowered });
    ui.select({ key, tab, node: run.nodeIndex(name) });
  }

  /** Makes a step of each change of the run, whoever has caused it. */
  #observe = (): void => {
    const { run, ui } = this.app;
    if (this.#isRestoring || run.isFork) return;
    const seen = this.#seen;
    if (!isWhiteboard(this.app) || !run.kept || ui.revisitedStep === 'opening') {
      this.#seen = undefined;
      return;
    }
    this.#seen = { asked: ui.asked, kept: run.kept, at_ms: run.frame.now };
    if (seen?.asked !== ui.asked) this.#onArrival();
    else if (seen.kept !== run.kept) this.#onChange(JSON.parse(seen.kept), seen.at_ms);
  };

  #onArrival(): void {
    const { ui } = this.app;
    this.report = undefined;
    this.isUnstored = false;
    if (ui.asked.steps === undefined) this.#steps.derive(valueOfRun(this.app));
  }

  #onChange(scenario: ScenarioJson, at_ms: number): void {
    const present = valueOfRun(this.app);
    const known = new Set(scenario.script?.map(lineName));
    const added = present.scenario.script?.filter((entry) => !known.has(lineName(entry))) ?? [];
    const areOfNow = added.every((entry) => Math.abs(entry.at_ms - at_ms) <= 2 * ROUNDING_MS);
    const isAction = added.length > 0 && areOfNow && ringOf(scenario) === ringOf(present.scenario);
    const latest = this.#continued === undefined ? undefined : this.#steps.peek('undo');
    const isContinued =
      latest?.change.is === 'action' && latest.change.actions[0]?.get?.as === this.#continued;
    if (isContinued) this.#steps.drop('undo');
    const before = isContinued ? latest : { ...present, scenario, at_ms };
    this.#add({ ...before, change: isAction ? changeBy(added as Command[]) : { is: 'other' } });
    this.#store();
  }
}
