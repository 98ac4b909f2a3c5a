import { expect, test, vi } from 'vitest';
import { controlsOf } from '../features/figures/test-support';
import { openLesson } from '../features/lessons/lesson.test-support';
import { controlsOfTask } from '../features/lessons/task-controls';
import { lessonOf } from '../state/content/lessons';

vi.stubGlobal('dynamoAnimations', 'skip');

test('in lesson 6, a read becomes the context of the next write', async () => {
  const app = await openLesson(
    6,
    lessonOf('6').scenario.guide.findIndex((step) => step.do),
  );
  const act = vi.spyOn(app.actions, 'act');
  const press = async (button: number): Promise<void> => {
    controlsOf(controlsOfTask(app))[button](0);
    await act.mock.results.at(-1)?.value;
    await app.playback.goTo(app.run.frame.now + 500);
    await app.session.pull();
  };
  await press(1);
  await press(0);
  const read = app.run.snap.ops.find(({ kind }) => kind === 'get');
  await press(1);
  const contexts = act.mock.calls.flatMap(([{ put }]) => (put ? [put.context] : []));
  expect(contexts).toEqual([undefined, read.id]);
}, 30_000);
