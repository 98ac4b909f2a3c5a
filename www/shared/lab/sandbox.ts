/**
 * Runs a solution's functions in QuickJS. Every call has a fresh runtime, takes and returns JSON,
 * and can reach nothing of the host, so its result depends on its arguments alone.
 */

import variant from '@jitl/quickjs-wasmfile-release-sync';
import {
  DefaultIntrinsics,
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSContext,
  type QuickJSHandle,
  type QuickJSWASMModule,
  Scope,
} from 'quickjs-emscripten-core';
import { clip, FILE, type Problem, problemOf, TEXT_CHARS_MAX, Thrown } from './problem.ts';
import { declarationLine, FUNCTIONS, type FunctionName, SOURCE_CHARS_MAX } from './source.ts';

/** `log` is what the call passed to `console.log`. */
export type CallResult = { log: string } & ({ json: string } | { problem: Problem });

export interface SandboxOptions {
  /** QuickJS, compiled. A browser fetches it by itself. */
  wasmModule?: WebAssembly.Module;
  /** Called around every call, for the watchdog. The name is null for the top-level code. */
  onEnter?(name: FunctionName | null): void;
  onLeave?(): void;
}

/** QuickJS ticks once in 10,000 jumps and calls, so this limit is the same on every machine. */
const TICKS_MAX = 100;
const STACK_BYTES = 64 * 1024;
const HEAP_BYTES = 8 * 2 ** 20;
/** In pages of 64 KiB: 16 MiB, which the module requires, growing to at most 32 MiB. */
const MEMORY = { initial: 256, maximum: 512 };
const CART_BYTES_MAX = 16 * 1024;
const CACHED_CALLS_MAX = 5000;

/** Runs before the solution. Evaluates to [invoke, readLog]. */
const PRELUDE = `(() => {
  const { parse, stringify } = JSON;
  let log = '';
  const show = (value) => typeof value !== 'object' || value instanceof Error ? String(value)
    : stringify(value, (_, part) => part instanceof Set || part instanceof Map ? [...part] : part);
  const print = (...values) => {
    if (log.length <= ${TEXT_CHARS_MAX}) log += values.map(show).join(' ') + '\\n';
  };
  globalThis.console = { log: print, info: print, warn: print, error: print, debug: print };
  const forbid = (name) => () => {
    throw new Error(name + ' is not available. Use the id argument for a unique value');
  };
  Math.random = forbid('Math.random');
  Object.defineProperty(globalThis, 'Date', { get: forbid('Date') });
  const invoke = (fn, args) => {
    let found;
    const json = stringify(fn(...parse(args)), (_, part) => {
      const type = typeof part === 'function' ? 'function' : part?.[Symbol.toStringTag];
      if (!type) return part;
      found = type;
    });
    return found ? '!' + found : json ?? '!';
  };
  return [invoke, () => log.slice(0, ${TEXT_CHARS_MAX + 1})];
})()`;

export class Sandbox {
  #engine: QuickJSWASMModule | null = null;
  #cache = new Map<string, CallResult>();

  constructor(
    private readonly source: string,
    private readonly options: SandboxOptions = {},
  ) {}

  /** Runs the top-level code, and checks that it defines all four functions. */
  async load(): Promise<Problem | undefined> {
    const { length } = this.source;
    if (length > SOURCE_CHARS_MAX) {
      const message = `The code has ${length} characters; the limit is ${SOURCE_CHARS_MAX}.`;
      return { kind: 'syntax', message };
    }
    const result = await this.#run(null, '');
    if ('problem' in result) return result.problem;
    if (!result.json) return undefined;
    const message = `The function ${result.json} is missing. Define ${FUNCTIONS.join(', ')}.`;
    return { kind: 'missing', message };
  }

  /** `args` is a JSON array. */
  async call(name: FunctionName, args: string): Promise<CallResult> {
    const result = this.#cache.get(name + args) ?? (await this.#run(name, args));
    if (this.#cache.size >= CACHED_CALLS_MAX) this.#cache.clear();
    this.#cache.set(name + args, result);
    return result;
  }

  /** Returns a problem with what a function returned. */
  badValue(name: FunctionName, what: string): Problem {
    const line = declarationLine(this.source, name);
    return { kind: 'value', message: `${name}() returned ${what}`, line };
  }

  async #run(name: FunctionName | null, args: string): Promise<CallResult> {
    const { wasmModule, onEnter, onLeave } = this.options;
    this.#engine ??= await newQuickJSWASMModuleFromVariant(
      newVariant(variant, { wasmModule, wasmMemory: new WebAssembly.Memory(MEMORY) }),
    );
    onEnter?.(name);
    const result = this.#evaluate(this.#engine, name, args);
    onLeave?.();
    const invalid = name && 'json' in result && whyNotJson(result.json);
    return invalid ? { log: result.log, problem: this.badValue(name, invalid) } : result;
  }

  #evaluate(engine: QuickJSWASMModule, name: FunctionName | null, args: string): CallResult {
    const scope = new Scope();
    let ticks = 0;
    let isInterrupted = false;
    const runtime = scope.manage(engine.newRuntime());
    runtime.setMemoryLimit(HEAP_BYTES);
    runtime.setMaxStackSize(STACK_BYTES);
    runtime.setInterruptHandler(() => {
      isInterrupted ||= ++ticks >= TICKS_MAX;
      return isInterrupted;
    });
    const intrinsics = { ...DefaultIntrinsics, Date: false };
    const context = scope.manage(runtime.newContext({ intrinsics }));
    const unwrap = (result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle => {
      if (result.error) throw new Thrown(context.dump(scope.manage(result.error)));
      return scope.manage(result.value);
    };
    const evaluate = (code: string, file = 'lab') =>
      unwrap(context.evalCode(code, file, { type: 'global' }));
    const prelude = evaluate(PRELUDE);
    const callPrelude = (index: number, ...handles: QuickJSHandle[]) => {
      const fn = scope.manage(context.getProp(prelude, index));
      return context.getString(unwrap(context.callFunction(fn, context.undefined, handles)));
    };

    let outcome: { json: string } | { problem: Problem };
    try {
      evaluate(this.source, FILE);
      const isMissing = (one: string) =>
        context.getString(evaluate(`typeof ${one}`)) !== 'function';
      const json = name
        ? callPrelude(0, evaluate(name), scope.manage(context.newString(args)))
        : (FUNCTIONS.find(isMissing) ?? '');
      outcome = { json };
    } catch (error) {
      outcome = { problem: problemOf(this.source, { error, name, isInterrupted }) };
    }

    // An exhausted heap or stack can corrupt the engine, so the next call gets a new one.
    const kind = 'problem' in outcome && outcome.problem.kind;
    let log = '';
    try {
      log = clip(callPrelude(1).trimEnd());
      if (kind === 'memory' || kind === 'stack') this.#engine = null;
      else scope.dispose();
    } catch {
      this.#engine = null;
    }
    return { log, ...outcome };
  }
}

/** The prelude reports a value that is not JSON as `!` and its type. */
function whyNotJson(json: string): string | undefined {
  if (json === '!') return 'nothing. Is a return statement missing?';
  if (json.startsWith('!')) {
    return `a ${clip(json.slice(1))}, which JSON cannot store. Use arrays and plain objects.`;
  }
  const { length } = new TextEncoder().encode(json);
  if (length > CART_BYTES_MAX) return `${length} bytes of JSON; the limit is ${CART_BYTES_MAX}.`;
  return undefined;
}
