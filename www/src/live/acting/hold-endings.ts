/** Every way in which a hold ends, and what the visitor is told of it. */

/** With these, the hold has not begun. */
const REFUSALS = {
  watched: 'Another tab is watching this ring',
  starting: 'A node is still starting',
};

const BREAKS = {
  unattended: 'Nothing was pressed for ten minutes',
  stranger: 'Another tab or node has contacted the ring',
  lease: 'The browser has suspended or slowed this page',
  stuck: 'A node was too slow to be held',
  overflow: 'Too many messages were waiting',
  shop: 'The shop needs running nodes',
  gossip: 'Gossip needs running clocks',
  stress: 'The stress test was opened',
  request: 'Another request was sent',
  script: 'A script has sent a command',
  join: 'A node is being added',
  removal: 'A node is being removed',
  adoption: 'This tab is starting the nodes of another',
};

/** With `closed`, the page has left the ring, so there is nobody to tell. An `error` has its own notice. */
export type HoldEnding =
  'finished' | 'closed' | 'error' | keyof typeof REFUSALS | keyof typeof BREAKS;

export function noticeOf(ending: HoldEnding): string {
  if (ending === 'finished' || ending === 'closed' || ending === 'error') return '';
  if (ending === 'watched' || ending === 'starting')
    return `${REFUSALS[ending]}, so the request cannot be held. You see a recording.`;
  return `${BREAKS[ending]}, so the request went on in real time.`;
}
