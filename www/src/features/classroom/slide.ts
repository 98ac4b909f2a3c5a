/** Describes what the presenter screen shows besides the run, so that participants can show it. */

import { SLIDE_CHARS_MAX, type Slide } from '../../../shared/room-texts';
import { whatIfTitle } from '../../account/title';
import { detourText } from '../../account/what-if';
import type { App } from '../../state/app';
import { plain, type Step, verdictOf } from '../../state/content/format';
import { CLOSING } from '../../state/content/lecture';
import { splitTitle } from '../../state/content/scenarios';
import { slideOfLecture } from '../../state/lecture-place';
import { plainText } from '../../state/node-marks';

type Deps = Pick<App, 'run' | 'ui' | 'guide'>;

/** These views compute further runs, which would be too much work for a phone. */
const UNSHARED = new Map([
  ['compare', 'a comparison of designs'],
  ['futures', 'random continuations of this run'],
  ['search', 'a search for faults that break this ring'],
  ['puzzles', 'a puzzle'],
  ['growth', 'a chart of throughput'],
]);

const PAGES = {
  revise: 'the questions to revise',
  course: 'the list of lessons',
  scenarios: 'the list of scenarios',
  lab: 'the lab',
  practice: 'a practice question',
};

const TOO_LARGE: Slide = {
  view: '',
  selection: { tab: 'ring', node: -1, key: '', op: '' },
  unshared: 'more than fits on this device',
};

export function slideOf(app: Deps): Slide {
  const { view, asked, selection } = app.ui;
  const { tab, node, key, op } = selection;
  const unshared = unsharedOf(app);
  const slide = {
    ...(unshared ? { view: '', unshared } : { view, figure: JSON.stringify(asked[view]) }),
    selection: { tab, node, key, op },
    step: stepOf(app) ?? app.ui.room?.ownStep,
    story: unshared ? undefined : storyOf(app),
    playback: app.ui.recovery?.showing?.note,
    framing: app.ui.demonstration?.framing,
    isWhatIf: showsWhatIf(app) || undefined,
  };
  return JSON.stringify(slide).length > SLIDE_CHARS_MAX ? TOO_LARGE : slide;
}

function showsWhatIf({ run, ui: { demonstration }, guide }: Deps): boolean {
  if (guide.detour || run.isFork || run.subject.kind === 'whiteboard') return true;
  return demonstration?.asked !== undefined && demonstration.isOnDetour;
}

function unsharedOf({ run, ui, guide }: Deps): string | undefined {
  if (ui.place.page) return PAGES[ui.place.page.kind];
  if (ui.stories?.isFollowingGossip) return 'how gossip spreads';
  if (ui.stories?.isOpen && run.isFork) return 'what a fault would have changed';
  // A lesson's charts include the run of its previous step, which participants no longer have.
  return ui.view === 'charts' && guide.isLesson ? 'charts of latency' : UNSHARED.get(ui.view);
}

function stepOf({ run, ui, guide }: Deps): Slide['step'] {
  const { isLesson, step, shown, screen, steps, at, phase, scenario, trace, detour } = guide;
  if (!isLesson || !step || !shown || ui.place.page) return undefined;
  if (detour) {
    const paragraphs = [plainText(detourText(run, detour))];
    return { heading: plainText(whatIfTitle(run, detour.moves)), paragraphs, hasPicture: true };
  }
  if (slideOfLecture({ ui, guide }) === 'closing') {
    return {
      heading: CLOSING.title,
      paragraphs: [CLOSING.say, CLOSING.question],
      hasPicture: false,
    };
  }
  const { say, look, table } = shown;
  const { ask, recap, do: task }: Partial<Step> = screen === 0 ? step : {};
  const result = phase === 'over' && trace?.ending !== 'skipped' && task?.done;
  const topic = scenario.title ? ` · ${splitTitle(scenario.title)[0]}` : '';
  return {
    heading: `Step ${at + 1} of ${steps.length}${topic}`,
    paragraphs: [say, ...(recap ?? []), task?.task, result].flatMap((text) =>
      text ? plain(text) : [],
    ),
    question: ask?.question,
    explanation: (ask && plain(verdictOf(step, { ...trace, bet: null }))) || undefined,
    rebuttals: ask && rebuttalsOf(step, trace?.truth ?? -1),
    hasPicture: Boolean(look ?? table) || !(step.quiz ?? step.recap),
    depth: guide.look?.depth ?? undefined,
    table: table ? { ...table, rows: table.rows.map(({ cells }) => ({ cells })) } : undefined,
  };
}

function rebuttalsOf({ quiz, ask }: Step, truth: number): string[] | undefined {
  if (truth < 0) return undefined;
  return (quiz ?? ask)?.choices.map(({ why = '' }, i) => (i === truth ? '' : plain(why)));
}

function storyOf({ ui: { stories, spotlight } }: Deps): Slide['story'] {
  if (!stories?.text || !spotlight) return undefined;
  const { paths, ...shared } = spotlight;
  return { text: stories.text, spotlight: shared };
}
