/** What the visitor can do to the ring while the picture of gossip is open. */

import type { GossipControls, Traffic } from '../../ui/shop/gossip-ring';
import type { Offer } from '../../ui/shop/health-panel';
import type { NodeAction } from '../../ui/view';
import { type Frame, isAboutMembers, suspecting } from './frame';
import type { Player } from './player';

export class Interference {
  /** Whether the visitor has brought the followed node back since the picture opened. */
  hasRevived = false;
  #stopped: Traffic | undefined;
  #hasSeenTimeout = false;

  constructor(
    private readonly controls: GossipControls,
    private readonly player: Player,
  ) {}

  /** The shop needs its shoppers back. */
  end(): void {
    if (!this.#stopped?.isOn()) this.#stopped?.set(true);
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
    const traffic = this.controls.traffic() ?? this.#stopped;
    this.#hasSeenTimeout ||= suspecting(frame).some(({ suspicion }) => suspicion?.isTimeout);
    if (!traffic || isAboutMembers(frame)) return undefined;
    const start = () => {
      this.#stopped = undefined;
      traffic.set(true);
    };
    if (!traffic.isOn()) return { label: 'Start the traffic', act: start };
    const stop = () => {
      this.#stopped = traffic;
      traffic.set(false);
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
