/** The node inside a worker: its host, its links, and what it tells its supervisor. */

import { Peer } from '../../../pkg/dynamo_peer.js';
import type { StoppableClock } from '../../../shared/host/clock';
import { type HostOptions, PeerHost } from '../../../shared/host/peerhost';
import type { FaultState } from '../../../shared/observer/faults';
import type { PeerClass, PeerOptions } from '../../../shared/peer';
import { logIgnoredSetting } from '../../../shared/ring-settings';
import { zonesOfNodes } from '../../../shared/zones';
import { classCodeOf } from '../link';
import type { PeerState } from '../types';
import { Channels } from './channels';
import { Hold } from './hold';
import type { NodeOptions, WorkerEvent } from './messages';
import { dial, dialWithin } from './socket';

/** A journal may be twice as long, and is read whole into the memory of a tab. */
const KEPT_MIB_MAX = 128;

/** In a class, a request and its reply each cross the Wi-Fi twice, because the server relays them. */
const CLASS_TIMEOUTS = {
  replica_timeout_ms: 2000,
  request_timeout_ms: 6000,
  suspect_after_ms: 12_000,
};
/** Gossip reaches a node every few seconds, so a socket that is silent for longer is dead. */
const CLASS_SILENCE_MS = 10_000;

/** What the worker provides to its node. */
export interface WorkerScope extends Pick<HostOptions, 'journal' | 'defer' | 'onTrap'> {
  /** The clock that the module reads. */
  clock: StoppableClock;
  send(event: WorkerEvent): void;
}

export interface WorkerNode {
  host: PeerHost;
  hold: Hold;
  /** Returns everything that the node stores, or null while it is not running. */
  state(): PeerState | null;
}

/** The wasm module must have been initialised. */
export async function startNode(options: NodeOptions, scope: WorkerScope): Promise<WorkerNode> {
  const {
    link,
    name,
    founds,
    founders = [],
    seed,
    seedAddress,
    config,
    faults,
    formerMembers,
    zone,
    zones,
  } = options;
  const { ring, secret, via } = link;
  const { send, ...platform } = scope;
  const isClass = classCodeOf(link) !== undefined;
  const own: PeerOptions = {
    ring,
    secret,
    name,
    config: isClass ? { ...config, ...CLASS_TIMEOUTS } : config,
    found: founds,
    kept_mib_max: KEPT_MIB_MAX,
    zone,
    founder_zones: zonesOfNodes(founders, zones),
    letter_tokens: options.hasLetterTokens,
  };
  const log = (line: string): void => send({ event: 'log', line });
  logIgnoredSetting(config, log);
  let peer: Peer | null = null;
  let faultTimer: ReturnType<typeof setTimeout> | undefined;
  // Waits until the fault is fully applied and acknowledged, because the page may then terminate.
  const reportFaults = (state: FaultState): void => {
    clearTimeout(faultTimer);
    faultTimer = setTimeout(() =>
      send({ event: 'faults', state, members: host.memberNames(), zones: host.memberZones() }),
    );
  };
  let { expectedLinks } = options;
  const reportLinks = (): void => {
    if (expectedLinks === undefined || host.links.nodes().length < expectedLinks) return;
    expectedLinks = undefined;
    send({ event: 'linked' });
  };
  const hold = new Hold(scope.clock, (reason) => send({ event: 'hold-broken', reason }));
  if (options.heldBy) hold.run({ do: 'begin', parties: options.heldBy });
  const host: PeerHost = await PeerHost.start({
    ...platform,
    gate: hold,
    ring,
    secret,
    name,
    seed,
    faults,
    formerMembers,
    formerZones: zones,
    classRole: isClass ? (link.founds ? 'presenter' : 'participant') : undefined,
    runtime: 'worker',
    allowsFaults: false,
    rejoins: true,
    make: (journal) => {
      peer = Peer.withFounders(JSON.stringify(own), journal, founders);
      return peer as unknown as InstanceType<PeerClass>;
    },
    packets: Peer,
    connect: isClass ? dialWithin(CLASS_SILENCE_MS) : dial,
    targets: [via, seedAddress].flatMap((address) => (address ? { name: '', address } : [])),
    // The page does the killing and erasing, once it has heard of the fault.
    faultTarget: { kill: () => undefined, erase: () => undefined, store: reportFaults },
    onLinked: reportLinks,
    log,
  });
  hold.attach(host);
  new Channels(link, 'node', host.links, options.neighbours);
  reportLinks();
  return { host, hold, state: () => (host.isRunning() && peer ? peer.state() : null) };
}
