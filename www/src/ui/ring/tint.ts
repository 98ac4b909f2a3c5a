export { tintOf } from '../tint';
