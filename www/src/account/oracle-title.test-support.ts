/** Judges a what-if's title against the visitor's moves and the run. */

import type { Replay } from './oracle-replay.test-support';

export interface Move {
  /** The id of a fault's control, or `split`, `leave` or `request`. */
  kind: string;
  /** Empty for a move of the whole network, or a request. */
  node: string;
  at_ms: number;
}

const NAMES = String.raw`(?:[A-Z]\w*(?:, | and ))*[A-Z]\w*`;
const PHRASE = new RegExp(
  String.raw`^(?:(${NAMES}) )?((?:is|are) (?:down|cut off|slow|reconnected|fast again|asked to leave)|ha(?:s|ve) (?:a wrong clock|wrong clocks|the right time again)|loses? (?:its disk|their disks)|returns?(?: with (?:an empty disk|empty disks))?|the network (?:splits|heals)|(?:one|a) (?:partition heals|fault of the network ends)|you (?:read|write|delete) \S+)(?:, | and |$)`,
);

const isSlow = (run: Replay, node: string): boolean =>
  (run.present.node(run.index(node)).slow_factor ?? 1) > 1;

const isSkewed = (run: Replay, node: string): boolean =>
  run.actions.some((it) => it.kind === 'skew' && it.nodes.includes(node) && it.to_ms === undefined);

function isTrue(run: Replay, moves: readonly Move[], node: string, phrase: string): boolean {
  const made = (...kinds: string[]): boolean =>
    moves.some((move) => kinds.includes(move.kind) && [node, ''].includes(move.node));
  const hasAny = (...kinds: string[]): boolean => moves.some(({ kind }) => kinds.includes(kind));
  const isDown = run.status(node) === 'down';
  const isSplit = run.ring.cuts.length > 0;
  const verdicts: [RegExp, () => boolean][] = [
    [/down/, () => (isDown || run.status(node) === 'removed') && made('kill')],
    [/empty/, () => !isDown && run.suffered(node, 'erase') && made('restart', 'heal')],
    [/disk/, () => made('erase')],
    [/cut off/, () => run.isIsolated(node) && made('cut', 'split')],
    [/slow/, () => isSlow(run, node) && made('slow')],
    [/fast again/, () => !isSlow(run, node)],
    [/wrong clock/, () => isSkewed(run, node) && made('skew')],
    [/right time/, () => !isSkewed(run, node)],
    [/reconnected/, () => !run.isIsolated(node) && hasAny('reconnect', 'heal')],
    [/return/, () => !isDown && made('restart', 'heal')],
    [/leave/, () => made('leave')],
    [/splits/, () => isSplit && hasAny('cut', 'split')],
    [/network heals/, () => !isSplit && hasAny('reconnect', 'heal')],
    [/partition heals/, () => isSplit && hasAny('reconnect')],
    [/network ends/, () => hasAny('heal')],
    [/^you/, () => hasAny('request') && phrase.endsWith(` ${run.key}`)],
  ];
  return verdicts.find(([pattern]) => pattern.test(phrase))?.[1]() ?? false;
}

/** Returns the words by which a title must name a move's fault, if that lasts. */
function dueWords(run: Replay, { kind, node, at_ms }: Move): RegExp | undefined {
  const lasts = run.actions.some(
    (one) =>
      one.kind === (kind === 'split' ? 'cut' : kind) &&
      (!node || one.nodes.join() === node) &&
      Math.abs(one.from_ms - at_ms) < 1e-6 &&
      one.to_ms === undefined,
  );
  const words = { kill: 'down|disk', erase: 'disk', cut: 'cut off', slow: 'slow', skew: 'clock' }[
    kind
  ];
  if (!lasts) return undefined;
  if (kind === 'split') return /splits|cut off/;
  const named = `\\b${node}\\b[^?]*(${words})`;
  return words ? new RegExp(kind === 'cut' ? `${named}|splits` : named) : undefined;
}

/** `moves` are those that have not been rewound. */
export function titleFlaws(run: Replay, title: string, moves: readonly Move[]): string[] {
  const count = /^What if you make these (\d+) changes\?$/.exec(title)?.[1];
  if (count) return Number(count) > 3 ? [] : ['the title could name its changes'];
  const flaws: string[] = [];
  let rest = title === 'What if…' ? '' : title.replace(/^What if (.*)\?$/, '$1');
  while (rest) {
    const [whole, names = '', phrase = ''] = PHRASE.exec(rest) ?? [];
    if (!whole) return [`unknown title: ${rest}`];
    const nodes = names.split(/, | and /);
    if (!nodes.every((node) => isTrue(run, moves, node, phrase)))
      flaws.push(`false title: ${whole}`);
    rest = rest.slice(whole.length);
  }
  const omitted = moves.filter((move) => dueWords(run, move)?.test(title) === false);
  return [...flaws, ...omitted.map(({ kind, node }) => `the title omits ${kind} ${node}`)];
}
