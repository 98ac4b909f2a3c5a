/** `import 'dynamo-playground'`, or a script of type module in any page. */

import { define } from './shell/element';

define();

export { DynamoPlayground } from './shell/element';
