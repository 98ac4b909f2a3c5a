// How long "Enter a problem" takes from a paste at the size limit to its answer or question.

import { withSite } from './site.mjs';

const LENGTH = 20_000;
const LIMIT_MS = 1000;

const filled = (start, repeated) => (start + repeated.repeat(LENGTH)).slice(0, LENGTH);
const rows = (count, row) => Array.from({ length: count }, (_, i) => row(i)).join('\n');
const PROSE = 'Explain how a ring keeps working, and why each node has several neighbours. ';

const PASTES = {
  prose: filled('A=10, B=35, C=60, N=2. Key 50. ', PROSE),
  'a table of 999 tokens, and a join': filled(
    `Node\tToken\n${rows(999, (i) => `node-${i % 8}\t${i * 1000}`)}\n\nKey 5. X joins at 500. `,
    PROSE,
  ),
  '999 nodes in sentences': filled(`${rows(999, (i) => `n${i} is at ${i * 3}.`)} Key 5. `, PROSE),
  'a question in every sentence': filled('A: 10, B: 20. ', 'It lies at 30. '),
};

export const measure = () =>
  withSite(async (browser, url) => {
    const page = await browser.newPage();
    await page.goto(`${url}?practice=problem`);
    const results = [];
    for (const [paste, text] of Object.entries(PASTES)) {
      const field = page.getByRole('textbox', { name: 'Nodes and tokens' });
      await field.fill('');
      await page.getByRole('alert').waitFor();
      const ms = await field.evaluate(async (textarea, value) => {
        const start = performance.now();
        textarea.value = value;
        textarea.dispatchEvent(new Event('input'));
        do await new Promise(requestAnimationFrame);
        while (
          !textarea.form.querySelector('.worked, .paste-reading') &&
          performance.now() - start < 60_000
        );
        return performance.now() - start;
      }, text);
      results.push({ paste, ms: Math.round(ms) });
    }
    return results;
  });

export const complaints = (results) =>
  results.filter(({ ms }) => ms > LIMIT_MS).map(({ paste, ms }) => `${paste}: ${ms} ms`);
