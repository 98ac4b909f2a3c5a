// Random clicks and key presses in the form for a visitor's key. After each, the nodes must store
// exactly what the visitor chose, which a model of versions and contexts predicts.

import { isDeepStrictEqual } from 'node:util';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { Rng } from '../../www/shared/rng';
import { simulatedPort } from '../../www/src/ports/simulated/port';
import { openApp } from '../../www/src/state/test-engine';
import { visible } from '../../www/src/ui/invisible';
import { KeyForm } from '../../www/src/ui/key-form/key-form';
import { loadModule } from '../stack/world.mjs';
import { dispatch, rendered } from './controls.mjs';
import { weighted } from './screen.mjs';
import { fromJournal } from './shop.mjs';
import { settingsOf, withVisit } from './visit.mjs';

beforeAll(async () => {
  vi.stubGlobal('requestAnimationFrame', () => {});
  await loadModule();
});

const [FIRST_SEED, END_SEED] = (process.env.SEEDS ?? '0..8').split('..').map(Number);
/** A ring lists 50 requests, and the form forgets the contexts of earlier ones. */
const MOVES = 45;

const LISTS = ['milk', 'eggs,milk', ' thé , 1,5 kg,'];
const TEXTS = [
  ...LISTS,
  ...['', '{"a":1,"b":2}', '{"a":1,"b":3}', '[1,2]', 'say "a, b=c"', "l'été “x”", 'one\ntwo\n'],
  ...['<img src=x>&amp;', 'cafe\u0301 ', '\ufeffcolour=red; size=2', '// \\u0041'],
];
const KEYS = ['café', 'café ', 'cafe\u0301', '{"a",\n<b>}'];
const NAMES = ['colour', 'é, "<b>"\n', 'content-type'];
const LONG = 'é,'.repeat(2_000);
const BYTES = [Buffer.of(0xff, 1), Buffer.of(0xff, 0), Buffer.alloc(5_000, 0xfe)];

const isText = (value) => typeof value === 'string';
const describeVersion = ({ value, metadata = {} }) =>
  JSON.stringify([value, Object.entries(metadata).sort()]);

/** Returns the value and the pairs that fields hold, given their texts by label. */
function contentOf(fields) {
  const rows = [1, 2, 3, 4].map((row) =>
    ['name', 'value'].map((it) => fields[`Metadata ${it} ${row}`] ?? ''),
  );
  return { value: fields.Value, pairs: rows.filter(([name, value]) => name || value) };
}

/** Each has a form, `run` for what takes time, a `put` of another client, and the nodes' keys. */
const RINGS = {
  async simulated(visit) {
    const app = await openApp();
    await app.actions.load({
      version: 1,
      config: { nodes: 3, versioning: 'dotted' },
      until_ms: 3_600_000,
    });
    await app.playback.pause();
    const ring = simulatedPort(app);
    const sending = [];
    const send = ring.send.bind(ring);
    ring.send = (request) => sending[sending.push(send(request)) - 1];
    const run = async (act) => {
      await act();
      // The form's own steps between two requests take no time.
      do {
        await Promise.allSettled([...sending.splice(0), app.session.pull()]);
        await new Promise((resolve) => setImmediate(resolve));
      } while (sending.length > 0);
      await app.playback.seek(app.run.frame.now + 200);
    };
    await visit({
      form: new KeyForm(ring),
      others: [...TEXTS, 'a\r\nb'],
      run,
      put: (key, value, metadata) => app.actions.command({ put: { key, value, metadata } }),
      stores: () => Object.values(app.run.snap.state.nodes).map(({ keys }) => keys),
    });
  },
  real: (visit) =>
    withVisit({ seed: 0, size: 3, hosts: 'process', settings: settingsOf(0) }, (one) => {
      const { port, world } = one;
      vi.spyOn(port, 'keysAddress', 'get').mockReturnValue('http://localhost/rings/swarm/keys');
      const put = (key, value, metadata) => {
        const bytes = isText(value) ? Buffer.from(value) : Buffer.from(value.base64, 'base64');
        const how = { context: '', r: 0, w: 0, timeoutMs: 0 };
        return world.machines[1].inspect((host) =>
          host.put(Buffer.from(key), bytes, metadata, how),
        );
      };
      return visit({
        form: new KeyForm(port),
        others: [
          ...TEXTS,
          'a\r\nb',
          LONG,
          ...BYTES.map((it) => ({ base64: it.toString('base64') })),
        ],
        async run(act) {
          expect(await one.run('act', act)).toBeUndefined();
          await world.scheduler.pass(300);
        },
        put,
        // Opening a journal is slow, and each of the three nodes is a replica of every key.
        stores: () => [fromJournal(world.machines[2], (peer) => peer.state().keys)],
      });
    }),
};

/** Uses the form, and keeps the model of what must be stored. */
class Visitor {
  /** For each key, the values that are stored, and those that the visitor's context covers. */
  #records = new Map();
  #typed = { Key: '', Value: '' };
  /** The value and the metadata that were last put or filled in. A get may replace only these. */
  #settled = { value: '', pairs: [] };
  /** `Value` while it holds what a get has filled in, and rows such as `Metadata 1` also after a put. */
  #filled = new Set();
  /** The kinds of writes and refusals that have occurred. */
  exercised = new Set();

  constructor(ring) {
    this.ring = ring;
    dispatch(this.control('More'), 'click');
  }

  get screen() {
    return rendered(this.ring.form.template());
  }

  get record() {
    return this.#recordOf(this.#typed.Key);
  }

  #recordOf(key) {
    if (!this.#records.has(key)) this.#records.set(key, { stored: [], seen: undefined });
    return this.#records.get(key);
  }

  control(label) {
    return this.screen.controls.find((one) => one.label === label);
  }

  #dispatch(control, type, details) {
    return this.ring.run(() => dispatch(control, type, details));
  }

  click(label) {
    expect(this.control(label)?.type, label).toBe('button');
    return this.#dispatch(this.control(label), 'click');
  }

  type(label, value) {
    const isNewKey = label === 'Key' && value !== this.#typed.Key;
    this.#typed[label] = value;
    this.#filled.delete(label.replace(/ (name|value)/, ''));
    dispatch(this.control(label), 'input', { target: { value } });
    if (isNewKey) this.#expectOnlyTyped();
  }

  get #shown() {
    return Object.fromEntries(this.screen.controls.map((it) => [it.label, it['.value']]));
  }

  /** Another key keeps exactly what no get has filled in. */
  #expectOnlyTyped() {
    const own = Object.entries(this.#typed).filter(
      ([label]) => !this.#filled.has(label.replace(/ (name|value)/, '')),
    );
    const expected = contentOf({ Value: '', ...Object.fromEntries(own) });
    expect(contentOf(this.#shown)).toEqual(expected);
    if (isDeepStrictEqual(contentOf(this.#typed).pairs, this.#settled.pairs))
      this.#settled.pairs = expected.pairs;
    this.#filled.clear();
    this.#typed = this.#shown;
  }

  /** Without `version`, it is a delete. */
  #expectWrite(kind, version) {
    const { record } = this;
    const written = version ? [{ ...version }] : [];
    record.stored = [...record.stored.filter((it) => !record.seen?.includes(it)), ...written];
    record.seen = written;
    this.exercised.add(kind);
  }

  #expectRead() {
    this.record.seen = this.record.stored;
  }

  /** A get may fill a field only with the one stored version, and never over what was typed. */
  #expectGet() {
    this.#expectRead();
    this.#expectFill(this.record.stored);
  }

  #expectFill(stored) {
    const shown = this.#shown;
    const [before, after] = [this.#typed, shown].map(contentOf);
    for (const part of ['value', 'pairs']) {
      if (isDeepStrictEqual(before[part], after[part])) continue;
      if (before[part].length > 0) expect(before[part]).toEqual(this.#settled[part]);
      expect(stored).toHaveLength(1);
      if (part === 'value') expect(after.value).toBe(stored[0].value);
      else expect(Object.fromEntries(after.pairs)).toEqual(stored[0].metadata);
      this.exercised.add('fill');
    }
    const [{ value, metadata = {} } = {}] = stored;
    if (after.value === value) this.#settled.value = value;
    if (isDeepStrictEqual(Object.fromEntries(after.pairs), metadata))
      this.#settled.pairs = after.pairs;
    this.#noteFilled(shown);
    this.#typed = { ...shown, Key: this.#typed.Key };
  }

  #noteFilled(shown) {
    const rows = [1, 2, 3, 4];
    const pairOf = (fields, row) =>
      JSON.stringify(['name', 'value'].map((it) => fields[`Metadata ${it} ${row}`]));
    const own = rows
      .filter((row) => !this.#filled.has(`Metadata ${row}`))
      .map((row) => pairOf(this.#typed, row));
    if (shown.Value !== this.#typed.Value) this.#filled.add('Value');
    for (const row of rows) {
      const isOwn = own.includes(pairOf(shown, row));
      this.#filled[isOwn ? 'delete' : 'add'](`Metadata ${row}`);
    }
  }

  /** `before` is the text of the screen before the put. */
  #expectPut(kind, before) {
    const { value, pairs } = contentOf(this.#typed);
    const metadata = Object.fromEntries(pairs);
    if ('' in metadata || Object.keys(metadata).length < pairs.length) {
      expect(this.screen.text).toMatch(/The metadata .*(needs a name|twice)/s);
      return;
    }
    const names = (this.record.seen ?? []).flatMap((it) => Object.keys(it.metadata));
    const isDropping = names.some((name) => !(name in metadata));
    expect(before.includes('drops the metadata')).toBe(isDropping);
    if (isDropping) this.exercised.add('warning');
    this.#settled = { value, pairs };
    for (const row of [1, 2, 3, 4]) this.#filled.add(`Metadata ${row}`);
    this.#expectWrite(kind, { value, metadata });
  }

  async get() {
    await this.click('Get');
    this.#expectGet();
    const { stored } = this.record;
    if (stored.length < 2) return;
    const isWhole = stored.every(({ value }) => isText(value));
    const offers = [this.control('Keep sibling 1'), this.control('Merge them…')];
    expect(offers.map(Boolean)).toEqual([isWhole, isWhole]);
    expect(this.screen.text.includes('curl ')).toBe(!isWhole);
    if (!isWhole) this.exercised.add('curl');
  }

  async put() {
    const { text } = this.screen;
    const { seen = [] } = this.record;
    // The model leaves out tombstones, which are siblings too.
    if (seen.length > 1) expect(this.control('Put')).toBeUndefined();
    await this.click(this.control('Put') ? 'Put' : 'Overwrite');
    this.#expectPut('put', text);
  }

  async delete() {
    await this.click('Delete');
    if (!this.record.seen) this.#expectRead();
    this.#expectWrite('delete');
  }

  async enter(control) {
    const { text } = this.screen;
    await this.#dispatch(control, 'keydown', { key: 'Enter' });
    if (control.label === 'Key') this.#expectGet();
    else if (/^(Value|Metadata)/.test(control.label) && this.#typed.Value)
      this.#expectPut('enter', text);
  }

  async keep(rng) {
    const { versions } = this.ring.form.client.requests.find(({ key }) => key === this.#typed.Key);
    const index = rng.below(versions.length);
    const original = this.record.seen.find(
      (it) => describeVersion(it) === describeVersion(versions[index]),
    );
    expect(Boolean(original)).toBe(!versions[index].deleted);
    await this.click(`Keep sibling ${index + 1}`);
    this.#expectWrite('keep', original);
    if (original) this.#expectAdopted(original.value);
  }

  async propose() {
    await this.click('Merge them…');
    const values = this.record.seen.map(({ value }) => value);
    // Anything but a union of lists is a sibling as it stands, or nothing.
    if (values.some((value) => /["'[<\n]/.test(value))) {
      expect([...values, '']).toContain(this.control('Merged value')['.value']);
    }
  }

  /** What is stored must be what the screen shows. */
  async confirm() {
    const { seen } = this.record;
    const value = this.control('Merged value')['.value'];
    const names = [...new Set(seen.flatMap(({ metadata }) => Object.keys(metadata)))];
    const shown = this.screen.controls.filter((it) => it['.checked']);
    const isDecided = shown.length === names.length;
    await this.click('Put the merge');
    if (!isDecided || (!value && seen.some((it) => it.value))) {
      expect(this.screen.text).toMatch(/Pick a value|merged value is empty/);
      return;
    }
    const pairs = shown.flatMap(({ label, group }) => {
      if (label === 'omit it') return [];
      const name = names.find((it) => group === `Metadata ${visible(it)}`);
      const values = seen.flatMap(({ metadata }) => metadata[name] ?? []);
      return [[name, values.find((it) => (visible(it) || 'empty') === label)]];
    });
    this.#expectWrite('merge', { value, metadata: Object.fromEntries(pairs) });
    this.#expectAdopted(value);
  }

  /** The next put goes on from the version that has replaced the siblings. */
  #expectAdopted(value) {
    this.#typed.Value = value;
    this.#filled.delete('Value');
    expect(this.#shown.Value).toBe(value);
    this.#expectFill(this.record.seen);
  }

  async otherClientPuts(rng) {
    const pairs = NAMES.filter(() => rng.below(3) === 0).map((name) => [name, rng.pick(TEXTS)]);
    const value = rng.pick(rng.below(3) === 0 ? LISTS : this.ring.others);
    const version = { value, metadata: Object.fromEntries(pairs) };
    await this.ring.run(() => this.ring.put(this.#typed.Key, value, version.metadata));
    this.record.stored = [...this.record.stored, version];
  }

  /** Returns something that the visitor, or another client, does next. */
  move(rng, keys) {
    const { controls } = this.screen;
    const fields = controls.filter(({ tag }) => tag !== 'button');
    const radios = controls.filter(({ type }) => type === 'radio');
    const row = this.control('Metadata name 2') ? 1 + rng.below(2) : 1;
    const ifShown = (label, weight) => (this.control(label) ? weight : 0);
    const harmless = rng.pick([
      ...['a', ' ', 'Tab', 'Escape', 'Delete'].map((key) => ({ key })),
      ...['shiftKey', 'repeat', 'isComposing'].map((it) => ({ key: 'Enter', [it]: true })),
      { key: 'Enter', keyCode: 229 },
    ]);
    const typePair = () => {
      this.type(`Metadata name ${row}`, rng.pick([...NAMES, ...NAMES, '']));
      this.type(`Metadata value ${row}`, rng.pick(TEXTS));
    };
    return weighted(rng, [
      [2, () => this.type('Key', rng.pick(keys))],
      [4, () => this.type('Value', rng.pick(['', '', '', LONG, ...TEXTS]))],
      [3, typePair],
      [this.control('Metadata name 2') ? 0 : 1, () => this.click('Add a pair')],
      [7, () => this.otherClientPuts(rng)],
      [7, () => this.get()],
      [2, () => this.put()],
      [1, () => this.delete()],
      [6, () => this.enter(rng.pick(fields))],
      [4, () => this.#dispatch(rng.pick(fields), 'keydown', harmless)],
      [ifShown('Keep sibling 1', 15), () => this.keep(rng)],
      [ifShown('Merge them…', 25), () => this.propose()],
      [ifShown('Merged value', 10), () => this.type('Merged value', rng.pick(TEXTS))],
      [radios.length * 10, () => this.#dispatch(rng.pick(radios), 'change')],
      [ifShown('Put the merge', 40), () => this.confirm()],
      [ifShown('Cancel', 3), () => this.click('Cancel')],
    ]);
  }

  expectStored(keys, message) {
    for (const store of this.ring.stores()) {
      for (const key of keys) {
        const found = (store[key] ?? []).filter(({ deleted }) => !deleted).map(describeVersion);
        const expected = this.#recordOf(key).stored.map(describeVersion);
        expect(found.sort(), message).toEqual(expected.sort());
      }
    }
  }
}

describe.each(Object.keys(RINGS))('on %s nodes', (kind) => {
  test('only a put, a delete, a kept sibling or a confirmed merge writes, and exactly what was chosen', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      for (let seed = FIRST_SEED; seed < END_SEED; seed++) {
        const rng = new Rng(`form ${seed}`);
        const keys = rng
          .shuffled(KEYS)
          .slice(0, 2)
          .map((key) => `${seed}${key}`);
        visitor.type('Key', keys[0]);
        for (let step = 0; step < MOVES; step++) {
          const move = visitor.move(rng, keys);
          await move();
          visitor.expectStored(keys, `seed ${seed}, move ${step}: ${move}`);
        }
      }
      const expected = [
        'put',
        'enter',
        'delete',
        'keep',
        'merge',
        'fill',
        'warning',
        ...(kind === 'real' ? ['curl'] : []),
      ];
      if (!process.env.SEEDS) expect(visitor.exercised).toEqual(new Set(expected));
    }));

  test('a missing key leads to the one that looks the same, however long ago that was put', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      visitor.type('Key', 'café ');
      visitor.type('Value', 'milk');
      await visitor.put();
      expect(visitor.screen.text).toMatch(/The key is exactly café␣.*café␣ was saved/);
      visitor.type('Key', 'tea');
      for (let i = 0; i < 51; i++) await visitor.get();
      expect(visitor.screen.text).not.toMatch(/exactly|looks the same/);
      visitor.type('Key', 'cafe\u0301');
      await visitor.get();
      expect(visitor.screen.text).toContain('cafe⟨U+0301⟩ was not found. café␣ looks the same');
      await visitor.click('Get that key');
      expect(visitor.screen.text).toContain('café␣ has the value: milk');
    }));

  test('a get fills the fields, so that an edited value keeps its metadata', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      const metadata = { 'content-type': 'application/json', by: 'Ann' };
      const stored = () => ring.stores()[0].order.map(describeVersion);
      await ring.run(() => ring.put('order', '{"qty":1}', metadata));
      visitor.type('Key', 'note');
      visitor.type('Value', 'hello');
      await visitor.put();
      visitor.type('Key', 'order');
      await visitor.click('Get');
      expect(visitor.control('Value')['.value']).toBe('{"qty":1}');
      visitor.type('Value', '{"qty":2}');
      await visitor.click('Get');
      await visitor.click('Put');
      expect(stored()).toEqual([describeVersion({ value: '{"qty":2}', metadata })]);

      const name = visitor.control('Metadata name 1')['.value'];
      visitor.type('Metadata name 1', '');
      visitor.type('Metadata value 1', '');
      await visitor.click('Get');
      expect(visitor.screen.text).toContain(`drops the metadata “${name}”.`);
      await visitor.click('Restore it');
      await visitor.click('Put');
      expect(stored()).toEqual([describeVersion({ value: '{"qty":2}', metadata })]);
    }));

  test('what a get has filled in goes with its key, and what the visitor has typed stays', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      const metadata = { by: 'Ann', size: '2' };
      await ring.run(() => ring.put('order', 'tea', metadata));
      visitor.type('Key', 'order');
      visitor.record.stored = [{ value: 'tea', metadata }];
      const putAfterOrder = async (key, edit) => {
        visitor.type('Key', 'order');
        await visitor.get();
        edit();
        visitor.type('Key', key);
        await visitor.get();
        await visitor.put();
        return ring.stores()[0][key].map(describeVersion);
      };
      expect(await putAfterOrder('missing', () => {})).toEqual([describeVersion({ value: '' })]);
      const edited = await putAfterOrder('edited', () => {
        visitor.type('Value', 'milk');
        visitor.type('Metadata value 2', '3');
      });
      expect(edited).toEqual([describeVersion({ value: 'milk', metadata: { size: '3' } })]);
    }));

  test('a cut value has its length and its rest, and siblings say where they differ', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      const values = ['left', 'lent'].map((end) => `${'😀'.repeat(2_500)}${end}`);
      for (const value of values) await ring.run(() => ring.put('k', value, {}));
      visitor.type('Key', 'k');
      await visitor.click('Get');
      const { text, controls } = visitor.screen;
      expect(text).toContain('Show all 2,504 characters');
      expect(text).toMatch(/differs from sibling 1 at character 2,503, where it has “[fn]t”/);
      const whole = controls.filter(({ label }) => label === 'Whole text');
      expect(whole.map((it) => it['.value']).sort()).toEqual(values);
    }));

  test('a value that is too large is refused with the limit', () =>
    RINGS[kind](async (ring) => {
      const visitor = new Visitor(ring);
      visitor.type('Key', 'k');
      visitor.type('Value', 'é'.repeat(550_000));
      await visitor.click('Put');
      expect(visitor.screen.text).toMatch(/found 1100000 bytes.*allowed up to 1048576/);
    }));
});

test('siblings that are too long for the page can only be resolved with curl', () =>
  RINGS.real(async (ring) => {
    const visitor = new Visitor(ring);
    // In JSON, each of these characters takes six bytes.
    for (const sign of '\x01\x02') await ring.run(() => ring.put('k', sign.repeat(120_000), {}));
    visitor.type('Key', 'k');
    await visitor.click('Get');
    expect(visitor.screen.text).toMatch(/too long.*curl .*keys\?key=k/);
    expect(visitor.screen.controls.filter(({ label }) => /Keep|Merge/.test(label))).toEqual([]);
  }));

test('a binary value has its length, or else the command that saves all of it', () =>
  RINGS.real(async (ring) => {
    const visitor = new Visitor(ring);
    const textAfterGet = async (bytes) => {
      const base64 = Buffer.alloc(bytes, 0xfe).toString('base64');
      await ring.run(() => ring.put(`k${bytes}`, { base64 }, {}));
      visitor.type('Key', `k${bytes}`);
      await visitor.click('Get');
      expect(visitor.control('Value')['.value']).toBe('');
      return visitor.screen.text;
    };
    expect(await textAfterGet(1_000)).toMatch(/Show all 1,000 bytes(?!.*curl)/);
    expect(await textAfterGet(5_000)).toMatch(/the first 4,096 bytes.*curl .*-o value.bin .*k5000/);
  }));

test('a merge stays open with its edits if its put fails, and ends with the run', () =>
  RINGS.simulated(async (ring) => {
    const { form } = ring;
    const visitor = new Visitor(ring);
    for (const value of 'ab') await ring.run(() => ring.put('k', value, {}));
    visitor.type('Key', 'k');
    await visitor.click('Get');
    const [get] = form.client.requests;
    await visitor.click('Merge them…');
    visitor.type('Merged value', 'edited');
    await ring.run(() => form.ring.act([...'AB'].map((node) => ({ crash: { node } }))));
    // The merge replaces the siblings that it shows, although Bob has not read them.
    form.client.chosenName = 'Bob';
    await visitor.click('Put the merge');
    expect(form.client.requests[0]).toMatchObject({ value: 'edited', context: get.id });
    expect(visitor.screen.text).toMatch(/The request (timed out|failed)/);
    expect(visitor.control('Merged value')['.value']).toBe('edited');
    form.reset();
    expect(visitor.control('Merged value')).toBeUndefined();
  }));
