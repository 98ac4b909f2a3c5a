/** Turns a call into a wasm module into a reply: a value, a rejection, or a crash. */

import type { Reply } from './protocol';
import { isTrap, trapText, unstartedText } from './trap';

/** Returns a function that instantiates the module once. A failed attempt may be repeated. */
export function once<T>(init: () => Promise<T>): () => Promise<T> {
  let started: Promise<T> | undefined;
  return () => {
    started ??= init().catch((error: unknown) => {
      started = undefined;
      throw error;
    });
    return started;
  };
}

export async function replyTo(
  id: number,
  start: () => Promise<{ memory: WebAssembly.Memory }>,
  call: () => unknown,
): Promise<Reply> {
  let memory: WebAssembly.Memory;
  try {
    ({ memory } = await start());
  } catch (thrown) {
    return { id, fatal: { started: false, message: unstartedText(thrown) } };
  }
  // The panic hook writes its message to the console.
  const { error: write } = console;
  let panic = '';
  console.error = (...words: unknown[]) => {
    panic = String(words[0]);
    write.apply(console, words);
  };
  try {
    return { id, ok: true, value: call() };
  } catch (thrown) {
    const error = thrown instanceof Error ? thrown : new Error(String(thrown));
    if (!isTrap(error)) return { id, ok: false, error: error.message };
    return { id, fatal: { started: true, message: trapText(error, panic, memory) } };
  } finally {
    console.error = write;
  }
}
