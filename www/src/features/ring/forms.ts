/** The toolbar's forms. The first screen has no toolbar, so they are loaded with it. */

import type { App } from '../../state/app';
import { Cutter } from './cutter';
import { Joiner } from './joiner';

export const createForms = (app: Pick<App, 'run' | 'ui' | 'session' | 'actions'>) => ({
  add: new Joiner(app),
  cut: new Cutter(app),
});
