import { expect, test, vi } from 'vitest';
import { launch, type Port } from './launch';

vi.useFakeTimers();

test.each([
  [
    'lost',
    [
      [1, 2],
      [1, 2],
    ],
  ],
  ['slow', [[1, 2]]],
  ['terminated', [[1, 2]]],
])('after an update, a worker that was %s has received %j', (state, expected) => {
  const serviceWorker = Object.assign(new EventTarget(), { controller: {} });
  vi.stubGlobal('navigator', { serviceWorker });
  const workers: (Partial<Port> & { received: unknown[] })[] = [];
  const worker = () => {
    const received: unknown[] = [];
    workers.push({ received, postMessage: (it) => received.push(it), terminate() {} });
    return workers.at(-1) as unknown as Worker;
  };
  const port = launch({ worker });
  port.postMessage(1);
  serviceWorker.dispatchEvent(new Event('controllerchange'));
  port.postMessage(2);
  if (state === 'slow') workers[0]?.onmessage?.({} as MessageEvent);
  if (state === 'terminated') port.terminate();
  vi.runAllTimers();
  expect(workers.map(({ received }) => received)).toEqual(expected);
});
