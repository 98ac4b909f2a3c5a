/** Decides whether a presenter continues this browser's class, or starts a new one. */

import { storeVotes } from './earlier-votes';
import { spaced } from './link';
import type { Stored } from './presenter';
import { RoomSocket } from './socket';
import { load, loadShared } from './storage';
import { forgetClass, keep, openRoom, type Ticket } from './ticket';
import { hasVotes } from './votes-csv';

const VOTES_KEPT =
  'Earlier vote counts stay among the course map’s tools, as Download earlier votes.';

const knownTicket = (): Ticket | null => loadShared('ticket') ?? load('class');

/** Returns the ticket of the class that this browser presents, or else opens a new class. */
export async function resumeOrOpen(): Promise<Ticket> {
  const known = knownTicket();
  return known ? keep(known) : openNew(null);
}

/** Asks the presenter if a class is still open. Returns null if they want neither it nor a new one. */
export async function chooseClass(): Promise<Ticket | null> {
  const known = knownTicket();
  const open = known && (await isOpen(known)) ? known : null;
  if (open) {
    const name = `Class ${spaced(open.code)}`;
    const resume = `${name} is still open. Resume it, with its participants and votes?`;
    if (confirm(`${resume} For a new class, choose Cancel.`)) return keep(open);
    if (!confirm(`Start a new class? ${name} will end. ${VOTES_KEPT}`)) return null;
  }
  return openNew(open);
}

async function openNew(replaced: Ticket | null): Promise<Ticket> {
  const ticket = await openRoom(null, true);
  const stored = loadShared<Stored>('presenter');
  if (stored && hasVotes(stored.votes.polls)) storeVotes(stored.code, stored.votes.polls);
  if (replaced) await end(replaced);
  forgetClass();
  return keep(ticket);
}

async function isOpen({ code }: Ticket): Promise<boolean> {
  const response = await fetch(`/rooms/${code}/status`).catch(() => null);
  return response?.status !== 404;
}

/** Tries once. Without its presenter, a class also ends by itself. */
function end({ code, key, pass }: Ticket): Promise<void> {
  return new Promise((resolve) => {
    const socket: RoomSocket = new RoomSocket(code, {
      role: 'presenter',
      hello: () => ({ key }),
      pass: () => pass,
      connected: () => socket.request({ end: true }),
      heard: () => {},
      lost() {
        socket.end();
        resolve();
      },
    });
  });
}
