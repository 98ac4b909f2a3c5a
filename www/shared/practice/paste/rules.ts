/** The patterns of the lexer. The first that matches wins, and the last always matches. */

import { NUMBER_WORDS } from '../words.ts';
import type { Kind, Piece, SettingName } from './piece.ts';
import { kindOfWord, NODE_NOUNS } from './vocabulary.ts';

type Fields = Omit<Piece, 'start' | 'end' | 'text'>;
export type Rule = [pattern: string, make: Kind | ((...groups: string[]) => Fields)];

const END = String.raw`(?![\p{L}\p{N}_]|\.\d)`;
const EXPONENT = String.raw`(?:-?\d+|\{-?\d+\}|\(-?\d+\))`;
const POWER = String.raw`(?:\d+ ?[*×·] ?)?\d+ ?(?:\^|\*\*) ?${EXPONENT}`;
const TERM = String.raw`(?:${POWER}|(?:\d*\.\d+|\d+)(?:e[+-]?\d+)?)`;
const UNIT = String.raw`(?: ?(?:[°%]|-?deg(?:rees?)?|\^\{?\\circ\}?))?`;
const COUNT = String.raw`(\d+|${NUMBER_WORDS.join('|')})${END}`;
const IS = '[ \t*$]*(?:[=:]|is|of|is set to)?[ \t*$]*';
export const NODES = `(?:${NODE_NOUNS})`;
const PLACES = '(?:possible |equal )?(?:positions|slots|identifiers|ids|points|partitions)';
const BOUNDARY = String.raw`[\s,:;=()[\]{}|]`;
const DECORATION = '["\'`*$]';

const LINE = String.raw`(?<=^|\n)`;

/** Bullets, numbered items, borders, spaces, LaTeX's table commands, and the sign in "Node #1". */
const LAYOUT = [
  String.raw`${LINE}[ \t]*(?:[-*•◦▪+>]|#+|\([a-z]\)|(?:\d\.?)?[a-z]\)|\(?\d\)|[a-h]\.(?= \p{L}{3,} \w+ \p{L}))[ \t]+`,
  String.raw`(?<=^|(?<![,\p{L}] *)\n)[ \t]*\d\d?[.)][ \t]+`,
  String.raw`${LINE}[-+=|_:~ \t]{3,}(?=\n|$)|[ \t|]+`,
  String.raw`\\\\|\\(?:hline|item|(?:begin|end)(?:\{[^}]*\})+)`,
  String.raw`(?<=\p{L} ?)#(?=\d)`,
  String.raw`(?:${LINE}\d\.\d(?! (?:is|at|maps|hashes|belongs)\b)|(?<=[.?:] )\((?:[a-z]|[ivx]+)\))(?= \p{L}+ \p{L})`,
];

const HEADINGS =
  'question|problem|exercise|example|homework|task|step|part|section|figure|table|slide|page|lab\
|quiz|lecture|week|chapter|assignment|exam|tutorial|worksheet';

/** Phrases that say nothing about the ring, although most have a number. */
const REMARKS = [
  String.raw`(?:${HEADINGS}|fig\.) \d+(?:\.\d+)*[a-z]?(?: of \d+)?${END}(?!,? ?\d)`,
  String.raw`(?<!\w)[pq]\d+[.):](?= \p{L}+ \p{L})|${LINE}[pq]\d+[.)](?= \p{L})|[[(]\d+ (?:points?|pts?|marks?|rows)[\])]`,
  String.raw`\w+ (?:hex )?digits|e\.g\.|i\.e\.|(?:sha-?\d+|md5|crc32|murmur3?)${END}|datacenter:[ \t]*\S+`,
  String.raw`clockwise from 0${END}|wrap\w*(?: around| back)* (?:to|past|after) \d+${END}`,
  String.raw`(?:h|hash|md5|sha-?\d+|id|pos|token)(?=\()`,
  String.raw`${LINE}(?:\S*[$#>] ?)?(?:\S*/)?nodetool\b.*|${LINE}(?:\$|>>>) [a-z][^=\n]*(?=\n|$)`,
  '(?:warning: "nodetool|to view status|note: (?:non-system|ownership)).*',
];

/** An IP address, `host:11211`, `riak@10.0.0.1`, `user:42` and a UUID. */
const NAMES = [
  String.raw`\d+(?:\.\d+){3}(?::\d{2,5}(?= *[:=]|[ \t]+[^\s,;]))?${END}`,
  String.raw`\p{L}[\w.-]*:(\d{4,5})\b(?:(?= *(?:[:=]|->))|(?=[^]*:\1\b)|(?<=:\1\b[^]+))`,
  String.raw`\p{L}[\w-]*@(?:\d+(?:\.\d+){3}|\p{L}[\w-]*(?:\.[\w-]+)+)`,
  String.raw`\p{L}{3,}:\w+(?=["')]* (?:hashes|maps|at|->|=) )`,
  String.raw`[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}`,
];

/** Returns a number without LaTeX, and with a sign for its unit. */
const tidy = (text = ''): string =>
  text
    .replace(/\\[dt]?frac\{(\d+)\}\{(\d+)\}/, '$1/$2')
    .replace(/ ?(?:-?deg(?:rees?)?|\^\{?\\circ\}?)$/i, '°')
    .replace(/[{}()]| (?=[°%])/g, '');

const asNumber = (text = ''): Fields => ({ kind: 'number', value: tidy(text) });

const setting =
  (...names: SettingName[]) =>
  (...values: string[]): Fields => {
    const digits = (value = '') => `${NUMBER_WORDS.indexOf(value.toLowerCase())}`;
    const numberOf = (value = '') => (/\d/.test(value) ? tidy(value) : digits(value));
    return { kind: 'setting', settings: names.map((name, i) => [name, numberOf(values[i])]) };
  };

/** Phrases that give a setting or a count. `number` matches any number. */
function settingRules(number: string): Rule[] {
  const symbol = (letter: string) => String.raw`(?:,? ?\(?(?:${letter})\)?)?${IS}`;
  const unclaimed = String.raw`(?<![=:] *|\b${NODES} )`;
  const size = `(${number})(?! ?(?:[-,] ?\\d|to |\\.\\.)|[ -](?:\\w+ )?(?:${NODES}|bit|token))`;
  return [
    [`${POWER} ?= ?(${number}) ${PLACES}`, setting('size')],
    [String.raw`\(?N, ?R, ?W\)?${IS}\(?(\d+), ?(\d+), ?(\d+)\)?`, setting('n', 'r', 'w')],
    [`(?:replication[ _]factor|n_val|rf)["']?${symbol('n|rf|r|k')}["']?${COUNT}`, setting('n')],
    [
      `(?:number of replicas${symbol('n')}|replica(?:s|tion) *[=:] *)${COUNT}(?!,? ?\\d)`,
      setting('n'),
    ],
    [`${unclaimed}${COUNT}[ -](?:replicas?|copies|way|fold)${END}`, setting('n')],
    [
      String.raw`(?<=\b(?:stores?|stored|keeps?|kept)(?: \w+){0,2} )twice\b`,
      () => setting('n')('2'),
    ],
    [String.raw`(\d+) ?[x×][ -]replica\w*`, setting('n')],
    [
      `(?:replicated|stored|kept) (?:on |to |at |across )?${COUNT} (?:times|(?:[a-z]+ )?${NODES}s)`,
      setting('n'),
    ],
    [`read quorum(?: size)?${symbol('r')}${COUNT}`, setting('r')],
    [`write quorum(?: size)?${symbol('w')}${COUNT}`, setting('w')],
    [String.raw`(?:m ?= ?)?(\d+)[ -]bits?${END}`, setting('bits')],
    [String.raw`bits *[=:] *(\d+)${END}`, setting('bits')],
    [
      `(?:ring[ _]?)?(?:(?:size|circumference|length)${symbol('m|n')}|mod(?:ulo|ulus)?${IS})${size}`,
      setting('size'),
    ],
    [
      `(?:ring|circle|space) (?:of|has|with|wraps(?: around)? at) ${size}(?: (?:${PLACES}))?`,
      setting('size'),
    ],
    [`(${number})[ -](?:slot |position )?(?:ring|circle)${END}(?! *:)`, setting('size')],
    [`${unclaimed}${COUNT} (?:tokens?|positions?)(?=:| each| per| at)`, setting('tokens')],
    [`${unclaimed}${COUNT} (?:tokens|vnodes|virtual nodes)${END}`, setting('tokens')],
    [`num_tokens${IS}${COUNT}`, setting('tokens')],
    [`${unclaimed}(${number}) ${PLACES}${END}`, setting('size')],
    [
      `${unclaimed}${COUNT}(?:-${NODES}| (?:(?!with)[a-z]{4,} ){0,2}${NODES}s)${END}`,
      setting('nodes'),
    ],
  ];
}

function rangeRules(number: string): Rule[] {
  const range = (from = '', to = '', below = ''): Fields => {
    return { kind: 'range', from: tidy(from), value: below + tidy(to) };
  };
  const through = String.raw`- ?| - | ?\.{2,3} ?|(?:, ?\d+)?, ?\.{3},? ?| to | through `;
  const interval = (open = '', from = '', joint = '', to = '', close = '') => {
    const isPair = joint.includes(',') && ['[]', '()'].includes(open + close);
    return { ...range(from, to, close === ')' && open === '[' ? '<' : ''), isPair };
  };
  return [
    [String.raw`([[(]) ?(${number})( ?[,;] ?|${through})(${number}) ?([\])])`, interval],
    [`between (${number}) and (${number})`, range],
    [`(?<!\\b${NODES} (?=\\d+ ))(${number})(?:${through})(${number})`, range],
  ];
}

/** `hex` matches the hexadecimal numbers without `0x` that this paste may have. */
export function rulesOf(hex: string): Rule[] {
  const fraction = String.raw`\\[dt]?frac\{\d+\}\{\d+\}|${TERM}(?: ?/ ?${TERM})?`;
  const offset = String.raw`${POWER} ?[+-] ?\d+(?![\d^]|\*\*)`;
  const unsigned = String.raw`0x[\da-f]+|0b[01]+|${hex}|(?:${offset}|${fraction})${UNIT}`;
  const number = `[+-]?(?:${unsigned})${END}`;
  return [
    ['\n', 'line'],
    ...LAYOUT.map((pattern): Rule => [pattern, 'space']),
    ...REMARKS.map((pattern): Rule => [pattern, 'filler']),
    [String.raw`(?:token|vnode) ?\d+(?= *[:=] *[+-]?\.?\d)`, 'token'],
    ...settingRules(number),
    // What is left of a setting that could not be read must not become a name.
    [`(?:rf|factor|n_val|mod|modulo|num_tokens)${END}`, 'unknown'],
    ...NAMES.map((pattern): Rule => [pattern, 'name']),
    [`${number} (?:mod|%) ${number} ?= ?(${number})`, asNumber],
    ...rangeRules(number),
    [`(${number})`, asNumber],
    [
      String.raw`((?:[\p{L}\d][\p{L}\p{M}\d]*)(?:[-_.#][\p{L}\p{M}\d]+|_\{\d+\})*(?:'(?:s|m|t|re|ll|ve)\b)?)`,
      (word = '') => ({ kind: kindOfWord(word) ?? 'name' }),
    ],
    ['(?<![:=] *)(?:-+>|=+>)|[:=@]', 'sign'],
    ['[,;]|(?<= )&(?= )|-{2,}(?!\\d)', 'comma'],
    [String.raw`(?:(?<!\.)\.|\?|(?<=\p{L}{2})!)(?=["')]*(?:[ \n]|$))`, 'stop'],
    ['-', 'dash'],
    [String.raw`[([]|\\?\{`, 'open'],
    [String.raw`[)\]]|\\?\}`, 'close'],
    [
      `(?<=^|${BOUNDARY})${DECORATION}+|${DECORATION}+(?=$|${BOUNDARY}|[.?](?:\\s|$))`,
      'decoration',
    ],
    ['[^]', 'unknown'],
  ];
}
