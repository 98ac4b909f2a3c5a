import { expect, test, vi } from 'vitest';
import { LESSONS } from '../../state/content/lessons';
import { FIRST_MINUTE } from '../../state/content/scenarios';
import { OWN, type Subject } from '../../state/content/subject';
import { isFirstMinute } from '../../state/layout';
import { toLesson } from '../../state/place';
import { type Run, runOf, writeRun } from '../../state/share';
import { SHOP } from '../../state/shop/scenario';
import { replay } from '../../state/shop-runs';
import { openTab } from './tab.test-support';

vi.stubGlobal('dynamoAnimations', 'skip');

const LESSON = LESSONS[1]!;

async function linkTo(subject: Subject): Promise<Run> {
  const { app, go } = await openTab();
  await go({ subject });
  return structuredClone(await runOf(app));
}

async function follow(link: Run) {
  const tab = await openTab();
  await tab.go({ subject: { kind: 'scenario', id: await writeRun(link) } });
  return tab;
}

const asReleased = (link: Run): Run => ({ ...link, subject: undefined });

test.each<Subject>([
  { kind: 'shop' },
  { kind: 'first-minute' },
  { kind: 'six-nodes' },
  { kind: 'lesson', id: '2' },
  { kind: 'scenario', id: 'slow-node' },
  { kind: 'figure', id: 'overlap' },
  { kind: 'puzzle', id: 'two-sides' },
])('a link keeps the subject %j, also in the released form', async (subject) => {
  const link = await linkTo(subject);
  for (const one of [link, asReleased(link)]) {
    expect((await follow(one)).shown().subject).toEqual(subject);
  }
});

test('an edited copy of a lesson never replaces the lesson', async () => {
  const copy = { ...LESSON.scenario, guide: [{ say: 'My own words.' }, { say: 'The end.' }] };
  const link = await linkTo({ kind: 'scenario', id: JSON.stringify(copy) });
  expect(link.subject).toEqual(OWN);
  for (const one of [link, asReleased(link), { ...link, subject: toLesson(2).subject }]) {
    const { app, go, shown } = await follow(one);
    expect([shown().subject.kind, app.guide.step?.say]).toEqual(['own', 'My own words.']);
    await go(toLesson(2));
    expect(app.guide.scenario).toEqual(LESSON.scenario);
  }
});

test('the course continues from a link to an earlier version of a lesson', async () => {
  const earlier = { ...LESSON.scenario, title: LESSON.former?.[0] };
  const link = await linkTo({ kind: 'scenario', id: JSON.stringify(earlier) });
  expect((await follow(link)).app.guide.lesson).toBeUndefined();
  const tab = await follow(asReleased(link));
  expect(tab.app.guide.lesson).toBe('2');
  expect((await follow(await runOf(tab.app))).app.guide.lesson).toBe('2');
});

test('a renamed shop is a shop, and a borrowed title changes nothing', async () => {
  const { app, shown } = await openTab();
  await app.actions.load({ ...SHOP, title: 'My shop', config: { nodes: 5 } });
  expect(shown().subject.kind).toBe('shop');
  expect((await follow(asReleased(await runOf(app)))).shown().subject.kind).toBe('shop');
  for (const { title } of [SHOP, FIRST_MINUTE]) {
    await app.actions.load({ version: 1, until_ms: 1000, title });
    expect([shown().subject, isFirstMinute(app)]).toEqual([OWN, false]);
    expect((await follow(await runOf(app))).shown().subject).toEqual(OWN);
  }
});

test('other settings keep the subject of free play, but leave a lesson as it was', async () => {
  const { app, go, shown } = await openTab();
  const rerun = () => replay(app, { ...app.run.source.config, w: 1 });
  await go({ subject: { kind: 'first-minute' } });
  await rerun();
  expect(shown().subject.kind).toBe('first-minute');
  await go({ ...toLesson(2), step: 1 });
  const before = shown();
  await rerun();
  expect([shown().subject, app.guide.left?.subject]).toEqual([OWN, before.subject]);
  await go(toLesson(2));
  expect(shown()).toEqual(before);
});

test('an earlier run returns with its subject', async () => {
  const { app, go, shown } = await openTab();
  await go({ subject: { kind: 'first-minute' } });
  await go({ subject: { kind: 'shop' } });
  await app.past.return(app.past.runs.left[0]!);
  expect(shown().subject.kind).toBe('first-minute');
});

test('a figure is a place only while its view is shown', async () => {
  const { app, go, shown } = await openTab();
  await go({ subject: { kind: 'figure', id: 'overlap' } });
  app.ui.showView('merkle');
  expect(shown().subject.kind).toBe('six-nodes');
});
