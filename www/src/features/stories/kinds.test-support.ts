/** For unit tests: one story of each kind, and the judge's verdict on a what-if in it. */

import { expect, vi } from 'vitest';
import { claimFlaws, formFlaws } from '../../account/oracle-judge.test-support';
import { Replay } from '../../account/oracle-replay.test-support';
import type { About, KeyView } from '../../engine/types';
import { plainText } from '../../state/node-marks';
import type { Config } from '../../state/shop/scenario';
import type { ExampleKind } from '../../state/shop/stories';
import { HALVES, kill } from '../../state/shop.test-support';
import type { Step, Story } from './story';
import type { shopAfter } from './test-support';

export const TWO_DOWN = [1000, kill('E'), kill('F'), 10_000];
const HEALED = [2000, HALVES, 15_000, { heal: {} }, 6000];
const LOST = [2000, ...[...'EFG'].map((node) => kill(node, 'lose')), 3000];

type Shop = Awaited<ReturnType<typeof shopAfter>>;
type Opener = (shop: Shop) => Promise<unknown>;

const example =
  (kind: ExampleKind): Opener =>
  (shop) =>
    shop.stories.showExample(kind, 9);
const why =
  (find: (app: Shop['app']) => About | Promise<About>): Opener =>
  async (shop) => {
    await shop.app.session.askWhy(await find(shop.app), '');
    shop.app.ui.why?.story?.show(0);
    await vi.waitFor(() => expect(shop.stories.isSearching).toBe(false), 60_000);
  };
const hintedKey = ({ run }: Shop['app']) => ({
  key: run.snap?.health?.keys.find((it) => it.state === 'hinted')?.key ?? '',
});
async function hintOf(app: Shop['app']): Promise<About> {
  const { key } = hintedKey(app);
  const { holders } = (await app.session.ask('read', { question: ['key', key] })) as KeyView;
  const { node = -1, hint_for = -1 } = holders.find(({ kind }) => kind === 'hint') ?? {};
  return { hint: { holder: node, target: hint_for, key } };
}
const handoff: Opener = async ({ stories }) => {
  await stories.followWrite();
  await stories.player.approach((stories.story?.steps.length ?? 0) - 1);
  await stories.hintOffer()?.act();
};

export const KINDS: [name: string, settings: Config, script: (object | number)[], open: Opener][] =
  [
    ['a sloppy write', {}, TWO_DOWN, ({ stories }) => stories.followWrite()],
    ['a handoff', {}, TWO_DOWN, handoff],
    ['a current read', {}, [3000], example('current')],
    ['a stale read', {}, [2000, HALVES, 15_000], example('stale_or_missing')],
    ['a failure', { quorum: 'strict' }, TWO_DOWN, example('failed')],
    ['siblings', {}, HEALED, example('siblings')],
    ['a returned item', {}, [10_000, HALVES, 30_000, { heal: {} }, 15_000], example('returned')],
    ['a lost write', {}, LOST, example('lost')],
    ['a discarded write', { versioning: 'last-write-wins' }, HEALED, example('lost')],
    ['a cart', {}, TWO_DOWN, why(hintedKey)],
    ['a hint', {}, TWO_DOWN, why(hintOf)],
  ];

export function judgeWhatIf({ app, stories }: Shop) {
  const { key, steps, branch } = stories.story as Story;
  const { at_ms, text, request } = steps.at(-1) as Step;
  const { moves = [], claims = [] } = branch ?? {};
  const form = JSON.parse(app.run.kept);
  const witness = new Replay({
    scenario: JSON.stringify({ ...form, script: [...form.script, ...moves] }),
    began_ms: moves[0]?.at_ms,
    moved_ms: moves.at(-1)?.at_ms ?? 0,
    now_ms: at_ms,
    key,
    request: request?.started_ms,
  });
  const flaws = [...claimFlaws(witness, claims), ...formFlaws(plainText(text))];
  return { text: plainText(text), claims, witness, flaws };
}
