// A class without browsers: its wall and its devices, as their pages speak to a room.

import { writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { WebSocket } from 'ws';
import { bundleLan, bundleWorker, startWorkerd } from '../../../tools/lib/edge.mjs';
import { folder, Program, until } from './programs.mjs';
import { freePort, SECRET } from './ring.mjs';

/** `npm start -- --lan` without the page's build, as a program that can be killed. */
export async function startLan(t, { lan, site, port }) {
  writeFileSync(`${site}/index.html`, '<p>The page.</p>');
  const call = `serveLan(${JSON.stringify(site)}, ${port}, '127.0.0.1')`;
  const from = pathToFileURL(lan);
  const setUp = `process.env.DYNAMO_SECRET = '${SECRET}'; process.chdir(${JSON.stringify(site)})`;
  const script = `import { serveLan } from '${from}'; ${setUp}; await ${call}; console.log('up')`;
  const program = new Program(t, process.execPath, ['--input-type=module', '--eval', script]);
  await program.said(/up/);
  return program;
}

/** Each starts a server of classes, which can restart with the same port and folder. */
export const DOORS = {
  'in a local network': async (t) => {
    const options = { lan: await bundleLan(), site: folder(t), port: await freePort() };
    const first = await startLan(t, options);
    const restart = () => first.kill().then(() => startLan(t, options));
    return { url: `http://127.0.0.1:${options.port}`, secret: SECRET, restart };
  },
  'on workerd': async (t) => {
    const bindings = { DYNAMO_SECRET: SECRET, RING: 'edge', NODES: 'A' };
    const options = {
      script: await bundleWorker(),
      folder: folder(t),
      port: await freePort(),
      bindings,
    };
    let { runtime, url } = await startWorkerd(options);
    t.after(() => runtime.dispose());
    const restart = async () => {
      await runtime.dispose();
      ({ runtime } = await startWorkerd(options));
    };
    return { url, secret: SECRET, restart };
  },
};

/** Opens a room as the server's own page does, or as a program if `origin` is null. */
export async function openRoom(url, { secret, ticket, origin = url, more } = {}) {
  const headers = {
    ...(secret && { Authorization: `Bearer ${secret}` }),
    ...(origin && { Origin: origin }),
    ...more,
  };
  const body = ticket && JSON.stringify(ticket);
  const response = await fetch(`${url}/rooms`, { method: 'POST', headers, body });
  return { status: response.status, ...(await response.json()) };
}

/** One socket to a room; `hello` says who it is. It comes back when it is lost, as pages do. */
export class Guest {
  said = [];
  closed = null;
  #isOver = false;

  constructor(t, url, code, hello = {}, headers = {}) {
    this.headers = headers;
    this.address = `${url.replace('http', 'ws')}/rooms/${code}`;
    this.hello = hello;
    this.#open();
    t.after(() => this.end());
  }

  #open() {
    this.socket = new WebSocket(this.address, { headers: this.headers });
    this.socket.on('error', () => {});
    this.socket.on('open', () => this.say({ hello: this.hello }));
    this.socket.on('message', (data) => {
      const text = JSON.parse(String(data));
      this.said.push(text);
      if (text.you) this.hello = { me: text.you.me };
    });
    this.socket.on('close', (code) => {
      this.closed = code;
      const isFinal = [4400, 4403, 4409, 4410].includes(code);
      if (!this.#isOver && !isFinal) setTimeout(() => this.#open(), 100 + Math.random() * 300);
    });
  }

  /** The token without its last part. */
  get pass() {
    return this.last('you').me.replace(/-[^-]*$/, '');
  }

  say(text) {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(text));
  }

  /** The newest text with this field. */
  last(field) {
    return this.said.findLast((text) => field in text)?.[field];
  }

  /** Waits until the newest text with this field is as wanted, and gives it. */
  hears(field, isIt = () => true, ms = 10_000) {
    const found = () => {
      const value = this.last(field);
      return value !== undefined && isIt(value) && { value };
    };
    const what = () => `${field}, last ${JSON.stringify(this.last(field))}, closed ${this.closed}`;
    return until(found, ms, what).then(({ value }) => value);
  }

  end() {
    this.#isOver = true;
    this.socket.terminate();
  }
}
