/** Tells which arrows of a live ring stand for messages over a WebSocket. */

import type { Geometry } from './geometry';

export interface LiveGeometry extends Geometry {
  /** On a ring with both transports, a number for each node. A BroadcastChannel connects equal ones. */
  channels?: readonly number[];
}

export function isOverSocket({ channels = [] }: LiveGeometry, from: number, to: number): boolean {
  return from in channels && to in channels && channels[from] !== channels[to];
}
