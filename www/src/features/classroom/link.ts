/** Links that lead through a room. */

import { newSecret, writeLink } from '../../engine/link';

/** The node of the wall: it founds the ring, and takes the others in. */
export const WALL = 'W';

/** Six digits are read in two groups. */
export const spaced = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`;

/** The room whose packets go by this address; nothing where it is no room's. */
export const roomIn = (via: string): string | undefined => /\/rooms\/(\d{6})\/ring$/.exec(via)?.[1];

const viaOf = (code: string): string =>
  `${location.origin.replace(/^http/, 'ws')}/rooms/${code}/ring`;

/** Another one each time: what a device still has of the last does not go with it. */
export function newRing(code: string): string {
  const secret = newSecret();
  return writeLink({ ring: `class-${code}-${secret.slice(0, 4)}`, secret, via: viaOf(code) });
}

/** The same ring as `name`, by the origin that this page comes from. */
export function linkAs(link: string, code: string, name: string): string {
  const ring = /^#ring=[^&]*/.exec(link)?.[0] ?? '';
  const founds = name === WALL ? '&founds' : '';
  return `${ring}&via=${viaOf(code)}&as=${name}${founds}`;
}
