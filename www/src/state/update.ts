/** Updates the page at the user's request. */

import { isSuperseded } from '../engine/published';

const NO_UPDATE =
  'No update was found. Check your connection and try again, or ask the site’s owner to publish the newer release.';

/** An error that the page shows with an Update button. */
export class NeedsUpdate extends Error {
  /** The address to open afterwards, which the page may have replaced by then. */
  address: string | undefined = globalThis.location?.href;
}

/** Reloads the page, or throws if that would not change it. */
export async function update({ address }: NeedsUpdate, isWhole: boolean): Promise<void> {
  if (!(await isSuperseded())) throw Object.assign(new NeedsUpdate(NO_UPDATE), { address });
  try {
    // With its state, the history entry would resume the run that opened in place of the link.
    if (isWhole) history.replaceState(null, '', address);
  } catch {
    // A sandboxed frame may not change its address, so it still has the link.
  }
  location.reload();
}
