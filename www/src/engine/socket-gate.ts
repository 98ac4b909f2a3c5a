/**
 * Firefox delays each WebSocket to a server that has failed, by up to a minute (RFC 6455, section
 * 7.2.3). HTTP has no such delay, so there a request finds out when the server is back.
 */

const PROBE_MS = 5_000;
/** A policy may block only the request. By this time, Firefox has forgotten the last failure. */
const FORGOTTEN_MS = 120_000;
const SERVERS_MAX = 256;

const serverOf = (address: string): string => address.replace(/^(wss?:\/\/[^/?]*).*/, '$1');

/**
 * Asks for the socket's own path, which a proxy forwards as it does the socket. A node refuses that,
 * but lets its pages read the response. A proxy's error has a status from 500, or is unreadable.
 */
async function responds(address: string): Promise<boolean> {
  const url = address.replace(/^ws([^?]*).*/, 'http$1');
  const signal = AbortSignal.timeout(PROBE_MS);
  const response = await fetch(url, { method: 'HEAD', cache: 'no-store', signal }).catch(
    () => null,
  );
  return response !== null && response.status < 500;
}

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
    const failedAt = this.#failedAt.get(serverOf(address)) ?? -Infinity;
    if (performance.now() >= failedAt + FORGOTTEN_MS) open();
    else void responds(address).then((isBack) => (isBack ? open() : skip()));
  }
}
