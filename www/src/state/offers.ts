/** What the active mode offers. A feature reads `ui.offers()` instead of asking which mode is open. */

export interface Offers {
  /** Pictures show every message and label. Otherwise they are as plain as a lesson's. */
  readonly detail: boolean;
  /** The inspector, with Details, Why? and Follow gossip. */
  readonly inspector: boolean;
  /** Controls for time. Without them, an action plays its consequences by itself. */
  readonly timeline: boolean;
  /** Requests, partitions and removals of the visitor's own. */
  readonly controls: boolean;
  /** What chooses the key and the view's settings in the visitor's place. */
  readonly leader?: 'lesson' | 'tour';
}

export const ALL_OFFERS: Offers = { detail: true, inspector: true, timeline: true, controls: true };
