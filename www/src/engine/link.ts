/**
 * The link to a ring of real nodes: `#ring=NAME.SECRET`, and `&via=ws://…` where it can be reached
 * over a socket too. All of it stands in the fragment, which no browser sends to a server.
 */

export interface RingLink {
  ring: string;
  /** 32 hex digits. */
  secret: string;
  /** The address of a node to begin with; empty in a ring of tabs alone. */
  via: string;
  /** Whom this tab must be; empty when it may be anybody who does not live yet. */
  as: string;
  /** The zone in which this tab's node founds or joins the ring. */
  zone?: string;
  /** It founds the ring, although there is an address: that of what only passes packets on. */
  founds?: boolean;
  /** What to do without although the browser has it: `locks`, `opfs`. For tests. */
  without: string[];
}

const RING = /^([a-z0-9-]{1,32})\.([0-9a-fA-F]{32})$/;
const NAME = /^[A-Za-z0-9_-]{1,16}$/;

/** Nothing when the fragment names no ring; throws a sentence when it names one badly. */
export function readLink(fragment: string): RingLink | null {
  const fields = new URLSearchParams(fragment.replace(/^#/, ''));
  const named = fields.get('ring');
  if (named === null) return null;
  const [, ring = '', secret = ''] = RING.exec(named) ?? [];
  if (!secret) {
    throw new Error('This ring link is incomplete: “ring=” needs a name, a dot and 32 hex digits.');
  }
  const via = fields.get('via') ?? '';
  if (via && !/^wss?:\/\//.test(via)) {
    throw new Error('This ring link is invalid: “via=” must be a ws:// or wss:// address.');
  }
  const as = fields.get('as') ?? '';
  if (as && !NAME.test(as)) {
    throw new Error('This ring link is invalid: “as=” must be 1 to 16 letters or digits.');
  }
  const without = (fields.get('without') ?? '').split(',').filter(Boolean);
  const founds = fields.has('founds') && { founds: true };
  const zone = fields.get('zone');
  return { ring, secret: secret.toLowerCase(), via, as, without, ...founds, ...(zone && { zone }) };
}

/** What one hands on: the ring, never who oneself is. */
export function writeLink({
  ring,
  secret,
  via,
}: Pick<RingLink, 'ring' | 'secret' | 'via'>): string {
  // In a class, the address ends in a pass that identifies this node.
  const common = via.replace(/\?pass=[^&]*$/, '');
  const address = common ? `&via=${encodeURI(common).replaceAll('&', '%26')}` : '';
  return `#ring=${ring}.${secret}${address}`;
}

/** Returns the code of the class whose room relays the ring's packets, if there is one. */
export const classCodeOf = ({ via }: RingLink): string | undefined =>
  /\/rooms\/(\d{6})\/ring(\?|$)/.exec(via)?.[1];

/** A ring that nobody has: 128 random bits that only its link carries. */
export function newSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** Whether the ring's server runs on this machine. */
export const isOnLoopback = ({ via }: Pick<RingLink, 'via'>): boolean =>
  /^wss?:\/\/(localhost|127(\.\d+){3}|\[::1\])(:\d+)?(\/|$)/i.test(via);
