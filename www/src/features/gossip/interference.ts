/** What the visitor can do to the ring while the picture of gossip is open. */

import type { GossipControls } from '../../ui/gossip-ring';
import type { Offer } from '../../ui/health-panel';
import type { NodeAction } from '../../ui/view';
import { type Frame, isAboutMembers, suspecting } from './frame';
import type { Player } from './player';

export class Interference {
  /** Whether the visitor has brought the followed node back since the picture opened. */
  hasRevived = false;
  #restartTraffic: (() => unknown) | undefined;
  #hasSeenTimeout = false;

  constructor(
    private readonly controls: GossipControls,
    private readonly player: Player,
  ) {}

  /** The shop needs its shoppers back. */
  end(): void {
    if (!this.controls.traffic()) this.#restartTraffic?.();
  }

  nodeActions(node: string): NodeAction[] {
    const actions = this.controls.nodeActions(node).filter(({ ability }) => ability !== 'inspect');
    return actions.map((action) => ({ ...action, act: this.#watching(action.act) }));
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
    const network = this.controls.network();
    const members = nodes.filter(({ hasLeft }) => !hasLeft);
    const others = members.filter(({ id }) => id !== subject.id);
    if (!network || isReplay || others.length === 0) return undefined;
    if (faults.cuts.length > 0)
      return { label: 'Reconnect', act: this.#watching(() => network.act({ reconnect: {} })) };
    if (subject.absence) return undefined;
    const zone = others.findLast((it) => it.zone && it.zone !== subject.zone)?.zone;
    const side = zone
      ? others.filter((it) => it.zone === zone)
      : others.slice(0, Math.ceil(others.length / 3));
    const from = side.map(({ name }) => name);
    const to = members.flatMap(({ name }) => (from.includes(name) ? [] : name));
    const act = this.#watching(() => network.act({ cut: { from, to } }));
    return { label: zone ? `Cut ${zone} off` : 'Split the ring', act };
  }

  /** With shoppers, requests time out long before a heartbeat is too old. */
  traffic(frame: Frame): Offer | undefined {
    const [traffic, act] = [this.controls.traffic(), this.#restartTraffic];
    this.#hasSeenTimeout ||= suspecting(frame).some(({ suspicion }) => suspicion?.isTimeout);
    if (!traffic) return act && { label: 'Start the traffic', act };
    const stop = () => {
      this.#restartTraffic = traffic.stop();
    };
    return this.#hasSeenTimeout ? { label: 'Stop the traffic', act: stop } : undefined;
  }

  #watching(act: () => unknown): () => unknown {
    return () => {
      this.player.showPresent();
      return act();
    };
  }
}
