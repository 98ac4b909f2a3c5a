/** What the first minute needs only after its first command. */

export { accountOf } from '../../account/account';
export { CartOutlook } from '../../narrator/cart-outlook';
