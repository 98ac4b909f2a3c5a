/** The addresses of a class: what participants type, and the links of its real ring. */

import { newSecret, writeLink } from '../../engine/link';

/** The presenter's node. It founds the ring, and the others join through it. */
export const PRESENTER = 'W';

/** Six digits are read in two groups. */
export const spaced = (code: string): string => `${code.slice(0, 3)} ${code.slice(3)}`;

/** The short link to a class. `server` is an origin, or a host that serves plain HTTP. */
export const joinUrl = (server: string, code: string): string =>
  `${server.includes('://') ? '' : 'http://'}${server}/${code}`;

/** The link as people type it: browsers add `http://` themselves. */
export const typedForm = (url: string): string => url.replace(/^http:\/\//, '');

const viaOf = (code: string): string =>
  `${location.origin.replace(/^http/, 'ws')}/rooms/${code}/ring`;

/** Each ring gets a new name, so that no device reuses the journal of an earlier one. */
export function newRing(code: string): string {
  const ring = `class-${code}-${newSecret().slice(0, 4)}`;
  return writeLink({ ring, secret: newSecret(), via: viaOf(code) });
}

/** The link that joins the same ring as the node `name`, through this page's origin. */
export function linkAs(link: string, code: string, name: string, pass: string): string {
  const ring = /^#ring=[^&]*/.exec(link)?.[0] ?? '';
  const founds = name === PRESENTER ? '&founds' : '';
  return `${ring}&via=${viaOf(code)}?pass=${pass}&as=${name}${founds}`;
}
