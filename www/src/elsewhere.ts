/** `import 'dynamo-playground'`, or a script of type module in any page. */

import { define } from './shell/element';
import { isSupported, showTooOld } from './ui/supported';

if (isSupported()) define();
else showTooOld();

export { DynamoPlayground } from './shell/element';
