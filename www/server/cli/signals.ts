/** How the servers respond to signals, and to the loss of their output. */

/**
 * Calls `stop` once, on SIGTERM or SIGINT, or when the terminal that shows the output is closed.
 * Repeated signals are ignored, because npm forwards those that the whole group gets anyway.
 */
export function stopOnSignals(stop: () => void): void {
  let isStopping = false;
  const stopOnce = () => {
    if (!isStopping) stop();
    isStopping = true;
  };
  process.on('SIGTERM', stopOnce).on('SIGINT', stopOnce);
  // Node forgets that `nohup` has disabled SIGHUP, but `nohup` also redirects the output.
  const hasTerminal = process.stdout.isTTY || process.stderr.isTTY;
  process.on('SIGHUP', () => hasTerminal && stopOnce());
  // The reader of a pipe may end, and the disk of a log file may fill.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
}
