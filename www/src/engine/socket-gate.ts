/**
 * Firefox delays each WebSocket to a server that has failed, by up to a minute (RFC 6455, section
 * 7.2.3). HTTP has no such delay, so there a request finds out when the server is back.
 */

const PROBE_MS = 5_000;
/** A policy may block only the request. By this time, Firefox has forgotten the last failure. */
const FORGOTTEN_MS = 120_000;
const SERVERS_MAX = 256;

const serverOf = (address: string): string => address.replace(/^ws(s?:\/\/[^/?]*).*/, 'http$1/');

export class SocketGate {
  readonly #failedAt = new Map<string, number>();

  /** Call it when a socket has failed to open. */
  onFailed(address: string): void {
    if (!globalThis.navigator?.userAgent?.includes('Firefox/')) return;
    if (this.#failedAt.size >= SERVERS_MAX) this.#failedAt.clear();
    this.#failedAt.set(serverOf(address), performance.now());
  }

  /** Calls `open`, or `skip` if the server of a failed socket still does not respond. */
  pass(address: string, open: () => void, skip: () => void): void {
    const server = serverOf(address);
    if (performance.now() >= (this.#failedAt.get(server) ?? -Infinity) + FORGOTTEN_MS) open();
    else {
      const signal = AbortSignal.timeout(PROBE_MS);
      fetch(server, { method: 'HEAD', mode: 'no-cors', cache: 'no-store', signal }).then(
        open,
        skip,
      );
    }
  }
}
