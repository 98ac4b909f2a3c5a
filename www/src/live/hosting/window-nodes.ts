/** Runs one data centre in a window of its own, from the journals that the shop's tab has used. */

import { nodesIn } from '../../../shared/zones';
import { newSecret, type RingLink } from '../../engine/link';
import { LocalNodes } from '../../engine/peer/local-nodes';
import { peerModule } from '../../engine/peer/module';
import { inWords } from '../../engine/peer/refused';
import { Reports } from '../../engine/peer/reports';
import { UiState } from '../../state/ui-state';
import { type Member, membersOf } from '../observing/members';
import { Transports } from '../observing/transports';
import { ZoneOrder } from '../observing/zone-order';
import { RemovedNodes, shareWithNodes } from './joining';
import { ownRingOf } from './stored';
import { CLOSED, WindowMarks } from './window-marks';

export class WindowNodes {
  readonly ui = new UiState(true);
  readonly transports = new Transports();
  readonly local: LocalNodes;
  readonly zones: ZoneOrder;
  readonly ready: Promise<void>;
  /** All members of the ring. Only those of this window report to it. */
  members: Member[] = [];
  /** Why this window runs no nodes any more. */
  ending = '';
  readonly #id = newSecret();
  readonly #marks: WindowMarks;
  readonly #removed = new RemovedNodes();
  #reports: Reports | undefined;
  #stopWatching: (() => void) | undefined;
  #isAdopting = false;
  #isStopped = false;

  /** `onRecalled` is called when the data centre has gone to another window. */
  constructor(
    link: RingLink,
    readonly zone: string,
    private readonly onRecalled: () => void,
  ) {
    this.#marks = new WindowMarks(link.ring);
    this.local = new LocalNodes(link, { changed: this.#update, warn: this.ui.say }, true);
    this.local.settings = ownRingOf(link)?.get().settings;
    this.zones = new ZoneOrder(ownRingOf(link)?.get().zones);
    this.ready = this.#start(link).catch(this.#fail);
  }

  /** The data centre's nodes whose journals are in this browser. */
  get names(): string[] {
    return nodesIn(this.local.storedZones, this.zone);
  }

  /** Ends the workers. With the default mark, they stay down until the user restarts them. */
  stop(mark: string | null = CLOSED): void {
    this.#isStopped = true;
    this.#stopWatching?.();
    if (this.#marks.get(this.zone) === this.#id) this.#marks.set(this.zone, mark);
    this.local.stop();
    this.#reports?.stop();
  }

  /** The shop's tab keeps the nodes until this window has all that it needs to run them. */
  async #start(link: RingLink): Promise<void> {
    const { local, zone } = this;
    if (this.names.length === 0) throw new Error(`This browser stores no nodes of ${zone}.`);
    await Promise.all([peerModule(), local.list()]);
    if (this.#isStopped) return;
    this.#reports = new Reports(link, {
      dialsVia: false,
      wants: (id) => local.names.some((name) => local.supervisor(name)?.started?.id === id),
      onReport: (node, report) => this.transports.onReport(node, report),
      onSteps: () => undefined,
      onChange: () => undefined,
    });
    this.#marks.set(zone, this.#id);
    this.#stopWatching = this.#marks.watch(() => void this.#check().catch(this.#fail));
    await this.#check();
  }

  async #check(): Promise<void> {
    const { local, zone } = this;
    const mark = this.#marks.get(zone);
    // The shop takes a window that was suspended during its start for a closed one.
    if (mark === CLOSED) this.#marks.set(zone, this.#id);
    else if (mark !== this.#id) {
      const released = local.release(local.names);
      this.#end(`${zone} no longer runs here. You can close this window.`);
      await released;
      return this.onRecalled();
    }
    this.#update();
    if (local.failed.size > 0) throw new Error(this.ui.notice);
    const missing = this.names.filter((name) => !local.names.includes(name));
    if (missing.length === 0 || this.#isAdopting) return;
    this.#isAdopting = true;
    await local.adopt(missing, true);
    this.#isAdopting = false;
  }

  #update = (): void => {
    const [{ local, ui }, reports] = [this, this.#reports];
    if (!reports || this.#isStopped) return;
    this.members = membersOf(reports, local.names);
    this.zones.update(this.members, this.members.length > 0);
    for (const name of this.#removed.find(local, reports)) ui.guard(local.delete(name));
    shareWithNodes(local, reports, this.members, ui);
    ui.changed();
  };

  #fail = (error: unknown): void =>
    this.#end(`${this.zone} cannot run in this window. ${inWords(error).message}`);

  /** Gives the nodes back to the shop's tab. */
  #end(reason: string): void {
    this.ending ||= reason;
    this.stop(null);
    this.ui.dismissNotice();
  }
}
