import { afterEach, expect, test, vi } from 'vitest';
import { Inline } from './inline';
import { launch, type Port, type Program } from './launch';

const SCRIPT = 'https://cdn.example/worker.js';

afterEach(() => vi.unstubAllGlobals());

/** Installs a `Worker` that refuses `SCRIPT`, and returns the workers that it did create. */
function foreignOrigin(): (Port & { url: string; received: unknown[] })[] {
  const created: ReturnType<typeof foreignOrigin> = [];
  class Fake {
    onmessage = null;
    onerror = null;
    received: unknown[] = [];
    constructor(readonly url: string) {
      if (url === SCRIPT) throw new Error('SecurityError');
      created.push(this);
    }
    postMessage = (message: unknown) => this.received.push(message);
    terminate() {}
  }
  vi.stubGlobal('Worker', Fake);
  vi.stubGlobal('self', { origin: 'null' });
  return created;
}

const worker: Program['worker'] = () => new Worker(SCRIPT);
const inline = async () => new Inline(async (n: number) => n * 2);

test('each fallback receives the messages that were sent before it started', async () => {
  const created = foreignOrigin();
  const port = launch({ worker, inline });
  const replies: unknown[] = [];
  port.onmessage = ({ data }) => replies.push(data);
  port.postMessage(1);
  port.postMessage(2);
  await expect.poll(() => created[0]?.received).toEqual([1, 2]);
  expect(decodeURIComponent(created[0]!.url)).toBe(`data:text/javascript,import "${SCRIPT}";`);
  created[0]!.onerror?.({} as ErrorEvent);
  await expect.poll(() => replies).toEqual([2, 4]);
});

test.each([
  ['a crash', 'boom', inline],
  ['a blocked worker without an inline program', '', undefined],
])('%s is reported', async (_, message, inline) => {
  const created = foreignOrigin();
  const errors: string[] = [];
  launch({ worker, inline }).onerror = (event) => errors.push(event.message);
  await expect.poll(() => created).toHaveLength(1);
  created[0]!.onerror?.({ message } as ErrorEvent);
  await expect.poll(() => errors).toEqual([message]);
});
