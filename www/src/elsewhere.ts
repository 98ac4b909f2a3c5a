/** `import 'dynamo-playground'`, or a script of type module in any page. */

import { refreshElementScript } from './engine/published';
import { define } from './shell/element';
import { isSupported, showTooOld } from './ui/supported';

addEventListener('vite:preloadError', refreshElementScript);

if (isSupported()) define();
else showTooOld();

export { DynamoPlayground } from './shell/element';
