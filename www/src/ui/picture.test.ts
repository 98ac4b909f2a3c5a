import { expect, test } from 'vitest';
import { triangleOf } from './picture';

/** The computed style of an arrowhead in the graph of versions. */
const ARROWHEAD: Record<string, string> = {
  content: '""',
  position: 'absolute',
  left: '-8px',
  top: '20px',
  'border-left-width': '8px',
  'border-left-color': 'rgb(1, 2, 3)',
  'border-top-width': '5px',
  'border-top-color': 'rgba(0, 0, 0, 0)',
  'border-bottom-width': '5px',
  'border-bottom-color': 'rgba(0, 0, 0, 0)',
};

const triangleWith = (changes: Record<string, string>) =>
  triangleOf({ getPropertyValue: (name) => changes[name] ?? ARROWHEAD[name] ?? '' });

test('a picture has the arrowheads that CSS draws with a border', () => {
  expect(triangleWith({})).toEqual({ points: '-8,30 -8,20 0,25', fill: 'rgb(1, 2, 3)' });
});

test.each([{ display: 'none' }, { content: 'none' }, { height: '40px' }])(
  'with %j there is no arrowhead',
  (changes) => expect(triangleWith(changes)).toBeUndefined(),
);
