import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { chooseZones, storedZones } from '../../www/server/cli/edge/zones.mjs';

const chosen = (count, stored, wanted) =>
  chooseZones({ count, stored: stored && [...stored], wanted }).join('');

test('the nodes of a new ring take turns, and later ones join the smallest zone', () => {
  assert.equal(chosen(3, null), '');
  assert.equal(chosen(4, ''), '');
  assert.equal(chosen(7, null, 'W, C,E'), 'WCEWCEW');
  assert.equal(chosen(6, 'WCEW'), 'WCEWCE');
  assert.equal(chosen(7, 'WCWC', 'W,C,E'), 'WCWCEEW');
});

test('zones that are invalid, or contradict the folder, are refused with what to do', () => {
  for (const [stored, wanted, advice] of [
    [null, '', /found nothing, allowed distinct names/],
    [null, 'W,,E', /allowed distinct names/],
    [null, 'W,W', /allowed distinct names/],
    [null, 'W,C,E,N', /no node would be in N\. Raise --nodes/],
    ['', 'W,E', /has no zones.*ring export/],
    ['WEW', 'E,W', /keeps its zones, W,E/],
    ['WEW', 'W', /keeps its zones, W,E/],
  ]) {
    assert.throws(() => chosen(3, stored, wanted), { message: advice, status: 2 });
  }
});

test('a folder keeps its zones without its journals', () => {
  const zones = storedZones(inRoot('tests/fixtures/zones/edge'), false);
  assert.deepEqual(zones, ['West', 'Central', 'East', 'West']);
});
