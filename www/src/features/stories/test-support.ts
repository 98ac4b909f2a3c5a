/** For unit tests: a paused shop on the real simulator, with its stories. */

import { plainText } from '../../state/node-marks';
import { pausedShop } from '../../state/paused-shop.test-support';
import type { Config } from '../../state/shop/scenario';
import { Finder } from './finder';
import { Replayer } from './replayer';
import { Storyteller } from './stories';
import { momentOf, type Story } from './story';

export const textOf = (story: Pick<Story, 'steps'> | null): string =>
  story?.steps.map(({ text }) => plainText(text)).join('\n') ?? '';

export const causeOf = (story?: Pick<Story, 'steps'> | null): string | undefined =>
  /(The causes?|What made this likelier): .*/.exec(textOf(story ?? null))?.[0];

/** Each entry of the script is a command, or a number of milliseconds to let pass. */
export async function shopAfter(settings: Config, ...script: (object | number)[]) {
  const { app } = await pausedShop(settings);
  const stories = new Storyteller(app, { find: async () => null });
  app.ui.stories = stories;
  await app.playback.seek(0);
  const run = async (...entries: (object | number)[]): Promise<void> => {
    for (const entry of entries) {
      if (typeof entry === 'number') await app.playback.seek(app.run.frame.now + entry);
      else await app.actions.command(entry);
    }
  };
  await run(...script);
  const replayer = new Replayer(app.session, 'story', () => {});
  return {
    app,
    stories,
    run,
    replayer,
    finder: async () => new Finder(replayer, momentOf(app)),
  };
}
