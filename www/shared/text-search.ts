/** Finds the passages that answer a question, or that contain some words. */

import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import type { Hit, Passage } from './passage.ts';

const HITS_MAX = 10;
const QUERY_LENGTH_MAX = 200;
const EXCERPT_LENGTH = 360;
/** Of a passage that has only a synonym of a query's one word. */
const SYNONYM_WEIGHT = 0.1;
/** What a passage says of Dynamo may be false of the store that a query names. */
const OTHER_STORES = /^(cassandra|dynamodb|riak|voldemort)$/;
const OFF_TOPIC_WEIGHT = 0.3;

/** Most questions are about Dynamo, whereas the manual is about this program. */
const WEIGHTS: Record<Passage['source'], number> = {
  Article: 1.3,
  Glossary: 1,
  Course: 1,
  Manual: 0.55,
};

/** The words that make a sentence a question, and say nothing about its topic. */
const STOP_WORDS = new Set(
  `a about actually am an and any anyone are as at be been between but by can could did do does
  doesn don exactly explain for from had happen happens has have how i if in into is isn it its just
  me mean meaning means meant my of on or our please purpose really s should so some someone such t tell
  than that the their them then there these they this to understand understanding us use used uses
  using versus vs was we were what when where which who why will with work works would you your`.split(
    /\s+/,
  ),
);
/** Nearly any question could contain these, so they only break ties. */
const WEAK_TERMS = new Set(
  ['dynamo', 'amazon', 'paper', 'system', 'need', 'difference', 'node', 'same'].map(stemmer),
);

/** Learners use the words of a row for the same thing. */
const SYNONYMS = new Map(
  [
    'node server machine host',
    'replica copy',
    'fail failure crash die dies died dead down offline',
    'move migrate migration transfer redistribute',
    'synchronize sync',
    'add added',
    'choose chosen pick select',
    'several multiple',
    'stale outdated',
    'resolve resolution',
    'reconcile reconciliation',
    'concurrent simultaneous',
  ].flatMap((row) =>
    row
      .split(' ')
      .map(stemmer)
      .map((stem, _, [first]) => [stem, first] as const),
  ),
);
/** The glossary's synonyms, and capitalized words within a sentence, such as Lamport. */
const NAMES = /Also: .*|(?<=\w )[A-Z]\w+/g;

/** A word, or the quorum inequality in any order and spacing. */
const TOKEN = /(\b[rw]\s*\+\s*[rw]\b(?:\s*[<>≤≥=]+\s*(?:n|rf)\b)?|[\p{L}\p{N}]+)/giu;

/** Returns the same term for all forms of a word, in British and in American spelling. */
function stemOf(token: string): string | null {
  const word = token.toLowerCase();
  if (word.includes('+')) return 'r+w';
  if (STOP_WORDS.has(word)) return null;
  const american = word
    .replace(/centre/, 'center')
    .replace(/(?<=....)is(e|ing|a)/, 'iz$1')
    .replace(/(?<=...)our/, 'or');
  return stemmer(american);
}

/** Like `stemOf`, and also the same for synonyms. */
function termOf(token: string): string | null {
  const stem = stemOf(token);
  return SYNONYMS.get(stem ?? '') ?? stem;
}

const tokensIn = (text: string): string[] => text.replace(/\bco-/gi, 'co').match(TOKEN) ?? [];
const termsIn = (text: string): (string | null)[] => tokensIn(text).map(termOf);

/**
 * Returns the run of sentences that has the most of these terms, with them marked. The first sentence
 * or cell always stays, because it says which system or setting the rest describes.
 */
function excerptOf(text: string, terms: readonly string[]): string[] {
  const isWanted = (token: string) => terms.includes(termOf(token) ?? '');
  const starts = [...text.matchAll(/^|(?<=[.?·] )/g)].map(({ index }) => index);
  const scores = starts.map((at) => {
    const tokens = text.slice(at, at + EXCERPT_LENGTH).match(TOKEN) ?? [];
    return new Set(tokens.filter(isWanted).map(termOf)).size;
  });
  const start = starts[scores.indexOf(Math.max(...scores))] ?? 0;
  const end = text.indexOf(' ', start + EXCERPT_LENGTH);
  const [, second = 0] = starts;
  const lead = text.slice(0, Math.min(start, second)) + (start > second ? '… ' : '');
  const shown = lead + (end < 0 ? text.slice(start) : `${text.slice(start, end)} …`);
  const pieces = [''];
  for (const [i, part] of shown.split(TOKEN).entries()) {
    if (i % 2 && isWanted(part)) pieces.push(part, '');
    else pieces[pieces.length - 1] += part;
  }
  return pieces;
}

export function createSearch(passages: readonly Passage[]): (query: string) => Hit[] {
  const index = new MiniSearch({
    fields: ['title', 'text', 'answers'],
    tokenize: tokensIn,
    processTerm: termOf,
  });
  index.addAll(passages.map((passage, id) => ({ ...passage, id })));
  // In a long question, a technical term matters more than an everyday word that happens to be rare.
  const topics = new Set(
    passages
      .filter(({ source }) => source === 'Glossary' || source === 'Article')
      .flatMap(({ title, text }) => termsIn(`R+W ${title} ${text.match(NAMES) ?? ''}`)),
  );
  const passageOf = (id: number) => passages[id] as Passage;
  const knownStems: Set<string | null>[] = [];
  const stemsOf = (id: number) => {
    const { title, text } = passageOf(id);
    knownStems[id] ??= new Set(tokensIn(`${title} ${text}`).map(stemOf));
    return knownStems[id];
  };
  const isUnknown = (term: string) =>
    index.search(term, { processTerm: (same) => same }).length === 0;

  const vocabulary = [...new Set(passages.flatMap(({ text }) => tokensIn(text.toLowerCase())))];
  /** An unfinished word may be longer than its stem, as "availabi" is than "avail". */
  const completed = (token: string) => {
    const term = termOf(token);
    const word = term && isUnknown(term) && vocabulary.find((one) => one.startsWith(token));
    return word && !termOf(word)?.startsWith(term) ? word : token;
  };

  return (query) => {
    const tokens = tokensIn(query.normalize('NFKC').slice(0, QUERY_LENGTH_MAX).toLowerCase());
    const stems = tokens.flatMap((token) => stemOf(token) ?? []);
    const ambiguous = stems.filter((stem) => SYNONYMS.has(stem));
    const stores = tokens.filter((token) => OTHER_STORES.test(token));
    const weightOf = ({ source, text }: Passage) => {
      if (stores.length === 0) return WEIGHTS[source];
      return stores.some((name) => text.toLowerCase().includes(name)) ? 1 : OFF_TOPIC_WEIGHT;
    };
    const results = index.search(tokens.map(completed).join(' '), {
      boost: { title: 0.6, answers: 0.7 },
      boostDocument: (id) => weightOf(passageOf(id)),
      boostTerm: (term) => (WEAK_TERMS.has(term) ? 0.3 : topics.has(term) ? 1.6 : 1),
      // A word that occurs nowhere may be unfinished or mistyped.
      prefix: isUnknown,
      fuzzy: (term) => term.length > 4 && isUnknown(term) && 0.25,
    });
    // MiniSearch multiplies a score by the number of matched words, which favours long passages.
    for (const result of results) result.score /= Math.sqrt(result.queryTerms.length);
    for (const result of ambiguous.length > 0 ? results : []) {
      const own = stemsOf(result.id);
      const inexact = ambiguous.filter((stem) => !own.has(stem)).length;
      // The fewer other words a query has, the more its choice among synonyms matters.
      result.score *= SYNONYM_WEIGHT ** ((inexact / stems.length) ** 2);
    }
    results.sort((one, other) => other.score - one.score);
    const hits = new Map<string, Hit>();
    for (const { id, terms } of results) {
      const passage = passageOf(id);
      const section = `${passage.source} ${passage.title}`;
      if (!hits.has(section))
        hits.set(section, { ...passage, excerpt: excerptOf(passage.text, terms) });
      if (hits.size === HITS_MAX) break;
    }
    return [...hits.values()];
  };
}
