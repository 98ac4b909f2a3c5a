/** Validation of query parameters. Each function throws status 400. */

import { Refusal } from './answer.ts';

/** Returns the URL's query if it has only the allowed parameters. */
export function queryOf(url: URL, allowed: readonly string[]): URLSearchParams {
  for (const name of url.searchParams.keys()) {
    if (allowed.includes(name)) continue;
    const list = allowed.join(', ').replace(/, (\w+)$/, ' and $1');
    throw new Refusal(400, `query: found ${name}, allowed ${list}`);
  }
  return url.searchParams;
}

/** Returns 0 if the parameter is absent or empty. */
export function integerIn(query: URLSearchParams, name: string, max: number): number {
  const found = query.get(name);
  if (!found) return 0;
  const number = /^\d{1,9}$/.test(found) ? Number(found) : 0;
  if (number >= 1 && number <= max) return number;
  throw new Refusal(400, `${name}: found ${found}, allowed 1 to ${max}`);
}

/** Returns false if the parameter is absent. */
export function booleanIn(query: URLSearchParams, name: string): boolean {
  const found = query.get(name) ?? 'false';
  if (found === 'true' || found === 'false') return found === 'true';
  throw new Refusal(400, `${name}: found ${found}, allowed true or false`);
}
