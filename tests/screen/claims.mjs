// The one judge of the narrator's statements, and of the cards. It checks them as data against the
// nodes' true state, and imports nothing from the narrator or the labels.
//
// A `truth` has `n`, `r` and `w`; `replicas`, the names on the key's preference list; `sides`, if
// the network is partitioned; `requests`, newest first; `erasedAt`, when a disk was last lost; and
// `nodes`, which gives each name its `state`, `membership`, `suspects` and `copies`. A copy has `versions`, and
// `hintFor` if it is a hint. A version has an `id`, a `value` and `isNewest`. `of(key)` returns the
// truth of another key.

import { flawsOfAccount } from './witness.mjs';

const same = (a, b) => JSON.stringify([...a].sort()) === JSON.stringify([...b].sort());
const versionsOn = (node) => node.copies.flatMap(({ versions }) => versions);
const named = (truth, state) =>
  Object.keys(truth.nodes).filter((name) => truth.nodes[name].state === state);

function newestOf(truth) {
  const all = Object.values(truth.nodes).flatMap(versionsOn);
  return [...new Map(all.filter(({ isNewest }) => isNewest).map((v) => [v.id, v])).values()];
}

const only = ({ nodes }, isWanted) => ({
  nodes: Object.fromEntries(Object.entries(nodes).filter(isWanted)),
});

const isShort = (truth, { running, n }) =>
  n === truth.n && running < truth.w && running === truth.replicas.filter(isUp(truth)).length;

function isCurrent(truth, name) {
  const replica = truth.nodes[name].copies.find(({ hintFor }) => !hintFor);
  return newestOf(truth).every(({ id }) => replica?.versions.some((one) => one.id === id));
}

const valuesOf = (versions) => versions.flatMap(({ value }) => value?.slice(0, 40) ?? []);
const isUp = (truth) => (name) => truth.nodes[name]?.state === 'up';
const isDown = (truth) => (name) => truth.nodes[name]?.state === 'down';
/** When all disks are lost, no view lists a node that has joined, although nobody has removed it. */
const isForgotten = (truth) => (name) =>
  truth.erasedAt > 0 && !truth.members.includes(name) && !truth.removed.has(name);
const hasHint = (truth, { holder, owner }) =>
  truth.nodes[holder].copies.some(({ hintFor }) => hintFor === owner);
const forKey = (truth) => truth.requests.filter(({ key }) => key === truth.key);
const seenBy = (truth, { client }) =>
  forKey(truth).find((op) => op.client === client && op.outcome === 'ok');
const hasSeen = (truth, subject) =>
  same(valuesOf(seenBy(truth, subject)?.versions ?? []), valuesOf(newestOf(truth)));
const areAllCurrent = (truth) =>
  valuesOf(newestOf(truth)).length > 0 &&
  truth.replicas.every((name) => isUp(truth)(name) && isCurrent(truth, name));
const members = ({ nodes }) =>
  Object.keys(nodes).filter((name) => nodes[name].membership !== 'removed');

const mayBeFallback = ({ nodes, replicas }, name) =>
  !['leaving', 'removed'].includes(nodes[name].membership) && !replicas.includes(name);

const isSavedWith = (truth, hints) =>
  hints.every(
    (hint) => hasHint(truth, hint) && isUp(truth)(hint.holder) && isDown(truth)(hint.owner),
  ) && forKey(truth).find(({ kind }) => kind !== 'get')?.outcome === 'ok';

const suspectersOf = (truth, node) =>
  members(truth).filter((name) => isUp(truth)(name) && truth.nodes[name].suspects.includes(node));
const isSuspectedByAll = (truth, node) =>
  same(suspectersOf(truth, node), members(truth).filter(isUp(truth)));

/** `detection-claims.mjs` judges the causes of a suspicion and of its end, which need the run's past. */
const isTrueRoute = (truth, { coordinator, suspected = [], unsuspected = [] } = {}) =>
  [...suspected, ...unsuspected].every((name) => !isUp(truth)(name)) &&
  suspected.every((name) => truth.nodes[coordinator].suspects.includes(name));
const isTrueReason = (truth, { is, holder, owner }) =>
  (is === 'suspected') === truth.nodes[holder].suspects.includes(owner);

/** Nobody can know what a dead node stores, unless it has reported that. */
const known = (truth) => only(truth, ([, { state }]) => state !== 'down');

const requestIn = ({ requests }, { id }) => requests.find((op) => op.id === id) ?? {};

/** A node that has died since may not have reported who responded. */
function hasQuorum(truth, request, responders) {
  const { outcome, need, key } = requestIn(truth, request);
  const answered = request.answers.map(({ node }) => node);
  return (
    [outcome, key].join() === ['ok', request.key].join() &&
    (need === 0 || need === request.need) &&
    new Set(responders).size === Math.min(request.need, new Set(answered).size) &&
    responders.every((name) => answered.includes(name))
  );
}

/** `truth.formerReplicas` has the replicas of the table's keys before the join or the removal. */
function areTrueMoves(whole, moves) {
  const isTrue = ([key, before]) => {
    const truth = whole.of(key);
    const move = moves.find((it) => it.key === key);
    if (!move) return same(before, truth.replicas) || newestOf(known(truth)).length === 0;
    const hasSource = named(truth, 'up').some((name) => versionsOn(truth.nodes[name]).length > 0);
    const isMoved = (name, from, to) => !name || (from.includes(name) && !to.includes(name));
    return (
      isMoved(move.from, before, truth.replicas) &&
      isMoved(move.to, truth.replicas, before) &&
      move.isStranded !== hasSource
    );
  };
  return !moves || [...(whole.formerReplicas ?? [])].every(isTrue);
}

/** For each kind of statement, whether it is true. */
const CLAIMS = {
  placement: (truth, { n, key, replicas }) =>
    replicas
      ? same(replicas, truth.of(key).replicas) && n === Math.min(truth.n, truth.members.length)
      : n === truth.n,
  stored: (truth, { nodes, bystanders }) =>
    same(nodes, truth.replicas) &&
    areAllCurrent(truth) &&
    bystanders.every((name) => isDown(truth)(name) && !nodes.includes(name)),
  stale: (truth, { nodes }) =>
    same(
      nodes,
      truth.replicas.filter((name) => !isCurrent(truth, name)),
    ),
  siblings: (truth, { count, read, subject }) =>
    count > 1 &&
    count === newestOf(truth).length &&
    (read === 'nothing' ||
      (seenBy(truth, subject)?.kind === 'get' && hasSeen(truth, subject) === (read === 'all'))),
  unseen: (truth, { subject }) => newestOf(truth).length > 0 && !hasSeen(truth, subject),
  deleted(truth) {
    const newest = newestOf(only(truth, ([, { state }]) => state !== 'down'));
    return newest.length > 0 && valuesOf(newest).length === 0;
  },
  empty: (truth) => named(truth, 'up').every((name) => versionsOn(truth.nodes[name]).length === 0),
  refilling: (truth, { nodes }) =>
    nodes.every((name) => truth.nodes[name].isRefilling) &&
    truth.replicas.some((name) => versionsOn(truth.nodes[name]).length > 0),
  'too-few-running': (truth, { w }) =>
    w === truth.w && members(truth).filter(isUp(truth)).length < w,
  'replicas-down': (truth, { nodes, hasFallback, shortage }) =>
    (!shortage || isShort(truth, shortage)) &&
    same(nodes, truth.replicas.filter(isDown(truth))) &&
    hasFallback === named(truth, 'up').some((name) => mayBeFallback(truth, name)),
  killed: (truth, { node, runtime, hasLostDisk }) =>
    isDown(truth)(node) &&
    truth.nodes[node].runtime === runtime &&
    hasLostDisk === truth.nodes[node].isErased,
  gossiping: (truth, { node }) => isDown(truth)(node) && !isSuspectedByAll(truth, node),
  suspected: (truth, { node }) => isDown(truth)(node) && isSuspectedByAll(truth, node),
  returning: (truth, { node, suspecters }) =>
    isUp(truth)(node) && same(suspecters, suspectersOf(truth, node)),
  paused: (truth, { nodes }) => nodes.every((name) => truth.nodes[name].state === 'paused'),
  'enough-replicas': (truth, { hints, quorum }) =>
    isSavedWith(truth, hints) &&
    new Set(quorum).size === truth.w &&
    truth.replicas.filter(isUp(truth)).length >= truth.w,
  sloppy: (truth, { replicas, fallbacks, w, shortage }) =>
    isSavedWith(truth, []) &&
    new Set([...replicas, ...fallbacks]).size === w &&
    w === truth.w &&
    isShort(truth, shortage) &&
    fallbacks.every((name) => !truth.replicas.includes(name)),
  handoff: (truth, hint) => hasHint(truth, hint) && [hint.holder, hint.owner].every(isUp(truth)),
  'handed-off': (truth) => areAllCurrent(truth) && truth.hasHadHint,
  // It claims only that the cart will change, which the outlook's own tests check.
  settling: () => true,
  replicating: (truth, { node, n }) =>
    n === truth.n && isUp(truth)(node) && forKey(truth)[0].outcome === 'ok',
  partition: ({ sides, members }, { from, to }) =>
    Boolean(sides) &&
    [...from, ...to].every((name) => members.includes(name)) &&
    from.every((a) => to.every((b) => sides.separates(a, b))),

  pending: (truth, { request, node, stage, need }) =>
    [request.via, request.coordinator].includes(node) &&
    isUp(truth)(node) === (stage !== 'stopped') &&
    (stage !== 'forwarding' || !truth.of(request.key).replicas.includes(node)) &&
    (stage !== 'restarted' || truth.restarted.has(node)) &&
    need === (requestIn(truth, request).need || truth[request.kind === 'get' ? 'r' : 'w']) &&
    requestIn(truth, request).outcome === 'pending',
  saved(whole, { request, responders, copies, siblings, discarded }) {
    const truth = whole.of(request.key);
    const isMade = ({ value, isNewest }) =>
      isNewest && same(valuesOf([{ value }]), valuesOf([request]));
    const stores = (name) =>
      truth.nodes[name].copies.some(({ hintFor, versions }) => !hintFor && versions.some(isMade));
    const running = truth.members.filter(isUp(truth));
    // Two writes of one value, or two deletes, look alike.
    const isUnique = newestOf(truth).filter(isMade).length === 1;
    return (
      hasQuorum(truth, request, responders) &&
      (siblings === newestOf(truth).length || siblings === newestOf(known(truth)).length) &&
      (!copies ||
        !isUnique ||
        same(
          copies.nodes.filter((name) => running.includes(name)),
          running.filter(stores),
        )) &&
      (copies?.hints ?? []).every((hint) => hasHint(truth, hint)) &&
      (discarded.length === 0 || truth.versioning !== 'dotted')
    );
  },
  read: (truth, { request, responders, updated }) =>
    hasQuorum(truth, request, responders) &&
    updated.every((name) => request.answers.some(({ node }) => node === name)),
  down: (truth, { node, hasLostDisk, isSuspected }) =>
    isDown(truth)(node) &&
    (!hasLostDisk || versionsOn(truth.nodes[node]).length === 0) &&
    isSuspected === (truth.members.some(isUp(truth)) && isSuspectedByAll(truth, node)),
  recovery(truth, { node, suspecters, waiting, unhinted }) {
    // A node counts until it has handed over its keys. On a server it runs on, and nobody hears it.
    const running = members(truth).filter(isUp(truth));
    const back = node ? [node] : running;
    const suspects = (name) => back.some((other) => truth.nodes[name].suspects?.includes(other));
    const isUnhinted = (ofKey) =>
      !isCurrent(ofKey, node) &&
      !Object.keys(ofKey.nodes).some((holder) => hasHint(ofKey, { holder, owner: node }));
    return (
      unhinted.every((key) => isUnhinted(truth.of(key))) &&
      back.every(isUp(truth)) &&
      same(suspecters, running.filter(suspects)) &&
      waiting.every(({ holder, key }) =>
        back.some((owner) => hasHint(truth.of(key), { holder, owner })),
      )
    );
  },
  join: (truth, { node, side, moves }) =>
    truth.members.includes(node) &&
    same(
      side ?? [],
      truth.members.filter(
        (it) =>
          truth.sides &&
          it !== node &&
          !truth.sides.separates(node, it) &&
          !truth.sides.separates(it, node),
      ),
    ) &&
    areTrueMoves(truth, moves),
  leave: (truth, { node, moves, shortfall }) =>
    !truth.members.includes(node) &&
    areTrueMoves(truth, moves) &&
    shortfall?.members === (truth.members.length < truth.n ? truth.members.length : undefined),
  event: (_, { text }) => text !== '',
  // One moment does not show a mechanism. `walk.test.mjs` compares each change with the run's past.
  'copy-change': (truth, { change: { key, node, isRemoved } }) =>
    isRemoved ||
    !truth.of(key).replicas.includes(node) ||
    versionsOn(truth.of(key).nodes[node]).length > 0,
  outdated: (truth, { request, winner }) =>
    truth.versioning === 'last-write-wins' &&
    requestIn(truth, request).outcome === 'ok' &&
    same(valuesOf(newestOf(truth.of(request.key))), valuesOf([winner])),

  starting: ({ age }) => age < 6_000,
  connecting: ({ age, isServerUp }) => age < 6_000 || !isServerUp,
  disconnected: ({ isServerUp }) => !isServerUp,
  unknown: (truth, { nodes, areSuspected }) =>
    nodes.every((name) => !isUp(truth)(name) && (!areSuspected || isSuspectedByAll(truth, name))),
  'no-ring': (truth) =>
    members(truth)
      .filter(isUp(truth))
      .every((name) => truth.nodes[name].membership === 'joining'),
  'removal-waits': (truth, { node }) =>
    truth.removed.has(node) &&
    isDown(truth)(node) &&
    truth.isMoving &&
    truth.replicas.every((name) => truth.nodes[name].isRefilling),
  forming: (truth) => Object.values(truth.nodes).some(({ isMoving }) => isMoving),
  'too-small': (truth, statement) => statement.members < Math.max(truth.r, truth.w),
  joining: (truth) => Object.values(truth.nodes).some(({ membership }) => membership === 'joining'),
};

/** Returns what is false about a statement of the narrator, or nothing. */
export function falsehoodOf(truth, statement) {
  // One moment shows only the result. `held-story.test.mjs` checks the mechanism and the source.
  const hasCopy = ({ to }) => !isUp(truth)(to) || versionsOn(truth.nodes[to]).length > 0;
  if (!(statement.repaired?.recoveries ?? []).every(hasCopy))
    return `the narrator says ${JSON.stringify(statement.repaired)}`;
  if (statement.is === 'account') {
    const { key } = statement.facts.view;
    // An account speaks of its request's own quorum.
    const { r, w } = statement.facts.snap.ring;
    const flaws = flawsOfAccount(
      { ...(key === truth.key ? truth : truth.of(key)), r, w },
      statement.facts,
    );
    return flaws[0] && `the account has flaws: ${flaws.join('; ')}`;
  }
  const { route, reasons = [] } = statement;
  const isTrue =
    CLAIMS[statement.is]?.(truth, statement) &&
    isTrueRoute(truth, route) &&
    reasons.every((reason) => isTrueReason(truth, reason));
  return isTrue ? undefined : `the narrator says ${JSON.stringify(statement)}`;
}

/** A statement may promise what the main button does not do, or a return of a node that never left. */
export function falsePromise({ statement: { is, read, node }, action }, { restarted }) {
  const promised = is === 'unseen' ? 'read' : { nothing: 'read', all: 'add' }[read];
  if (promised && ['read', 'add'].includes(action?.do) && action.do !== promised)
    return `the narrator promises to ${promised}, but the main button does ${action.do}`;
  return is === 'returning' && !restarted.has(node) ? `${node} was never down` : undefined;
}

/** A client's card shows what it is writing, or else what it last wrote or read. */
export function falseValue({ requests, key }, { client, op, sees }) {
  const own = requests.filter((one) => one.key === key && (one.client ?? 'Client') === client);
  const [latest] = own;
  if (!sees || latest?.kind !== op.kind || latest.outcome !== op.outcome) return undefined;
  // A dead node records no request, so the picture may keep the last one that a node did record.
  const recorded = own.findIndex(({ error }) => !error?.startsWith('the node was killed'));
  const isTrue = own.slice(0, recorded < 0 ? undefined : recorded + 1).some((one) => {
    const seen = one.kind === 'put' ? [one] : own.find(({ outcome }) => outcome === 'ok')?.versions;
    return one.kind === op.kind && (!seen || same(valuesOf(sees), valuesOf(seen)));
  });
  return isTrue ? undefined : `the card of ${client} shows ${JSON.stringify(sees)}`;
}

/** However late the picture is, a client that has only seen values has no empty card. */
export function falseEmpty({ requests, key }, { client, sees }) {
  const own = requests.filter((one) => one.key === key && (one.client ?? 'Client') === client);
  const done = own.filter(({ outcome }) => outcome === 'ok');
  const hasOnlyValues = done.length > 0 && done.every((op) => valuesOf(op.versions).length > 0);
  return hasOnlyValues && sees?.length === 0 ? `the card of ${client} is empty` : undefined;
}

/**
 * Judges the health panel. `truth.keys` gives each key its `replicas`, and the nodes that `have`
 * all its newest versions as a replica. The panel does not count a key that `isDeleted`.
 */
export function falsePanel(truth, { word, counts, down, lost }) {
  const all = truth.members;
  const dead = all.filter(isDown(truth));
  const isWhole = ({ replicas, have }) =>
    replicas.length >= truth.n &&
    replicas.every((name) => have.includes(name) && isUp(truth)(name));
  const whole = Object.entries(truth.keys).filter(
    ([key, it]) => isWhole(it) && !it.isDeleted && !lost.some((one) => one.key === key),
  );
  const isCut = all.some((a) => all.some((b) => truth.sides?.separates(a, b)));
  const isStranded = truth.isMoving && named(truth, 'down').length > 0;
  const isFaulty = dead.length > 0 || isCut || all.length < truth.n;
  const isTrue = {
    Healthy: () =>
      !isFaulty && Object.values(truth.keys).every(isWhole) && counts.replicated === whole.length,
    Degraded: () =>
      (isFaulty || isStranded || down.some(isForgotten(truth))) && down.every(isDown(truth)),
    Recovering: () => !isFaulty,
    Unknown: () =>
      truth.isServerUp === false || all.every((name) => truth.nodes[name].membership === 'joining'),
  }[word === 'Recovered' ? 'Healthy' : word];
  const wasAcknowledged = ({ key, value }) => truth.acknowledged.has(`${key} ${value}`);
  const isLossTrue =
    lost.every(wasAcknowledged) &&
    (lost.length === 0 || truth.erasedAt > 0 || truth.removed.size > 0);
  const text = JSON.stringify({ word, counts, down, lost }).slice(0, 300);
  return isTrue() && isLossTrue ? undefined : `the panel says ${text}`;
}

/** `copies` are the cards' statements, by node name. */
export function falseCard(truth, copies) {
  // Nobody can know what a dead node stores, unless it has reported that.
  const isKnown = ([name, { state }]) =>
    state !== 'down' || (copies[name] && copies[name].state !== 'unknown');
  const [newest, known] = [newestOf(truth), newestOf(only(truth, isKnown))];
  const missing = truth.replicas.find((name) => !copies[name]);
  if (missing) return `the replica ${missing} has no card`;
  for (const [name, { role, state, versions, isDown: isDrawnDown }] of Object.entries(copies)) {
    const node = truth.nodes[name];
    if (state === 'unknown') {
      if (node?.state === 'up') return `the card of ${name} says that it is unknown`;
      continue;
    }
    if (!node) return `${name} has been deleted, but has a card`;
    // Beside a current hint, a card only names the older ones.
    const isOmitted = (copy) =>
      state === 'current' && copy.hintFor && copy.versions.every(({ id }) => id !== known[0]?.id);
    const shown = { copies: node.copies.filter((copy) => !isOmitted(copy)) };
    const stored = [...new Map(versionsOn(shown).map((one) => [one.id, one])).values()];
    const owners = shown.copies.flatMap(({ hintFor }) => hintFor ?? []);
    const older = node.copies.filter(isOmitted).map(({ hintFor }) => hintFor);
    const expected = {
      missing: stored.length === 0,
      stale: stored.some(({ isNewest }) => !isNewest),
      concurrent:
        stored.length > 0 && newest.length > 1 && stored.every(({ isNewest }) => isNewest),
      current:
        known.length === 1 &&
        same(
          stored.map(({ id }) => id),
          [known[0].id],
        ),
    };
    const isRole =
      role.is === 'hint'
        ? same(role.owners, owners) && same(role.older, older)
        : (role.is === 'replica') === truth.replicas.includes(name);
    const isTrue = same(valuesOf(versions), valuesOf(stored)) && expected[state] && isRole;
    if (!isTrue || isDrawnDown !== (node.state === 'down')) {
      return `the card of ${name} says ${JSON.stringify(copies[name])}`;
    }
  }
  return undefined;
}

/** A reader who applies the rule of lesson 6 to the printed clocks must find them concurrent. */
export function falseClocks(labels) {
  const parse = (text) =>
    Object.fromEntries([...text.matchAll(/([\w~]+):(\d+)/g)].map(([, a, n]) => [a, Number(n)]));
  for (const { of, lines } of labels) {
    const [one, other] = lines
      .filter(({ text }) => /^\[.*\]$/.test(text))
      .map(({ text }) => parse(text));
    const isAhead = (a, b) => Object.entries(a).some(([actor, count]) => count > (b[actor] ?? 0));
    if (other && !(isAhead(one, other) && isAhead(other, one))) {
      return `the card of ${of} shows ordered clocks as siblings: ${lines.map(({ text }) => text)}`;
    }
  }
  return undefined;
}

/** A client that passed the context of a read which returned the other's value did not miss it. */
export function falseClient(truth, clients) {
  const writes = truth.requests.filter(({ key, kind }) => key === truth.key && kind === 'put');
  for (const { client, remarks } of clients) {
    if (!remarks.some(({ is }) => is === 'missed-write')) continue;
    const at = writes.findIndex((op) => (op.client ?? 'Client') === client);
    const other = writes.slice(at + 1).find(({ outcome }) => outcome === 'ok');
    const seen = truth.requests.find(({ id }) => id === writes[at].context)?.versions ?? [];
    const isUnique = writes.filter(({ value }) => value === other?.value).length === 1;
    if (isUnique && seen.some(({ value }) => value === other.value))
      return `${client} is said to have missed ${other.value}`;
  }
  return undefined;
}

const GAP = /^\s|\s\s|\s[.,:?]|^\?|undefined|null|NaN|\[object|\(\)|^$|^[a-z]/;

/** Returns what is wrong with the form of a sentence or a button's label, or nothing. */
export function flawOf(text, charsMax) {
  const isFlawed = GAP.test(text) || text.length > charsMax;
  return isFlawed ? `the page says “${text.slice(0, 300)}”` : undefined;
}
