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
import { PRELUDE } from './prelude.ts';
import { clip, FILE, type Problem, problemOf, Thrown } from './problem.ts';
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

/** Looks up the top-level variables, which in an ES module are not visible from outside. */
const DECLARED = `;globalThis.$declared = { ${FUNCTIONS.map(
  (name) => `${name}: typeof ${name} === 'function' && ${name}`,
).join()} };`;

export class Sandbox {
  #engine: QuickJSWASMModule | null = null;
  #isModule: boolean | undefined;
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
    const evaluate = (code: string, file = 'lab', type: 'global' | 'module' = 'global') =>
      unwrap(context.evalCode(code, file, { type }));
    const prelude = evaluate(PRELUDE);
    const callPrelude = (index: number, ...handles: QuickJSHandle[]) => {
      const fn = scope.manage(context.getProp(prelude, index));
      return context.getString(unwrap(context.callFunction(fn, context.undefined, handles)));
    };

    let outcome: { json: string } | { problem: Problem };
    try {
      this.#isModule ??= isModule(context, this.source);
      let namespace = context.undefined;
      if (this.#isModule) namespace = evaluate(`${this.source}\n${DECLARED}`, FILE, 'module');
      else {
        evaluate(this.source, FILE);
        evaluate(DECLARED);
      }
      const places = (one: FunctionName) => [
        scope.manage(context.newString(one)),
        evaluate(`$declared.${one}`),
        namespace,
      ];
      const isMissing = (one: FunctionName) => callPrelude(2, ...places(one)) === 'false';
      const json = name
        ? callPrelude(0, ...places(name), scope.manage(context.newString(args)))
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

/** Code that compiles as a script runs as one, because a module would force strict mode on it. */
function isModule(context: QuickJSContext, source: string): boolean {
  if (!/\bexport\b/.test(source)) return false;
  const compiled = context.evalCode(source, FILE, { type: 'global', compileOnly: true });
  compiled.dispose();
  return compiled.error !== undefined;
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
