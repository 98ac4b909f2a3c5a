/** The sentences with which an account must begin: lost data, requests that fail, and lost hints. */

import { type Clause, clause, list, number } from './oracle-clause.test-support';
import { isLost, lastAcknowledged } from './oracle-requests.test-support';
import { copiesIn, same, type Witness } from './oracle-witness.test-support';

/** It names a cause of the harm, and so comes before that. */
const PLANNED = /^As the lesson had planned/;
/** In the order in which they must be told. */
const RANKS = [
  /\blost( an acknowledged write)? for good| is lost\b|was lost before this|it is back|were erased/,
  /now fail/,
  /lost .*hints? for/,
];

/** Returns the requests for which too few nodes can reach each other. */
function doomed(run: Witness): { requests: string; most: number } {
  const { r, w } = run.ring;
  const running = run.names.filter((name) => !['down', 'removed'].includes(run.status(name)));
  const sizes = running.map(
    (one) => running.filter((other) => run.mayCount(other) && !run.areSeparated(one, other)).length,
  );
  const most = Math.max(0, ...sizes);
  const ofReads = w > most ? 'Reads and writes' : 'Reads';
  return { most, requests: r > most ? ofReads : w > most ? 'Writes' : '' };
}

export const HARM_CLAUSES: Clause[] = [
  clause('The disks of <nodes> were erased', ({ run }, names) =>
    same(
      list(names),
      run.names.filter((name) => run.suffered(name, 'erase')),
    ),
  ),
  clause(
    '<node> has restarted since, as the run had planned',
    ({ run }, name) =>
      run.nodes[name]?.state === 'up' &&
      run.actions.some(
        ({ nodes, from_ms, to_ms = 0 }) => nodes.includes(name) && to_ms > from_ms + 1,
      ),
  ),
  clause('As the lesson had planned, (.+)', ({ run }, clauses) =>
    clauses.split(', and ').every((one) => {
      const [, names = '', fault] =
        /^(.+?) (went down|lost (?:its disk|their disks))$/.exec(one) ?? [];
      const kind = fault === 'went down' ? 'kill' : 'erase';
      return fault && list(names).every((name) => run.suffered(name, kind));
    }),
  ),
  clause('The scenario has also stopped some messages', ({ run }) =>
    run.actions.some(({ kind }) => kind === 'message'),
  ),
  clause(
    '(?:All|<count> of) <count> keys? (?:(is|are) lost|ha(?:s|ve) lost an acknowledged write) for good',
    ({ run }, some, all, isGone) => {
      const lost = run.lostKeys;
      const stored = Object.values(run.nodes).flatMap(({ keys }) => Object.keys(keys));
      return (
        lost.length === number(some || all) &&
        new Set([...stored, ...lost]).size === number(all) &&
        Boolean(isGone) === lost.every((key) => copiesIn(run.nodes, key).length === 0) &&
        run.vanishedKeys.every((key) => lost.includes(key))
      );
    },
  ),
  clause(
    '(Reads and writes|Reads|Writes)(?: of <key>)? now fail: they need <count>(?: and <count>)? (?:replica|node)s?, and can reach (?:none|only <count>)(?: on any side of the partition)?',
    ({ run }, requests, need, other, reached) => {
      const { r, w } = run.ring;
      const truth = doomed(run);
      const kinds = [
        ...(/Reads/.test(requests) ? ['get'] : []),
        ...(/rites/.test(requests) ? ['put'] : []),
      ];
      return (
        requests === truth.requests &&
        number(reached) === truth.most &&
        kinds.every((kind) =>
          kind === 'get' ? r === number(need) : w === number(other || need),
        ) &&
        kinds.every((kind) => run.wouldFail(kind, run.names))
      );
    },
  ),
  clause(
    '<nodes> lost (?:the hint|<count> hints) for <nodes> with (?:its disk|their disks)',
    ({ run }, holders, count, owners) => {
      if (!list(holders).every((name) => run.suffered(name, 'erase'))) return false;
      const erased = list(holders).map((name) => run.erasedCopies(name));
      const hints = erased.flatMap((copies) => copies ?? []).filter(({ owner }) => owner);
      if (erased.includes(undefined)) return true;
      const named = hints.filter(({ owner }) => list(owners).includes(owner));
      return (
        named.length >= (number(count) || 1) &&
        same(
          list(owners),
          named.map(({ owner }) => owner),
        )
      );
    },
  ),
];

/** Returns the harm that an account omits, or tells too late. */
export function untoldHarm(run: Witness, sentences: readonly string[]): string[] {
  const ranks = sentences.map((one) =>
    [PLANNED, ...RANKS, /./].findIndex((rank) => rank.test(one)),
  );
  const write = lastAcknowledged(run);
  const isAboutIt = [undefined, write].includes(run.request) || run.request?.kind === 'get';
  const due = [
    run.vanishedKeys.some((key) => key !== run.key) && /for good/,
    write && isAboutIt && run.lostKeys.includes(run.key) && isLost(run, write) && / is lost\b/,
    doomed(run).requests && RANKS[1],
    run.hasJustLostHint && RANKS[2],
  ];
  return [
    ...due.flatMap((it) => (it && !sentences.some((one) => it.test(one)) ? `omitted: ${it}` : [])),
    ...(ranks.some((rank, at) => rank < (ranks[at - 1] ?? 0)) ? ['the worst is not first'] : []),
  ];
}
