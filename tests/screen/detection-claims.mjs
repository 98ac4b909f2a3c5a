// The part of the judge that needs the run's past: the statements and marks of failure detection.
// It imports nothing from the page. A `witness` knows the nodes' true state, and gives nodes by their names:
//
//   running, down        the nodes that run, and the others
//   suspicion(a, b)      why a suspects b: 'timeout' or 'old'. Nothing if it does not
//   age(a, b)            how old a's news of b is, in ms. Nothing if the witness cannot tell
//   told(a, b)           { word, from } of what has ended a's suspicion since b's return, if anything
//   wasSent(b)           whether the coordinator has sent the latest write to b
//   hasGossiped(a, b)    whether a has begun an exchange with b within the last round or two
//   hasClientWaited      whether the latest write was acknowledged only after a replica's timeout
//   quorum               the nodes in the picture's W box
//   hasHint(a, b), hasDelivered(a, b), coordinator, limit_ms

const same = (one, other) => [...one].sort().join() === [...other].sort().join();
const others = (witness, node) => witness.running.filter((name) => name !== node);
const suspecters = (witness, node, why) =>
  others(witness, node).filter((name) => {
    const actual = witness.suspicion(name, node);
    return why ? actual === why : actual;
  });
const isDown = (witness, node) => !witness.running.includes(node);
const isSuspectedByAll = (witness, node, why) =>
  isDown(witness, node) && same(suspecters(witness, node, why), others(witness, node));

const tries = (witness, node, name) =>
  node === witness.coordinator && isDown(witness, name) && witness.wasSent(name);
const wasTold = (witness, holder, owner, word, from) =>
  !isDown(witness, owner) &&
  !witness.suspicion(holder, owner) &&
  witness.told(holder, owner)?.word === word &&
  witness.told(holder, owner).from === from;

const isTrueRoute = (witness, { coordinator, suspected, unsuspected, hasDelayedClient }) =>
  coordinator === witness.coordinator &&
  suspected.every((name) => witness.suspicion(coordinator, name) && !witness.wasSent(name)) &&
  unsuspected.every((name) => tries(witness, coordinator, name)) &&
  (hasDelayedClient === undefined ||
    !unsuspected[0] ||
    hasDelayedClient === witness.hasClientWaited);

function isTrueReason(witness, { is, holder, owner, means, from }) {
  if (!witness.hasHint(holder, owner)) return false;
  if (is === 'told') return wasTold(witness, holder, owner, means, from);
  const isSuspected = Boolean(witness.suspicion(holder, owner));
  return is === 'suspected' ? isSuspected : !isSuspected && !witness.told(holder, owner);
}

const CLAIMS = {
  gossiping: (witness, { node }) => isDown(witness, node) && !isSuspectedByAll(witness, node),
  suspected: (witness, { node, limit_ms, timedOut, hasOldNews }) =>
    isSuspectedByAll(witness, node) &&
    limit_ms === witness.limit_ms &&
    same(timedOut, suspecters(witness, node, 'timeout')) &&
    hasOldNews === suspecters(witness, node, 'old').length > 0,
  returning: (witness, { node, suspecters: nodes }) =>
    !isDown(witness, node) && same(nodes, suspecters(witness, node)),
  'enough-replicas': (witness, { hints, quorum }) =>
    same(quorum, witness.quorum) && hints.every((it) => witness.hasHint(it.holder, it.owner)),
};

/** Returns a statement if what it says of failure detection is false, or else nothing. */
export function falseStatement(witness, statement) {
  const { is, route, reasons = [] } = statement;
  const isTrue =
    (CLAIMS[is]?.(witness, statement) ?? true) &&
    (!route || isTrueRoute(witness, route)) &&
    reasons.every((reason) => isTrueReason(witness, reason));
  return isTrue ? undefined : JSON.stringify(statement);
}

/** The detector keeps its times in coarse steps. */
const COARSE_MS = 20;

/** `followed` are the nodes of which the picture must show every suspicion. */
export function falseMark(witness, { badges, count, exchanges, arrows, deliveries }, followed) {
  const isTrueBadge = ({ is, node, suspects, about, seconds, share }) => {
    if (is === 'suspicion') return suspects.every((name) => witness.suspicion(node, name));
    const age_ms = witness.age(node, about) ?? share * witness.limit_ms;
    const isAge =
      Math.abs(Math.min(age_ms, witness.limit_ms) - share * witness.limit_ms) <= COARSE_MS &&
      (share === 1 || Math.abs(age_ms - 1000 * seconds - 500) <= 500 + COARSE_MS);
    return isAge && isDown(witness, about) && !witness.suspicion(node, about);
  };
  const isTrueArrow = ({ from, to, word, about }) =>
    word === 'timeout' ? tries(witness, from, to) : wasTold(witness, to, about, word, from);
  const isTrueCount = ({ about, suspecters: number, running }) =>
    number === suspecters(witness, about).length && running === others(witness, about).length;
  const unmarked = followed.flatMap((about) =>
    suspecters(witness, about)
      .filter((node) => !badges.some((it) => it.node === node && it.suspects?.includes(about)))
      .map((node) => ({ is: 'unmarked', node, about })),
  );
  const [mark] = [
    ...badges.filter((badge) => !isTrueBadge(badge)),
    ...unmarked,
    ...arrows.filter((arrow) => !isTrueArrow(arrow)),
    ...deliveries.filter(({ from, to }) => !witness.hasDelivered(from, to)),
    ...exchanges.filter(
      ({ from, to, isLost }) => !witness.hasGossiped(from, to) || isLost !== isDown(witness, to),
    ),
    ...(count && !isTrueCount(count) ? [count] : []),
  ];
  return mark && JSON.stringify(mark);
}
