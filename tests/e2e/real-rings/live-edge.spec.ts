/** The live ring of `npm run edge`, alone and mixed with a Node process and a worker. */

import { expect } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import { inRoot } from '../../../tools/lib/paths.mjs';
import { insecure, test } from '../support/lifecycle';
import { Live, SLOW } from '../support/live';
import { freePort, Machine, Member, SECRET } from '../support/nodes';

let machine: Machine;
test.beforeEach(() => {
  machine = new Machine();
});
test.afterEach(() => machine.end());

async function joinProcess(name: string, via: string, ...flags: string[]): Promise<Member> {
  const at = `127.0.0.1:${await freePort()}`;
  const where = ['--listen', at, '--data', `${machine.folder}/${name}`, '--join', via];
  machine.start('node', '--ring', 'edge', '--name', name, ...where, ...flags);
  return new Member(machine, `${at}/rings/edge`);
}

test('a server without a ring names ring init, and the page shows the ring after it', async ({
  page,
}) => {
  const { link, member } = await machine.waitingEdge('--nodes', '3');
  expect(machine.out).toMatch(/surviving nodes instead.*\n.* init --url http:\S+ --secret-file /);
  await page.goto(link);
  const caption = page.getByTestId('caption');
  await expect(caption).toContainText(/ring init.*start its surviving nodes instead/);
  await expect(page.getByText('check that the node is running')).toHaveCount(0);
  await page.getByRole('button', { name: 'Put' }).first().click();
  await expect(page.getByText('there was no ring yet').first()).toBeVisible();
  await member('C').found();
  await expect(caption).not.toContainText('ring init');
  await expect(page.getByRole('button', { name: /^Node C/ })).toBeVisible();
});

test('the first minute runs on six Durable Objects, and curl appears', async ({ page }) => {
  const { link, member } = await machine.edge();
  const live = await Live.open(page, link);
  const replicas = await live.firstMinute(
    async (_, holder) => {
      // The HTTP API is a second witness, which does not use the observer protocol.
      for (const name of ['A', 'B', 'D', 'E', 'F']) {
        const { hints } = await member(name).json<{ hints: number }>('');
        expect(hints, name).toBe(name === holder ? 1 : 0);
      }
      if (holder) expect(await member('C').get('cart:ann')).toMatch(/^503 .*was killed/);
    },
    { awaitsSuspicions: true },
  );
  expect(replicas).toEqual(['A', 'B', 'C']);
  await member('B').put('greeting', 'hello');
  await expect(live.caption).toContainText('An HTTP client’s write of greeting succeeded', SLOW);
  await live.expectCopies({ D: 'hello', E: 'hello', F: 'hello' }, 'greeting');

  await page.goto(link.replace(SECRET, 'f'.repeat(32)));
  await expect(live.caption).toContainText('refused this page: the secret does not match');
  await expect(live.nodes).toHaveCount(0);
});

async function clientCode(): Promise<string> {
  const lib = { entry: inRoot('www/api/client.ts'), formats: ['es' as const] };
  const built = await build({ configFile: false, logLevel: 'warn', build: { lib, write: false } });
  return (built as Rolldown.RolldownOutput[])[0]?.output[0].code ?? '';
}

test('the package’s client keeps non-ASCII metadata from another origin', async ({ page }) => {
  const { host } = await machine.edge('--nodes', '3');
  const code = await clientCode();
  await page.goto(`http://${host.replace('127.0.0.1', 'localhost')}/manual/`);
  const metadata = { owner: 'Jürgen 🦆', shop: 'west' };
  const versions = await page.evaluate(
    async ({ code, options, metadata }) => {
      const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
      const client = new (await import(url)).Client(options);
      await client.put('cart', ['milk'], { metadata });
      await client.update('cart', (carts: string[][]) => [...carts.flat(), 'eggs']);
      return (await client.get('cart')).versions;
    },
    { code, options: { nodes: [host], ring: 'edge', secret: SECRET }, metadata },
  );
  expect(versions).toMatchObject([{ value: ['milk', 'eggs'], metadata }]);
});

test('the package’s client works in a page without HTTPS', async ({ phone: page }) => {
  const { host } = await machine.edge('--nodes', '3');
  await page.goto(insecure(`http://${host}/manual/`));
  const sent = page.waitForRequest((request) => request.method() === 'PUT');
  const result = await page.evaluate(
    async ({ code, options }) => {
      const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
      const client = new (await import(url)).Client(options);
      await client.put('cart', 'milk');
      return { isSecureContext, values: (await client.get('cart')).values };
    },
    {
      code: await clientCode(),
      options: { nodes: [insecure(host)], ring: 'edge', secret: SECRET },
    },
  );
  expect(result).toEqual({ isSecureContext: false, values: ['milk'] });
  expect(await (await sent).headerValue('Authorization')).not.toContain(SECRET);
});

test('a forgotten page stops its shoppers and disconnects, and says so', async ({
  phone: page,
}) => {
  const { link, member } = await machine.edge('--nodes', '3');
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.clock.install();
  // The limits do not apply to a server on the page's own machine.
  const live = await Live.open(page, link.replace(/via=.*/, insecure));
  const panel = page.getByRole('complementary', { name: 'Stores' });
  await live.addNode.click();
  await member('A').knows(4);
  await expect(panel).toContainText('The shoppers stop after 5 minutes');
  await live.useTool('Start the shoppers');
  await page.getByRole('button', { name: 'Back to the whiteboard' }).click();
  await page.clock.fastForward('05:00');
  await expect(panel).toContainText('The shoppers stopped after 5 minutes');
  for (const use of [() => page.keyboard.press('Shift'), () => live.state()]) {
    await use();
    await page.clock.fastForward('57:00');
    await expect(panel).toContainText('Start the shoppers');
  }
  await page.clock.fastForward('03:00');
  await expect(page.getByRole('alert')).toContainText('Nobody has used this page for 60 minutes');
  const onlySiblings = { observers: 0, links: [expect.any(Number), expect.any(Number)] };
  await expect.poll(() => member('A').json(''), SLOW).toMatchObject({ transport: onlySiblings });
  await page.getByRole('button', { name: 'Reconnect' }).click();
  for (const name of 'ABCD') await expect(live.node(name)).toHaveAccessibleName(/, up,/, SLOW);
});

test('the first minute runs on a mixed ring, where faults need an opt-in', async ({ page }) => {
  const { link, host } = await machine.edge('--nodes', '3');
  const [open, guarded] = [
    await joinProcess('P', host, '--allow-faults'),
    await joinProcess('Q', host),
  ];
  await open.knows(5);
  const live = await Live.open(page, link);
  await live.addNode.click();
  await guarded.knows(6);
  const hosts = page.locator('.hosts li');
  await expect(hosts).toHaveText(
    [/D\s+a worker/, /P\s+Q\s+Node proc/, /A\s+B\s+C\s+Durable/],
    SLOW,
  );
  await expect(live.caption).toContainText('D joins the ring', SLOW);
  await expect(page.getByRole('img', { name: /5 of 5 know D joined/ })).toBeVisible(SLOW);

  await live.choose('Q', 'Kill Q');
  await expect(page.getByRole('alert')).toContainText('start it with --allow-faults');
  await expect(live.node('Q')).toHaveAccessibleName(/, up,/);
  await live.firstMinute(async () => undefined);
  await live.choose('B', 'Kill B');
  await page.getByRole('button', { name: 'Add 2 minutes to the kill of B' }).click();
  await expect(page.getByRole('list', { name: 'Faults in effect' })).toContainText(/in [34]:/);
  await live.choose('B', 'Restart B');
  for (const name of ['P', 'D', 'A']) {
    await live.choose(name, `Kill ${name}`);
    await expect(live.node(name)).not.toHaveAccessibleName(/, up,/);
    await live.choose(name, `Restart ${name}`);
    await expect(live.node(name)).toHaveAccessibleName(/, up,/, SLOW);
  }
  await expect.poll(() => open.get('cart:ann'), SLOW).toBe('200 milk, eggs, jam');
});
