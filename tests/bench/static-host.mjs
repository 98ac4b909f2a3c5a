// @ts-check
// Serves the built site as a static host does: over HTTPS and HTTP/2, compressed, and with ETags.

import { execFileSync } from 'node:child_process';
import { createHash, createPublicKey } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { constants, createSecureServer } from 'node:http2';
import { extname } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { inRoot } from '../../tools/lib/paths.mjs';

/** @type {Record<string, (bytes: Buffer) => Buffer>} */
const ENCODERS = { br: brotliCompressSync, gzip: gzipSync, identity: (bytes) => bytes };
/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.wasm': 'application/wasm',
};
const SELF_SIGN =
  'req -x509 -newkey rsa:2048 -nodes -days 1 -keyout - -subj /CN=test -addext subjectAltName=IP:127.0.0.1';

/** @param {Buffer} bytes */
const sha256 = (bytes) => createHash('sha256').update(bytes).digest('base64');

/** Reads a built site. @param {string} folder */
export function filesOf(folder, encoding = 'identity') {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(extname);
  const encode = /** @type {(bytes: Buffer) => Buffer} */ (ENCODERS[encoding]);
  return new Map(names.map((name) => [`/${name}`, encode(readFileSync(`${folder}/${name}`))]));
}

export class StaticHost {
  url = '';
  /**
   * May delay a request, or refuse it with false or a status.
   * @type {(path: string) => unknown}
   */
  admit = () => true;
  /** @type {(body: Buffer, response: import('node:http2').Http2ServerResponse) => unknown} */
  send = (body, response) => response.end(body);

  /** The published files by path, such as `/index.html`. @type {Map<string, Buffer>} */
  files = new Map();
  /** While it is set, every request fails without a response. */
  isDown = false;

  #pem = execFileSync('openssl', SELF_SIGN.split(' '), { stdio: 'pipe' });
  #server = createSecureServer({ key: this.#pem, cert: this.#pem });

  /** Chromium caches nothing from a host whose certificate it only tolerates. */
  get trustFlag() {
    const key = createPublicKey(this.#pem).export({ type: 'spki', format: 'der' });
    return `--ignore-certificate-errors-spki-list=${sha256(key)}`;
  }

  /** @param {string} base The site's path on the host. */
  async start(encoding = 'identity', folder = inRoot('dist'), base = '/') {
    this.files = filesOf(folder, encoding);
    this.#server.on('request', async ({ url, headers, stream }, response) => {
      if (this.isDown) return stream.close(constants.NGHTTP2_INTERNAL_ERROR);
      const inSite = url.startsWith(base) ? url.slice(base.length - 1) : '';
      const path = inSite.replace(/\?.*/, '').replace(/\/$/, '/index.html');
      const body = this.files.get(path);
      const verdict = await this.admit(path);
      response.setHeader('Access-Control-Allow-Origin', '*');
      if (typeof verdict === 'number') return response.writeHead(verdict).end();
      if (verdict === false || !body) return response.writeHead(404).end();
      // GitHub Pages allows ten minutes of caching.
      const caching = { 'Cache-Control': 'max-age=600', ETag: `"${sha256(body)}"` };
      if (headers['if-none-match'] === caching.ETag) return response.writeHead(304, caching).end();
      response.writeHead(200, {
        ...caching,
        'Content-Encoding': encoding,
        'Content-Type': TYPES[extname(path)] ?? 'application/octet-stream',
      });
      return this.send(body, response);
    });
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    const { port } = /** @type {import('node:net').AddressInfo} */ (this.#server.address());
    this.url = `https://127.0.0.1:${port}${base}`;
    return this;
  }

  close() {
    this.#server.close();
  }
}
