import { expect, test } from 'vitest';
import { markNode, plainText, splitAtNodes, withVerb } from './node-marks';

const nodesIn = (text: string): string[] => splitAtNodes(text).filter((_, at) => at % 2 === 1);

test('only the marked words of a sentence are nodes', () => {
  const text = `A transfer reached ${markNode('A')}, and ${withVerb(['I', 'east-1'], 'is', 'are')} down.`;
  expect(nodesIn(text)).toEqual(['A', 'I', 'east-1']);
  expect(plainText(text)).toBe('A transfer reached A, and I and east-1 are down.');
});

test('a value that imitates a mark stays text', () => {
  for (const mark of ['\ue000', '\ue000'.repeat(6), markNode('').slice(1, 6)]) {
    const value = `“${mark}B${mark}”`;
    const text = `${markNode('A')} stores ${value}.`;
    expect(nodesIn(text)).toEqual(['A']);
    expect(plainText(text)).toBe(`A stores ${value}.`);
  }
});
