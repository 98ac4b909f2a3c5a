/** The only part of the lab that is in the first load. */

import type { LitElement } from 'lit';
import type { App } from '../../state/app';

export async function enterLab(app: App, host: LitElement, name = 'cart'): Promise<void> {
  await (await import('./lab')).openLab(app, host, name);
}
