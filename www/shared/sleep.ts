/** One listener for each signal: Node warns of a leak when a signal has more than ten. */
const sleepers = new WeakMap<AbortSignal, Set<() => void>>();

function sleepersOf(signal: AbortSignal): Set<() => void> {
  const known = sleepers.get(signal);
  if (known) return known;
  const all = new Set<() => void>();
  sleepers.set(signal, all);
  signal.addEventListener('abort', () => {
    for (const wake of all) wake();
  });
  return all;
}

/** Resolves after `ms`, or as soon as the signal is aborted. `Infinity` waits for the signal. */
export function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const others = signal && sleepersOf(signal);
    const wake = (): void => {
      clearTimeout(timer);
      others?.delete(wake);
      resolve();
    };
    const timer = setTimeout(wake, Math.min(Math.max(0, ms), 2 ** 31 - 1));
    others?.add(wake);
  });
}
