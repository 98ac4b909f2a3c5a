/** What a room reads of a ring's packets, by the module that its nodes run. */

import type { Handshake, PeerOptions } from '../../shared/peer.ts';
import type { PacketReader, RingReader } from './room-ring.ts';

type Module = Pick<PacketReader, 'kindName'> & {
  Peer: {
    new (optionsJson: string, journal: Uint8Array): RingReader;
    route(packet: Uint8Array): ArrayLike<number>;
    listenHandshake(secret: string, name: string): Handshake;
  };
  trafficOf: PacketReader['traffic'];
};

/** A node that is never in the ring, and only reads the greetings of the others. */
const NAME = 'room';

export function packetReader({ Peer, trafficOf, kindName }: Module): PacketReader {
  return {
    ring: (ring, secret) => {
      const options: PeerOptions = { ring, secret, name: NAME, found: false };
      return new Peer(JSON.stringify(options), new Uint8Array());
    },
    listenHandshake: (secret) => Peer.listenHandshake(secret, NAME),
    route: (packet) => Peer.route(packet),
    traffic: trafficOf,
    kindName,
  };
}
