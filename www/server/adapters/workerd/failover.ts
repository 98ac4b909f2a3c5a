/** Passes a request to the first of some Durable Objects that works. */

import { ALTERNATIVES, type Env, objectOf } from './env.ts';

/** An object responds here if it can read its storage. That does not start its node. */
export const PING_PATH = '/ping';

/** Cloudflare would retry an unreachable object for ten seconds, while another could serve. */
const NO_RETRIES = { retry: { maxRetries: 0 } };

/** The objects that responded when this isolate last called them. */
const responsive = new Set<string>();

/** Whether Cloudflare has shed the request. Repeating it would add to the ring's load. */
export const isOverloaded = (error: unknown): boolean =>
  (error as { overloaded?: boolean } | null)?.overloaded === true;

/**
 * A read is repeated if its object fails. A write may have taken effect by then, so it is sent
 * once, to an object that has responded before.
 */
export async function toFirstWorking(
  request: Request,
  env: Env,
  [name = '', ...others]: string[],
): Promise<Response> {
  const isRead = ['GET', 'HEAD', 'OPTIONS'].includes(request.method);
  let mayRepeat = others.length > 0;
  try {
    if (mayRepeat && !isRead && !responsive.has(name))
      await objectOf(env, name, NO_RETRIES).fetch(`http://node${PING_PATH}`);
    mayRepeat &&= isRead;
    const object = objectOf(env, name, mayRepeat ? NO_RETRIES : undefined);
    const forwarded = new Request(request);
    forwarded.headers.set(ALTERNATIVES, others.join());
    const response = await object.fetch(forwarded);
    responsive.add(name);
    return response;
  } catch (error) {
    console.error(`${name}: ${error}`);
    if (isOverloaded(error)) throw error;
    responsive.delete(name);
    if (!mayRepeat) throw error;
    return toFirstWorking(request, env, others);
  }
}

/** Asks objects in turn. If none has a finding, the error of a broken one is thrown: it may have. */
export async function firstFinding<S, T>(
  sources: S[],
  ask: (source: S) => Promise<T>,
): Promise<T | null> {
  const errors: unknown[] = [];
  for (const source of sources) {
    const finding = await ask(source).catch((error: unknown) => void errors.push(error));
    if (finding) return finding;
  }
  if (errors.length > 0) throw errors[0];
  return null;
}
