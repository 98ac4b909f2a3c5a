/** Confines an error in a socket's handler to that socket. */

/** The WebSocket close code for an unexpected error in the server (RFC 6455, section 7.4.1). */
export const INTERNAL_ERROR = 1011;

/** Wraps an event handler. If it throws, the error is logged and the socket is closed. */
export function guarded<Args extends unknown[]>(
  socket: { close(code: number, reason: string): void },
  handler: (...args: Args) => void,
): (...args: Args) => void {
  return (...args) => {
    try {
      handler(...args);
    } catch (error) {
      console.error('A socket was closed after an error in its handler:', error);
      socket.close(INTERNAL_ERROR, 'internal error');
    }
  };
}
