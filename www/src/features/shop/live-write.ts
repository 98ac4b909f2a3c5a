/** A thing to try on real nodes: a kill in the middle of a write, for which the ring is held. */

import { only, type Task } from './tasks';

export const LIVE_WRITE: Task = {
  title: 'Kill a node during a write',
  invitation: () => ({
    text: 'What does a shopper hear if a node dies in the middle of her write?',
    label: 'Try a live write',
    commands: () => [],
  }),
  isBegun: (situation) => only(situation, ({ kind }) => kind === 'kill').length > 0,
  result: (_situation, _earlier, pictures) => pictures?.liveWrite?.result ?? '',
};
