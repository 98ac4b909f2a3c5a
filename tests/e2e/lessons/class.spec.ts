/** A class: one wall and its phones play the same run, behind the server that a lecture has. */

import { readFileSync } from 'node:fs';
import { type Browser, expect, type Page } from '@playwright/test';
import { plain, type Step } from '../../../www/src/state/content/format';
import { violations } from '../support/accessible';
import { release } from '../support/deployments';
import { Gossip } from '../support/gossip';
import { afterLeases, insecure, test, transition } from '../support/lifecycle';
import { animations, face, Playground } from '../support/page';
import { lessonNumber } from '../support/reader';
import { shownText } from '../support/text';

const LESSON = /^2\. Sloppy quorum/;
/** A class begins with several pages at once, and a small machine takes its time. */
const soon = { timeout: 60_000 };
const PHONE = { viewport: { width: 390, height: 844 } };
let url: string;
/** The fragment of the presenter's link. */
let secret: string;

test.beforeAll(({ lan, presenterLink }) => {
  url = lan;
  secret = new URL(presenterLink).hash;
});

async function openWall(page: Page): Promise<string> {
  await page.goto(url + secret);
  await page.getByRole('button', { name: /^Course/ }).click();
  await animations(page, 'skip');
  await page.getByRole('button', { name: LESSON }).click();
  const lesson = page.getByRole('region', { name: 'Lesson' });
  for (const text of ['First, a good day.', 'its own counts as one']) {
    await lesson.getByRole('button', { name: 'Next', exact: true }).press('Enter');
    await expect(lesson).toContainText(text);
  }
  await animations(page, 'play');
  await page.getByRole('button', { name: 'Class', exact: true }).click();
  return `http://${await page.locator('.wayin .address').textContent()}`;
}

/** One press hides the code, and the next leads to the question of the second step. */
async function toQuestion(page: Page): Promise<void> {
  await page.keyboard.press('PageDown');
  await expect(page.locator('.wayin')).toBeHidden();
  await page.keyboard.press('PageDown');
}

async function openPhone(browser: Browser, link: string): Promise<Page> {
  const page = await (await browser.newContext(PHONE)).newPage();
  await page.goto(link);
  return page;
}

/** Where each page stands, and in what. */
const standing = (pages: Page[]) =>
  Promise.all(
    pages.map((page) =>
      face(page, async (it) => `${(await it.state()).now_ms} ${await it.digest()}`),
    ),
  );

const stateOfA = (page: Page) => face(page, async (it) => (await it.state()).nodes.A?.state);

async function agree(pages: Page[]): Promise<void> {
  const one = async () => new Set(await standing(pages)).size;
  await expect.poll(one, { timeout: 60_000 }).toBe(1);
}

test('the server’s link opens a class, and its secret is neither shown nor shared', async ({
  page,
}) => {
  const link = await openWall(page);
  await page.reload();
  await expect(page.getByRole('toolbar', { name: 'Class' })).toBeAttached(soon);
  const session = await page.context().newCDPSession(page);
  const history = await session.send('Page.getNavigationHistory');
  const addresses = history.entries.map((entry) => entry.url);
  const stored = await page.evaluate(() => JSON.stringify([localStorage, window.history.state]));
  expect([link, stored, ...addresses].join()).not.toContain(secret.replace('#secret=', ''));
});

const phones = { tag: '@emulated' };

test(
  'a phone and the speaker’s window follow a step’s three screens',
  phones,
  async ({ page, browser }) => {
    const { before: [first] = [], after: [last] = [], ...own } = lessonNumber(5).guide[3] as Step;
    const [intro, question, outro] = [first, own, last].map((one) => plain(one?.say ?? '?'));
    await animations(page, 'skip');
    await page.goto(`${url}?lesson=5&step=4${secret}`);
    await page.getByRole('button', { name: 'Class', exact: true }).click();
    const link = `http://${await page.locator('.wayin .address').textContent()}`;
    const phone = await openPhone(browser, link);
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    await page.keyboard.press('PageDown');
    await expect(page.locator('.wayin')).toBeHidden();
    const [speaker] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('s')]);
    const answers = phone.getByRole('list', { name: 'Answers to choose from' });
    const allShow = async (text = '', cartOnC = '', onPhone = text) => {
      await expect(page.locator('.lesson .told')).toContainText(text, soon);
      await expect(phone.locator('.app')).toContainText(onPhone, soon);
      await expect(speaker.getByRole('region', { name: 'On the screen' })).toContainText(text);
      for (const one of [page, phone])
        await expect(one.locator('.label.stored[data-of=C] .datum')).toHaveText(cartOnC, soon);
    };

    await allShow(intro, 'milk');
    await expect(answers).toBeHidden();
    await expect(speaker.getByRole('region', { name: 'Next' })).toContainText(question ?? '');
    await page.keyboard.press('PageDown');
    await answers.getByRole('button', { name: /sees the eggs/ }).click();
    await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);
    await page.keyboard.press('PageUp');
    await expect(page.locator('.lesson .told')).toContainText(intro ?? '', soon);
    await page.keyboard.press('PageDown');
    await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);
    await speaker.keyboard.press('PageDown');
    await expect(page.getByRole('button', { name: /the eggs.*1 vote\b/ })).toBeVisible(soon);
    await speaker.keyboard.press('PageDown');
    await expect(page.locator('.why2')).toContainText('Not quite. No message crosses', soon);
    await expect(phone.locator('.vote-result')).toContainText('No message crosses', soon);
    await page.keyboard.press('PageDown');
    await allShow(outro, 'milk, eggs');

    await page.keyboard.press('PageUp');
    await allShow(question, 'milk, eggs', 'What happens this time?');
    await expect(page.getByRole('button', { name: /the eggs.*1 vote\b/ })).toBeVisible();
    // The answer is hidden again, but its vote stays closed.
    await page.keyboard.press('PageUp');
    await expect(page.locator('.why2')).toBeHidden();
    await expect(answers).toBeHidden();
    await speaker.keyboard.press('PageUp');
    await allShow(intro, 'milk');
    await page.reload();
    await expect(page.locator('.lesson .told')).toContainText(intro ?? '', soon);
  },
);

test(
  'a closed tab resumes an open vote, and not the screens before it',
  phones,
  async ({ page, context, browser }) => {
    await page.goto(`${url}?lesson=5&step=4&screen=2${secret}`);
    await expect(page.getByRole('button', { name: /Not sure/ })).toBeVisible(soon);
    await page.getByRole('button', { name: 'Class', exact: true }).click();
    const phone = await openPhone(
      browser,
      `http://${await page.locator('.wayin .address').textContent()}`,
    );
    await phone.getByRole('button', { name: /times out/ }).click();
    await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);
    await page.close();
    const again = await context.newPage();
    await again.goto(url);
    await again.getByRole('button', { name: 'Resume class' }).click();
    await expect(shownText(again, '1 of 1 voted')).toBeVisible(soon);
    await expect(again.getByRole('heading', { name: 'What happens this time?' })).toBeVisible();
  },
);

test(
  'a phone follows the presenter’s detour without its ballot, and keeps its vote',
  phones,
  async ({ page, browser }) => {
    const phone = await openPhone(browser, await openWall(page));
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    await toQuestion(page);
    const answers = phone.getByRole('list', { name: 'Answers to choose from' });
    await answers.getByRole('button', { name: 'Three' }).click();
    await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);

    await new Playground(page).act('B', 'Kill B');
    await expect(shownText(phone, /What if B is down\?/)).toBeVisible(soon);
    await expect(shownText(phone, /Ann’s write succeeded without B and C/)).toBeVisible(soon);
    await expect(answers).toBeHidden();
    await expect(shownText(phone, /Your choice is kept/)).toBeVisible();
    await phone.keyboard.press('1');
    await agree([page, phone]);

    await page.keyboard.press('PageDown');
    await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);
    await expect(answers.getByRole('button', { pressed: true })).toContainText('Three', soon);
    await agree([page, phone]);
    await expect(new Playground(phone).node('B')).toHaveAccessibleName(/, up,/);
  },
);

test('a phone votes, plays the wall’s run, and returns', phones, async ({ page, browser }) => {
  await openWall(page);
  const first = await openPhone(browser, url);
  await first.getByRole('button', { name: 'Join a class' }).click();
  const form = first.getByRole('dialog', { name: 'Join a class' });
  await form.getByRole('textbox').fill('12345');
  await first.keyboard.press('Enter');
  await expect(form.getByRole('alert')).toHaveText('A class code has six digits.');
  await form.getByRole('textbox').fill(await page.locator('.wayin .code').innerText());
  await first.keyboard.press('Enter');
  await expect(shownText(first, 'You are K1.')).toBeVisible(soon);

  await toQuestion(page);
  const answers = first.getByRole('list', { name: 'Answers to choose from' });
  await expect(answers.getByRole('button')).toHaveCount(4, soon);
  await answers.getByRole('button', { name: 'Three' }).click();
  await first.keyboard.press('2');
  // The vote leaves the question's picture in view.
  await expect(page.getByRole('button', { name: /^Node A,/ })).toBeVisible();
  await page.keyboard.press('q');
  await expect(page.getByRole('button', { name: 'K1, connected, has voted' })).toBeVisible(soon);
  expect(await violations(page), 'the wall').toEqual([]);
  expect(await violations(first), 'the phone').toEqual([]);

  await Promise.all([page.reload(), first.reload()]);
  await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);
  await expect(answers.getByRole('button', { pressed: true })).toContainText('Two', soon);

  // The clicker hides the code before it does anything else.
  await page.keyboard.press('PageDown');
  await expect(page.locator('.wayin')).toBeHidden();
  await expect(shownText(page, '1 of 1 voted')).toBeVisible();

  await page.keyboard.press('o');
  await page.getByRole('button', { name: 'Back to lesson 2' }).click();
  await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);

  // Closed, the vote shows its counts; then the run answers, and is played to its end.
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('button', { name: /Two.*1 vote\b/ })).toBeVisible(soon);
  // A visit to the whiteboard keeps the counts, and opens no second vote.
  await page.keyboard.press('o');
  await page.getByRole('button', { name: 'Back to lesson 2' }).click();
  await expect(page.getByRole('button', { name: /Two.*1 vote\b/ })).toBeVisible(soon);
  await page.keyboard.press('PageDown');
  await expect(page.getByRole('button', { name: /this happened/ })).toBeVisible(soon);
  const result = first.locator('[data-announce]').filter({ hasText: 'Correct answer:' });
  await expect(result).toContainText(/Your answer was right.*Correct answer: Two/s, soon);
  expect(await violations(first), 'the result').toEqual([]);
  await agree([page, first]);

  // The controls appear when the pointer moves anywhere.
  const controls = page.getByRole('toolbar', { name: 'Class' });
  await expect(controls).toHaveCSS('opacity', '0', soon);
  await page.mouse.move(200, 200);
  await expect(controls).toHaveCSS('opacity', '1');
  const download = page.waitForEvent('download');
  await controls.getByRole('button', { name: 'Download votes' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toMatch(/,1,"Two[^"]*","\w+",1\r\n/);

  await first.getByRole('button', { name: 'Try it myself' }).click();
  await face(first, (it) => it.command({ crash: { node: 'A' } }));
  expect([await stateOfA(first), await stateOfA(page)]).toEqual(['crashed', 'up']);
  await first.getByRole('button', { name: 'Back to the class' }).click();
  await agree([page, first]);
  await first.reload();
  await expect(shownText(first, 'You are K1.')).toBeVisible(soon);
  await expect(result).toContainText('Your answer was right.');
  await agree([page, first]);

  // The wall goes on to another lesson: another ring, and another run.
  await page.keyboard.press('q');
  await page.getByRole('button', { name: 'Lessons', exact: true }).click();
  await page.getByRole('button', { name: /^3\. Hinted handoff/ }).click();
  const title = async () => JSON.parse(await face(first, (it) => it.scenario())).title;
  await expect.poll(title, soon).toContain('recovered node catch up');
  await agree([page, first]);
});

test(
  'a closed tab resumes its vote, and a phone gets a figure that had failed',
  phones,
  async ({ page, context, browser }) => {
    await page.goto(`${url}?lesson=10&step=3${secret}`);
    await page.getByRole('button', { name: 'Class', exact: true }).click();
    const link = `http://${await page.locator('.wayin .address').textContent()}`;
    const phone = await (await browser.newContext(PHONE)).newPage();
    await phone.route(/later-gossip/, (route) => route.abort(), { times: 1 });
    await phone.goto(link);
    await expect(phone.locator('.finding')).toContainText('20 nodes', soon);
    await phone.getByRole('button', { name: 'About 6' }).click();
    await expect(shownText(phone, 'Your vote was counted').first()).toBeVisible(soon);
    await page.close();
    const again = await context.newPage();
    await again.goto(url);
    await again.getByRole('button', { name: 'Resume class' }).click();
    await expect(shownText(again, '1 of 1 voted')).toBeVisible(soon);
    await again.getByRole('slider', { name: 'Step' }).press('End');
    await expect(shownText(phone, 'What is the purpose of seed nodes?').first()).toBeVisible(soon);
    await expect(again.getByRole('button', { name: 'Download votes' })).toBeAttached();
  },
);

test('a phone follows a figure, and tries it', phones, async ({ page, browser }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${url}?lesson=6&step=1&screen=5${secret}`);
  const button = (on: Page, name: string) => on.getByRole('button', { name, exact: true });
  const finding = (on: Page) => on.locator('.step-figure[aria-busy=false] .finding');
  const first = (await finding(page).textContent()) ?? '';
  await button(page, 'Class').click();
  const link = `http://${await page.locator('.wayin .address').textContent()}`;
  await page.keyboard.press('PageDown');
  await expect(page.locator('.wayin')).toBeHidden();
  const phone = await openPhone(browser, link);
  for (const one of [phone, page]) await expect(finding(one)).toHaveText(first, soon);

  await button(phone, 'Show me').click();
  await expect(finding(phone)).not.toHaveText(first);
  const own = (await finding(phone).textContent()) ?? '';
  await page.keyboard.press('PageDown');
  await expect(finding(page)).toHaveText(own);
  await expect(async () => {
    if (await page.getByText('Step 1 of').count()) await page.keyboard.press('PageDown');
    expect(await page.getByText('Step 2 of').count()).toBeGreaterThan(0);
    expect(await phone.locator('.app').getByText('The presenter has moved on.').count()).toBe(1);
  }).toPass(soon);
  await expect(finding(phone)).toHaveText(own);
  await button(phone, 'Back to the class').click();
  await expect(shownText(phone, 'Step 2 of')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(finding(phone)).toHaveText((await finding(page).textContent()) ?? '', soon);

  page.once('dialog', (dialog) => dialog.dismiss());
  await button(page, 'End class').click();
  await button(page, 'Lock devices').click();
  await expect(shownText(phone, 'The presenter has locked all devices.').first()).toBeVisible(soon);
  page.once('dialog', (dialog) => dialog.accept());
  await button(page, 'End class').click();
  await expect(phone.getByRole('alert')).toHaveText('The class has ended.', soon);
});

test(
  'a phone has its seat before anything that draws has come',
  phones,
  async ({ page, browser }) => {
    const link = await openWall(page);
    const slow = await (await browser.newContext(PHONE)).newPage();
    let letCome = () => {};
    const isCome = new Promise<void>((come) => {
      letCome = come;
    });
    await slow.route(/assets\/(?!first-)/, async (route) => {
      await isCome;
      await route.continue();
    });
    await slow.goto(link, { waitUntil: 'commit' });
    await expect(page.getByRole('button', { name: 'K1, connected' })).toBeVisible(soon);
    letCome();
    await expect(shownText(slow, 'You are K1.')).toBeVisible(soon);

    // Sent out, it does not come back when it is loaded again.
    await page.getByRole('button', { name: 'K1, connected' }).click();
    await page.getByRole('button', { name: 'Remove K1' }).click();
    const out = slow.getByRole('alert').filter({ hasText: 'The presenter removed you' });
    await expect(out).toBeVisible(soon);
    await slow.reload();
    await expect(out).toBeVisible(soon);
  },
);

test(
  'the class is one real ring, and its acts open as a run',
  phones,
  async ({ page, browser }) => {
    const link = await openWall(page);
    const phone = await openPhone(browser, link);
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    await page.getByRole('button', { name: 'Form a ring' }).click();
    await expect(shownText(phone, 'This tab is node K1 of')).toBeVisible(soon);
    await expect(page.getByTestId('caption')).toContainText('A ring of 2 devices.', soon);
    expect(await violations(page)).toEqual([]);

    await phone.getByRole('button', { name: 'bread' }).click();
    // Not refused: the shelf waits until the ring has formed.
    await expect(shownText(page, 'K1 added bread to cart:ann', { exact: true })).toBeVisible(soon);
    // What nobody took from the shelf waits until the teacher looks.
    await phone.getByText('Send a request…').click();
    await phone.getByLabel('Value', { exact: true }).fill('<b>x</b>');
    await phone.getByRole('button', { name: 'Put', exact: true }).click();
    await expect(shownText(page, 'K1 put (8 characters) into cart:ann')).toBeVisible(soon);
    const replica = page.locator('.label.stored[data-of="K1"]');
    await expect(replica).toHaveAccessibleName(/\(8 characters\)/, soon);
    // The form has not read the cart, so its put replaces nothing.
    const siblings = page.getByRole('list', { name: 'Siblings' }).getByRole('listitem');
    await expect(siblings).toHaveCount(2, soon);
    await phone.getByRole('button', { name: 'tea' }).click();
    const cart = page.getByRole('region', { name: 'Cart' });
    await expect(cart).toHaveText('In the cart: bread, tea, (8 characters)', soon);
    await expect(shownText(page, 'K1 added tea to cart:ann')).toBeVisible(soon);
    await expect(page.locator('.app')).not.toContainText('<b>');
    await page.reload();
    await page.getByRole('button', { name: 'Show typed text' }).click();
    await expect(shownText(page, 'K1 put <b>x</b> into cart:ann')).toBeVisible();
    await expect(replica).toHaveAccessibleName(/<b>x<\/b>/, soon);

    // Who comes late is a node too.
    const late = await openPhone(browser, link);
    await expect(shownText(late, 'This tab is node K2 of')).toBeVisible(soon);

    const removal = face(phone, (it) => it.command({ leave: { node: 'W' } }));
    await expect(removal).rejects.toThrow('can remove only its own node');

    const knownRings = () => phone.evaluate(() => localStorage.getItem('dynamo.rings'));
    expect(await knownRings()).toContain('ring=class-');
    await page.getByRole('button', { name: 'Replay in the simulator' }).click();
    const scenario = () => face(page, async (it) => JSON.parse(await it.scenario()));
    await expect(async () => {
      const { title, script } = await scenario();
      expect(title).toContain('a replay on a simulated network');
      expect(script.filter((line: object) => 'put' in line)).toHaveLength(3);
      expect(script.findLast((line: object) => 'put' in line).put.context).toBe('K1-g2');
    }).toPass(soon);
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    expect(await knownRings()).toBe('[]');
    await agree([page, phone]);
  },
);

test(
  'a phone without HTTPS is locked, and its node receives the writes that it missed',
  phones,
  async ({ suspend, page, phone, browser }) => {
    const link = await openWall(page);
    await phone.goto(insecure(link));
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    expect(await phone.evaluate(() => 'locks' in navigator)).toBe(false);
    const other = await openPhone(browser, link);
    await page.getByRole('button', { name: 'Form a ring' }).click();
    await expect(page.getByRole('button', { name: /^Node \w+, up/ })).toHaveCount(3, soon);
    for (const one of [page, phone]) await expect(one).toHaveURL(/#ring=class-\d{6}-\w{4}$/);
    await expect(other.getByRole('button', { name: 'bread' })).toBeEnabled(soon);

    const gossip = new Gossip(page);
    await gossip.press('Follow gossip');
    await gossip.says(/heard it within/);
    await page.keyboard.press('Escape');

    const resume = await suspend(phone);
    await other.getByRole('button', { name: 'bread' }).click();
    const caption = page.getByTestId('caption');
    await expect(caption).toContainText('K1 does not respond.', soon);
    await afterLeases(resume);
    await expect(caption).toContainText(/K1 is back.*up to date/, soon);
    await expect(page.locator('.label.stored[data-of="K1"]')).toHaveAccessibleName(/bread/, soon);

    for (const one of [page, phone]) await transition(one, 'pagehide');
    for (const one of [page, phone]) await transition(one, 'pageshow');
    await expect(page.getByRole('button', { name: /^Node \w+, up/ })).toHaveCount(3, soon);
    await phone.getByRole('button', { name: 'milk' }).click();
    await expect(shownText(page, 'K1 added milk to cart:ann', { exact: true })).toBeVisible(soon);
    await expect(page.getByRole('region', { name: 'Cart' })).toContainText('bread, milk', soon);
  },
);

test(
  'a phone follows the shop through a partition, a story and a rush',
  phones,
  async ({ page, browser }) => {
    const phone = await openPhone(browser, await openWall(page));
    await phone.setViewportSize({ width: 390, height: 664 });
    await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
    await page.keyboard.press('q');
    const ring = new Playground(page);
    await ring.button('End presenting').press('Enter');
    await ring.button('Shop').click();
    await ring.button('Pause').click();
    await ring.unfold('East');
    await ring.button('Cut off East').click();
    await expect(phone.getByTestId('sentence')).toContainText('East is cut off', soon);
    await ring.advance(20_000);
    await page.getByRole('button', { name: /% stale reads/ }).click();
    const steps = Number((await page.locator('.story-count').innerText()).split(' of ')[1]);
    for (let step = 1; step < steps; step++) await page.keyboard.press('PageDown');
    await expect(phone.locator('.quorum-card')).toHaveText([/^Write from/, /^Read from/], soon);
    await expect(phone.getByTestId('sentence')).toBeInViewport();
    await agree([page, phone]);
    await ring.button('Done').click();
    await ring.button('Compare with Majority').click();
    await expect(shownText(phone, 'a comparison of designs').first()).toBeVisible(soon);
    await ring.button('Back to the ring').click();
    await ring.button('Reconnect East').click();
    await page.getByRole('slider', { name: 'Traffic' }).press('End');
    await ring.button('Add 3 nodes').click();
    await expect(page.locator('.zone-node')).toHaveCount(15);
    await ring.advance(20_000);
    await expect(phone.locator('.busy-meter')).toHaveCount(15, soon);
    await agree([page, phone]);
  },
);

test('an outdated phone updates, and keeps its name and vote', async ({ page, browser }) => {
  const newer = await release(2);
  const publish = async (tab: Page) => {
    // Chromium does not count a routed page as local, and would block its sockets.
    await tab.context().grantPermissions(['local-network-access']);
    await tab.route(`${url}**`, (route) => {
      const path = new URL(route.request().url()).pathname.replace(/\/$/, '/index.html');
      const type = { html: 'text/html', js: 'text/javascript' }[path.replace(/.*\./, '')];
      const body = newer.get(path);
      return body
        ? route.fulfill({ body, contentType: type ?? 'application/wasm' })
        : route.continue();
    });
  };
  await publish(page);
  const phone = await openPhone(browser, await openWall(page));
  await expect(phone.getByRole('alert')).toContainText('class comes from a newer release', soon);
  await toQuestion(page);
  await phone.getByRole('button', { name: 'Three' }).click();
  await expect(shownText(page, '1 of 1 voted')).toBeVisible(soon);

  await publish(phone);
  const update = phone.getByRole('button', { name: 'Update' });
  await Promise.all([phone.waitForEvent('load'), update.click()]);
  await expect(shownText(phone, 'You are K1.')).toBeVisible(soon);
  await expect(phone.getByRole('button', { name: 'Three', pressed: true })).toBeVisible(soon);
  await agree([page, phone]);
  await expect(update).toHaveCount(0);
});
