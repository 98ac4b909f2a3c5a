/** Opens a room, and stores its code and key in this browser. A typed secret is never stored. */

import { secretError } from '../../../shared/secret';
import { classCodeOf } from '../../engine/link';
import { tabLinks } from '../../state/rings';
import { loadText, store, storeShared } from './storage';

export interface Ticket {
  code: string;
  /** Identifies the presenter. */
  key: string;
  /** Identifies the presenter in the URL of a socket, which must not contain the key. */
  pass: string;
  /** The server's addresses for other devices; empty if it is this page's origin. */
  at: string[];
}

/** In PowerShell, plain `npm` loses the flag. */
const NPM = /Windows/.test(globalThis.navigator?.userAgent) ? 'npm.cmd' : 'npm';
const NO_ROOMS =
  'This site does not host classes. To hold one, run “npx --no-install dynamo-playground serve --lan” where ' +
  `the package is installed, or “${NPM} start -- --lan” in a clone. See “Holding a class” in the manual.`;
const ASK =
  'To open a class, follow the link that the server printed, or enter its secret (32 hex digits).';

export class NeedsSecret extends Error {}

/** Makes this the tab that presents, also after a reload. */
export function keep({ code, key, pass, at }: Ticket): Ticket {
  const ticket = { code, key, pass, at };
  store('class', ticket);
  storeShared('ticket', ticket);
  return ticket;
}

export function forgetClass(): void {
  for (const name of ['class', 'class.presenter', 'class.record']) store(name, null);
  for (const name of ['ticket', 'presenter', 'record']) storeShared(name, null);
}

/** Opens a new class, or one that the server has lost. Asks for the secret if needed and `canAsk`. */
export async function openRoom(known: Ticket | null, canAsk: boolean): Promise<Ticket> {
  const body = known && JSON.stringify({ code: known.code, key: known.key });
  const untried = linkedSecrets();
  let secret = untried.shift();
  let wasTyped = false;
  for (;;) {
    const headers: HeadersInit = secret ? { Authorization: `Bearer ${secret}` } : {};
    const response = await fetch('/rooms', { method: 'POST', body, headers }).catch(() => null);
    if (!response?.headers.get('Content-Type')?.includes('json')) throw new Error(NO_ROOMS);
    const reply = (await response.json()) as Ticket & { error?: string };
    if (response.ok) return reply;
    if (response.status !== 401) throw new Error(`The class was not opened. ${reply.error}`);
    secret = untried.shift();
    if (!secret && canAsk) {
      secret = askForSecret(wasTyped);
      wasTyped = true;
    }
    if (!secret) throw new NeedsSecret('The class was not opened: it needs the server’s secret.');
  }
}

/**
 * Returns the secrets from this server's links that this tab has followed. An edge server's link
 * leads to its ring, whose secret also opens classes. Another server's secret is never among them.
 */
function linkedSecrets(): string[] {
  const ownServer = `${location.origin.replace(/^http/, 'ws')}/`;
  const ofRings = tabLinks()
    .filter((link) => link.via.startsWith(ownServer) && !classCodeOf(link))
    .map(({ secret }) => secret);
  return [...new Set([loadText('secret'), ...ofRings])].filter((secret) => !secretError(secret));
}

function askForSecret(wasWrong: boolean): string | undefined {
  const typed = prompt(wasWrong ? `That secret is wrong. ${ASK}` : ASK)?.trim();
  return typed && secretError(typed) ? askForSecret(true) : typed;
}
