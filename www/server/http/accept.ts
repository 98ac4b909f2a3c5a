/** Which of two forms a client would rather have: the weights of its `Accept`. */

import { parseAccept } from 'hono/utils/accept';

const JSON_TYPE = 'application/json';
const PARTS_TYPE = 'multipart/mixed';

/** Siblings come in parts, unless a client wants JSON more, or names it. */
export function prefersJson(accept: string | null): boolean {
  const ranges = parseAccept((accept ?? '*/*').toLowerCase());
  const [json, parts] = [weight(ranges, JSON_TYPE), weight(ranges, PARTS_TYPE)];
  if (json !== parts) return json > parts;
  return json > 0 && ranges.some(({ type }) => type === JSON_TYPE);
}

/** That of the range which says most about the type; 0 when none speaks of it. */
function weight(ranges: ReturnType<typeof parseAccept>, type: string): number {
  for (const wanted of [type, type.replace(/\/.*/, '/*'), '*/*']) {
    const range = ranges.find((one) => one.type === wanted);
    if (range) return range.q;
  }
  return 0;
}
