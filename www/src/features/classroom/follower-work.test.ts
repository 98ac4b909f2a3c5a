import { expect, onTestFinished, test, vi } from 'vitest';
import type { ToAll } from '../../../shared/room-texts';
import { pausedShop } from '../../state/paused-shop.test-support';
import { openApp } from '../../state/test-engine';
import { Follower } from './follower';
import { Mirror } from './mirror';

const join = (name: string, via: string) => ({ join: { name, via, zone: 'West' } });

test('a phone that lags behind adds nodes without opening the run again', async () => {
  const [{ app: presenter, play }, phone] = [await pausedShop(), await openApp()];
  const follower = new Follower(phone, () => {});
  const network: Partial<ToAll>[] = [];
  const mirror = new Mirror(presenter, (field, value) => network.push({ [field]: value }));
  mirror.stop();
  onTestFinished(() => follower.stop());
  let openings = 0;
  phone.ui.on('opened', () => openings++);
  const share = async () => {
    await mirror.look();
    for (const { run, line, go } of network.splice(0)) {
      if (run) await follower.run(run);
      if (line) follower.line(line);
      if (go) follower.go(go);
      await phone.session.pull();
      await new Promise((resolve) => setTimeout(resolve));
    }
    await vi.waitUntil(() => phone.run.frame.now === presenter.run.frame.now, 50_000);
    expect(phone.run.frame.digest).toBe(presenter.run.frame.digest);
  };
  follower.begin();
  await share();
  await play(1234.5678);
  await presenter.actions.actAtOnce([join('M', 'A'), join('N', 'B'), join('O', 'C')]);
  await play(300);
  await play(700, { crash: { node: 'E' } }, join('P', 'D'));
  await share();
  expect([phone.run.frame.nodes, openings]).toEqual([16, 1]);
});
