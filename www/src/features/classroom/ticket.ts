/** Opens a room, and stores its code and key for as long as this tab lives. */

import { secretError } from '../../../shared/secret';
import { load, store } from './storage';

export interface Ticket {
  code: string;
  /** Identifies the presenter. */
  key: string;
  /** Identifies the presenter in the URL of a socket, which must not contain the key. */
  pass: string;
  /** The server's addresses for other devices; empty if it is this page's origin. */
  at: string[];
  /** Needed unless the server runs on this machine. */
  secret?: string;
}

/** In PowerShell, plain `npm` loses the flag. */
const NPM = /Windows/.test(globalThis.navigator?.userAgent) ? 'npm.cmd' : 'npm';
const NO_ROOMS =
  `This site does not host classes. To hold one, run “${NPM} start -- --lan” in a clone of the ` +
  'project, or see “Holding a class” in the manual.';
const ASK = 'Enter the server’s secret (32 hex digits) to open a class.';

/** Opens this tab's room again, or a new one. Asks for the secret if needed and `canAsk`. */
export async function openRoom(known = load<Ticket>('class'), canAsk = true): Promise<Ticket> {
  const { code, key, secret } = known ?? {};
  const body = code && key ? JSON.stringify({ code, key }) : null;
  const headers: HeadersInit = secret ? { Authorization: `Bearer ${secret}` } : {};
  const response = await fetch('/rooms', { method: 'POST', body, headers }).catch(() => null);
  const isJson = response?.headers.get('Content-Type')?.includes('json');
  if (!response || !isJson) throw new Error(NO_ROOMS);
  const reply = (await response.json()) as Ticket & { error?: string };
  if (response.status === 401) {
    const typed = canAsk && askForSecret(secret !== undefined);
    if (!typed) throw new Error('The class was not opened: it needs the server’s secret.');
    return openRoom({ code: '', key: '', pass: '', at: [], ...known, secret: typed });
  }
  if (!response.ok) throw new Error(`The class was not opened. ${reply.error}`);
  const ticket = secret ? { ...reply, secret } : reply;
  store('class', ticket);
  return ticket;
}

function askForSecret(wasWrong: boolean): string | undefined {
  const typed = prompt(wasWrong ? `That secret is wrong. ${ASK}` : ASK)?.trim();
  return typed && secretError(typed) ? askForSecret(true) : typed;
}
