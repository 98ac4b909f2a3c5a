// Judges the text of an account against the nodes' true state, for any history of a simulated or
// a real ring. `claims.mjs` describes `truth`. www/src/account checks single faults more strictly.

import { named } from '../../www/src/account/oracle.test-support';

const HEARD = {
  ok: /succeeded|returned/,
  timeout: /timed out/,
  refused: /rejected/,
  pending: /no answer/,
};
/** A real node reports only the beginning of a value. */
const start = (value) => (value === undefined ? value : String(value).slice(0, 40));

export function isTrueAccount(truth, request, text) {
  const { nodes, requests, replicas } = truth;
  const sent = request && requests.find(({ id }) => id === request.id);
  if (request && !(sent && HEARD[sent.outcome].test(text))) return false;
  const isWrite = request && request.kind !== 'get';
  const matches = (one) => (isWrite ? start(one.value) === start(request.value) : one.isNewest);
  const has = (name, isHint) =>
    nodes[name]?.copies.some((it) => Boolean(it.hintFor) === isHint && it.versions.some(matches));
  const hasAny = (name) => has(name, false) || has(name, true);
  // Only a value that was written once identifies its write.
  const isUnique =
    !isWrite ||
    requests.filter(({ kind, value }) => kind !== 'get' && start(value) === start(request.value))
      .length === 1;
  const [stores, keeps] = [named(text, '$ stores? '), named(text, '$ keeps? ')];
  const running = Object.keys(nodes).filter((name) => nodes[name].state === 'up');
  const members = running.filter((name) => (nodes[name].membership ?? 'member') === 'member');
  const namesAll = isWrite ? isUnique && request.outcome !== 'refused' : !request;
  const isCutOff = (name) =>
    members.every(
      (other) =>
        other === name ||
        truth.sides?.separates?.(name, other) ||
        truth.sides?.separates?.(other, name),
    );
  return [
    stores.every((name) => has(name, false)),
    keeps.every((name) => has(name, true)),
    !namesAll || members.filter(hasAny).every((name) => [...stores, ...keeps].includes(name)),
    !isUnique ||
      named(text, '$ lacks? it').every((name) => replicas.includes(name) && !has(name, false)),
    !isUnique || !/[Nn]o node stores/.test(text) || !Object.keys(nodes).some(hasAny),
    !text.includes('it is lost') || truth.erasedAt > 0,
    named(text, '$ (?:is|are) down').every(
      (name) => nodes[name].state === 'down' || text.includes('rejected'),
    ),
    named(text, '$ (?:is|are) cut off').every(isCutOff),
    named(text, '$ can still serve').every((name) => running.includes(name) && has(name, false)),
  ].every(Boolean);
}
