// The library's own declarations would bring Node's globals into the page's and the worker's types.
export { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
