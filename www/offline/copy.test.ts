import { createHash } from 'node:crypto';
import { beforeEach, expect, test, vi } from 'vitest';

vi.stubGlobal('self', { registration: { scope: 'https://site.test/' } });
const { OfflineCopy } = await import('./copy.ts');

const ASSETS = ['assets/a.js', 'assets/b.js'];
const PATHS = [...ASSETS, 'manifest.json', './'];

/** The text of each file, by cache. */
const storage = new Map<string, Map<string, string>>();
const requested: string[] = [];

vi.stubGlobal('caches', {
  keys: async () => [...storage.keys()],
  delete: async (name: string) => storage.delete(name),
  async open(name: string) {
    const files = storage.get(name) ?? new Map<string, string>();
    storage.set(name, files);
    return {
      put: async (path: string, response: Response) => files.set(path, await response.text()),
      delete: async (path: string) => files.delete(path),
    };
  },
  async match(path: string, { cacheName }: MultiCacheQueryOptions) {
    const found = [...storage].find(([name, it]) => name === (cacheName ?? name) && it.has(path));
    return found && new Response(found[1].get(path));
  },
});

beforeEach(() => storage.clear());

const textOf = (release: string, path: string) => `${path} of ${release}, with ${ASSETS}`;
const never = () => new Promise<Response>(() => {});
const notFound = async () => new Response('', { status: 404 });

/** Puts a release on the host, and returns its copy as a newly started worker has it. */
function publish(name: string, faults: Record<string, () => Promise<Response>> = {}) {
  requested.length = 0;
  vi.stubGlobal('fetch', async (path: string) => {
    requested.push(path);
    return faults[path]?.() ?? new Response(textOf(name, path));
  });
  const digest = (path: string) => createHash('sha256').update(textOf(name, path)).digest('base64');
  const files = PATHS.slice(0, -1).map((path) => [path, `sha256-${digest(path)}`]);
  return new OfflineCopy({ name, files: Object.fromEntries(files), pages: { './': ASSETS } });
}

async function expectWhole(copy: InstanceType<typeof OfflineCopy>, release: string) {
  for (const path of PATHS)
    expect(await (await copy.read(path))?.text()).toBe(textOf(release, path));
}

test.each(PATHS)('a copy that has lost %s serves no broken page, and is repaired', async (lost) => {
  await publish('one').fill();
  for (const files of storage.values()) files.delete(lost);
  const copy = publish('one');
  expect(Boolean(await copy.read('./'))).toBe(lost === 'manifest.json');
  await copy.fill();
  expect(requested).toEqual([lost]);
  await expectWhole(copy, 'one');
});

test.each(PATHS)(
  'a worker that ends before %s arrives leaves only that to the next',
  async (late) => {
    const old = publish('one');
    await old.fill();
    void publish('two', { [late]: never }).fill();
    const count = () => [...storage.values()].reduce((sum, files) => sum + files.size, 0);
    await expect.poll(count, { timeout: 20_000 }).toBe(2 * PATHS.length - 1);
    await expectWhole(old, 'one');

    const copy = publish('two');
    expect(await copy.read('./')).toBeUndefined();
    await copy.fill();
    expect(requested).toEqual([late]);
    await expectWhole(copy, 'two');
    expect(storage.size).toBe(2);
  },
);

test('a page that names only some of the release’s assets belongs to another release', async () => {
  const copy = publish('one', { './': async () => new Response(ASSETS[0]) });
  await expect(copy.fill()).rejects.toThrow('The host lacks this release’s ./');
  expect(await copy.read('./')).toBeUndefined();
});

test('unfinished downloads do not pile up', async () => {
  for (const release of ['one', 'two', 'three']) {
    await expect(publish(release, { './': notFound }).fill()).rejects.toThrow('The host lacks');
  }
  expect(storage.size).toBe(1);
});
