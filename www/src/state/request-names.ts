/** What people call a request. */

import type { OpKind, OpView } from '../engine/types';

/** The engine numbers the requests of workloads, and those ids mean nothing to people. */
export const isOfWorkload = (id: string): boolean => /^load \d+$/.test(id);

/** Returns "put (p1)" for a named request outside the shop, and otherwise "put of cart-7". */
export const requestName = ({ id, kind, key }: OpView, isShop: boolean): string =>
  isShop || isOfWorkload(id) ? `${kind} of ${key}` : `${kind} (${id})`;

export const REQUEST_NOUNS: Record<OpKind, string> = {
  put: 'write',
  get: 'read',
  delete: 'delete',
};

/** For example "W = 2". */
export const quorumText = (kind: OpKind, need: number): string =>
  `${kind === 'get' ? 'R' : 'W'} = ${need}`;
