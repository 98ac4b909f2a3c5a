import { expect, test } from 'vitest';
import learners from '../../tests/fixtures/learner-questions.json' with { type: 'json' };
import { PASSAGES_FILE, type Passage } from '../shared/passage.ts';
import { createSearch } from '../shared/text-search.ts';
import { plain } from '../src/state/content/format.ts';
import { LESSONS } from '../src/state/content/lessons.ts';
import { renderManual } from './manual.ts';

const files = await renderManual();
const passages: Passage[] = JSON.parse(String(files.get(PASSAGES_FILE)));
const search = createSearch(passages);

test('four in five of the learners’ questions have their answer among the first three hits', () => {
  const unanswered = learners.questions.filter(
    ({ question, answer }) =>
      !search(question)
        .slice(0, 3)
        .some(({ text }) => RegExp(answer).test(text)),
  );
  expect(unanswered.length, JSON.stringify(unanswered)).toBeLessThanOrEqual(
    learners.questions.length / 5,
  );
});

test('a search finds a later screen of a step, and links to it', () => {
  const [{ href = '' } = {}] = search('Why did D not coordinate the write itself?');
  expect(href).toBe('../?lesson=1&step=3&screen=5');
});

test.each([
  ['DynamoDB', 'DynamoDB'],
  ['md5', 'MD5'],
  ['ＣＲＤＴ', 'CRDT'],
  ['rebalancing', 'rebalancing'],
  ['w+r>n', 'R + W > N'],
  ['availabi', 'availability'],
  ['Lampo', 'Lamport'],
  ['Casandra', 'Cassandra'],
  ['linearisability', 'linearizab'],
  ['data center', 'centre'],
  ['store-mib', 'mib'],
])('a search for %s marks %s', (query, word) => {
  const marked = search(query).flatMap(({ excerpt }) => excerpt.filter((_, i) => i % 2));
  expect(marked.join()).toContain(word);
});

test.each([
  ['How does Riak resolve conflicts?', /Riak.*siblings/],
  ['What partitioning does Riak use?', /Riak.*fixed partitions/],
])('%s is answered by a passage about that store', (question, answer) => {
  const texts = search(question)
    .slice(0, 3)
    .map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringMatching(answer));
});

test('a word outranks its synonyms', () => {
  for (const word of ['offline', 'crash', 'machine']) {
    const hits = search(word).slice(0, 3);
    expect(hits.map(({ title, text }) => `${title} ${text}`.toLowerCase().includes(word))).toEqual([
      true,
      true,
      true,
    ]);
  }
});

test('a hit that denies that hints count names the system or the setting for which that holds', () => {
  const shown = search('Do hints count toward W?').map(
    (it) => `${it.title} ${it.excerpt.join('')}`,
  );
  expect(shown.slice(0, 3).join()).toContain('counts toward W');
  const denials = shown.filter((text) => /not count/.test(text));
  expect(denials).not.toEqual([]);
  for (const text of denials) expect(text).toMatch(/strict|Cassandra|Voldemort/i);
});

test.each(['', ' ?! ', 'what is the', 'zzyzxqq', '(['.repeat(9000)])(
  'query %# finds nothing',
  (query) => {
    expect(search(query)).toEqual([]);
  },
);

test('every passage opens where its text is, and every step has one', () => {
  const letters = (text = '') => text.replace(/[^\p{L}]/gu, '');
  const steps = new Set<string>();
  for (const { href, text } of passages) {
    const [, lesson, step] = /lesson=(\d+)&step=(\d+)/.exec(href) ?? [];
    if (lesson) {
      steps.add(`${lesson}.${step}`);
      const own = JSON.stringify(LESSONS[Number(lesson) - 1]?.scenario.guide?.[Number(step) - 1]);
      expect(letters(plain(own.replaceAll('["', '"'))), href).toContain(
        letters(text.split(' · ')[0]).slice(0, 12),
      );
    } else {
      const [page = '', id] = href.split('#');
      const after = String(files.get(page)).split(` id="${id}">`)[1]?.slice(0, 2000);
      const start = letters(text.split(' · ')[0]).slice(0, 20);
      if (/^\s*<td><\/td>/.test(after ?? '')) continue;
      expect(letters(after?.replace(/<[^>]*>|&\w+;/g, '')).slice(0, start.length), href).toBe(
        start,
      );
    }
  }
  expect(steps.size).toBe(LESSONS.reduce((sum, lesson) => sum + lesson.steps, 0));
  expect(new Set(passages.map(({ source }) => source)).size).toBe(4);
});

test('the article’s main path has at most 2,000 words, and each term has its definition', () => {
  const [main = ''] = /<main.*<\/main>/s.exec(String(files.get('how-dynamo-works.html'))) ?? [];
  const text = main.replace(/<\/summary>.*?<\/details>|<[^>]*>/gs, '');
  expect(text.split(/\s+/).length).toBeLessThanOrEqual(2000);
  expect(main).not.toMatch(/href="glossary[^"]*">|<!--/);
});
