/** What a tab keeps of its class, for when it is loaded again: the wall's ticket, or a seat. */

export const TICKET = 'dynamo-playground.class';

const place = (code: string) => `dynamo-playground.seat.${code}`;

export function recallSeat(code: string): string {
  try {
    return sessionStorage.getItem(place(code)) ?? '';
  } catch {
    return '';
  }
}

/** With nothing to keep it is forgotten. */
export function keepSeat(code: string, me: string): void {
  try {
    if (me) sessionStorage.setItem(place(code), me);
    else sessionStorage.removeItem(place(code));
  } catch {
    // Then a page that is loaded again has another seat.
  }
}
