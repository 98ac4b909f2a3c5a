/**
 * A built page, served from its folder: a handler for Node's own HTTP server. Whoever has routes of
 * their own looks at them first and leaves the rest to it.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { RequestListener, ServerResponse } from 'node:http';
import { extname, join, relative, sep } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { Mistake } from './mistake.ts';

const TYPES: Record<string, string> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.xml': 'application/xml',
};
const PACKED_ALREADY = new Set(['.gif', '.ico', '.png']);

/** The names that the build gives by content: what is in such a file never changes. */
const HASHED = /(^|\/)assets\/.*-[\w-]{8}\.\w+$/;
const FOR_EVER = 'public, max-age=31536000, immutable';
const ASK_AGAIN = 'no-cache';

/** A tenth of the time of the best, and a twentieth larger. */
const QUALITY = { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } };
const PACKERS = {
  br: (bytes: Buffer) => promisify(brotliCompress)(bytes, QUALITY),
  gzip: (bytes: Buffer) => promisify(gzip)(bytes),
  identity: async (bytes: Buffer) => bytes,
};
type Coding = keyof typeof PACKERS;

interface Form {
  body: Buffer;
  tag: string;
}

/** What the folder holds now is what is served: no path leads out of a list. */
export function serveSite(folder: string): RequestListener {
  if (!existsSync(join(folder, 'index.html'))) {
    throw new Mistake(`${folder}: found no index.html, allowed the folder of a built page`);
  }
  const files = new Map(filesOf(folder).map((file) => [pathOf(folder, file), new Served(file)]));
  return ({ method = 'GET', url = '/', headers }, out) => {
    // Pages of other origins may take the element from here, and a frame without an origin may run.
    out.setHeader('Access-Control-Allow-Origin', '*');
    out.setHeader('X-Content-Type-Options', 'nosniff');
    if (method !== 'GET' && method !== 'HEAD') {
      out.setHeader('Allow', 'GET, HEAD');
      return say(out, 405, `method: found ${method}, allowed GET, HEAD`);
    }
    const path = decoded(url.replace(/[?#].*/s, ''));
    const file = files.get(path?.endsWith('/') ? `${path}index.html` : (path ?? ''));
    if (!file) return say(out, 404, 'not found');
    file.answer(path ?? '', headers, out).catch((error: unknown) => {
      console.error(error);
      if (!out.headersSent) say(out, 500, 'the file cannot be read; see the server log');
      else out.destroy();
    });
  };
}

/** A file, read when it is first asked for, and packed once for each coding. */
class Served {
  readonly #file: string;
  readonly #forms = new Map<Coding, Promise<Form>>();

  constructor(file: string) {
    this.#file = file;
  }

  async answer(path: string, asked: Record<string, unknown>, out: ServerResponse): Promise<void> {
    const ending = extname(this.#file);
    const coding = PACKED_ALREADY.has(ending) ? 'identity' : codingFor(asked['accept-encoding']);
    const { body, tag } = await this.#form(coding);
    out.setHeader('ETag', tag);
    out.setHeader('Cache-Control', HASHED.test(path) ? FOR_EVER : ASK_AGAIN);
    out.setHeader('Vary', 'Accept-Encoding');
    const known = String(asked['if-none-match'] ?? '').split(',');
    if (known.some((one) => ['*', tag].includes(one.trim().replace(/^W\//, '')))) {
      out.writeHead(304).end();
      return;
    }
    if (coding !== 'identity') out.setHeader('Content-Encoding', coding);
    out.setHeader('Content-Type', TYPES[ending] ?? 'application/octet-stream');
    out.setHeader('Content-Length', body.length);
    // Node leaves the body of an answer to HEAD out.
    out.writeHead(200).end(body);
  }

  #form(coding: Coding): Promise<Form> {
    const made = this.#forms.get(coding) ?? this.#made(coding);
    this.#forms.set(coding, made);
    // What could not be read may be there the next time.
    made.catch(() => this.#forms.delete(coding));
    return made;
  }

  async #made(coding: Coding): Promise<Form> {
    const body = await PACKERS[coding](await readFile(this.#file));
    return { body, tag: `"${createHash('sha256').update(body).digest('base64url').slice(0, 22)}"` };
  }
}

/** A coding that is named, but for one of weight nothing. */
function codingFor(accepted: unknown): Coding {
  const ranges = String(accepted ?? '').split(',');
  const named = ranges.filter((one) => !/;\s*q=0(\.0*)?\s*$/.test(one));
  const names = named.map((one) => one.replace(/;.*/, '').trim().toLowerCase());
  return (['br', 'gzip'] as const).find((one) => names.includes(one)) ?? 'identity';
}

/** Links are left out, so nothing outside of the folder is in it. */
function filesOf(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((one) => {
    const path = join(folder, one.name);
    if (one.isDirectory()) return filesOf(path);
    return one.isFile() ? [path] : [];
  });
}

const pathOf = (folder: string, file: string) => `/${relative(folder, file).split(sep).join('/')}`;

function decoded(path: string): string | null {
  try {
    return decodeURIComponent(path);
  } catch {
    return null;
  }
}

function say(out: ServerResponse, status: number, line: string): void {
  out.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${line}\n`);
}
