// Reads everything that the page would say about a run, and puts it to the oracle.

import { labelOf } from '../../www/src/narrator/first-words';
import { sentenceOf } from '../../www/src/narrator/sentences';
import { lostWrite } from '../../www/src/state/losses';
import { quorumOf } from '../../www/src/ui/ring/focus';
import { clientStatements, copyStatements } from '../../www/src/ui/ring/label-statements';
import { clientLabels, replicaLabels } from '../../www/src/ui/ring/labels';
import {
  falseCard,
  falseClient,
  falseClocks,
  falseEmpty,
  falsehoodOf,
  falsePromise,
  falseValue,
  flawOf,
} from './claims.mjs';

const DETAIL = { hasClocks: true, isNumbered: true, hasPlaces: true };

export const textOf = (statement) => sentenceOf(statement);

/** The form of the text must be right at every moment. */
export function flawOn(run, { statement, action }, versioning) {
  const view = run.snap?.key;
  const labels = view ? replicaLabels(run, view, DETAIL) : [];
  const roles = labels.map(({ lines }) => lines[0].text);
  const gap = roles.find((text) => /for($|,| ·)|\?/.test(text));
  return (
    flawOf(textOf(statement), statement.is === 'account' ? 450 : 280) ??
    (action && flawOf(labelOf(action), 40)) ??
    (gap && `a card says “${gap}”`) ??
    // Under a record clock, siblings share one clock.
    (versioning === 'record-clock' ? undefined : falseClocks(labels))
  );
}

/** Returns what the live ring may not show even for a moment, or nothing. */
export function promptFalsehoodOn(run, { statement, action }, truth) {
  const requests = (run.snap?.ops ?? []).filter(({ key }) => key === truth.key);
  const cards = clientStatements(requests, false).map((one) => falseEmpty(truth, one));
  return falsePromise({ statement, action }, truth) ?? cards.find(Boolean);
}

/** Returns the first statement on the screen that is false, or nothing. */
export function falsehoodOn(run, { statement, action }, truth) {
  const { key: view, ops, unreported: live } = run.snap ?? {};
  const told = falsehoodOf(truth, statement) ?? falsePromise({ statement, action }, truth);
  if (told) return `${told}: “${textOf(statement)}”`;
  if (!view || truth.isServerUp === false || truth.hasRing === false) return undefined;
  const copies = copyStatements(run, view).map((copy) => [run.nodeName(copy.node), copy]);
  const requests = ops.filter(({ key }) => key === view.key);
  const missed = clientLabels(requests, Boolean(live)).filter(({ lines }) =>
    lines.at(-1).text.startsWith('missed'),
  );
  const clients = clientStatements(requests, true).filter(({ client }) =>
    missed.some(({ of }) => of === client),
  );
  const value = clientStatements(requests, !live)
    .map((one) => falseValue(truth, one))
    .find(Boolean);
  return falseCard(truth, Object.fromEntries(copies)) ?? falseClient(truth, clients) ?? value;
}

/** Returns the lines of the simulated ring's cards, each with the name of its node or its client. */
export function cardsOn(run) {
  const { key: view, ops } = run.snap;
  const requests = ops.filter(({ key }) => key === view.key);
  const textsOf = ({ lines }) => lines.map(({ text }) => text);
  return [
    ...replicaLabels(run, view, DETAIL).map((it) => ({ node: it.of, lines: textsOf(it) })),
    ...clientLabels(requests, false, lostWrite(run, view)).map((it) => ({
      client: it.of,
      lines: textsOf(it),
    })),
  ];
}

/** Picks one of the entries `[weight, value]`. */
export function weighted(rng, entries) {
  return rng.pick(entries.flatMap(([weight, value]) => Array(weight).fill(value)));
}

/** Returns the nodes in the R or W box of the latest request. */
export function quorumBoxOf(run) {
  const [op] = run.snap.ops;
  return op ? quorumOf(run, op).replies.map(({ name }) => name) : [];
}
