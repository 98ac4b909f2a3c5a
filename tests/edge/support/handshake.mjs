// The caller's end of a socket's handshake, for tests that speak the wire format themselves.

import { startPeer } from '../../wasm/support/load.mjs';

const { Peer } = startPeer();
const REJECTION = 2;

/**
 * Runs the handshake on an open socket. Resolves with the server's hello, or with null if the
 * server rejects it or closes the socket. `beforeProof` may delay the caller's first proof.
 */
export function shakeHands(socket, secret, hello, { dialled = '', beforeProof, onHello } = {}) {
  const handshake = Peer.dialHandshake(secret, hello, dialled);
  return new Promise((resolve) => {
    const end = (result) => {
      socket.off('message', onMessage).off('close', onClose);
      resolve(result);
    };
    const onClose = () => end(null);
    async function onMessage(message) {
      if (message[0] === REJECTION) return end(null);
      const proof = handshake.receive(message);
      if (proof) {
        await beforeProof?.();
        return socket.send(proof);
      }
      const theirs = handshake.provedHello();
      socket.send(handshake.acceptHello());
      onHello?.(theirs);
      end(theirs);
    }
    socket.on('message', onMessage).on('close', onClose);
    socket.send(handshake.opening());
  });
}
