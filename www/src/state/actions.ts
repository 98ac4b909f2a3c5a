/** Operations that span several stores: opening a run and issuing commands. */

import type { Command } from '../engine/actions';
import type { FirstFrame } from '../engine/first-frame';
import { lastGoodSecond } from '../engine/report';
import type { App, Stores } from './app';
import type { ScenarioJson } from './content/scenarios';
import { OWN, type Subject } from './content/subject';
import type { Reading } from './guide/reading';
import { loadRun, subjectOfOwn, takeRun } from './load-run';
import { type KeptRun, sourceOf } from './runs';
import { frameOf, seekMoment } from './seek-moment';

const asJson = (value: object | string): string =>
  typeof value === 'string' ? value : JSON.stringify(value);

export type Issuer = 'visitor' | 'script';

export class Actions {
  /** Who has issued the latest command. Absent until the open run has had one. */
  issuer: Issuer | undefined;
  /** Set while a precomputed frame stands in for a run that the engine has yet to open. */
  #pendingLoad: Promise<void> | null = null;

  constructor(private readonly app: Stores & Pick<App, 'excursions' | 'guide' | 'past'>) {}

  /**
   * Opens a scenario at time 0, as the user's own unless a subject is given. If it is invalid, the
   * current run is unaffected.
   */
  load(scenario: ScenarioJson | string, subject?: Subject): Promise<void> {
    return this.app.playback.whilePaused(async () => {
      if (await loadRun(this.app, asJson(scenario), subject)) await this.#opened();
    });
  }

  /** Like `load`, but shows the scenario's first frame at once. Commands wait for the engine. */
  loadWithPreview(
    scenario: ScenarioJson,
    subject: Subject,
    { moved, snap }: FirstFrame,
  ): Promise<void> {
    const { run, ui, session } = this.app;
    run.source = scenario;
    run.subject = subject;
    session.take(moved);
    run.takeSnapshot(snap);
    ui.changed();
    this.#pendingLoad = this.load(scenario, subject).finally(() => {
      this.#pendingLoad = null;
    });
    return this.#pendingLoad;
  }

  /**
   * Reopens a saved run at its saved time. With `keepsCurrent`, the user can return to this one.
   * Returns the digest at that time, from which a guide may already have played on.
   */
  async restore(saved: KeptRun, keepsCurrent = false): Promise<string> {
    const { run, session, playback } = this.app;
    const { scenario, given, at_ms, end_ms = at_ms } = saved;
    let digest = '';
    await playback.whilePaused(async () => {
      const script = await session.ask('turn', { scenario, given, at_ms: 0 });
      if (keepsCurrent) this.app.ui.emit('replacing');
      let moved = await seekMoment(session, at_ms, saved.digest);
      digest = frameOf(moved).digest;
      // Run on to the furthest point, so that the timeline shows all of it.
      if (end_ms > at_ms) moved = await session.seek(end_ms);
      const source = sourceOf(saved);
      const subject = saved.subject ?? subjectOfOwn(source);
      await takeRun(this.app, source, subject, { ...script, ...moved });
      await this.#opened(saved.reading);
      if (end_ms > at_ms) session.take(await session.seek(at_ms));
      await session.pull();
      run.acted = (JSON.parse(run.kept) as ScenarioJson).script?.length !== 0;
    });
    return digest;
  }

  /** Closes the guide. Its run stays, as the user's own. */
  async closeGuide(): Promise<void> {
    if (this.app.guide.detour) await this.app.guide.detour.end();
    this.app.run.subject = OWN;
    this.app.guide.close();
  }

  /** After a crash, replays the run in a new engine up to the last good second. */
  recover(): void {
    const { run, session, playback } = this.app;
    const { fatal, kept, source } = run;
    if (!fatal || !kept) return;
    session.reconnect();
    const replay = async () => {
      await this.load(kept, source.guide ? OWN : run.subject);
      // A new seed or setting still starts from the scenario as it was opened.
      run.source = source;
      await playback.seek(lastGoodSecond(fatal.at_ms));
    };
    session.open(replay());
  }

  /** Issues a command, which in the past starts a branch. Returns the name of its operation. */
  async command(
    command: Command | string,
    further: readonly Command[] = [],
    issuer: Issuer = 'script',
  ): Promise<string> {
    const { run, session, playback, excursions, guide, past } = this.app;
    if (this.#pendingLoad) {
      this.app.ui.emit('queued');
      await this.#pendingLoad;
    } else if (!run.kept) await session.settled();
    if (excursions.isEndedBy('command')) await excursions.end();
    playback.beats.interrupt();
    const abandoned = past.parting();
    const { nextEvent } = run.frame;
    const moved = await session.ask('command', {
      json: asJson(command),
      further: further.map(asJson),
    });
    run.acted = true;
    this.issuer = issuer;
    session.take(moved);
    guide.acted();
    await session.pull();
    const event = run.marks.find(({ id, notable }) => id >= nextEvent && notable);
    past.acted(abandoned, event?.text ?? 'your action');
    this.app.ui.emit('command');
    return moved.name;
  }

  /** Issues a command of the visitor's. It shows an error as the notice instead of throwing it. */
  async act(command: Command, further?: readonly Command[]): Promise<string> {
    try {
      this.app.ui.notice = '';
      const [{ stories }, commands] = [this.app.ui, [command, ...(further ?? [])]];
      if (stories?.takesFaults) return await stories.whatIf(commands).then(() => '');
      const name = await this.#asDetour(commands);
      if (name !== undefined) return name;
      const issue = () => this.command(command, further, 'visitor');
      return await (this.app.ui.recovery?.watch?.(issue) ?? issue());
    } catch (error) {
      this.app.ui.say(error);
      return '';
    }
  }

  /** Like `act`, for commands that take effect in the same instant. */
  async actAtOnce([first, ...further]: readonly Command[]): Promise<void> {
    if (first) await this.act(first, further);
  }

  /** Selects an event, seeking back to it if it has dropped out of the log. */
  async showEvent(id: number): Promise<void> {
    const { ui, session, playback } = this.app;
    let event = await session.ask('event', { id });
    if (!event) {
      const last = (await session.ask('why', { about: { event: id } })).sentences.at(-1);
      if (last) await playback.seek(last.at_ms);
      event = await session.ask('event', { id });
    }
    if (event) ui.select({ event });
  }

  /** Shuts the engine down. */
  stop(): void {
    this.app.playback.player.stop();
    this.app.session.stop();
  }

  /** Returns nothing unless the commands make a detour. Beside the editor, they edit the run. */
  async #asDetour(commands: Command[]): Promise<string | undefined> {
    const { ui, guide } = this.app;
    if (ui.place.draft !== null || !commands.some((one) => guide.leadsAside(one))) return undefined;
    return (await import('./detour')).takeDetour(this.app, commands);
  }

  async #opened(reading?: Reading): Promise<void> {
    const { run, ui, guide } = this.app;
    this.issuer = undefined;
    await guide.opened(run.source, reading);
    ui.emit('opened');
  }
}
