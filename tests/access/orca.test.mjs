// A student learns with Orca and a keyboard. What Orca said is left in target/orca-*.txt.

import { test } from 'node:test';
import { inRoot } from '../../tools/lib/paths.mjs';
import { openWithOrca } from './orca.mjs';
import { serveSite } from './support.mjs';

const BACK = 'shift+Tab';

test('the first minute and lesson 1 are completed by ear', async (t) => {
  const { choose, hear, moveTo } = await openWithOrca(
    t,
    await serveSite(t),
    inRoot('target/orca-lesson.txt'),
  );
  for (const [button, words, key] of [
    ['Add milk', /A, B and C.* Kill C/],
    ['Kill C', /C is (down|dead)/],
    ['Add eggs', /hint/],
    ['Kill B too', /would refuse/],
    ['Add jam', /sloppy quorum/],
    ['Restart both', /hand/],
    ['Take the course', /spreads them over many machines/],
    ['Next', /central directory/],
    ['Next', /A hash function/],
    ['Next', /hash mod n/],
    ['Next', /into a circle/],
    ['Next', /called consistent hashing/],
    ['Next', /survive growth/],
    ['Next', /number of replicas is called N/],
    ['Next', /is called W/],
    ['Next', /What does D do/],
    ['It forwards', /Correct\. .* forwards the write/, BACK],
    ['Next', /is its coordinator/],
    ['Next', /newer than the old one/],
    ['Next', /is called R/],
    ['Next', /Which nodes will store/],
    ['All six', /every node stored every cart/, BACK],
    ['Next', /preference list/],
    ['Next', /Write cart:ben through/],
    ['Write through A', /not a replica/],
    ['Write through C', /saved one hop/],
    ['Next', /What is the catch/, BACK],
    ['Next', /Back to growth/],
    ['Next', /incremental scalability/],
    ['Next', /keys of N arcs/],
    ['Next', /tokens were fairly even/],
    ['Next', /virtual nodes/],
    ['Next', /nearly equal shares/],
    ['Next', /G has just joined/],
    ['Next', /This is gossip/],
    ['Next', /several hops/],
    ['Next', /few hundred nodes/],
    ['Next', /none is in charge/],
    ['Next', /hashes to 70/],
  ]) {
    await choose(button, key);
    await hear(words);
  }
  await moveTo(/D at 55, E at 70/, 'Down');
  await moveTo(/Exam question 1 of 2/, 'Up');
  for (const [button, words, key] of [
    ['E, F and A', /which includes its own position/],
    ['Next', /main advantage/],
    ['It moves fewer keys', /Only the keys in one arc/, BACK],
  ]) {
    await choose(button, key);
    await hear(words);
  }
});

test('the things to try and a story are completed by ear', async (t) => {
  const url = `${await serveSite(t)}?explore`;
  const { page, choose, hear, moveTo, press } = await openWithOrca(
    t,
    url,
    inRoot('target/orca-explore.txt'),
  );
  const act = async (button, words, key) => {
    await choose(button, key);
    await hear(words);
  };
  const recover = async (button, words = /Recovered/) => {
    await act(button, words);
    await act('Next thing to try', /\w/);
  };
  await hear(/will shoppers notice/);
  await press('Tab');
  await press('Return');
  await hear(/Kill E push button/);
  await act('Kill E', /E is down.* cart change/);
  await act('Kill F too', /majority quorum/);
  await act('Restart both', /Recovered/, BACK);
  await act('Next thing to try', /\w/);
  await act('Stop the traffic and kill E', /raises its heartbeat/);
  await act('Back to the shop', /E is down/);
  await recover('Restart E');
  await act('Switch East off', /East is down.* cart change/);
  await recover('Restart East');
  await act('Cut East off', /East is cut off.* stale reads/);
  await act('% stale', /cart-\d+/);
  while (await page.getByRole('button', { name: 'Next', exact: true }).count())
    await act('Next', /\w/);
  await choose('Done');
  await moveTo(/Moment .*running/, 'Tab');
  await act('Compare with Majority', /Dynamo had fewer failed changes/, BACK);
  await choose('Back to the ring');
  await recover('Reconnect East', /% of reads were stale.* Recovered/);
  await act('Start the rush', /cannot keep up/);
  const offer = page.locator('.shop-action[aria-disabled=false]');
  await act('Grow the ring', /15 nodes/);
  // The button ends the rush as soon as the overload is over, which can be at any moment.
  while ((await offer.innerText({ timeout: 60_000 })) !== 'Next thing to try') {
    await press('Return');
    await hear(/nodes|Next thing to try/);
  }
  await act('Next thing to try', /disk/);
  await act('Lose E’s disk', /disk/);
  await recover('Restart E');
  await act('Kill E for good', /short of a replica/);
  await act('Wait a minute', /still short/);
  await recover('Remove E');
  await act('Lose 3 disks', /with a loss/);
});
