/** Loads a wasm module from a file under Node, and from the network in a browser. */

interface NodeProcess {
  getBuiltinModule(name: 'node:fs'): { readFileSync(url: URL): Uint8Array<ArrayBuffer> };
}

type Init = (options: { module_or_path: URL | Uint8Array<ArrayBuffer> }) => Promise<unknown>;

/** Returns a function that instantiates the module once. A failed attempt may be repeated. */
export function loader(init: Init, url: URL): () => Promise<unknown> {
  let loading: Promise<unknown> | undefined;
  return () => {
    loading ??= init({ module_or_path: source(url) }).catch((error: unknown) => {
      loading = undefined;
      throw error;
    });
    return loading;
  };
}

function source(url: URL): URL | Uint8Array<ArrayBuffer> {
  // Not an import, which bundlers for browsers would try to resolve.
  const { process } = globalThis as { process?: NodeProcess };
  if (url.protocol !== 'file:' || !process) return url;
  return process.getBuiltinModule('node:fs').readFileSync(url);
}
