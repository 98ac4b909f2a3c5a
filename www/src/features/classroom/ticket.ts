/** A room's code and key, for as long as this tab lives. */

import { TICKET } from './kept';

export interface Ticket {
  code: string;
  /** Whoever has it is the wall. */
  key: string;
  /** Where devices find the page. */
  at: string[];
  /** Of a deployment: without it nobody may open a room there. */
  secret?: string;
}

const NO_ROOMS =
  'This page comes from a server without rooms. For a class, start it with: npm start -- --lan';
const ASK = 'This deployment opens a class for whoever has its secret, 32 hex digits:';

/** A new room, or the one of this tab again. Throws a sentence where there can be none. */
export async function openRoom(known = kept()): Promise<Ticket> {
  const { code, key, secret } = known ?? {};
  const body = code && key ? JSON.stringify({ code, key }) : null;
  const headers: HeadersInit = secret ? { Authorization: `Bearer ${secret}` } : {};
  const answer = await fetch('/rooms', { method: 'POST', body, headers }).catch(() => null);
  const isJson = answer?.headers.get('Content-Type')?.includes('json');
  if (!answer || !isJson) throw new Error(NO_ROOMS);
  const told = (await answer.json()) as Ticket & { error?: string };
  const typed = answer.status === 401 && prompt(ASK)?.trim();
  if (typed) return openRoom({ code: '', key: '', at: [], ...known, secret: typed });
  if (!answer.ok) throw new Error(`No class was opened: ${told.error}`);
  const ticket = secret ? { ...told, secret } : told;
  keep(ticket);
  return ticket;
}

function kept(): Ticket | null {
  try {
    return JSON.parse(sessionStorage.getItem(TICKET) ?? 'null');
  } catch {
    return null;
  }
}

export function keep(ticket: Ticket | null): void {
  try {
    if (ticket) sessionStorage.setItem(TICKET, JSON.stringify(ticket));
    else sessionStorage.removeItem(TICKET);
  } catch {
    // Then a wall that is loaded again opens another room.
  }
}
