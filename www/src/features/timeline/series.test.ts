import { expect, test } from 'vitest';
import { seriesLanes } from './series';

test('the bars of failed, stale and ordinary requests differ in width', () => {
  const requests = { current: 5, siblings: 0, stale: 2, missing: 0, failed: 3 };
  const series = { from_ms: 0, width_ms: 100, samples: [{ requests, hinted: 0, short: 0 }] };
  const lanes = seriesLanes(series, { from: 0, span: 1000 }, { scheduled: [], incidents: [] });
  const bars = JSON.stringify(lanes).matchAll(/"(ordinary|means-\w+)","M[^h]+h([\d.]+)/g);
  const widths = Object.fromEntries([...bars].map(([, look, width]) => [look, Number(width)]));
  expect(widths['means-failure']).toBeGreaterThan(1.25 * widths.ordinary);
  expect(widths['means-inconsistent']).toBeLessThan(0.5 * widths.ordinary);
});
