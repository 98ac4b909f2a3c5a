/** What a person has chosen to look at: every view shows the same. */

import type { LogEvent } from '../engine/types';

export type Tab = 'ring' | 'node' | 'key' | 'op';

export interface Selection {
  tab: Tab;
  node: number;
  key: string;
  op: string;
  event: LogEvent | null;
  /** By the event with which it was sent; −1 for none. */
  message: number;
}

export const NOTHING: Selection = {
  tab: 'ring',
  node: -1,
  key: '',
  op: '',
  event: null,
  message: -1,
};
