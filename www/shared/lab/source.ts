/** The text of a solution. */

export const FUNCTIONS = ['merge', 'add', 'remove', 'items'] as const;
export type FunctionName = (typeof FUNCTIONS)[number];

/** The source is compiled again for every call. */
export const SOURCE_CHARS_MAX = 50_000;
/** The largest file that could hold such a source. */
export const SOURCE_BYTES_MAX = 4 * SOURCE_CHARS_MAX;

/** The paper's cart. Its merge is a union, so a removed item can come back. */
export const STARTER = `// A cart is any JSON value. This one is a list.

// Combines the versions that a get returned.
// There may be none, one or several.
function merge(siblings) {
  return [...new Set(siblings.flat())];
}

// Add and remove return the changed cart.
// Each call has its own id, such as "k42".
function add(cart, item, id) {
  return [...new Set([...cart, item])];
}

function remove(cart, item, id) {
  return cart.filter((other) => other !== item);
}

// Returns each item's name once, in any order.
function items(cart) {
  return cart;
}
`;

/** Normalises line endings, so that every error names the right line. */
export const withNewlines = (text: string): string => text.replace(/\r\n?/g, '\n');

/** Returns the line that declares a function, for errors that have no line of their own. */
export function declarationLine(source: string, name: FunctionName | null): number | undefined {
  if (!name) return undefined;
  const declaration = new RegExp(
    `^\\s*(export\\s+)?(async\\s+)?(function|const|let|var)\\s+${name}\\b`,
  );
  return source.split('\n').findIndex((line) => declaration.test(line)) + 1 || undefined;
}
