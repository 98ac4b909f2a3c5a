/** Which of two forms a client would rather have: the weights of its `Accept`. */

const JSON_TYPE = 'application/json';
const PARTS_TYPE = 'multipart/mixed';

/** Siblings come in parts, unless a client wants JSON more, or names it. */
export function prefersJson(accept: string | null): boolean {
  const ranges = (accept ?? '*/*').split(',').map(rangeOf);
  const [json, parts] = [weight(ranges, JSON_TYPE), weight(ranges, PARTS_TYPE)];
  if (json !== parts) return json > parts;
  return json > 0 && ranges.some(({ type }) => type === JSON_TYPE);
}

interface Range {
  type: string;
  q: number;
}

function rangeOf(text: string): Range {
  const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
  const q = parameters.find((one) => one.startsWith('q='))?.slice(2);
  // What is no number does not make a type unwanted.
  return { type, q: q === undefined || Number.isNaN(Number(q)) ? 1 : Number(q) };
}

/** That of the range which says most about the type; 0 when none speaks of it. */
function weight(ranges: readonly Range[], type: string): number {
  for (const wanted of [type, type.replace(/\/.*/, '/*'), '*/*']) {
    const range = ranges.find((one) => one.type === wanted);
    if (range) return range.q;
  }
  return 0;
}
