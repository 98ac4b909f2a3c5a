// @ts-check
// Ends a server with the npm that has started it. It is JavaScript, because tools/ imports it too.

import { readFileSync } from 'node:fs';

/**
 * Sends this process SIGTERM when its parent has ended, because npm's shell does not forward that
 * signal. Returns a function that cancels this.
 */
export function endWithParent() {
  const [parent, npm] = [process.ppid, npmAboveShell()];
  const look = () => {
    if (process.ppid === parent && (npmAboveShell() ?? npm) === npm) return;
    clearInterval(timer);
    console.error('✕ Stopping, because the process that started this command has ended');
    process.kill(process.pid, 'SIGTERM');
  };
  const timer = setInterval(look, 500).unref();
  return () => clearInterval(timer);
}

/**
 * Returns the parent of the shell in which npm runs this script, if Linux shows one. Debian's shell
 * stays between the two, and outlives a killed npm. Bash replaces itself with the script.
 */
function npmAboveShell() {
  const read = (/** @type {string} */ name) =>
    readFileSync(`/proc/${process.ppid}/${name}`, 'utf8');
  const script = process.env.npm_lifecycle_script;
  try {
    if (!script || !read('cmdline').includes(`\0-c\0${script}`)) return undefined;
    return /^PPid:\s*(\d+)/m.exec(read('status'))?.[1];
  } catch {
    return undefined;
  }
}
