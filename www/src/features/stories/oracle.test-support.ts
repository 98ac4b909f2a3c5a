/**
 * For unit tests: checks a story's statements, and reads its other sentences, against the event log
 * and the stores of a second simulator. It uses no trace. Whatever it does not know fails.
 */

import { expect } from 'vitest';
import { Sim } from '../../../pkg/dynamo_playground.js';
import { FrameHead } from '../../../pkg/frame.js';
import type { Holder, LogEvent } from '../../engine/types';
import { type StepStatement, type StepTable, stepText } from '../../narrator/steps';
import { plainText } from '../../state/node-marks';
import { REQUEST_NOUNS } from '../../state/request-names';
import type { Entry } from '../../state/shop/scenario';
import { Claims, nameOf, nodesIn, valuesIn, valuesOf } from './claims.test-support';
import type { Story } from './story';
import { textOf } from './test-support';

type StepCheck = (statement: StepStatement) => boolean;

const NODES = '((?:[A-N](?:, | and )?)+)';
/** More than a request timeout. The log is read in pieces until it covers this. */
const RECENT_MS = 2500;
const PIECE = 1000;

/** Sentences that state a rule or a verdict. The outcome of the example is checked separately. */
const RULES =
  /^(Follow the same|The paper lets|The replay found no|So Dynamo keeps|The write was ack|Repair can only|Last write wins|The vector clocks wrongly|That acknowledged write|Neither writer saw|A shopper has merged|They stay until|The (earlier |later )?(write|shopper) (had|has not|did not)|[A-N] keeps the hint|[A-N] had not responded)/;

/** What a node logs when each mechanism reaches it. */
const ARRIVALS: Record<string, (to: string, from: string) => string> = {
  handoff: (to, from) => `^${to} receives a hinted replica of \\S+ from ${from}`,
  'read repair': (to, from) =>
    `^${to} receives a read repair for \\S+ from ${from}|^Read repair: ${to} updates its own`,
  'anti-entropy': (to, from) => `^Anti-entropy: ${to} updates \\S+ from ${from}`,
};

/** Returns the nodes that some words follow. */
const named = (text: string, words: string): string[] =>
  [...text.matchAll(new RegExp(`${NODES} (?:${words})`, 'g'))].flatMap(([, nodes]) =>
    nodesIn(nodes),
  );

export class Oracle {
  readonly sim: Sim;
  #script: (Entry & Record<string, unknown>)[];
  #key = '';
  #at = 0;
  /** The time of the latest step before the one at `#at`. */
  #previous_ms = 0;
  #events: LogEvent[] | undefined;
  /** The nodes that the story's sentences have named so far. */
  #involved: string[] = [];

  constructor(scenario: string) {
    this.sim = new Sim(scenario);
    this.sim.monitorHealth();
    this.#script = JSON.parse(scenario).script;
  }

  /** Goes on with one more command in the script. */
  branch(scenario: string, entry: Entry): void {
    const form = JSON.parse(scenario);
    this.#script = [...form.script, entry];
    this.#at = -1;
    this.sim.turn(JSON.stringify({ ...form, script: this.#script }), form.script.length);
    this.sim.monitorHealth();
  }

  /** Checks the steps from `first` on. */
  check(story: Story, first = 0): void {
    [this.#key, this.#involved] = [story.key, []];
    const claims = new Claims(this.sim, story, this.#script, (pattern, isNow) =>
      this.#logged(pattern, isNow),
    );
    const times = story.steps.map(({ at_ms }) => at_ms);
    expect(times).toEqual([...times].sort((a, b) => a - b));
    for (const step of story.steps.slice(first)) {
      const { at_ms } = step;
      const text = plainText(step.text);
      this.#previous_ms = times.findLast((ms) => ms < at_ms) ?? at_ms;
      if (at_ms !== this.#at) [this.#at, this.#events] = [at_ms, undefined];
      this.sim.seek(at_ms);
      claims.checkPicture(step);
      for (const statement of step.statements ?? []) {
        this.sim.seek(at_ms);
        const isTrue = (this.#stepChecks[statement.is] as StepCheck | undefined)?.(statement);
        expect(isTrue, `${JSON.stringify(statement)} at ${at_ms}\n\n${textOf(story)}`).toBe(true);
      }
      const stated = plainText(stepText(step.statements ?? []));
      this.#involved.push(...nodesIn(stated));
      const sentences = step.reality ? [] : text.split(/(?<=[.?]) /);
      for (const sentence of sentences.filter((one) => !RULES.test(one) && !stated.includes(one))) {
        this.sim.seek(at_ms);
        const verdicts = [...this.#checks, ...claims.checks].flatMap(([pattern, check]) => {
          const match = new RegExp(pattern.replaceAll('@', NODES)).exec(sentence);
          return match ? check(...match.slice(1)) : [];
        });
        const isTrue = verdicts.length > 0 && verdicts.every(Boolean);
        expect(isTrue, `${verdicts} at ${at_ms}: ${sentence}\n\n${textOf(story)}`).toBe(true);
        this.#involved.push(...nodesIn(sentence));
      }
    }
  }

  get #recent(): LogEvent[] {
    if (this.#events) return this.#events;
    this.#events = [];
    for (let end = this.sim.frame()[FrameHead.NextEvent] ?? 0; end > 0; end -= PIECE) {
      const piece = this.sim.events(Math.max(0, end - PIECE), PIECE).filter(({ id }) => id < end);
      this.#events.unshift(...piece);
      if ((piece[0]?.at_ms ?? -Infinity) < this.#at - RECENT_MS) break;
    }
    return this.#events;
  }

  /** Returns the recent events of the key whose text matches. */
  #logged(pattern: string, isNow = false): LogEvent[] {
    const wanted = new RegExp(pattern);
    return this.#recent.filter(
      ({ key, text, at_ms }) =>
        key === this.#key && wanted.test(text) && (!isNow || at_ms === this.#at),
    );
  }

  #has = (pattern: string, isNow = false): boolean => this.#logged(pattern, isNow).length > 0;

  #holders(node?: string): Holder[] {
    return this.sim.key(this.#key).holders.filter((one) => !node || nameOf(one.node) === node);
  }

  /** A key's view omits the copies of these nodes. */
  get #removed(): string[] {
    return this.#script.flatMap(({ leave }) => leave?.node ?? []);
  }

  #isDown = (node: string): boolean => this.sim.state().nodes[node]?.state !== 'up';

  /** Whether a node has coordinated the key, or has acknowledged a write of it. */
  #hasStored = (node: string, hintFor?: string): boolean =>
    hintFor
      ? this.#has(
          `^${node} stores a hinted .* until ${hintFor} |sends ${node} a write .* hint for ${hintFor}`,
        )
      : this.#has(`^${node} coordinates|sends ${node} a write`);

  /** Checks an answer against what the node stored when the read reached it. */
  #hasAnswered(node: string, values: (string | null)[]): boolean {
    const [{ op, node: via } = {} as LogEvent] = this.#logged('^The read of', true);
    const reached = this.#recent.find(
      (it) => it.op === op && it.key && it.kind === 'deliver' && nameOf(it.peer) === node,
    );
    // The message has waited in the node's queue until this response.
    const handled = this.#recent.find((it) => it.kind === 'send' && it.cause === reached?.id);
    const own = this.#recent.filter(
      (it) => it.kind === 'acknowledged' && it.node === via && it.peer === via,
    );
    return (nameOf(via) === node ? own.reverse() : [reached, handled]).some((event) => {
      if (!event) return false;
      this.sim.seek(event.at_ms - 1e-6);
      const stored = valuesOf(this.#holders(node));
      return values.length > 0
        ? values.every((it) => stored.includes(it ?? undefined))
        : stored.length === 0;
    });
  }

  /** The listed nodes have the value or a newer one, and no other node has the value as its newest. */
  #isOn(version = '', places = ''): boolean {
    const [[value], [own, hinted]] = [
      valuesIn(version),
      places.split(/in (?:a hint|hints)/).map(nodesIn),
    ];
    const has = (kind: string) => (node: string) =>
      this.#removed.includes(node) || this.#holders(node).some((it) => it.kind === kind);
    const clocks = (nodes: Holder[]) =>
      nodes
        .flatMap((it) => it.versions)
        .filter((it) => it.value === value)
        .map((it) => JSON.stringify(it.clock));
    const isListed = ({ node }: Holder) => nodesIn(places).includes(nameOf(node));
    const [listed, others] = [
      clocks(this.#holders().filter(isListed)),
      clocks(this.#holders().filter((it) => !isListed(it))),
    ];
    const isOmitted = listed.length > 0 && listed.every((clock) => others.includes(clock));
    return (own ?? []).every(has('replica')) && (hinted ?? []).every(has('hint')) && !isOmitted;
  }

  /** Each action is in the script at its time, and touches a node that the story has named. */
  #isCause(clause: string): boolean {
    const commands = {
      killed: 'crash',
      erased: 'crash',
      partitioned: 'cut',
      paused: 'pause',
      slowed: 'slow',
      filled: 'disk',
      added: 'join',
      removed: 'leave',
      raised: 'traffic',
    };
    const command =
      Object.entries(commands).find(([verb]) => clause.startsWith(`you ${verb}`))?.[1] ?? '';
    const formsAt = (time = '') =>
      this.#script
        .filter(({ at_ms }) => Math.abs(at_ms - 50 - 1000 * Number(time)) <= 50)
        .flatMap((entry) => (entry[command] ?? []) as Record<string, string>[]);
    const [, time, left, right] = /at (\S+) s.*separating (.+) from (.+)/.exec(clause) ?? [];
    // A queue fills with the work of the whole ring.
    const isOverload = this.#has('overloaded', true);
    if (command === 'traffic' || (command === 'cut' && !time && isOverload)) {
      return formsAt(/at (\S+) s/.exec(clause)?.[1]).length > 0;
    }
    const isInvolved = (node: string) => this.#involved.includes(node);
    if (command === 'cut') {
      const isWithin = (side = '', nodes = '') =>
        nodesIn(nodes).every((node) => side.includes(node));
      return (
        nodesIn(clause).some(isInvolved) &&
        formsAt(time).some(({ from, to }) => isWithin(from, left) && isWithin(to, right))
      );
    }
    // If too few nodes are up, any other would have helped. A removal moves keys between others.
    const isGeneral =
      isOverload ||
      this.#has('no node is up|nodes? appears? to be up', true) ||
      command === 'leave' ||
      command === 'join';
    const parts = [...clause.matchAll(new RegExp(`${NODES} at (\\S+) s`, 'g'))];
    return (
      parts.length > 0 &&
      parts.every(([, nodes, at]) =>
        nodesIn(nodes).every(
          (node) =>
            (isGeneral || isInvolved(node)) &&
            formsAt(at).some(
              (form) =>
                (form.node ?? form.name) === node &&
                (form.disk === 'lose') === clause.includes('erased'),
            ),
        ),
      )
    );
  }

  /** Returns the key's replicas by the ring's preference list. */
  get #replicas(): string[] {
    const { n } = this.sim.ring();
    const walk = this.sim.key(this.#key).walk.filter(({ place = n + 1 }) => place <= n);
    return walk.map(({ node }) => nameOf(node)).sort();
  }

  /** During a transfer, the preference list has the future replicas. */
  #areReplicas = (nodes: string[]): boolean =>
    this.sim.health().outstanding.moving > 0 || `${this.#replicas}` === `${nodes}`;

  #wasAsked = (node: string): boolean => this.#has(`sends ${node} a `);

  /** `tests/screen/shop.test.mjs` checks the kinds that only real nodes have. */
  readonly #stepChecks: Partial<StepTable<boolean>> = {
    'step-reads': ({ via }) => this.#has(via ? `reads \\S+ via ${via}` : 'reads '),
    'step-adds': ({ item, cart }) =>
      cart.endsWith(item) && this.#has(`writes "${cart}".*context of its read`),
    'step-checks-out': () => this.#has('writes to '),
    'step-replicas': ({ nodes }) => this.#areReplicas(nodes),
    'step-arrived': ({ kind, node, zone }) =>
      this.#has(`${REQUEST_NOUNS[kind]}s .* via ${node}`) &&
      (!zone || this.sim.ring().nodes.some((it) => it.name === node && it.zone === zone)),
    'step-forwarded': ({ from, to, retry }) =>
      [...to, ...(retry?.silent ?? [])].every((it) =>
        this.#has(`^${from} sends ${it} a forwarded`),
      ),
    'step-suspects': ({ node, suspected }) =>
      suspected.every((one) => this.sim.state().nodes[node]?.suspects?.includes(one)),
    'step-sent': ({ kind, from, to }) =>
      to.every(({ node }) =>
        node === from
          ? this.#has(`^${from} coordinates`)
          : this.#has(`^${from} sends ${node} a ${REQUEST_NOUNS[kind]}`, true),
      ),
    'step-hint': ({ node, hintFor }) => this.#hasStored(node, hintFor),
    'step-stored': ({ copies }) => copies.every((it) => this.#hasStored(it.node, it.hintFor)),
    'step-answered': ({ answers }) => answers.every((it) => this.#hasAnswered(it.node, it.values)),
    'step-read': ({ need }) => this.sim.ring().r === need && this.#has('^The read of', true),
    'step-succeeded': ({ responders, request: { need } }) =>
      responders.length === need && this.#has(`succeeded.*W = ${need}`, true),
    'step-silent': ({ nodes }) => nodes.every(this.#wasAsked),
    'step-empty': ({ nodes }) => !nodes.every(this.#isDown),
    'step-unreached': ({ nodes }) => {
      const [write, another] = this.#logged('^A client writes');
      const arrivals = this.#recent.filter(
        (it) => it.op === write?.op && it.kind === 'deliver' && /a write to/.test(it.text),
      );
      return another !== undefined || arrivals.every(({ peer }) => !nodes.includes(nameOf(peer)));
    },
    'step-failed': ({ kind, error }) =>
      this.#has(`^The ${REQUEST_NOUNS[kind]} .*: ${error.slice(0, 12)}`, true),
    'step-unanswered': ({ kind, via, isDown }) =>
      this.#has(
        `^The ${REQUEST_NOUNS[kind]} .*: ${isDown ? `node ${via} is down` : `${via} did not re`}`,
        true,
      ),
    'step-not-undone': () => true,
    'step-few-copies': ({ copies, n }) => copies < n && n === this.sim.ring().n,
    'step-fallbacks': ({ absent, areDown, holders, isSloppy }) =>
      holders.every((node) => absent.some((owner) => this.#hasStored(node, owner))) &&
      (!areDown || absent.every(this.#isDown)) &&
      isSloppy === (this.sim.ring().quorum === 'sloppy'),
    'step-strict-accepts': ({ acknowledged }) => acknowledged >= this.sim.ring().w,
    'step-strict-refuses': ({ need, reachable }) => {
      const { w, cuts } = this.sim.ring();
      const up = this.#replicas.filter((node) => !this.#isDown(node));
      return need === w && reachable < w && (cuts.length > 0 || up.length < w);
    },
  };

  /** `@` stands for a list of nodes. */
  readonly #checks: [string, (...parts: string[]) => boolean][] = [
    ['^What if (.) returns', (node = '') => !this.#isDown(node)],
    [
      '^The story skips (\\S+) s',
      (seconds) => Math.abs(this.#at - this.#previous_ms - 1000 * Number(seconds)) <= 50,
    ],
    ['^Back to the (read|write) through (.)', (kind, via) => this.#has(`${kind}s .* via ${via}`)],
    [
      '^The real run’s next action applies here too: (.*)',
      (clauses = '') =>
        this.#script.some(({ at_ms }) => Math.abs(at_ms - this.#at) < 1e-4) &&
        named(clauses, 'return').every((node) => !this.#isDown(node)) &&
        named(clauses, 'loses? \\w+ disk|is down|are down').every(this.#isDown) &&
        (!clauses.includes('network heals') || this.sim.ring().cuts.length === 0),
    ],
    [
      '^(.) (?:has|had already) sent (.) the hinted',
      (from, to) => this.#has(`^${from} sends ${to} a hinted replica`),
    ],
    [
      '^A read has found (.) out of date, so (.) has sent',
      (to, from) => this.#has(`^Read repair: ${from} sends the latest \\S+ to ${to}`),
    ],
    [
      '^Anti-entropy has found that (.) and (.) differ',
      (from, to) => this.#has(`^${from} sends \\S+ to ${to}, whose replica differs`),
    ],
    [
      '^(.) stores (.*) \\((handoff|read repair|anti-entropy)(?: from (.))?\\)',
      (node = '', values, mechanism = '', from = '.') =>
        this.#has(ARRIVALS[mechanism]?.(node, from) ?? '$^') &&
        valuesIn(values).every((it) => valuesOf(this.#holders(node)).includes(it)),
    ],
    [
      '^(.) has acknowledged the handoff, so (.) deletes',
      (to, from) => this.#has(`^${from} handed \\S+ off to ${to}`, true),
    ],
    [
      '^(.) has sent its hint to (.), which had',
      (from, to) => this.#has(`^${from} handed \\S+ off to ${to}`, true),
    ],
    ['^So (.) deletes its hint', (from) => this.#has(`^${from} handed .* deleted its hint`, true)],
    [
      '^@ no longer ha\\w+ the (cart|hint)',
      (nodes, what) =>
        nodesIn(nodes).every((node) =>
          this.#holders(node).every(({ kind }) => (kind === 'hint') !== (what === 'hint')),
        ),
    ],
    [
      '^This read misses (.*), which was acknowledged',
      (version) => {
        const [value] = valuesIn(version);
        const { lost, discarded } = this.sim.healthReport();
        const known = [
          ...valuesOf(this.#holders()),
          ...[...lost, ...discarded].map((it) => it.value),
        ];
        return this.#has('^The read of', true) && known.some((it) => `${it}`.includes(`${value}`));
      },
    ],
    ['^What if (.) (?:is down|loses its disk)', (node = '') => this.#isDown(node)],
    [
      '^What if (.) is cut off',
      (node) => this.sim.ring().cuts.some(({ from }) => `${from.map(nameOf)}` === node),
    ],
    [
      '^(?:The causes?|What made this likelier): (.*)\\.$',
      (all = '') => all.split('; ').every((one) => this.#isCause(one)),
    ],
    [
      'shopper has saved (.*) in',
      (value) => valuesOf(this.#holders()).includes(valuesIn(value)[0]),
    ],
    [
      '^@ ha\\w+ caught up by',
      (nodes) => nodesIn(nodes).every((node) => this.#holders(node).length > 0),
    ],
    [
      '^@ ha\\w+ received it only',
      (nodes) => nodesIn(nodes).every((node) => this.#holders(node).length > 0),
    ],
    [
      '^This quorum does not count.* (read|write) needed (\\w+) of @',
      (kind, need, nodes) => {
        const { r, w, quorum } = this.sim.ring();
        return (
          quorum !== 'sloppy' &&
          (Number(need) || nodesIn(nodes).length) === (kind === 'read' ? r : w)
        );
      },
    ],
    [
      'R \\+ W = (\\d) .* N = (\\d)',
      (sum, limit) => {
        const { r, w, n } = this.sim.ring();
        return `${r + w} ${n}` === `${sum} ${limit}` && r + w <= n;
      },
    ],
    [
      '^The answer(?: has a later timestamp|’s vector clock claims)',
      () => this.sim.settings().versioning !== 'dotted' && this.#has('^The read of', true),
    ],
    [
      '^(?:This read is stale|Now|That leaves|This version)(.*?) ((?:on|in) .*)',
      (version, places) => this.#isOn(version, places),
    ],
    ['^The replicas? of \\S+ (?:are|is) @', (nodes) => this.#areReplicas(nodesIn(nodes))],
    ['^@ ha\\w+ not answered yet', (nodes) => nodesIn(nodes).every(this.#wasAsked)],
    ['^@ (?:is|are) down', (nodes) => nodesIn(nodes).every(this.#isDown)],
    [
      '^@ lacks? it',
      (nodes) => {
        const own = (node: string) =>
          this.#holders(node)
            .filter(({ kind }) => kind === 'replica')
            .flatMap((it) => it.versions);
        return nodesIn(nodes).every(
          (node) => JSON.stringify(own(node)) !== JSON.stringify(this.sim.key(this.#key).alive),
        );
      },
    ],
    [
      '^@ loses? (?:its|their) disk',
      (nodes) =>
        nodesIn(nodes).every((node) => this.#isDown(node) && this.#holders(node).length === 0),
    ],
    ['^@ crash(?:es)? before', (nodes) => nodesIn(nodes).every(this.#isDown)],
    [
      '^(\\d+) running',
      (count) =>
        new Set(this.#holders().flatMap((it) => (it.state === 'up' ? it.node : []))).size +
          this.#removed.length >=
        Number(count),
    ],
    [
      '^No running node',
      () =>
        this.sim
          .healthReport()
          .keys.some(({ key, state }) => key === this.#key && state === 'offline'),
    ],
    [
      '^The (\\d+) versions are concurrent',
      (count) => this.#has(`^The read of .* ${count} `, true),
    ],
    [
      '^(.) stores (.*siblings.*)',
      (node, values) => valuesIn(values).every((it) => valuesOf(this.#holders(node)).includes(it)),
    ],
    ['^So this shopper does not see', () => this.#has('^The read of', true)],
    [
      '^So the cart has (.*) again',
      (items = '') =>
        items.split(/, | and /).every((item) => `${valuesOf(this.#holders())}`.includes(item)),
    ],
    [
      '^So .* replaces (.*), which',
      (lost) =>
        this.sim
          .healthReport()
          .discarded.some(({ key, value }) => key === this.#key && value === valuesIn(lost)[0]),
    ],
  ];
}
