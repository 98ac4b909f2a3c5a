/** Decides who may use the rooms of a Node server, which may be behind a reverse proxy. */

import { checkSecret, Refusal } from '../http/answer.ts';

/** The connection and headers of an HTTP request or a WebSocket upgrade. */
export interface Caller {
  address: string;
  header(name: string): string | null;
}

export interface AccessOptions {
  /** Lets a caller open a room. */
  secret: string;
  /** The origin at which a reverse proxy publishes this server. */
  publicOrigin?: string;
}

const isLoopback = (address: string): boolean => /^(::ffff:)?127\.|^::1$/.test(address);

/** Whether the caller is a page of this server, over HTTP or HTTPS, or no page at all. */
export function isSameSite({ header }: Caller, { publicOrigin }: AccessOptions): boolean {
  const origin = header('origin');
  if (origin === null || origin === publicOrigin) return true;
  const hosts = [
    header('host'),
    header('x-forwarded-host')?.split(',')[0]?.trim(),
    /(?:^|;)\s*host="?([^";,]+)/i.exec(header('forwarded') ?? '')?.[1],
  ];
  return hosts.some((host) => host && [`http://${host}`, `https://${host}`].includes(origin));
}

/** Throws 403 for a page of another site, and 401 for a caller without the secret. */
export function checkPresenter(request: Request, caller: Caller, options: AccessOptions): void {
  if (!isSameSite(caller, options)) {
    const origin = caller.header('origin');
    const advice = `If a proxy publishes this server there, start it with --public-url ${origin}`;
    throw new Refusal(403, `The page at ${origin} does not belong to this server. ${advice}`);
  }
  checkSecret(request, options.secret);
}

/** The address for rate limits. Only a proxy on this machine is trusted to name its client. */
export function clientAddress({ address, header }: Caller): string {
  const forwarded = header('x-forwarded-for')?.split(',').at(-1) ?? header('x-real-ip');
  return (isLoopback(address) && forwarded?.trim()) || address;
}
