/** A trap and a failed start, as sentences: what people are told, and what they hand on. */

/** What ends an engine: a trap of the module, or its stack running over. The rest is a refusal. */
export function isTrap(error: Error): boolean {
  if (error instanceof WebAssembly.RuntimeError || error instanceof RangeError) return true;
  // Firefox's own word for a stack that ran over.
  return error.name === 'InternalError';
}

export const OUT_OF_MEMORY =
  'The browser ran out of memory for this page. Close other tabs, or use fewer nodes or a shorter run.';

/** How browsers report that they could not allocate a module's memory or a buffer. */
const ALLOCATION_FAILED = /out of memory|allocation failed|could not allocate/i;
const PAGE_BYTES = 65_536;

/** A failed allocation traps without a message. Its size is unknown, so this tries to double the memory. */
function isExhausted(memory: WebAssembly.Memory): boolean {
  try {
    memory.grow(memory.buffer.byteLength / PAGE_BYTES);
    return false;
  } catch {
    return true;
  }
}

/**
 * The panic hook writes `panicked at src/x.rs:35:9:`, the message, and a stack. People get the
 * message and the place; a trap without a panic has only the platform's word for it.
 */
export function trapText(error: Error, panic: string, memory?: WebAssembly.Memory): string {
  const told = /^panicked at (\S+?):\d+:\n([\s\S]*?)(\n\nStack:|$)/.exec(panic);
  if (!told) {
    const isFull = memory && /unreachable/i.test(error.message) && isExhausted(memory);
    return isFull || ALLOCATION_FAILED.test(error.message) ? OUT_OF_MEMORY : error.message;
  }
  const [, place, message] = told;
  return `${(message ?? '').trim()} (${place})`;
}

export const LOCKDOWN_ADVICE =
  'If Lockdown Mode is on, turn it off for this site. Otherwise use another browser.';

/** A whole module, which every engine takes unless the page's policy forbids all of them. */
const EMPTY = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

function isForbidden(): boolean {
  try {
    new WebAssembly.Module(EMPTY);
    return false;
  } catch {
    return true;
  }
}

/**
 * Why the module never ran: no network, no wasm, a policy against it, or a server that sends it as
 * something else.
 */
export function unstartedText(thrown: unknown): string {
  const why = thrown instanceof Error ? thrown.message : String(thrown);
  if (typeof WebAssembly === 'undefined') {
    return `The simulator needs WebAssembly, which this browser lacks or has disabled. ${LOCKDOWN_ADVICE}`;
  }
  if (ALLOCATION_FAILED.test(why)) return OUT_OF_MEMORY;
  if (isForbidden()) {
    return (
      'The Content-Security-Policy of this page forbids WebAssembly, which the simulator needs. ' +
      "To allow it, add 'wasm-unsafe-eval' to script-src on the server."
    );
  }
  if (thrown instanceof WebAssembly.CompileError) {
    return `The server sent an invalid WebAssembly module. ${why}`;
  }
  return `The WebAssembly module could not be loaded. ${why}`;
}
