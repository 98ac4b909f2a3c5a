// A class's real ring: all nodes in one process, each with a socket of its own to the room.

import { WebSocket } from 'ws';
import { shakeHands } from './handshake.mjs';
import { sleep, until } from './programs.mjs';

const bytes = (text) => new TextEncoder().encode(text);

/** A node as a device's page runs it: without a disk, so a closed lid keeps it in memory. */
export class ClassNode {
  #timer = null;
  #isAnswered = false;
  #waiting = new Map();
  isShut = false;
  sent = 0;

  constructor({ Peer, ring, secret, name, url, code, pass }) {
    const options = { ring, secret, name, found: name === 'W' };
    this.name = name;
    this.secret = secret;
    this.peer = new Peer(JSON.stringify(options), new Uint8Array());
    this.address = `${url.replace('http', 'ws')}/rooms/${code}/ring?pass=${pass}`;
    this.open();
  }

  open() {
    this.isShut = false;
    this.socket = new WebSocket(this.address);
    this.socket.on('error', () => {});
    this.socket.on('open', () => {
      shakeHands(this.socket, this.secret, this.peer.hello(), {
        onHello: (hello) => this.#greet(hello),
      });
    });
    this.socket.on('message', (data) => this.#heard(data));
    this.socket.on('close', () => {
      this.#isAnswered = false;
      if (!this.isShut) setTimeout(() => this.isShut || this.open(), 300);
    });
    this.pump();
  }

  /** The lid: nothing comes, nothing goes, and no time passes. */
  shut() {
    this.isShut = true;
    this.#isAnswered = false;
    clearTimeout(this.#timer);
    this.socket.close();
  }

  #greet(hello) {
    if (this.isShut) return;
    this.#isAnswered = true;
    const via = this.peer.greet(hello);
    if (!this.peer.isMember()) this.peer.join(via);
    this.pump();
  }

  #heard(data) {
    if (this.isShut || !this.#isAnswered) return;
    this.peer.receive(data);
    this.pump();
  }

  pump() {
    if (this.isShut) return;
    for (let wants = this.peer.pump(); ; wants = this.peer.pump()) {
      for (const { bytes: packet } of wants.packets) {
        if (this.#isAnswered) this.socket.send(packet);
        this.sent += 1;
      }
      for (const reply of wants.replies) {
        this.#waiting.get(reply.request)?.(reply);
        this.#waiting.delete(reply.request);
      }
      if (wants.append) this.peer.durable(wants.append.batch);
      else {
        clearTimeout(this.#timer);
        if (wants.wakeInMs !== null) this.#timer = setTimeout(() => this.#wake(), wants.wakeInMs);
        return;
      }
    }
  }

  #wake() {
    this.peer.wake();
    this.pump();
  }

  #ask(request) {
    const answer = new Promise((resolve) => this.#waiting.set(request, resolve));
    this.pump();
    return answer;
  }

  put(key, value) {
    return this.#ask(this.peer.put(bytes(key), bytes(value), '', '', 0));
  }

  get(key) {
    return this.#ask(this.peer.get(bytes(key), 0));
  }

  /** Whom this node believes down. */
  down() {
    const { nodes } = this.peer.ring();
    const isDown = ({ index }) => this.peer.nodeView(index)?.state === 'suspected';
    return nodes.filter(isDown).map(({ name }) => name);
  }

  end() {
    this.shut();
    this.peer.free();
  }
}

/** The wall founds the ring; whoever has a seat joins it. Whole when all know all. */
export async function foundRing({ wall, seats, module, url, code, pass }) {
  const [ring, secret] = ['class', '00112233445566778899aabbccddeeff'];
  const parts = { ...module, ring, secret, url, code };
  wall.say({ ring: { link: `#ring=${ring}.${secret}`, via: 'W' } });
  await sleep(200);
  const names = ['W', ...seats.map((seat) => seat.last('you').seat)];
  const passes = [pass, ...seats.map((seat) => seat.pass)];
  const nodes = names.map((name, i) => new ClassNode({ ...parts, name, pass: passes[i] }));
  const isWhole = () => nodes.every(({ peer }) => peer.ring().nodes.length === names.length);
  await until(isWhole, 60_000, () => `all: ${nodes.map((one) => one.peer.ring().nodes.length)}`);
  return nodes;
}

/** What people do: each open node puts a new key, and gets one that was acknowledged. */
export class Shoppers {
  acknowledged = new Map();
  refused = 0;
  #isOver = false;

  constructor(nodes, everyMs) {
    this.over = Promise.all(nodes.map((node) => this.#shop(node, everyMs)));
  }

  async #shop(node, everyMs) {
    // Not all in one moment.
    await sleep(Math.random() * everyMs);
    for (let n = 0; !this.#isOver; n++) {
      if (!node.isShut) await Promise.race([this.#visit(node, n), sleep(10_000)]);
      await sleep(everyMs);
    }
  }

  async #visit(node, n) {
    const [key, value] = [`${node.name}-${n}`, `value ${node.name} ${n}`];
    const { outcome } = await node.put(key, value);
    if (outcome === 'put') this.acknowledged.set(key, value);
    else this.refused += 1;
    await node.get(key);
  }

  /**
   * Every acknowledged put is read back through another node than before. A stand-in may still hold
   * the only copies for two homes that are back; until it has handed them over, a read misses them.
   */
  async assertKept(nodes) {
    for (const [i, [key, value]] of [...this.acknowledged].entries()) {
      let found = [];
      const isKept = async () => {
        const { versions = [] } = await nodes[(i * 7) % nodes.length].get(key);
        found = versions.map((version) => new TextDecoder().decode(version.value));
        return found.length === 1 && found[0] === value;
      };
      await until(isKept, 20_000, () => `${key} as ${value}; read: ${JSON.stringify(found)}`);
    }
  }

  async end() {
    this.#isOver = true;
    await this.over;
  }
}
