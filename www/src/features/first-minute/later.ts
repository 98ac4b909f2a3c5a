/** What the first minute needs only after its first screen. */

export { CartOutlook } from '../../narrator/cart-outlook';
export { markedSentenceOf } from '../../narrator/sentences';
export { continueFirstMinute } from '../../state/whiteboard-runs';
export { killDuringWrite } from './what-if';
