import { expect, test } from 'vitest';
import type { History, HistoryRequest } from '../../engine/types';
import { writeToExplain } from './statements';

const request = (kind: string, outcome: string, id: string) =>
  ({ kind, outcome, values: ['milk'], versions: [id] }) as HistoryRequest;

test('a read is explained by the write of its version, although a later one has the same value', () => {
  const first = request('put', 'timeout', 'a');
  const read = request('get', 'ok', 'a');
  const requests = [first, request('put', 'timeout', 'b'), read];
  expect(writeToExplain({ requests } as History, read)?.write).toBe(first);
});
