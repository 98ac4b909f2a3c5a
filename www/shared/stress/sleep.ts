/** Resolves after `ms`, or as soon as the signal is aborted. `Infinity` waits for the signal. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const wake = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', wake);
      resolve();
    };
    const timer = setTimeout(wake, Math.min(Math.max(0, ms), 2 ** 31 - 1));
    signal?.addEventListener('abort', wake);
  });
}
