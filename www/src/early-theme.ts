/** Blocks the first paint, so that the text shown during the load has the element's theme. */

import { applyToDocument, ThemeSetting, themeInAddress } from './ui/theme-setting';

new ThemeSetting(() => parent === window, applyToDocument).setOverride(themeInAddress());
