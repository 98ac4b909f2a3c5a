/** Runs a script of another origin in a worker, through a local script that only imports it. */

/** The blob of each script. It is never revoked, because a worker reads it asynchronously. */
const blobs = new Map<string, string>();

export function proxied(start: () => Worker): Worker {
  const source = `import ${JSON.stringify(scriptOf(start))};`;
  return new Worker(localUrl(source), { type: 'module' });
}

function localUrl(source: string): string {
  // Chromium starts no module worker from a blob in a sandboxed frame.
  if (self.origin === 'null') return `data:text/javascript,${encodeURIComponent(source)}`;
  const url =
    blobs.get(source) ?? URL.createObjectURL(new Blob([source], { type: 'text/javascript' }));
  blobs.set(source, url);
  return url;
}

/**
 * Returns the URL that `start` passes to `Worker`. Bundlers rewrite that URL only inside the
 * constructor call, so it cannot be named anywhere else.
 */
function scriptOf(start: () => Worker): string {
  const original = globalThis.Worker;
  let script = '';
  class Recorder {
    constructor(url: string | URL) {
      script = String(url);
    }
  }
  globalThis.Worker = Recorder as unknown as typeof Worker;
  try {
    start();
  } finally {
    globalThis.Worker = original;
  }
  return script;
}
