// The oracle for failure detection: judges each sentence and each mark about it. It imports nothing
// from the page. A `witness` knows the nodes' true state, and gives nodes by their names:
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

const namesIn = (list) => list.split(/, | and /);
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

const skips = (witness, node, list) =>
  node === witness.coordinator &&
  namesIn(list).every((name) => witness.suspicion(node, name) && !witness.wasSent(name));
const tries = (witness, node, list) =>
  node === witness.coordinator &&
  namesIn(list).every((name) => isDown(witness, name) && witness.wasSent(name));
const wasTold = (witness, holder, owner, word, from) =>
  !isDown(witness, owner) &&
  !witness.suspicion(holder, owner) &&
  witness.told(holder, owner)?.word === word &&
  witness.told(holder, owner).from === from;
const isOnWay = (witness, holder, owner, verb) =>
  (/ for (\w+)/.exec(verb)?.[1] ?? owner) === owner && witness.hasHint(holder, owner);

const L = '((?:\\w+, )*(?:\\w+ and )?\\w+)';
/** Each sentence, or its first clause, with the test of what it says. */
const RULES = [
  [
    /^(\w+)(?: is down| has lost its disk|’s .*), but nobody is told\.$/,
    (witness, node) => isDown(witness, node) && !isSuspectedByAll(witness, node),
  ],
  [/^The nodes gossip .* their news of (\w+) only grows older\.$/, isDown],
  [
    /^Gossip brought no news of (\w+) for (\d+) s, so each node decided by itself to suspect it\.$/,
    (witness, node, seconds) =>
      isSuspectedByAll(witness, node, 'old') && seconds * 1000 === witness.limit_ms,
  ],
  [
    /^Each node has decided by itself to suspect (\w+), after its own requests timed out\.$/,
    (witness, node) => isSuspectedByAll(witness, node, 'timeout'),
  ],
  [
    `^Each node has decided by itself to suspect (\\w+): ${L} after timeouts, and the rest after no news`,
    (witness, node, list) =>
      isSuspectedByAll(witness, node) && same(namesIn(list), suspecters(witness, node, 'timeout')),
  ],
  [`^(\\w+) suspects ${L}, so it skips \\2[,.]`, skips],
  [`^(\\w+) skipped ${L} because it suspects \\2\\.$`, skips],
  [
    `^${L} stores? (?:a )?hinted replicas? instead`,
    (witness, list) =>
      namesIn(list).every((holder) => witness.down.some((owner) => witness.hasHint(holder, owner))),
  ],
  [
    `^(\\w+) does not suspect ${L} yet, so it still tries`,
    (witness, node, list) => tries(witness, node === 'It' ? witness.coordinator : node, list),
  ],
  [
    `^Ann’s cart is saved, but ${L} do(?:es)? not respond\\.$`,
    (witness, list) => tries(witness, witness.coordinator, list),
  ],
  [
    /^After a timeout, (\w+) turns to a fallback node\.$/,
    (witness, node) => node === witness.coordinator,
  ],
  [
    `^(\\w+) did not suspect ${L} yet, and waited for a timeout`,
    (witness, ...rest) => tries(witness, ...rest) && witness.hasClientWaited,
  ],
  [
    `^(\\w+) did not suspect ${L} yet, so only (?:\\2’s copy|their copies) waited for a timeout`,
    (witness, ...rest) => tries(witness, ...rest) && !witness.hasClientWaited,
  ],
  [
    `^${L} acknowledged the write first \\(W = (\\d+)\\)`,
    (witness, list, w) => namesIn(list).length === Number(w) && same(namesIn(list), witness.quorum),
  ],
  [
    /^(\w+) still suspects (\w+), so its hint waits\.$/,
    (witness, holder, owner) => witness.suspicion(holder, owner) && witness.hasHint(holder, owner),
  ],
  [
    /^(\w+)( can deliver its hint(?: for \w+)?, because) (\w+) answered \1’s probe\.$/,
    (witness, holder, verb, owner) =>
      wasTold(witness, holder, owner, 'probe', owner) && isOnWay(witness, holder, owner, verb),
  ],
  [
    /^(\w+)( can deliver its hint(?: for \w+)?, because) (?:a )?(gossip|greeting) from (\w+) told \1 that (\w+) was back\.$/,
    (witness, holder, verb, word, from, owner) =>
      wasTold(witness, holder, owner, word, from) && isOnWay(witness, holder, owner, verb),
  ],
  [
    /^(\w+) does not suspect (\w+), so it sends its hint on a timer that fires every second\.$/,
    (witness, holder, owner) =>
      !witness.suspicion(holder, owner) &&
      !witness.told(holder, owner) &&
      witness.hasHint(holder, owner),
  ],
  [
    `^(\\w+) is back, but ${L} ha(?:s|ve) not heard that yet, and still suspects? it\\.$`,
    (witness, node, list) =>
      !isDown(witness, node) && same(namesIn(list), suspecters(witness, node)),
  ],
  [
    /^The news has reached every node, so nobody suspects (\w+) any more\.$/,
    (witness, node) => !isDown(witness, node) && suspecters(witness, node).length === 0,
  ],
];

/** A sentence with one of these words must have a rule. */
const TOPIC = /suspect|gossip|probe|greeting|told|news|noticed|responds again/i;

/** Returns the first false sentence of a caption, or nothing. */
export function falseSentence(witness, caption) {
  return caption.split(/(?<=[.?]) /).find((sentence) => {
    for (const [pattern, isTrue] of RULES) {
      const match = new RegExp(pattern).exec(sentence);
      if (match) return !isTrue(witness, ...match.slice(1));
    }
    return TOPIC.test(sentence);
  });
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
