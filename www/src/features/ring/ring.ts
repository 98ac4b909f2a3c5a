/** The ring: nodes on their places, messages in flight, and what people do to them. */

import type { MakeView } from '../../ui/view';
import { Stage } from './stage';

export const view: MakeView = (app, host) => new Stage(app, host);
