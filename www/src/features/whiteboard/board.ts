/** The whiteboard without its templates: what the visitor has chosen, and what each control does. */

import type { Command } from '../../engine/actions';
import { lastsAt } from '../../engine/actions';
import { membersIn, runningIn } from '../../engine/members';
import type { RunAction } from '../../engine/types';
import { storedSpreadOf } from '../../narrator/data';
import { latestActionOf, placementOf } from '../../narrator/latest-action';
import { narrate } from '../../narrator/narrator';
import { boardSentenceOf } from '../../narrator/sentences';
import type { Moves, Statement } from '../../narrator/statements';
import { ADDED_MAX, addedSoFar, fillAfter, readsOf } from '../../state/added-keys';
import type { Direction, TokenChoice } from '../../state/board-steps';
import { type Choices, choicesOf, pauseOf } from '../../state/board-value';
import { CART } from '../../state/content/scenarios';
import { faultOf, HEAL } from '../../state/faults';
import { CommandQueue } from '../../state/guide/queue';
import { listOf } from '../../state/name-lists';
import type { Remedy } from '../../state/remedies';
import type {
  Difference,
  HistoryReport,
  KeyChange,
  RingPort,
  RingRequest,
} from '../../state/ring-port';
import { figure } from '../../state/text';
import type { BoardHooks } from '../../ui/board-view';
import type { CardBoard, Draft } from '../../ui/key-form/key-client';
import { KeyForm } from '../../ui/key-form/key-form';
import { freeName } from '../../ui/names';
import { SMALL_RING } from '../../ui/tint';
import { SentenceLog, type Told } from './log';
import { exchangeSentence, historySentence, quorumSentence } from './notes';

export const CLIENTS = ['Ann', 'Bob'] as const;

/** The nameless client has the one card of a lesson or a class. */
export type Client = (typeof CLIENTS)[number] | '';

/** The ring and the table name this many keys. */
export const KEYS_MAX = 8;

const FIRST_VALUES: Record<Client, string> = { Ann: 'milk', Bob: 'jam', '': 'milk' };

interface Note {
  text(): string | undefined;
  /** The latest action when it was made. */
  after: string;
  choices: Choices;
  /** The latest request's outcome at that time, if a later outcome ends the note too. */
  outcome?: string;
}

export class Board {
  readonly #queue = new CommandQueue();
  readonly #log: SentenceLog;
  /** Tells of a change that is no action of the run, until the next action. */
  #note: Note | undefined;

  readonly #cards = new WeakMap<Draft, KeyForm>();
  /** The newest request that `update` has seen, and the choices of that place. */
  #seen: { id?: string; choices?: Choices } = {};
  /** Set from Add a node until it is known which keys move. */
  #awaitsMoves = false;
  /** The history's latest report that the caption has taken. */
  #report: HistoryReport | undefined;
  listsDifferences = false;
  /** Whether the form of Start over is open. */
  isStartingOver = false;

  constructor(
    readonly ring: RingPort,
    readonly hooks: BoardHooks = {},
  ) {
    this.#log = new SentenceLog(ring);
  }

  get #choices(): Choices {
    return choicesOf(this.ring.ui);
  }

  /**
   * Keeps the table's keys watched. Call it after each change. With `followsRequests`, it also
   * selects each new request, such as one of a script. With `needsKey`, some key stays selected.
   */
  update({ followsRequests = true, needsKey = true } = {}): void {
    const { ring } = this;
    // Until a new run has its first snapshot, the receipts are those of the last.
    if (ring.run.spots.size === 0) return;
    if (ring.clock.pace.is !== 'paused') ring.ui.asked.pause = undefined;
    this.#takeReport();
    const [newest] = ring.receipts;
    const before = this.#seen;
    this.#seen = { id: newest?.id, choices: this.#choices };
    if (before.choices !== this.#choices) this.#log.clear();
    const isNew = newest && newest.id !== before.id && before.choices === this.#choices;
    // Selecting would close an explanation whose events the visitor is following.
    const isRestored = this.#report !== undefined && this.note !== undefined;
    if (followsRequests && isNew && !isRestored && !ring.ui.why)
      ring.ui.select({ tab: 'key', key: newest.key, op: newest.id });
    if (needsKey && !ring.ui.selection.key && !pauseOf(ring)?.hidesKeys)
      this.showKey(newest?.key ?? CART);
    ring.watch(this.keys);
    if (this.#awaitsMoves) this.#showMovedKey();
    this.#log.update();
  }

  #takeReport(): void {
    const { history, run, ui } = this.ring;
    const report = history?.report;
    if (report === this.#report) return;
    this.#report = report;
    this.listsDifferences = false;
    if (!report) return;
    // The actions may have come out differently.
    if (report.change.is !== 'action' && report.change.is !== 'quorum') this.#log.clear();
    const tokens = this.ring.history?.tokens;
    // A later replay changes the tokens before it reports, and this sentence would describe its ring.
    const sentence = (): string | undefined =>
      this.ring.history?.tokens === tokens
        ? historySentence(run, report, storedSpreadOf(this.ring))
        : undefined;
    // A replay's sentence already counts the outcome of a request that is still pending.
    this.#tell(sentence, report.is === 'replay');
    if (ui.selection.tab === 'node' && !run.nodeName(ui.selection.node)) this.openNode(-1);
  }

  /** The ring's cards are those of the selected key, so that should be one that the caption names. */
  #showMovedKey(): void {
    const { statement } = this;
    if (statement?.is !== 'join' || !statement.moves) return;
    this.#awaitsMoves = false;
    const keys = statement.moves.map(({ key }) => key);
    if (keys[0] !== undefined && !keys.includes(this.ring.ui.selection.key)) this.showKey(keys[0]);
  }

  // ── what is shown ───────────────────────────────────────────────────────────────────────────

  /** The selected key and the latest ones, in the order of their first use. */
  get keys(): string[] {
    const { receipts, otherKeys = [] } = this.ring;
    if (pauseOf(this.ring)?.hidesKeys) return [this.ring.ui.selection.key].filter(Boolean);
    const used = [...receipts.map(({ key }) => key), ...otherKeys];
    const latest = [...new Set([this.ring.ui.selection.key, ...used])].filter(Boolean);
    const firstUse = (key: string): number => used.lastIndexOf(key);
    return latest.slice(0, KEYS_MAX).sort((one, other) => firstUse(other) - firstUse(one));
  }

  get members(): string[] {
    const { snap } = this.ring.run;
    return snap ? membersIn(snap.ring) : [];
  }

  get running(): string[] {
    const { snap } = this.ring.run;
    return snap ? runningIn(snap) : [];
  }

  /** N, and the R and W of the next request. */
  get quorums(): Record<'n' | 'r' | 'w', number> {
    const { n = 1, ...ring } = this.ring.run.snap?.ring ?? { r: 1, w: 1 };
    const { r = ring.r, w = ring.w } = this.#choices;
    return { n, r: Math.min(r, n), w: Math.min(w, n) };
  }

  /** R and W, as far as the visitor has chosen them. */
  get chosenQuorums(): Pick<Choices, 'r' | 'w'> {
    const { r, w } = this.#choices;
    return { r, w };
  }

  /** A ring that could grow without limit stops where its nodes would lose their colours, unless they have none. */
  get canGrow(): boolean {
    return this.ring.room !== undefined || this.ring.run.frame.nodes !== SMALL_RING;
  }

  /** A card begins with the selected key, and then keeps its own. */
  card(client: Client): KeyForm {
    const { drafts } = this.#choices;
    if (!this.hooks.isOpening?.()) drafts[client] ??= this.#firstDraft(client);
    const draft = drafts[client] ?? { key: CART, value: FIRST_VALUES[client], via: '' };
    const board: CardBoard = {
      usualNode: () =>
        (client ? this.members[CLIENTS.indexOf(client)] : this.running[0]) ?? this.members[0] ?? '',
      showKey: (key) => this.showKey(key),
      previewKey: (key) => this.previewKey(key),
      begin: (request) => this.begin(request),
    };
    const options = { draft, title: client || 'Client', name: client, board };
    const card = this.#cards.get(draft) ?? new KeyForm(this.ring, options);
    this.#cards.set(draft, card);
    return card;
  }

  /** In a run that comes from elsewhere, a client goes on from the value that it has seen. */
  #firstDraft(client: Client): Draft {
    const { receipts, ui } = this.ring;
    const key = ui.selection.key || CART;
    const seen = receipts.find(
      (one) => one.client === client && one.key === key && one.outcome === 'ok',
    );
    const known = seen?.versions[0]?.value;
    return { key, value: typeof known === 'string' ? known : FIRST_VALUES[client], via: '' };
  }

  get statement(): Statement | undefined {
    return narrate(this.ring).statement;
  }

  /** Whether the ring has dots, and the table bars. */
  get showsData(): boolean {
    return this.ring.hasManyKeys && !pauseOf(this.ring)?.hidesKeys;
  }

  /** The replicas that the latest action moves, if it is a join or a removal among many keys. */
  get moves(): Moves | undefined {
    const statement = this.showsData ? latestActionOf(this.ring) : undefined;
    return statement?.is === 'join' || statement?.is === 'leave' ? statement.all : undefined;
  }

  /** The latest sentences, newest first. */
  get happened(): Told[] {
    return pauseOf(this.ring)?.hidesKeys ? [] : this.#log.all;
  }

  /** Tells of the latest change, if that was no action of the run. */
  get note(): string | undefined {
    const note = this.#note;
    const isLatest = note?.after === this.#latestAction && note.choices === this.#choices;
    const outcome = this.ring.receipts[0]?.outcome;
    return isLatest && (note.outcome ?? outcome) === outcome ? note.text() : undefined;
  }

  /** The caption, with its nodes marked. */
  get sentence(): string {
    return this.note ?? pauseOf(this.ring)?.note ?? boardSentenceOf(this.statement, this.ring.run);
  }

  /** What the latest replay has changed, until the next step. */
  get differences(): readonly Difference[] {
    return this.#report?.is === 'replay' ? this.#report.differences : [];
  }

  /** What ends the lasting faults with one click. */
  get remedy(): Remedy | undefined {
    const { faults = [], now = 0 } = this.ring.run.snap ?? {};
    // A real node that does not respond counts as paused, which the page cannot undo.
    const canEnd = (one: RunAction): boolean => this.ring.faults.some((it) => it === faultOf(one));
    const lasting = faults.filter(
      (one) => lastsAt(one, now) && one.removed_ms === undefined && canEnd(one),
    );
    const controls = new Set(lasting.map((one) => faultOf(one)?.undo));
    const [control] = controls;
    if (!control) return undefined;
    const nodes = [...new Set(lasting.flatMap((one) => (one.kind === 'cut' ? [] : one.nodes)))];
    if (controls.size > 1 || nodes.length > 1)
      return { label: HEAL.label(), commands: HEAL.commands() };
    return { label: control.label(listOf(nodes)), commands: control.commands(nodes) };
  }

  get #latestAction(): string {
    const { receipts, run, batches } = this.ring;
    return `${receipts.length} ${receipts[0]?.id} ${run.actions.length} ${batches?.fills.length} ${batches?.reads?.began_ms}`;
  }

  // ── what the controls do ────────────────────────────────────────────────────────────────────

  showKey(key: string): void {
    this.ring.ui.select({ key, tab: 'key' });
  }

  /** Names a dot's key, and puts it into Ann's card. */
  takeKey(key: string): void {
    this.card(CLIENTS[0]).edit({ key });
    this.previewKey(key);
  }

  /** Shows a key that is being typed, and says where it belongs. A request under way keeps the picture. */
  previewKey(key: string): void {
    const { run, ui, receipts } = this.ring;
    if (receipts.some(({ outcome }) => outcome === 'pending')) return;
    this.showKey(key);
    this.#tell(() => {
      const placement = run.snap && ui.selection.key === key && placementOf(run.snap);
      return placement ? boardSentenceOf(placement, run) : undefined;
    });
  }

  /** Opens a node beside the ring. -1 closes it. */
  openNode(node: number): void {
    const { ui } = this.ring;
    ui.select({ node, tab: node < 0 ? 'key' : 'node' });
    if (node >= 0) ui.emit('inspect');
  }

  setQuorum(name: 'r' | 'w', size: number): void {
    const { history } = this.ring;
    if (history && size !== this.quorums[name]) history.setQuorum(name, size);
    else this.#choices[name] = size;
    this.#tell(quorumSentence(this.quorums, this.ring.run.snap?.ring.quorum === 'sloppy'));
  }

  /** Sends a card's request with the chosen R or W. An error is the card's to show. */
  async begin(request: RingRequest): Promise<string> {
    const { ring } = this;
    let id = '';
    await this.#queue.push(async () => {
      const { r, w } = this.quorums;
      ring.ui.notice = '';
      this.#awaitsMoves = false;
      this.hooks.onRequest?.();
      const client = request.client || undefined;
      id = await ring.send({ ...request, client, quorum: request.kind === 'get' ? r : w });
    });
    return id;
  }

  act(commands: readonly Command[]): Promise<void> {
    return this.#perform(() => this.ring.act(commands));
  }

  addNode(): Promise<void> {
    return this.#perform(async () => {
      if (!this.canGrow) throw new Error(`The whiteboard has room for ${SMALL_RING} nodes.`);
      const nodes = this.ring.run.snap?.ring.nodes ?? [];
      const [via] = this.running;
      const name = freeName(nodes.map((node) => node.name));
      const zone = nodes.at(-1)?.zone || undefined;
      await this.ring.act([{ join: { name, via, zone } }]);
      this.#awaitsMoves = true;
    });
  }

  addKeys(): Promise<void> {
    return this.#perform(async () => {
      await this.ring.untilStarted?.();
      const last = addedSoFar(this.ring);
      if (last >= ADDED_MAX)
        throw new Error(`The whiteboard has room for ${figure(ADDED_MAX)} added keys.`);
      this.hooks.onRequest?.();
      await this.ring.act([fillAfter(last)]);
    });
  }

  /** With `hot`, half of the reads are for that key. */
  sendReads(hot?: string): Promise<void> {
    return this.#perform(() => this.ring.act([readsOf(addedSoFar(this.ring), hot)]));
  }

  setTokens(choice: TokenChoice): Promise<void> {
    const { history } = this.ring;
    return this.#perform(async () =>
      history?.tokens === choice ? undefined : history?.setTokens(choice),
    );
  }

  showExchange(repair: KeyChange): Promise<void> {
    const { run } = this.ring;
    return this.#perform(async () => {
      await this.ring.showExchange?.(repair);
      this.#tell(() => (run.frame.now < repair.at_ms ? exchangeSentence(run, repair) : undefined));
    });
  }

  go(direction: Direction): Promise<void> {
    return this.#perform(async () => this.ring.history?.go(direction));
  }

  setN(n: number): Promise<void> {
    return this.#perform(async () => this.ring.history?.setN(n));
  }

  startOver(nodes: number): Promise<void> {
    return this.#perform(async () => this.ring.history?.startOver(nodes));
  }

  toggleDifferences(): void {
    this.listsDifferences = !this.listsDifferences;
    if (this.listsDifferences) this.ring.ui.emit('inspect');
    this.ring.ui.changed();
  }

  #tell(sentence: string | (() => string | undefined), outlastsRequest = false): void {
    const text = typeof sentence === 'string' ? () => sentence : sentence;
    const outcome = outlastsRequest ? undefined : this.ring.receipts[0]?.outcome;
    this.#note = { text, after: this.#latestAction, choices: this.#choices, outcome };
    this.ring.ui.changed();
  }

  /** Runs one action at a time, so that each sees the result of the last. It shows an error as the notice. */
  #perform(work: () => Promise<void>): Promise<void> {
    const { ui } = this.ring;
    const perform = (): Promise<void> => {
      ui.notice = '';
      this.#awaitsMoves = false;
      return work();
    };
    return this.#queue.push(perform).catch(ui.say);
  }
}
