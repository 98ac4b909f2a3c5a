/** What the visitor can do to the ring while the picture of gossip is open. */

import type { RingPort } from '../../state/ring-port';
import type { Offer } from '../../state/shop/situation';
import type { GossipControls } from '../../ui/shop/gossip-page';
import type { NodeAction } from '../../ui/view';
import { type Frame, isAboutMembers } from './frame';
import type { Player } from './player';

export class Interference {
  /** Whether the visitor has brought the followed node back since the picture opened. */
  hasRevived = false;
  /** Whether the shop's traffic has been stopped for the picture. */
  hasStoppedTraffic = false;

  constructor(
    private readonly ring: RingPort,
    private readonly controls: GossipControls,
    private readonly player: Player,
  ) {}

  /** The shop needs its shoppers back. */
  end(): void {
    if (this.hasStoppedTraffic) this.#startTraffic();
  }

  nodeActions(node: string): NodeAction[] {
    const actions = this.controls.nodeActions(node).filter(({ ability }) => ability !== 'inspect');
    const watched = ({ act, submenu, ...rest }: NodeAction): NodeAction => ({
      ...rest,
      act: this.#watching(act),
      submenu: submenu && (() => submenu().map(watched)),
    });
    return actions.map(watched);
  }

  /** Kills the followed node, or brings it back. */
  main(frame: Frame): Offer | undefined {
    const actions = isAboutMembers(frame) ? [] : this.nodeActions(frame.subject.name);
    const revival = actions.find(({ ability }) => ability === 'restart' || ability === 'resume');
    const act = () => {
      this.hasRevived = true;
      revival?.act();
    };
    return revival ? { ...revival, act } : actions.find(({ ability }) => ability === 'kill');
  }

  /** Cuts off another data centre than the followed node's, or else a third of the nodes. */
  partition({ nodes, subject, faults, isReplay }: Frame): Offer | undefined {
    const { ring, controls } = this;
    const isRefused = Object.values(ring.run.snap?.state.nodes ?? {}).some(
      (it) => it.refusesFaults,
    );
    const members = nodes.filter(({ hasLeft }) => !hasLeft);
    const others = members.filter(({ id }) => id !== subject.id);
    if (isRefused || controls.isInClass?.() || isReplay || others.length === 0) return undefined;
    if (faults.cuts.length > 0)
      return { label: 'Reconnect', act: this.#watching(() => ring.act([{ reconnect: {} }])) };
    if (subject.absence) return undefined;
    const zone = others.findLast((it) => it.zone && it.zone !== subject.zone)?.zone;
    const side = zone
      ? others.filter((it) => it.zone === zone)
      : others.slice(0, Math.ceil(others.length / 3));
    const from = side.map(({ name }) => name);
    const to = members.flatMap(({ name }) => (from.includes(name) ? [] : name));
    const act = this.#watching(() => ring.act([{ cut: { from, to } }]));
    return { label: zone ? `Cut ${zone} off` : 'Split the ring', act };
  }

  traffic(): Offer | undefined {
    if (!this.hasStoppedTraffic) return undefined;
    return { label: 'Start the traffic', act: () => this.#startTraffic() };
  }

  #startTraffic(): void {
    this.hasStoppedTraffic = false;
    this.ring.resumeTraffic();
  }

  #watching(act: () => unknown): () => unknown {
    return () => {
      this.player.showPresent();
      return act();
    };
  }
}
