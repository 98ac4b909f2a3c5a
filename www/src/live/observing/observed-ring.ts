/** What the page has observed of a live ring. The ring's parts read it through this interface. */

import type { Reports } from '../../engine/peer/reports';
import type { KeyReport } from '../../engine/types';
import type { Situation } from '../../state/shop/situation';
import type { UiState } from '../../state/ui-state';
import type { Member } from './members';

export interface ObservedRing {
  readonly ui: UiState;
  readonly reports: Reports | null;
  readonly members: Member[];
  readonly situation: Situation | null;
  readonly faultAt: number;
  member(name: string): Member | undefined;
  placementOf(key: string): Promise<KeyReport>;
  update(): void;
}
