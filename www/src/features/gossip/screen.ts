/** The picture of gossip takes the whole page, as a story does: the ring, a count and a sentence. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Clicker, KeyPress } from '../../state/keys';
import type { RingPort } from '../../state/ring-port';
import { isSame } from '../../state/same';
import { type Detection, isChange, type Position, type Topic } from '../../state/shop/gossip';
import type { Offer } from '../../state/shop/situation';
import type { Screen } from '../../ui/mode';
import type { GossipControls, GossipView } from '../../ui/shop/gossip-page';
import { countCard } from './curve';
import { type Frame, isAboutMembers, isAboutSilence, suspecting } from './frame';
import { Interference } from './interference';
import { Player } from './player';
import { GossipStage } from './stage';
import { backgroundTimeouts, ruleOf, sentenceOf } from './words';

export { default as styles } from './gossip.css?inline';

const SUBJECTS = { join: 'join', leave: 'removal', fault: 'heartbeat', failure: 'heartbeat' };

const titleOf = ({ about, replay }: Topic): string =>
  `${about}’s ${SUBJECTS[replay?.kind ?? 'fault']}`;

const button = (offer: Offer | undefined, look = 'btn'): TemplateResult | typeof nothing =>
  offer
    ? html`<button class=${look} data-once @click=${() => offer.act()}>${offer.label}</button>`
    : nothing;

export class GossipScreen implements GossipView {
  readonly player: Player;
  readonly #stage: GossipStage;
  #interference: Interference;
  #detection: { failure: Topic; result: Omit<Detection, 'isLasting'> } | undefined;

  constructor(
    private readonly ring: RingPort,
    private readonly controls: GossipControls,
  ) {
    const { ui } = ring;
    this.player = new Player(ring.gossip, {
      isVisible: () => !globalThis.document?.hidden && !ui.place.page,
      changed: () => {
        this.#noteDetection();
        ui.changed();
      },
      failed: (error) => {
        controls.exit();
        ui.say(error);
      },
    });
    this.#interference = new Interference(ring, controls, this.player);
    this.#stage = new GossipStage(ring, (node) => this.#interference.nodeActions(node));
  }

  get topic(): Topic | null {
    const { topic } = this.player;
    return topic && this.#interference.hasStoppedTraffic
      ? { ...topic, resumesTraffic: true }
      : topic;
  }

  get position(): Position | undefined {
    return this.player.position;
  }

  get detection(): Detection | undefined {
    if (!this.#detection) return undefined;
    const { failure, result } = this.#detection;
    return { ...result, isLasting: isSame(this.ring.gossip.latestFailure(result.about), failure) };
  }

  open(topic?: Topic, position?: Position): void {
    this.player.follow(topic, position);
    if (topic?.resumesTraffic) this.#interference.hasStoppedTraffic = true;
  }

  close(isRunGone = false): void {
    if (!this.topic) return;
    this.player.stop();
    this.ring.gossip.release();
    if (!isRunGone) this.#interference.end();
    this.#interference = new Interference(this.ring, this.controls, this.player);
    this.ring.ui.changed();
  }

  move(by: -1 | 1): void {
    this.player.move(by);
  }

  /** Next steps through a spread. At its end, it kills the node, then restarts it, and then leaves. */
  clicker(): Clicker {
    const { frame, isAtNewest } = this.player;
    const isSettled = frame?.phase === 'settled' && frame.kind !== 'last-heartbeat';
    const isEnd = isAtNewest && frame !== undefined && (isSettled || frame.phase === 'ended');
    const next = () => {
      const question = this.controls.question?.();
      if (question) question.offer?.act();
      else if (this.#isAnswer) this.controls.exit();
      else if (!isEnd) this.move(1);
      else if (this.#interference.hasRevived && !frame.subject.absence) this.controls.exit();
      else this.#main(frame).act();
    };
    // The title is a field, and keeps the focus after a choice.
    return { next, back: () => this.move(-1), worksInFields: true };
  }

  shortcut({ key, typing, onButton, onStage }: KeyPress): (() => void) | null {
    // The page kills the node, which a replay would not show.
    if (onStage && key.toLowerCase() === 'k') this.player.showPresent();
    return key === ' ' && !typing && !onButton ? () => this.player.toggle() : null;
  }

  screen(): Screen {
    const { frame } = this.player;
    return {
      look: 'in-story in-gossip',
      view: () => this.#stage.template(frame),
      footer: () => this.#caption(frame),
      details: () => this.#side(frame),
    };
  }

  /** The buttons beside the picture. */
  offers(frame: Frame): (Offer | undefined)[] {
    return [this.#interference.partition(frame), this.#interference.traffic()];
  }

  /** A node's state has only its present reason, which a later timeout replaces. */
  #noteDetection(): void {
    const { frame, topic } = this.player;
    if (topic?.replay?.kind !== 'failure' || !this.#interference.hasStoppedTraffic) return;
    if (frame?.phase !== 'settled' || !isAboutSilence(frame)) return;
    const all = suspecting(frame);
    const timeouts = all.filter(({ suspicion }) => suspicion?.isTimeout).length;
    const result = { about: frame.subject.name, old: all.length - timeouts, timeouts };
    this.#detection = { failure: topic, result };
  }

  get #isAnswer(): boolean {
    const replay = this.topic?.replay;
    return Boolean(replay && replay.kind !== 'failure' && this.controls.isAnswer?.());
  }

  #main(frame: Frame | undefined): Offer {
    if (!frame) return { label: 'Waiting…', act: () => {} };
    const offer = frame.phase !== 'ended' && !this.#isAnswer && this.#interference.main(frame);
    return offer || { label: 'Done', act: () => this.controls.exit() };
  }

  #caption(frame: Frame | undefined): TemplateResult {
    const [{ player }, question] = [this, this.controls.question?.()];
    const text =
      question?.text ?? (frame ? sentenceOf(frame) : 'Asking the nodes what they have heard…');
    // A voice cannot keep up with the playing arrows, so it gets the beginning and the end.
    const isRunning = player.isPlaying && !question;
    const isSpoken = !isRunning || frame?.kind === 'fault' || frame?.phase !== 'spreading';
    const steps = html`<button class="btn" aria-label="Previous step" title="Previous step (Page Up)"
        aria-disabled=${player.isAtFirst} @click=${() => this.move(-1)}>‹</button>
      <button class="btn spread-toggle" @click=${() => player.toggle()}>${player.isPlaying ? 'Pause' : 'Play'}</button>
      <button class="btn" aria-label="Next step" title="Next step (Page Down)" @click=${() => this.move(1)}>›</button>`;
    return html`<section class="story-caption" aria-label="Step">
      <p data-testid="sentence" data-announce=${isSpoken ? (isRunning ? 'running' : '') : nothing}>${text}</p>
      ${question?.aside ?? steps} ${button(question?.offer ?? this.#main(frame), 'go story-next')}</section>`;
  }

  #side(frame: Frame | undefined): TemplateResult {
    const { controls } = this;
    const label = this.ring.ui.isPhone ? 'Back' : `Back to the ${controls.home()}`;
    return html`<aside class="story-side" aria-label="Gossip"><h2>${this.#topics()}</h2>
      ${frame ? countCard(frame) : nothing}
      ${button({ label, act: () => controls.exit() }, 'btn story-exit')}
      ${frame ? [this.offers(frame).map((offer) => button(offer)), this.#rule(frame)] : nothing}</aside>`;
  }

  #topics(): TemplateResult {
    const { gossip } = this.ring;
    const { topic } = this.player;
    const heartbeats = gossip
      .nodes()
      .flatMap(({ name, hasLeft }): Topic[] => (hasLeft ? [] : [{ about: name }]));
    const shown = topic && !isChange(topic) ? { about: topic.about } : topic;
    const known = heartbeats.concat(gossip.latestChange() ?? []);
    const topics = !shown || known.some((it) => isSame(it, shown)) ? known : [...known, shown];
    const choose = ({ target }: Event) =>
      this.open(topics[(target as HTMLSelectElement).selectedIndex]);
    return html`<select aria-label="News to follow" @change=${choose}
      @keydown=${({ key }: KeyboardEvent) => key === 'Escape' && this.controls.exit()}
      >${topics.map((it) => html`<option .selected=${isSame(it, shown)}>${titleOf(it)}</option>`)}</select>`;
  }

  #rule(frame: Frame): TemplateResult | typeof nothing {
    const text =
      (this.#interference.hasStoppedTraffic && backgroundTimeouts(frame)) ||
      (!isAboutMembers(frame) && ruleOf(frame, this.#stage.hasCards));
    return text ? html`<p class="spread-rule">${text}</p>` : nothing;
  }
}
