// Judges what the simulated ring's cards say of losses, disks and stale reads. It knows a version by
// its clock and its value, and so does not depend on the ids that the cards use.
//
// The `truth` is that of `claims.mjs`, with the `versioning`, and the `erasures` that were commanded.

const idOf = ({ clock, value }) => JSON.stringify([Object.entries(clock).sort(), value]);
const endOf = ({ started_ms, latency_ms = Infinity }) => started_ms + latency_ms;
const isSaved = ({ kind, outcome }) => kind !== 'get' && outcome === 'ok';
const requestsOf = ({ requests, key }) => requests.filter((op) => op.key === key);
const ownOf = (truth, client) =>
  requestsOf(truth).filter((op) => (op.client ?? 'Client') === client);
const storedIn = ({ nodes }) =>
  Object.values(nodes).flatMap(({ copies }) => copies.flatMap(({ versions }) => versions));
const wasErased = ({ erasures }, name, since_ms = 0) =>
  erasures.some(({ node, at_ms }) => (!name || node === name) && at_ms >= since_ms);
const has = (read, write) => read.versions.some((one) => idOf(one) === idOf(write.versions[0]));

/** Whether no node stores an acknowledged write, and a disk or the versioning can have taken it. */
function isLost(truth, write) {
  if (!write || storedIn(truth).some(({ id }) => id === idOf(write.versions[0]))) return false;
  const hasCause = truth.versioning !== 'dotted' || wasErased(truth, '', write.started_ms);
  return hasCause && !requestsOf(truth).some((op) => isSaved(op) && hasSeen(truth, op, write));
}

/** Whether a write's client had passed the context of a response with the other's version. */
function hasSeen(truth, write, other) {
  const source = requestsOf(truth).find(({ id }) => id === write.context);
  return source !== undefined && has(source, other);
}

const lastSaved = (truth) => requestsOf(truth).find(isSaved);

/** For each remark, whether it is true of the card's node or client. */
const REMARKS = [
  [/^✕ its disk failed$/, (truth, { node }) => wasErased(truth, node)],
  [
    /^✕ lost: (.*)$/,
    (truth, { node, client }, value) => {
      if (client) {
        const [read, ...earlier] = ownOf(truth, client);
        const write = earlier.find((op) => isSaved(op) && op.value === value);
        return write !== undefined && !has(read, write);
      }
      const write = lastSaved(truth);
      const hasAcknowledged = write?.answers.some((answer) => answer.node === node);
      return hasAcknowledged && write.value === value && isLost(truth, write);
    },
  ],
  [
    /^✕ Saved write is lost$/,
    (truth, { client }) => {
      const [latest] = ownOf(truth, client);
      const write = lastSaved(truth);
      return isLost(truth, write) && (latest === write || latest.kind === 'get');
    },
  ],
  [
    /^Stale read$/,
    (truth, { client }) => {
      const [read] = ownOf(truth, client);
      const isMissed = (op) => isSaved(op) && endOf(op) <= read.started_ms && !has(read, op);
      return read.kind === 'get' && requestsOf(truth).some(isMissed);
    },
  ],
  [
    /^✓ Saved$/,
    (truth, { client }) => {
      const [write] = ownOf(truth, client);
      // Only a later write, or the loss of every copy, leaves the ring empty.
      const isLatest = write === requestsOf(truth).find(({ kind }) => kind !== 'get');
      const isGone = isLatest && write.kind === 'put' && storedIn(truth).length === 0;
      const mayBeDeleted = requestsOf(truth).some(({ kind }) => kind === 'delete');
      return isSaved(write) && (!isGone || mayBeDeleted);
    },
  ],
  [
    /^deleted, but back$/,
    (truth) => requestsOf(truth).some((op) => op.kind === 'delete' && isSaved(op)),
  ],
  // These visitors restore no backup, and their nodes have no write buffers.
  [/^was restored|^✕ lost from memory|^◌|^●/, () => false],
];

/** Returns the first line of a card that is false, or nothing. */
export function falseRemark(truth, cards) {
  for (const card of cards) {
    for (const line of card.lines) {
      const [pattern, isTrue] = REMARKS.find(([it]) => it.test(line)) ?? [];
      if (isTrue && !isTrue(truth, card, pattern.exec(line)[1]))
        return `the card of ${card.node ?? card.client} says “${line}”`;
    }
  }
  return undefined;
}
