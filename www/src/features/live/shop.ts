/** Presents a live ring to the shop's screen, as `shell/simulated-shop.ts` does a simulated one. */

import { html, nothing } from 'lit';
import type { Command } from '../../engine/actions';
import type { Commands } from '../../live/acting/commands';
import { EXPIRED } from '../../live/acting/shoppers';
import { CARTS, cartKey, isCartKey } from '../../live/observing/carts';
import type { LiveRing } from '../../live/ring';
import { labelOf } from '../../narrator/first-words';
import { sentenceOf } from '../../narrator/sentences';
import type { Statement } from '../../narrator/statements';
import { FAULTS } from '../../state/faults';
import { remediesFor } from '../../state/remedies';
import { zonesOf } from '../../state/shop/zones';
import { shortened } from '../../state/text';
import { KeyForm } from '../../ui/key-form/key-form';
import { tintsOf } from '../../ui/ring/turns';
import type { Offer } from '../../ui/shop/health-panel';
import type { Abilities, Prompt, ShopRing, ShopSituation } from '../../ui/shop/shop-ring';
import { cardsOf } from './cards';
import { type Confirmations, pendingRemovalText } from './confirmations';
import { liveKeyRing } from './key-ring';
import { blackoutOf, narrationOf, perform } from './narration';
import { type Desktop, PowerCuts } from './power-cuts';
import { afterRecording } from './recording-words';
import { activity } from './shop-widgets';
import { silencePrompt, startBar, stuckPrompt } from './start-prompt';

/** These say why there is no ring to shop in. */
const OVERRULING: readonly Statement['is'][] = [
  'connecting',
  'searching',
  'disconnected',
  'refused',
  'suspended',
  'no-ring',
  'not-founded',
];

const NO_SHOPPERS = 'No shoppers are running.';

interface ShopLinks extends Pick<Abilities, 'pictures' | 'otherShop' | 'expectKill'> {
  /** Opens the dialog that replaces the browser's own ring. */
  chooseSize?(nodes?: number): void;
}

export class LiveShop implements ShopRing {
  readonly keyForm: KeyForm;
  readonly can: Abilities;
  readonly startOver?: () => void;
  /** The sentence about a fault that has ended a recorded story, until the visitor goes on. */
  afterStory: string | undefined;
  readonly #chooseSize: ShopLinks['chooseSize'];
  readonly #powerCuts: PowerCuts;

  constructor(
    private readonly ring: LiveRing,
    private readonly commands: Commands,
    private readonly confirmations: Confirmations,
    desktop: Desktop,
    { chooseSize, ...links }: ShopLinks = {},
  ) {
    this.#powerCuts = new PowerCuts(ring, commands, desktop);
    this.keyForm = new KeyForm(liveKeyRing(ring, commands));
    ring.ui.keySide = () => (this.keyForm.isOpen ? this.keyForm.client.side : undefined);
    const hosts = {
      cards: () => cardsOf(ring, this.situation()?.zones ?? [], this.#powerCuts),
      activity: () => activity(ring, commands),
      interruption: () => this.question() ?? this.#connection() ?? this.#pause(),
      introduce: (text: string) => afterRecording(ring, text),
    };
    this.can = { hosts, returnUnaided: true, ...links };
    this.#chooseSize = chooseSize;
    this.startOver = chooseSize && (() => chooseSize());
  }

  situation(): ShopSituation | null {
    const { situation, run, members, shoppers, follower } = this.ring;
    if (!situation || !run.snap?.health || follower.story) return null;
    const [{ ring }, cuts] = [run.snap, this.#powerCuts];
    return {
      ...situation,
      ring,
      actions: [shoppers.action, ...situation.actions],
      zones: zonesOf(ring, this.ring.zones.names),
      tints: tintsOf(run.snap),
      crashed: members.flatMap(({ name, state }) => (state === 'up' ? [] : name)),
      settings: run.settings,
      room: this.commands.room,
      refusingFaults: members.flatMap((it) =>
        it.observed?.report?.acceptsFaults === false ? it.name : [],
      ),
      powerCuts: { window: cuts.window(situation), server: cuts.server(situation) },
    };
  }

  async act(all: readonly Command[]): Promise<void> {
    const { ui, recovery } = this.ring;
    this.afterStory = undefined;
    recovery.isScripted = false;
    ui.guard(recovery.leave());
    ui.dismissNotice();
    await this.#run(all).catch(ui.say);
  }

  async replicasOf(cart: number): Promise<string[]> {
    const { replicas } = await this.ring.placementOf(cartKey(cart));
    return this.ring.members.flatMap(({ id, name }) => (replicas.includes(id) ? name : []));
  }

  repairs(): Offer[] {
    const isShort = this.situation()?.report.health.outstanding.missing_members;
    const add = { label: 'Add a node', act: () => this.act([{ join: { name: '' } }]) };
    return [...this.undos(), ...(isShort && !this.commands.isAdding ? [add] : [])];
  }

  undos(): Offer[] {
    const [situation, { commands }] = [this.situation(), this];
    if (!situation) return [];
    const down = this.ring.members.flatMap((one) => {
      if (commands.removing.has(one.name)) return [];
      const mayRestart = one.state === 'killed' && one.observed?.report?.acceptsFaults;
      return mayRestart || commands.canAdopt(one) ? one.name : [];
    });
    const remedies = remediesFor(situation, new Map(down.map((node) => [node, FAULTS.kill.undo])));
    return remedies.map((it) => ({ label: it.label, act: () => this.act(it.commands) }));
  }

  async #run(all: readonly Command[]): Promise<void> {
    const { ring, commands, confirmations } = this;
    const { cut, join, leave } = all[0] ?? {};
    if (cut) return confirmations.partition(cut.from, cut.to);
    if (join) return commands.addNodes(all.map((one) => one.join?.zone ?? undefined));
    if (leave) {
      // The ring decides on one removal at a time.
      for (const one of all) await commands.run(one);
      return;
    }
    const stored = ring.members.flatMap((one) => (commands.canAdopt(one) ? one.name : []));
    const adopted = stored.filter((name) => all.some(({ restart }) => restart?.node === name));
    const others = all.filter(({ restart }) => !adopted.includes(restart?.node ?? ''));
    await Promise.all([
      adopted[0] && commands.adopt(adopted),
      ...others.map((it) => commands.run(it)),
    ]);
  }

  /** Returns the confirmation that an action waits for. */
  question(): Prompt | undefined {
    const { question, cancel } = this.confirmations;
    const { caption: text = '', action } = question ?? blackoutOf(this.ring, this.commands) ?? {};
    if (!action) return undefined;
    const offer = { label: action.label, act: () => this.ring.ui.guard(action.run()) };
    return {
      text,
      offer,
      aside: question && html`<button class="quiet cancel" @click=${cancel}>Cancel</button>`,
    };
  }

  #connection(): Prompt | undefined {
    const { statement, action } = narrationOf(this.ring, this.commands);
    if (action && (statement.is === 'not-started' || statement.is === 'removal-waits')) {
      const act = () => this.ring.ui.guard(perform(this.ring, this.commands, action));
      const offer = { label: labelOf(action), act };
      return this.#stuckStart() ?? { text: sentenceOf(statement), offer, aside: nothing };
    }
    if (statement.is === 'starting') {
      const aside = startBar(this.ring.startProgress);
      return this.#stuckStart() ?? { text: sentenceOf(statement), waiting: 'Waiting…', aside };
    }
    if (!OVERRULING.includes(statement.is)) return this.#powerCuts.move() ?? this.#stuckStart();
    const { startOver: act } = this;
    const [offer = act && { label: 'Start over', act }] =
      statement.is === 'no-ring' ? this.repairs() : [];
    return { text: sentenceOf(statement), offer, waiting: 'Waiting…', aside: nothing };
  }

  #stuckStart(): Prompt | undefined {
    const { startProgress, situation, ui } = this.ring;
    if (!startProgress.isStuck || !this.#chooseSize) return undefined;
    const skip = (): void => {
      startProgress.isOver = true;
      this.ring.local?.giveUpStarting();
      ui.changed();
    };
    return { ...stuckPrompt(startProgress, this.#chooseSize), ...(situation && { skip }) };
  }

  /** Says why the things to try must wait, if they must. */
  #pause(): Prompt | undefined {
    const [situation, { ring }] = [this.situation(), this];
    const { shoppers, key, ui } = ring;
    if (!situation) return { text: 'Asking the nodes what they store…', waiting: 'Waiting…' };
    const { status } = situation.report.health;
    const removal = pendingRemovalText(this.commands);
    if (removal) return { text: removal, waiting: 'Removing…' };
    if (ring.follower.isSearching)
      return { text: 'The nodes are recording a write…', waiting: 'Waiting…' };
    if (this.afterStory) {
      const act = (): void => {
        this.afterStory = undefined;
        ui.changed();
      };
      const text = `${this.afterStory} The recorded write had already finished, and real nodes cannot replay it.`;
      return { text, offer: { label: 'Continue', act } };
    }
    if (key && (!this.keyForm.isOpen || isCartKey(key))) {
      const offer = { label: `Show all ${situation.noun}s`, act: () => ui.guard(ring.show('')) };
      return { text: `The cards show what each node stores of ${shortened(key)}.`, offer };
    }
    const silent = ring.members.filter(({ isLocal, observed }) => isLocal && observed?.isSilent);
    if (silent.length > 0) {
      const isStarting = (name: string) => ring.local?.supervisor(name)?.isStarting ?? false;
      return silencePrompt(
        silent.map(({ name }) => name),
        isStarting,
      );
    }
    if (status === 'degraded') return undefined;
    if (shoppers.isFilling)
      return { text: `Shoppers are filling ${CARTS} carts…`, waiting: 'Filling…' };
    if (this.commands.isAdding && !situation.powerCuts?.server?.isUnderway) {
      return { text: 'New workers are starting, and ask to join the ring.', waiting: 'Joining…' };
    }
    if (
      shoppers.throttle.isLowered &&
      status === 'recovering' &&
      situation.report.recovery?.is_passing
    ) {
      return { text: 'This device is too busy, so its nodes respond late. No node has failed.' };
    }
    const { offer: addZone, isUnderway } = situation.powerCuts?.server ?? {};
    if (shoppers.areRunning || status !== 'healthy' || (addZone && isUnderway)) return undefined;
    return {
      text: shoppers.hasExpired
        ? EXPIRED
        : `${NO_SHOPPERS} They would write ${CARTS} carts to this ring.`,
      offer: { label: 'Start the shoppers', act: () => ui.guard(ring.startShoppers()) },
      idleNote: shoppers.hasExpired ? EXPIRED : NO_SHOPPERS,
    };
  }
}
