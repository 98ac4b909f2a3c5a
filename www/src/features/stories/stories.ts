/** Opens stories on the user's request, from a link, and after a reload. */

import { nothing, type TemplateResult } from 'lit';
import type { Command } from '../../engine/actions';
import type { About } from '../../engine/types';
import type { App } from '../../state/app';
import type { Ending } from '../../state/excursions';
import { FAULTS } from '../../state/faults';
import { plainText } from '../../state/node-marks';
import { scriptUntil } from '../../state/runs';
import type { Detection, Position, Topic } from '../../state/shop/gossip';
import type { Offer } from '../../state/shop/situation';
import {
  type ExampleKind,
  type Explanation,
  gossipBookmark,
  type Stories,
} from '../../state/shop/stories';
import { reveal } from '../../ui/reveal';
import type { GossipView } from '../../ui/shop/gossip-page';
import { AHEAD_MS, Finder } from './finder';
import { HistoryView } from './history';
import type { Hint } from './key-stories';
import { latestTopic } from './latest-topic';
import { StoryPlayer } from './player';
import { type Bookmark, isBookmark, type Query } from './query';
import { Cancelled, Replayer } from './replayer';
import { type Moment, momentOf, realStoryOf, type Story } from './story';
import { whatIf } from './what-if';

export { default as styles } from './stories.css?inline';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback' | 'excursions' | 'actions' | 'guide'>;

interface Showing extends Story {
  /** Finds this same story again. A story that release 0.7 has stored has none. */
  query?: Query;
  another?: Query;
  /** A hint that its write leaves. */
  hint?: Hint;
}

interface Opening {
  step?: number;
  /** When the user asked. The default is the present. */
  moment?: Moment;
  /** Whether the run plays afterwards. By default it does if it plays now. */
  isPlaying?: boolean;
}

export interface Page {
  /** Resolves to an element once the page has been rendered. */
  find(selector: string): Promise<HTMLElement | null>;
  gossip?: GossipView;
}

const SOON = `in the next ${AHEAD_MS / 1000} seconds`;
const NOT_FOUND: Record<Query['is'], string> = {
  example: 'The replay found no example of this.',
  write: `The replay found no write to follow ${SOON}.`,
  merge: 'The replay found no merge of changes from both sides of a partition.',
  handoff: `The replay found no handoff of this hint ${SOON}.`,
  why: 'The replay found no explanation.',
};
/** The strips of a story reach back at most this far, so that they need no long replay. */
const STRIPS_MAX_MS = 180_000;

export class Storyteller implements Stories {
  readonly player: StoryPlayer;
  readonly #replayer: Replayer;
  readonly #history: HistoryView;
  #moment: Moment | undefined;
  #hasHistory = false;
  /** What the page showed before the story. */
  #before: Pick<App['ui'], 'view' | 'selection'> | undefined;
  /** Set while a story is being searched for. */
  #search: object | null = null;

  constructor(
    private readonly app: Deps,
    private readonly page: Page,
  ) {
    const { ui, session, playback } = app;
    this.player = new StoryPlayer(app);
    this.#replayer = new Replayer(session, 'story', (progress) => {
      // A story takes up to a dozen replays, and each report renders the page.
      if (progress || ui.replay) ui.showReplay(progress);
    });
    this.#history = new HistoryView(app, () => {
      if (!ui.why && !ui.isPhone && !this.isOpen) void page.find('.strip-legend').then(reveal);
    });
    for (const event of ['reset', 'command'] as const) ui.on(event, () => this.#replayer.cancel());
    playback.on('play', () => this.#replayer.cancel());
  }

  get isOpen(): boolean {
    return this.player.story !== null || this.isFollowingGossip;
  }

  get isFollowingGossip(): boolean {
    return Boolean(this.page.gossip?.topic);
  }

  get detection(): Detection | undefined {
    return this.page.gossip?.detection;
  }

  get isSearching(): boolean {
    return this.#search !== null;
  }

  get story(): Showing | null {
    return this.player.story;
  }

  get #realStory(): [Showing?, number?] {
    return this.story ? realStoryOf(this.story, this.player.at) : [];
  }

  get takesFaults(): boolean {
    return Boolean(this.story?.key) && this.app.excursions.kind === 'story';
  }

  get text(): string | undefined {
    const { step } = this.player;
    return step && plainText(step.text);
  }

  get exampleKind(): ExampleKind | undefined {
    const query = this.#realStory[0]?.query;
    return query?.is === 'example' ? query.kind : undefined;
  }

  showExample(kind: ExampleKind, count: number): Promise<void> {
    return this.#show({ is: 'example', kind, byHistory: true, ...(count < Infinity && { count }) });
  }

  showExampleAmong(kind: ExampleKind, among: number[]): Promise<void> {
    return this.#show({ is: 'example', kind, byHistory: true, among, ordinal: among[0] });
  }

  followWrite(via?: readonly number[]): Promise<void> {
    return this.#show(via ? { is: 'write', via } : { is: 'write', after_ms: 0 });
  }

  followNews(): Promise<void> {
    return this.followGossip(latestTopic(momentOf(this.app), this.app.run.snap?.news?.about));
  }

  async followGossip(topic?: Topic, position?: Position): Promise<void> {
    const { ui, excursions } = this.app;
    if (excursions.kind !== 'gossip' && !(await this.#begin('gossip'))) return;
    excursions.amend({ at_ms: undefined });
    ui.showView('');
    this.page.gossip?.open(topic, position);
    ui.emit('story');
    (await this.page.find('.spread-toggle'))?.focus({ preventScroll: true });
  }

  async explain(about: About): Promise<Explanation | null> {
    const { run, ui, guide } = this.app;
    if (guide.isLesson || !ui.offers().inspector || this.isOpen) return null;
    const moment = momentOf(this.app);
    const story = await this.#find({ is: 'why', about }, new Finder(this.#replayer, moment));
    if (!story) return null;
    // A command in the past replaces the run that the story tells of.
    const script = () => scriptUntil(run.kept, moment.now);
    const told = script();
    const find = async () => (script() === told ? story : null);
    const show = (step: number) =>
      ui.guard(this.#open(find, 'The run has changed. Ask again.', { step, moment }));
    return { steps: story.steps, show };
  }

  #show(query: Query, options?: Opening): Promise<void> {
    return this.#open((finder) => this.#find(query, finder), NOT_FOUND[query.is], options);
  }

  async #find(query: Query, finder: Finder): Promise<Showing | null> {
    const answer = (story: Showing | null, another?: Query) =>
      story && { ...story, query, another };
    switch (query.is) {
      case 'example':
        return this.#example(query, finder);
      case 'write': {
        const { after_ms, via } = query;
        if (via) return answer(await finder.nextWrite(via), query);
        const story = await (after_ms === undefined
          ? finder.nextWrite()
          : finder.clearestWrite(after_ms));
        return answer(story, { is: 'write', after_ms: story?.steps.at(-1)?.at_ms });
      }
      case 'merge':
        return answer(await finder.merge());
      case 'handoff':
        return answer(await finder.nextHandoff(query.hint));
      case 'why':
        return answer(await this.#storyAbout(query.about, finder));
    }
  }

  async #example(query: Query & { is: 'example' }, finder: Finder): Promise<Showing | null> {
    const { kind, count = Infinity, ordinal, among } = query;
    const first = await finder.candidate(kind, ordinal, !query.byHistory);
    if (!first) return null;
    const { newest = first.ordinal } = query;
    const before = Math.max(0, newest - count);
    const story = await (ordinal === undefined
      ? finder.plainest(kind, first, before)
      : first.complete());
    if (!story) return null;
    const earlier = among ? (among.find((other) => other < story.ordinal) ?? 0) : story.earlier;
    const next = earlier > before ? earlier : newest;
    const numbered = (ordinal: number) => ({ ...query, ordinal, newest });
    const another = next === story.ordinal ? undefined : numbered(next);
    return { ...story, query: numbered(story.ordinal), another };
  }

  #storyAbout(about: About, finder: Finder): Promise<Story | null> | null {
    if ('key' in about) return about.isState || finder.moment.isShop ? finder.key(about.key) : null;
    if ('hint' in about) return finder.hint(about.hint);
    const { ops = [], failed = [] } = this.app.run.snap ?? {};
    const op = [...ops, ...failed].find(({ id }) => 'op' in about && id === about.op);
    return op && (op.stale || op.error) ? finder.request(op) : null;
  }

  bookmark(): Bookmark | (Story & { first: number }) | undefined {
    const [story, step = 0]: [Showing?, number?] = this.#realStory;
    const at_ms = this.#moment?.now ?? 0;
    const topic = this.page.gossip?.topic;
    if (!story) return topic ? gossipBookmark(topic, this.page.gossip?.position) : undefined;
    return story.query ? { query: story.query, at_ms, step } : { ...story, first: step };
  }

  async reopen(bookmark: object): Promise<void> {
    const { run, ui, playback } = this.app;
    if (!('query' in bookmark)) {
      // Release 0.7 stored a place with its story's steps.
      const { first: step, title, key, steps, hint } = bookmark as Showing & { first: number };
      return this.#open(async () => ({ title, key, steps, hint }), '', { step });
    }
    if (!isBookmark(bookmark) || bookmark.at_ms > run.frame.until) {
      return ui.say('The story in this link is damaged, so only its run is shown.');
    }
    const { query, at_ms, step } = bookmark;
    if (query.is === 'gossip') {
      const { about, replay, position } = query;
      const isPast = (ms = Infinity) => ms <= run.frame.now;
      const topic = isPast(replay?.from_ms) ? { about, replay } : { about };
      const traffic = query.resumesTraffic === true ? { resumesTraffic: query.resumesTraffic } : {};
      return this.followGossip(
        { ...topic, ...traffic },
        isPast(position?.from_ms) ? position : undefined,
      );
    }
    const isPlaying = playback.player.playing;
    ui.unselect();
    await playback.hold();
    await playback.seek(at_ms);
    if (query.is === 'recovery') return ui.recovery?.replay();
    await (query.is === 'news' ? this.followNews() : this.#show(query, { step, isPlaying }));
  }

  async whatIf(commands: readonly Command[]): Promise<void> {
    const { ui, excursions } = this.app;
    const search = {};
    this.#search = search;
    ui.changed();
    try {
      await this.player.branch((story, at) => {
        const isWanted = () => story === this.story && excursions.kind === 'story';
        return whatIf(this.app, this.#replayer, { story, at, commands }, isWanted);
      });
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
    } finally {
      if (search === this.#search) this.#search = null;
      ui.changed();
    }
  }

  /** Offers to kill the coordinator of a write that is in flight. */
  whatIfOffer(): Offer | undefined {
    const node = this.player.step?.coordinator;
    if (!node || this.story?.branch || !this.takesFaults) return undefined;
    if (this.app.run.snap?.state.nodes[node]?.state !== 'up') return undefined;
    const act = async () => {
      if (this.isSearching) return;
      await this.whatIf(FAULTS.kill.begin.commands([node]));
      (await this.page.find('.story-next'))?.focus({ preventScroll: true });
    };
    return { label: `What if ${node} dies now?`, act };
  }

  /** In a what-if, offers the step at which it has left the real story. */
  undoOffer(): Offer | undefined {
    const [, step = 0] = this.#realStory;
    const act = async () => {
      await this.player.approach(step);
      (await this.page.find('.story-next'))?.focus({ preventScroll: true });
    };
    return this.story?.branch && { label: 'Undo the what-if', act };
  }

  move(by: -1 | 1): void {
    if (this.isFollowingGossip) this.page.gossip?.move(by);
    else this.app.ui.guard(this.player.move(by));
  }

  async leave(): Promise<void> {
    if (this.isOpen || this.isSearching) await this.app.excursions.end();
  }

  /** Leaves, and moves the focus to what replaces the story's buttons. */
  close = async (): Promise<void> => {
    await this.leave();
    const question = await this.page.find('.demonstration');
    (question ?? (await this.page.find('.shop-caption, .health')))?.focus({ preventScroll: true });
  };

  /** Takes the clock. Returns false if the user has left again meanwhile. */
  async #begin(kind: 'story' | 'gossip'): Promise<boolean> {
    const { ui, excursions } = this.app;
    if (!(await excursions.begin({ kind, close: this.#onEnd }))) return false;
    this.#before = { view: ui.view, selection: ui.selection };
    return true;
  }

  #onEnd = (ending: Ending): void => {
    const { ui } = this.app;
    const before = this.#before;
    const hasOwnKey = this.story !== null && !this.player.hasOtherSelection;
    this.#before = undefined;
    this.#replayer.cancel();
    this.page.gossip?.close(ending !== 'return');
    this.player.close();
    if (!before || ending === 'reset') return;
    ui.showView(ui.view || before.view);
    if (hasOwnKey) ui.select(before.selection);
  };

  /** Stops time, and shows what `find` returns. */
  async #open(
    find: (finder: Finder) => Promise<Showing | null>,
    failure: string,
    { step = 0, moment: known, isPlaying }: Opening = {},
  ): Promise<void> {
    const { ui, excursions } = this.app;
    const search = {};
    const isWanted = () => search === this.#search && excursions.kind === 'story';
    this.#search = search;
    ui.changed();
    try {
      // Another example of the same moment need not return to the present first.
      const staysAway = known && excursions.kind === 'story' && !this.app.run.isFork;
      if (!staysAway && !(await this.#begin('story'))) return;
      if (isPlaying) excursions.amend({ isPlaying });
      const moment = known ?? momentOf(this.app);
      const story = await find(new Finder(this.#replayer, moment));
      if (!isWanted()) return;
      if (!story) return ui.say(failure);
      this.#moment = moment;
      this.#hasHistory &&= this.isOpen;
      // After a story about the future, the run goes on from where the story was left.
      if (story.steps.some(({ at_ms }) => at_ms > moment.now))
        excursions.amend({ at_ms: undefined });
      await this.player.open(story, Math.min(step, story.steps.length - 1));
      (await this.page.find('.story-next'))?.focus({ preventScroll: true });
    } catch (error) {
      if (!(error instanceof Cancelled)) throw error;
    } finally {
      if (isWanted() && !this.story) await excursions.end();
      if (search === this.#search) this.#search = null;
      ui.changed();
    }
  }

  anotherOffer(): Offer | undefined {
    const query = this.story?.another;
    const moment = query?.is === 'example' ? this.#moment : undefined;
    return query && { label: 'Another', act: () => this.#show(query, { moment }) };
  }

  /** At the end of a write, offers to end the fault that holds its hint back, and to follow that. */
  hintOffer(): Offer | undefined {
    const { run, ui, playback, excursions, actions } = this.app;
    const { hint, steps = [] } = this.story ?? {};
    const isLast = this.player.at === steps.length - 1;
    if (!hint || !isLast || !run.settings.hinted_handoff || ui.room) return undefined;
    const node = run.nodeName(hint.target);
    const state = run.snap?.state.nodes[node]?.state;
    const isPartitioned = Boolean(run.snap?.ring.cuts.length);
    const [command, verb] = state === 'paused' ? ['resume', 'resumes'] : ['restart', 'restarts'];
    const act = async () => {
      const isPlaying = excursions.present?.isPlaying;
      excursions.amend({ isPlaying: false });
      await excursions.end();
      // An explicit pause keeps the commands from starting the clock.
      await playback.pause();
      if (isPartitioned) await actions.act({ reconnect: {} });
      if (state !== 'up') await actions.act({ [command]: { node } });
      await this.#show({ is: 'handoff', hint }, { isPlaying });
    };
    const label = `${isPartitioned ? 'Heal, and follow' : 'Follow'} its hint`;
    return { label: state === 'up' ? label : `${label} as ${node} ${verb}`, act };
  }

  showHistory(isShown: boolean): void {
    this.#hasHistory = isShown;
    this.app.ui.changed();
  }

  /** Draws the history of the story's key, once the user has unfolded it. */
  strips(): TemplateResult | typeof nothing {
    const [moment, now] = [this.#moment, this.player.step?.at_ms ?? 0];
    if (!moment || !this.story || !this.#hasHistory) return nothing;
    const { key, steps } = this.story;
    const times = steps
      .map(({ at_ms }) => at_ms)
      .filter((at_ms) => Math.abs(at_ms - now) < STRIPS_MAX_MS);
    const [first = 0, last = 0] = [times[0], times.at(-1)];
    const margin = last - first < 1 ? 5000 : Math.max(20, (last - first) / 6);
    const to_ms = Math.min(last + margin, last > moment.now ? Infinity : moment.now);
    return this.#history.during(key, { from_ms: Math.max(0, first - margin), to_ms }, moment);
  }

  history(key: string): TemplateResult {
    return this.#history.recent(key);
  }
}
