/** Leads through the things to try: decides the shop's one sentence and its main button. */

import { obstacleTo } from '../../state/obstacles';
import type { RingPort } from '../../state/ring-port';
import type { Offer, Prompt, ShopSituation, Situation } from '../../state/shop/situation';
import { isUnderLoad, lastingRush } from '../../state/shop/traffic';
import { headline, isOverloaded } from '../../ui/shop/health-words';
import type { ShopPage } from '../../ui/shop/shop-page';
import { FirstKill } from './first-kill';
import { LIVE_WRITE } from './live-write';
import { NEVER_RETURNS, whileAbsent } from './never-returns';
import { whileSpreading } from './news-words';
import { isMeasured, rushSentence } from './rush-words';
import { growth } from './scaling';
import { SILENT_FAILURE, whileSilent } from './silent-failure';
import { tasksFor } from './task-list';
import { KILL, leadsToTable, SERVE_RUSH, type Task } from './tasks';
import { loadTicks, saveTicks } from './ticks';
import { sentenceOf } from './words';

export class ThingsToTry {
  /** What each finished task has shown, by its title. It outlasts the run. */
  readonly results: Map<string, string>;
  /** The task that the user has chosen, and the incident after which they did. */
  #choice: { task: Task; after: number | undefined } | undefined;
  /** The start of the incident whose table the user has seen. */
  #compared: number | undefined;
  readonly #firstKill: FirstKill;
  /** Whether a kill waits for the shoppers' last request. */
  #isStoppingTraffic = false;

  constructor(
    private readonly ring: RingPort,
    private readonly page: ShopPage,
  ) {
    this.results = page.resultsKey ? loadTicks(page.resultsKey) : new Map();
    this.#firstKill = new FirstKill(ring, page);
  }

  /** Call it when another run has replaced the ring's. */
  reset(): void {
    [this.#choice, this.#compared] = [undefined, undefined];
  }

  observe(situation: ShopSituation): void {
    if (this.page.compare?.isOpen()) this.#compared = situation.incident?.from_ms;
    this.#firstKill.observe(situation);
    for (const task of this.tasks(situation)) {
      const result =
        task.isBegun(situation) &&
        task.result(situation, this.results.get(task.title), this.page.pictures?.());
      if (!result || result === this.results.get(task.title)) continue;
      this.results.set(task.title, result);
      if (this.page.resultsKey) saveTicks(this.results, this.page.resultsKey);
    }
  }

  choose(task: Task, { incident }: Situation): void {
    this.#choice = { task, after: incident?.from_ms };
    this.page.changed();
  }

  tasks(situation: ShopSituation): readonly Task[] {
    return this.page.isOnlyRush()
      ? [SERVE_RUSH]
      : tasksFor(situation, this.ring.can, this.page.pictures?.());
  }

  /** Returns the task that the user has chosen and not yet begun, or else the one that is running. */
  current(situation: ShopSituation): Task {
    const tasks = this.tasks(situation);
    const begun = tasks.filter((task) => task.isBegun(situation));
    const wanted = this.#choice?.task;
    const prepared = tasks.find((task) => task.powerCut?.(situation)?.isUnderway);
    if (prepared && !this.#isChosen(situation)) return prepared;
    if (wanted && tasks.includes(wanted) && (this.#isChosen(situation) || begun.includes(wanted)))
      return wanted;
    // A new run begins with the first task, whatever an earlier one has ticked.
    const unticked = situation.incident && tasks.find(({ title }) => !this.results.has(title));
    return begun[0] ?? unticked ?? (tasks[0] as Task);
  }

  #isChosen({ incident }: Situation): boolean {
    return this.#choice !== undefined && this.#choice.after === incident?.from_ms;
  }

  prompt(situation: ShopSituation): Prompt {
    if (this.ring.can.clock?.hasEnded()) {
      const text = 'This run has reached its time limit. You can still rewind it.';
      return { text, offer: this.#startOver };
    }
    if (this.#isStoppingTraffic)
      return { text: 'The shoppers are finishing their last requests…', waiting: 'Waiting…' };
    const { report, incident, impairments } = situation;
    const { word } = headline(situation);
    if (isUnderLoad(report, incident) && word !== 'Degraded' && impairments.length === 0) {
      const offer = this.#rushStep(situation);
      return {
        text: rushSentence(situation, this.page.isOnlyRush()),
        offer,
        waiting: 'Measuring…',
      };
    }
    const task = this.current(situation);
    const isPrepared = task.powerCut?.(situation)?.isUnderway;
    // A message can be late at any time. The brief recovery must not take the button away.
    const isPassing = word === 'Recovering' && report.recovery?.is_passing;
    const isOver = word === 'Recovered' || isPassing;
    const isNew = this.#isChosen(situation) || !incident;
    if (word === 'Healthy' || (isOver && isNew) || (isPrepared && word !== 'Degraded')) {
      return this.#invitation(situation);
    }
    const absence = task === NEVER_RETURNS && whileAbsent(this.ring, situation);
    if (absence) return absence;
    const offer = isOver ? this.#next(situation) : this.#nextStep(situation);
    const usual = sentenceOf(situation);
    const text = whileSpreading(situation, usual) ?? usual;
    const silence = task === SILENT_FAILURE && whileSilent(this.ring, this.page, situation, text);
    if (silence) return silence;
    const picture = !this.#isChosen(situation) && this.#firstKill.step(situation);
    if (picture) return { text, offer: picture };
    if (offer || word === 'Recovering' || !this.ring.can.returnUnaided) return { text, offer };
    const remedy = task.isBegun(situation) && task.result(situation) && task.remedy;
    return { text: remedy ? `${text} ${remedy}` : text, waiting: 'Waiting…' };
  }

  #invitation(situation: ShopSituation): Prompt {
    const { ring, page } = this;
    const task = this.current(situation);
    const powerCut = task.powerCut?.(situation);
    if (powerCut) return powerCut;
    const { text, label, commands, kills } = task.invitation(situation);
    const act = async () => {
      if (task === SILENT_FAILURE && kills) return this.#killSilently(kills, situation);
      if (task === LIVE_WRITE) return page.pictures?.()?.liveWrite?.open();
      if (task === KILL) this.#firstKill.restart();
      await ring.act(await commands(ring));
    };
    return { text, offer: { label, kills, act: () => act().catch(page.say) } };
  }

  async #killSilently(node: string, situation: ShopSituation): Promise<void> {
    this.#isStoppingTraffic = true;
    // Otherwise the kill would count as the first task's.
    this.choose(SILENT_FAILURE, situation);
    try {
      await this.page.pictures?.()?.silentFailure(node);
    } finally {
      this.#isStoppingTraffic = false;
      this.page.changed();
    }
  }

  #rushStep(situation: ShopSituation): Offer | undefined {
    const { ring } = this;
    const rush = lastingRush(situation.incident);
    const end = rush
      ? {
          label: 'End the rush',
          act: () => ring.act([{ traffic: { requests_per_second: rush.usual } }]),
        }
      : this.#startOver;
    if (rush && this.#isChosen(situation) && this.#choice?.task !== SERVE_RUSH) return end;
    if (!isMeasured(situation)) return this.#resume('Let it run');
    const more = isOverloaded(situation) && growth(situation);
    return more && !more.obstacle && !obstacleTo(ring, more.commands)
      ? { label: 'Grow the ring', act: () => ring.act(more.commands) }
      : end;
  }

  /** Returns what moves an incident on. */
  #nextStep(situation: ShopSituation): Offer | undefined {
    const { ring } = this;
    const { compare } = this.page;
    const { cuts, quorum } = situation.ring;
    const task = this.current(situation);
    const isUncompared = cuts.length > 0 && this.#compared !== situation.incident?.from_ms;
    const isTrade = quorum === 'sloppy' && leadsToTable(task) && task.isBegun(situation);
    if (compare && isUncompared && isTrade) {
      return { label: 'Compare with Majority', act: compare.open };
    }
    if (['degraded', 'unknown'].includes(situation.report.health.status)) {
      return ring.repairs()[0] ?? (ring.can.returnUnaided ? undefined : this.#startOver);
    }
    if (situation.impairments.length > 0) return ring.undos()[0];
    return this.#resume('Let it recover');
  }

  #resume(label: string): Offer | undefined {
    const { clock } = this.ring.can;
    return clock && !clock.isPlaying() ? { label, act: clock.play } : undefined;
  }

  #next(situation: ShopSituation): Offer {
    const [tasks, task] = [this.tasks(situation), this.current(situation)];
    const following = tasks.slice(tasks.indexOf(task) + Number(task.isBegun(situation)));
    const next = following[0] ?? tasks.find(({ title }) => !this.results.has(title));
    const act = () => this.choose(next ?? tasks[0] ?? task, situation);
    return (!next && this.#startOver) || { label: 'Next thing to try', act };
  }

  get #startOver(): Offer | undefined {
    const { startOver } = this.ring;
    return startOver && { label: 'Start over', act: () => startOver().catch(this.page.say) };
  }
}
