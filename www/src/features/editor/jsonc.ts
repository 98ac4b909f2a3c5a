/** Finds places in a scenario's text, which may have comments and need not be finished. */

import { findNodeAtLocation, type JSONPath, type Node, parseTree } from 'jsonc-parser';

const LENIENT = /"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\/|[“”„][^“”„"\n]*[“”„"]|```.*|\u00a0/g;

/** Replaces what the simulator accepts beyond JSON with comments. Every offset stays the same. */
export function normalised(text: string): string {
  return text.replace(LENIENT, (part) => {
    if (/^["/]/.test(part)) return part;
    return /^[“”„]/.test(part) ? `"${part.slice(1, -1)}"` : ' '.repeat(part.length);
  });
}

export function nodeAt(text: string, path: JSONPath): Node | undefined {
  const root = parseTree(normalised(text), [], { allowTrailingComma: true });
  return root && findNodeAtLocation(root, path);
}

export const endOf = (node: Node): number => node.offset + node.length;
