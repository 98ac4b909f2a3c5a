// Puts the account of a ring's `truth`, which `claims.mjs` describes, to the judge in www/src/account.

import { accountOf, claimsOf } from '../../www/src/account/account';
import { claimFlaws, formFlaws } from '../../www/src/account/oracle-judge.test-support';
import { Replay } from '../../www/src/account/oracle-replay.test-support';
import { Witness } from '../../www/src/account/oracle-witness.test-support';

/** A real node reports only the beginning of a value. */
const start = (value) => value?.slice(0, 40);

const subsetsOf = ([first, ...rest]) =>
  first ? subsetsOf(rest).flatMap((set) => [set, [first, ...set]]) : [[]];

/** Reads the journals, without the copies of the `hidden` nodes. The request has made `made`. */
function witnessOf(truth, request, hidden, made) {
  const all = Object.values(truth.nodes).flatMap(({ copies }) =>
    copies.flatMap((it) => it.versions),
  );
  // A journal's versions have only stamps. These clocks let the newest supersede all others.
  const older = all.flatMap(({ id, isNewest }) => (isNewest ? [] : [[id, 1]]));
  const versionOf = ({ id, value, isNewest }) => ({
    clock: Object.fromEntries([[id, 1], ...(isNewest ? older : [])]),
    ...(value === undefined || value === null ? { deleted: true } : { value: start(value) }),
  });
  const stored = ({ value }) =>
    versionOf(
      all.find((one) => start(one.value ?? undefined) === start(value)) ?? { id: 'gone', value },
    );
  const names = Object.keys(truth.nodes);
  const nodes = names.map((name) => {
    const { state, membership, copies } = truth.nodes[name];
    const shown = (hidden.includes(name) ? [] : copies).map(({ hintFor, versions }) => ({
      key: truth.key,
      for: hintFor,
      versions: versions.map(versionOf),
    }));
    const own = shown.find((copy) => !copy.for);
    const status = state === 'down' ? 'crashed' : membership === 'removed' ? 'left' : 'up';
    const keys = own ? { [truth.key]: own.versions } : {};
    return [name, { state: status, keys, hints: shown.filter((copy) => copy.for) }];
  });
  const indices = (isOnSide) =>
    names.flatMap((name, i) => (truth.side.includes(name) === isOnSide ? i : []));
  const copies = nodes
    .flatMap(([, { keys, hints }]) => [...Object.values(keys), ...hints.map((it) => it.versions)])
    .flat();
  const newest = [
    ...new Map(
      all.filter((it) => it.isNewest).map((it) => [it.id + it.value, versionOf(it)]),
    ).values(),
  ];
  const witness = new Witness(
    {
      key: truth.key,
      ring: {
        ...truth,
        nodes: names.map((name) => ({ name })),
        cuts: truth.side ? [{ from: indices(true), to: indices(false) }] : [],
      },
      nodes: Object.fromEntries(nodes),
      actions: [...truth.faults].map((fault) => {
        const [kind, name] = fault.split(' ');
        return { kind, nodes: [name], others: [], from_ms: request?.started_ms ?? 0 };
      }),
      ops: truth.requests.map((op) => ({
        ...op,
        // Only the nodes' reports tell who has responded to a real request.
        ...(op.id === request?.id && { answers: request.answers, need: request.need }),
        value: start(op.value),
        versions: op.versions.map(stored),
      })),
      newest: newest.filter((one) =>
        copies.some((it) => JSON.stringify(it) === JSON.stringify(one)),
      ),
      replicas: truth.replicas,
      settings: { versioning: truth.versioning },
    },
    request?.id,
  );
  witness.madeBy = () => made.map(versionOf).filter((one) => witness.copiesOf([one])[0]);
  return witness;
}

export const flawsOfAccount = (truth, facts) => [
  ...flawsOfClaims(truth, facts, claimsOf(facts)),
  ...formFlaws(accountOf(facts)),
];

/** These claims say that no node stores something, whether it reports or not. */
const DENIALS = ['no-copy', 'not-stored', 'gone', 'succeeded-but-lost'];

/**
 * The page cannot know what a real node stores that is down or no member, nor which of two equal
 * writes has made a version. So the account must be true for one choice of those.
 */
export function flawsOfClaims(truth, facts, claims) {
  if (truth.replay) {
    // A visitor's requests overlap, and an account waits only for the latest.
    const flaws = claimFlaws(new Replay(truth.replay(facts)), claims);
    return flaws.filter((flaw) => !flaw.startsWith('too early: later'));
  }
  const { request } = facts;
  if (truth.witness) return claimFlaws(truth.witness(request, facts.snap.ring), claims);
  const isDenied = claims.some(({ is }) => DENIALS.includes(is));
  const uncertain = Object.entries(truth.nodes).flatMap(([name, { state, membership, copies }]) =>
    copies[0] && (state === 'down' || membership !== 'member') && !isDenied ? name : [],
  );
  const isAlike = ({ value }) => start(value ?? undefined) === start(request?.value);
  const alike = Object.values(truth.nodes).flatMap(({ copies }) =>
    copies.flatMap(({ versions }) => versions.filter(isAlike)),
  );
  const candidates = [...new Map(alike.map((one) => [one.id, one])).values()];
  const isUnique = truth.requests.filter((op) => op.kind !== 'get' && isAlike(op)).length === 1;
  const verdicts = subsetsOf(uncertain).flatMap((hidden) =>
    (isUnique ? [candidates] : subsetsOf(candidates)).map((made) =>
      claimFlaws(witnessOf(truth, request, hidden, made), claims),
    ),
  );
  return verdicts.sort((one, other) => one.length - other.length)[0];
}
