/** Ann's cart in a network partition: each action of the reader, and what the run then shows. */

import { listed } from '../../../shared/prose.ts';
import type { Command } from '../../engine/actions';
import type { OpView } from '../../engine/types';
import type { Cart } from '../../narrator/cart';
import { CART, FIRST_MINUTE } from '../../state/content/scenarios';
import { markNode, nodeList } from '../../state/node-marks';
import { merged, valueText } from '../../state/text';

const LAPTOP = { client: 'Laptop', key: CART, via: 'C' };
const PHONE = { client: 'Phone', key: CART, via: 'A' };
const SIDES = { from: ['C', 'D', 'E'], to: ['A', 'B', 'F'] };

/** The ring of the article's first figure, with the cart that it ends on. */
export const SCENARIO = {
  ...FIRST_MINUTE,
  script: [{ at_ms: 0, put: { ...LAPTOP, as: 'start', value: 'milk, eggs' } }],
};

export interface Step {
  /** What the run shows before the action. */
  caption(cart: Cart): string;
  /** The caption while the run is on its way to this step, if that takes long. */
  meanwhile?: string;
  action?: { label: string; command(cart: Cart): Command };
}

const latest = ({ shown }: Cart): OpView => shown[0] as OpView;
function quorumOf(cart: Cart): string {
  const { answers, need } = latest(cart);
  return nodeList(answers.slice(0, need).map(({ node }) => node));
}
const valuesOf = (cart: Cart): string =>
  listed(latest(cart).versions.map(({ value }) => `“${valueText(value)}”`));

/** Writes back the items that the phone has just read. */
const rewrite = (cart: Cart, ...added: string[]): Command => {
  const { id, versions } = latest(cart);
  return { put: { ...PHONE, context: id, value: [merged(versions), ...added].join(', ') } };
};

export const STEPS: readonly Step[] = [
  {
    caption: (cart) =>
      `Ann’s cart is on ${nodeList(cart.replicas)}. Her laptop uses ${markNode(LAPTOP.via)}, and her phone uses ${markNode(PHONE.via)}.`,
    action: { label: 'Split the network', command: () => ({ cut: SIDES }) },
  },
  {
    caption: () =>
      `${nodeList(SIDES.from)} cannot reach ${nodeList(SIDES.to)}. The laptop’s side has only one of the three replicas.`,
    action: {
      label: 'Laptop: remove eggs',
      command: () => ({ put: { ...LAPTOP, context: 'start', value: 'milk' } }),
    },
  },
  {
    caption: (cart) =>
      `${quorumOf(cart)} acknowledge the write: fallback nodes count. With one replica of three in reach, a majority quorum would refuse it.`,
    action: { label: 'Phone: read the cart', command: () => ({ get: PHONE }) },
  },
  {
    caption: (cart) =>
      `The read is stale: ${quorumOf(cart)} return ${valuesOf(cart)}. Both sides answer, but they no longer agree.`,
    action: { label: 'Phone: add jam', command: (cart) => rewrite(cart, 'jam') },
  },
  {
    caption: (cart) =>
      `${quorumOf(cart)} acknowledge first, so this write succeeds too. Each side lacks the other’s change.`,
    action: { label: 'Reconnect', command: () => ({ reconnect: {} }) },
  },
  {
    meanwhile: 'The nodes find each other again, and each fallback node hands its hint over.',
    caption: (cart) =>
      `The hints are delivered. Neither version supersedes the other, so ${nodeList(cart.replicas.filter(cart.isCurrent))} keep both, as siblings.`,
    action: { label: 'Phone: read again', command: () => ({ get: PHONE }) },
  },
  {
    caption: (cart) =>
      `The read returns ${valuesOf(cart)}. The shop merges siblings by keeping every item.`,
    action: { label: 'Merge the siblings', command: (cart) => rewrite(cart) },
  },
  {
    caption: (cart) =>
      `The cart is ${valuesOf(cart)}. No write was refused, but the eggs that Ann removed are back.`,
  },
];
