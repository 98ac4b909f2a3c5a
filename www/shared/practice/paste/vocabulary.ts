/** The words that say what a name or a number is. */

export type WordKind = 'node' | 'key' | 'token' | 'ring' | 'link' | 'and' | 'join';

export const NODE_NOUNS = 'node|server|machine|host|peer|cache|shard|member|instance|vnode';
export const KEY_NOUNS = 'key|object|item|file|record|document|request|lookup|user|row';

const plurals = (nouns: string): string => nouns.replace(/\b(?=\||$)/g, 's?');

const PATTERNS: [WordKind, string][] = [
  ['node', plurals(NODE_NOUNS)],
  ['key', `${plurals(KEY_NOUNS)}|successor|succ`],
  [
    'token',
    `${plurals('token|position|id|identifier|location|angle|point|value|range|slot|initial_token')}\
|pos|hash|hashes|hashed`,
  ],
  ['ring', 'ring|circle|space|keyspace'],
  [
    'link',
    'at|to|is|are|has|have|having|owns?|lies?|sits?|holds?|maps?|mapped|placed|located|assigned\
|positioned|occup(?:y|ies)|covers?|claims?',
  ],
  ['and', 'and'],
  ['join', 'joins?|joining|joined|new|add|adds|added|adding|newcomer|inserted|enters|bootstrapped'],
];

const KINDS = PATTERNS.map(([kind, words]) => [kind, new RegExp(`^(?:${words})$`, 'i')] as const);

const simpleKind = (word: string): WordKind | undefined =>
  KINDS.find(([, pattern]) => pattern.test(word))?.[0];

/** Returns nothing for any other word. "node_ids" has the kind of its first part. */
export function kindOfWord(word: string): WordKind | undefined {
  const parts = word.replace(/'s$/, '').split(/[-_.]/).map(simpleKind);
  if (!parts.includes(undefined)) return parts[0];
  return /^\p{L}{3,}[-_]key$/u.test(word) ? 'key' : simpleKind(word);
}

/** Words that would change the answer, which always walks clockwise on a ring without failures. */
export const CAVEATS =
  /\b(?:(?:counter|anti)-? ?clockwise|backwards?|(?:walk|go)\w* back|predecessors?|nearest|closest|fail\w*|crash\w*|dies|(?:is|are|goes) down|offline|leaves?|remov\w+)\b/gi;
