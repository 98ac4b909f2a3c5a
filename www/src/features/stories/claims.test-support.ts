/** For the oracle: checks a story's denials, its quorums, and what its cards would show. */

import { expect } from 'vitest';
import type { Sim } from '../../../pkg/dynamo_playground.js';
import type { Holder, LogEvent, Version } from '../../engine/types';
import type { Entry } from '../../state/shop/scenario';
import type { Step, Story } from './story';
import { textOf } from './test-support';

const NAMES = 'ABCDEFGHIJKLMN';

export const nodesIn = (text = ''): string[] =>
  [...(text.match(/\b[A-N]\b(?! shopper)/g) ?? [])].sort();
export const nameOf = (node = -1): string => NAMES.charAt(node);
export const valuesIn = (text = ''): string[] =>
  [...text.matchAll(/“(.*?)”|empty/g)].map(([, value = '']) => value.replaceAll(' ', ''));
export const valuesOf = (holders: Holder[]) =>
  holders.flatMap(({ versions }) => versions.map(({ value }) => value));

export class Claims {
  /** The key's events around the steps so far, by their ids. */
  readonly #seen = new Map<number, LogEvent>();
  #step: Step | undefined;
  #inherited: string[] | undefined;

  constructor(
    private readonly sim: Sim,
    private readonly story: Story,
    private readonly script: readonly Entry[],
    private readonly logged: (pattern: string, isNow?: boolean) => LogEvent[],
  ) {}

  /** Every item on a card has been mentioned, and every node with a card is lit. */
  checkPicture(step: Step): void {
    this.#step = step;
    for (const event of this.logged('')) this.#seen.set(event.id, event);
    const told = textOf({ steps: this.story.steps.filter(({ at_ms }) => at_ms <= step.at_ms) });
    const { holders } = this.sim.key(this.story.key);
    const items = valuesOf(holders).flatMap((value) => `${value}`.split(','));
    // The real story answers for the cards with which a what-if begins.
    if (this.story.branch) this.#inherited ??= items;
    if (!/more versions/.test(told))
      expect(
        items.filter((it) => !told.includes(it) && !this.#inherited?.includes(it)),
        told,
      ).toEqual([]);
    expect(step.spotlight.cast, told).toEqual(expect.arrayContaining(holders.map((it) => it.node)));
    this.#checkComparison(step, holders);
    for (const { title, nodes } of step.spotlight.quorums ?? []) {
      const [, verb, place] = /^(\w+) \w+ (\w+)/.exec(title) ?? [];
      const isThere = ({ node = -1 }: LogEvent) =>
        [nameOf(node), this.sim.ring().nodes[node]?.zone].includes(place);
      const hasUsed = ({ op }: LogEvent) =>
        nodes.every((node) =>
          this.#events('').some((it) => it.op === op && [it.node, it.peer].includes(node)),
        );
      expect(
        this.#events(`^A client ${verb?.toLowerCase()}s`).filter(isThere).some(hasUsed),
        `${title}\n${told}`,
      ).toBe(true);
    }
  }

  /** A compared version that some node still stores has that clock there, and the right marks. */
  #checkComparison({ comparison, text }: Step, holders: Holder[]): void {
    if (!comparison?.title.startsWith('Vector clocks')) return;
    const clocks = comparison.rows.map(({ entries }) =>
      entries.flatMap(({ text }) => (text === '…' ? [] : [text.split(':')])),
    );
    for (const [row, { value, entries }] of comparison.rows.entries()) {
      const [own = [], other = []] = [clocks[row], clocks[1 - row]];
      const leads = own.map(([, counter], i) => Number(counter) > Number(other[i]?.[1]));
      expect(entries.slice(0, own.length).map(({ isAhead }) => isAhead)).toEqual(leads);
      if (!/concurrent:/.test(text) || value.includes('…')) continue;
      const stored = holders.flatMap(({ versions }) => versions);
      const isIt = ({ clock, value: text }: Version) =>
        text === (valuesIn(value)[0] ?? '') &&
        own.every(([actor = '', n]) => (clock[actor] ?? 0) === Number(n));
      // In a rush, a merge can replace both siblings before the read's response arrives.
      const mergesBoth = ({ clock }: Version) =>
        clocks.flat().every(([actor = '', n]) => (clock[actor] ?? 0) >= Number(n));
      const isKnown = stored.some(isIt) || stored.some(mergesBoth);
      expect(isKnown, JSON.stringify([comparison, stored])).toBe(true);
    }
  }

  #events(pattern: string): LogEvent[] {
    return [...this.#seen.values()].filter(({ text }) => new RegExp(pattern).test(text));
  }

  #inBothQuorums(): string[] | undefined {
    const [one, other] = this.#step?.spotlight.quorums ?? [];
    return (
      other &&
      one?.nodes
        .filter((node) => other.nodes.includes(node))
        .map(nameOf)
        .sort()
    );
  }

  /** By the script alone: whether every fault was healed before the story, and no rush lasts. */
  #isCalm(): boolean {
    const past = this.script.filter((it) => !it.shop && it.at_ms <= (this.#step?.at_ms ?? 0));
    const faults = past.filter((it) => it.crash || it.cut || it.slow || it.pause || it.disk);
    const repaired = past.findLast((it) => it.heal || it.restart || it.reconnect)?.at_ms ?? 0;
    const rate = past.findLast((it) => it.traffic)?.traffic?.requests_per_second ?? 0;
    const began = this.story.steps[0]?.at_ms ?? 0;
    return rate <= 30 && faults.every(({ at_ms }) => at_ms <= repaired && repaired < began);
  }

  readonly checks: [string, (...parts: string[]) => boolean][] = [
    [
      'one vector clock is ahead at (\\S+), and the other at (\\S+)\\.$',
      (...actors) =>
        actors.every((actor, row) =>
          this.#step?.comparison?.rows[row]?.entries.some(
            ({ text, isAhead }) => isAhead && text.startsWith(`${actor}:`),
          ),
        ),
    ],
    ['^No fault caused this', () => this.#isCalm() && this.sim.health().status === 'healthy'],
    [
      '^Two shoppers changed',
      () => {
        const writes = this.#events('^A client writes');
        const isNear = (one: LogEvent) =>
          writes.some((it) => it.op !== one.op && Math.abs(it.at_ms - one.at_ms) < 4000);
        const stated = new Set(this.story.steps.flatMap(({ statements = [] }) => statements));
        const changes = [...stated].filter(
          ({ is }) => is === 'step-adds' || is === 'step-checks-out',
        );
        return writes.some(isNear) && changes.length > 1;
      },
    ],
    [
      '^This read is current',
      () => {
        const { lost, discarded } = this.sim.healthReport();
        return (
          this.sim.settings().versioning !== 'last-write-wins' &&
          [...lost, ...discarded].every(({ key }) => key !== this.story.key)
        );
      },
    ],
    [
      '^(.) forwarded the write to (.)',
      (from, to) => this.#events(`^${from} sends ${to} a forwarded`).length > 0,
    ],
    [
      '^So @ made (\\d) versions',
      (nodes, count) =>
        this.#events('^A client writes').some(({ at_ms }) => {
          const isSoon = (it: LogEvent) => it.at_ms >= at_ms && it.at_ms < at_ms + 2000;
          const all = this.#events(' coordinates').filter(isSoon);
          return (
            nodesIn(nodes).length === Number(count) &&
            nodesIn(nodes).every((node) => all.some((it) => nameOf(it.node) === node))
          );
        }),
    ],
    ['^No node was in both quorums', () => this.#inBothQuorums()?.length === 0],
    [
      '^@ w\\w+ in both quorums, but',
      (nodes) => `${this.#inBothQuorums()}` === `${nodesIn(nodes)}`,
    ],
    ['^The replicas changed', () => this.script.some(({ join, leave }) => join || leave)],
    [
      'only among the (\\d) replicas, .* nodes? @',
      (replicas, nodes) => {
        const { n, r, w, quorum } = this.sim.ring();
        const own = this.sim.key(this.story.key).walk.filter(({ place = n + 1 }) => place <= n);
        const hasMoved = this.script.some(({ join, leave }) => join || leave);
        return (
          quorum === 'sloppy' &&
          r + w > n &&
          n === Number(replicas) &&
          (hasMoved || own.every(({ node }) => !nodesIn(nodes).includes(nameOf(node))))
        );
      },
    ],
    [
      'writes? ha\\w+ left (.*) on @',
      (value, nodes) => {
        const { holders } = this.sim.key(this.story.key);
        const stores = (node: string) => valuesOf(holders.filter((it) => nameOf(it.node) === node));
        const members = nodesIn(nodes).filter(
          (node) => !this.script.some(({ leave }) => leave?.node === node),
        );
        return members.every(
          (node) =>
            stores(node).length > 0 && valuesIn(value).every((it) => stores(node).includes(it)),
        );
      },
    ],
    [
      '^(.) has (\\d+) messages? in its queue, which is (\\S+) (m?s)',
      (node = '', length, time, unit) => {
        const each =
          (Number(time) * (unit === 's' ? 1000 : 1)) /
          Number(length) /
          this.sim.settings().service_ms;
        const factors = [
          1,
          ...this.script.flatMap(({ slow }) => (slow?.node === node ? slow.factor : [])),
        ];
        // The node may handle another message in the instant of the failure.
        const queues = [1e-6, 0].map((earlier) => {
          this.sim.seek((this.#step?.at_ms ?? 0) - earlier);
          return this.sim.state().nodes[node]?.queue;
        });
        return (
          queues.includes(Number(length)) && factors.some((it) => Math.abs(each / it - 1) < 0.05)
        );
      },
    ],
    [
      '^The queue has stayed slow|^This is load shedding',
      () => this.logged('overloaded', true).length > 0,
    ],
  ];
}
