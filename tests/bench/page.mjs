// What the opening page takes of a processor while hardly anything happens: the time of all
// processes of the browser, as they count it, against the time that passed.

import { inRoot } from '../../tools/lib/paths.mjs';
import { VIEWPORT, withSite } from './site.mjs';

const SETTLED_MS = 3000;
const MEASURED_MS = 10_000;
/** In percent of one core, without a graphics processor. */
const AIM = 20;

const STATES = [
  { state: 'first screen', enter: async () => {} },
  { state: 'gossip alone', aim: AIM, enter: (page) => page.goto(`${page.url()}?layout=explore`) },
  { state: 'paused', enter: (page) => face(page, 'pause') },
  {
    state: 'off screen',
    enter: async (page) => {
      await face(page, 'run');
      await page.addStyleTag({ content: 'dynamo-playground { transform: translateY(9000px) }' });
    },
  },
  { state: 'course page', aim: AIM, enter: openCourse },
];

/** Three elements and a frame, as a teacher's own page has them; two of the four are in sight. */
const COURSE = inRoot('tests/fixtures/host-page');

async function openCourse(page) {
  await page.route('**/course', (route) => route.fulfill({ path: `${COURSE}/index.html` }));
  await page.route('**/course.css', (route) => route.fulfill({ path: `${COURSE}/course.css` }));
  await page.goto(new URL('/course', page.url()).href);
  // The lesson plays up to its first question, and waits there.
  const moment = () =>
    page.locator('[lesson]').evaluate(async (one) => (await one.playground.state()).now_ms);
  for (let [before, now] = [-1, 0]; before !== now;) {
    before = now;
    await page.waitForTimeout(3000);
    now = await moment();
  }
}

const face = (page, act) =>
  page.evaluate((name) => document.querySelector('dynamo-playground').playground[name](), act);

/** Gives one row a state: how much of a core, in percent. */
export function measure() {
  return withSite(async (browser, url) => {
    const page = await browser.newPage({ viewport: VIEWPORT });
    await page.goto(url);
    await page.getByRole('button', { name: /^Node A,/ }).waitFor();
    const session = await browser.newBrowserCDPSession();
    const rows = [];
    for (const { state, aim, enter } of STATES) {
      await enter(page);
      await page.waitForTimeout(SETTLED_MS);
      const [began, before] = [performance.now(), await spentMs(session)];
      await page.waitForTimeout(MEASURED_MS);
      const spent = (await spentMs(session)) - before;
      rows.push({ state, percent: (100 * spent) / (performance.now() - began), aim });
    }
    return rows;
  });
}

async function spentMs(session) {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
}

/** For people: a line a state. */
export function tableOf(rows) {
  const line = ({ state, percent, aim = '' }) =>
    state.padEnd(14) + percent.toFixed(1).padStart(12) + String(aim).padStart(5);
  return ['', '              % of a core  aim', ...rows.map(line), ''].join('\n');
}
