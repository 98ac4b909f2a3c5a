// Situations that the walk rarely reaches. Both engines must tell them in the same words.

import { beforeAll, describe, expect, test } from 'vitest';
import { plainText } from '../../www/src/state/node-marks';
import { quorumOf } from '../../www/src/ui/ring/focus';
import { loadModule } from '../stack/world.mjs';
import { BOARDS } from './boards.mjs';
import { CART } from './visit.mjs';

beforeAll(loadModule);

const cut = (from, to) => ({ cut: { from: [...from], to: [...to] } });

describe.each(Object.keys(BOARDS))('on %s nodes', (engine) => {
  const onBoard = (name, ring, visit) =>
    test(name, () =>
      BOARDS[engine]({ seed: 0, n: 3, hosts: 'worker', ...ring }, (page) => {
        const { board } = page;
        const run = (work, ms = 13_000) => page.run(name, work).then(() => page.pass(ms));
        return visit({
          board,
          page,
          act: (command, ms) => run(() => board.act([command]), ms),
          send(client, kind, draft = {}, ms = undefined) {
            board.card(client).edit(draft);
            return run(() => void board.card(client).send(kind), ms);
          },
          async expectCaption(pattern) {
            await page.settle(() => pattern.test(plainText(board.sentence)));
            expect(plainText(board.sentence)).toMatch(pattern);
          },
        });
      }),
    );

  onBoard('a removal promises no move without a source', { n: 1 }, async (it) => {
    await it.send('Ann', 'put');
    await it.act({ crash: { node: 'A' } });
    await it.act({ leave: { node: 'A', ...(engine === 'real' && { force: true }) } }, 30_000);
    await it.expectCaption(/^A leaves the ring\. .*belongs on B, but no running node has a copy/);
  });

  onBoard('a partition lists no removed node', {}, async (it) => {
    await it.act({ leave: { node: 'F' } });
    const others = it.board.ring.run.snap.ring.nodes.slice(2).map(({ name }) => name);
    await it.act(cut('AB', others));
    await it.expectCaption(/separates A and B from C, D and E\./);
  });

  onBoard(
    'the repair that discards a write says so',
    { versioning: 'last-write-wins' },
    async (it) => {
      await it.act(cut('AB', 'CDEF'));
      await it.send('Ann', 'put');
      await it.send('Bob', 'put', { via: 'C' });
      await it.act({ reconnect: {} }, 30_000);
      await it.expectCaption(/But Ann’s acknowledged write of “milk” for cart:ann is lost/);
    },
  );

  onBoard('a delete without a context is refused, also the second time', {}, async (it) => {
    await it.send('Ann', 'put');
    it.board.card('Ann').client.chosenContext = { is: 'none' };
    await it.send('Ann', 'delete');
    await it.send('Ann', 'delete');
    expect(it.page.truth(CART).requests.map(({ kind }) => kind)).toEqual(['put']);
  });

  onBoard('the W box has a killed coordinator only if it stores the write', {}, async (it) => {
    const { ring } = it.board;
    await it.page.run('pause', () => ring.clock.pause());
    await it.send('Ann', 'put', {}, 0);
    await it.act({ crash: { node: 'A' } }, 0);
    await it.page.run('play', () => ring.clock.play());
    await it.page.pass(13_000);
    await it.expectCaption(/^A went down before it answered/);
    const stored = it.page.truth(CART).nodes.A.copies.flatMap(({ versions }) => versions);
    expect(quorumOf(ring.run, ring.run.snap.ops[0]).replies).toHaveLength(stored.length);
  });
});
