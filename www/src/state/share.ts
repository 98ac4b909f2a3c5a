/**
 * A run as a link: `#run=1.` and then scenario, commands, moment and selection, packed. All of it
 * stands in the fragment, which no browser sends to a server.
 */

import { BUILD } from '../engine/report';
import type { App } from './app';
import { fileOf, valueOfFile } from './board-steps';
import { lineName } from './branches';
import type { ScenarioJson } from './content/scenarios';
import { screensOf } from './content/screens';
import { OWN, type Subject, subjectOfRerun } from './content/subject';
import type { Reading } from './guide/reading';
import { isLearn, isWhiteboard } from './layout';
import { readUpTo } from './read-stream';
import { type Maker, THIS_PAGE, updateFor } from './release';
import type { KeptRun } from './runs';
import type { Selection, Tab } from './selection';
import { NeedsUpdate } from './update';
import { adoptBoard, valueOfRun } from './whiteboard-runs';

type Deps = Pick<
  App,
  'run' | 'ui' | 'session' | 'playback' | 'excursions' | 'actions' | 'past' | 'guide'
>;

export interface Run extends Maker {
  /** With every command so far. */
  scenario: ScenarioJson;
  /** What the run was opened as. Releases up to 0.7.0 wrote none. */
  subject?: Subject;
  at_ms: number;
  /** Of the run at that moment, by which whoever opens it knows that it is the same. */
  digest: string;
  /** Of the way in which it was computed. */
  digest_version: number;
  selection: Pick<Selection, 'tab' | 'node' | 'key' | 'op'>;
  /** How many steps of its guide are done: for pages that do not know what a reading is. */
  step?: number;
  /** What the reader had come to in its guide. */
  reading?: Reading;
  /** The id of the view on the stage; none where it is the first. */
  view?: string;
  /** Absent for Explore, as in links that predate Learn. */
  layout?: 'learn';
  /** What that view was asked, in its own words. */
  asked?: unknown;
  /** The open story and its step. `at_ms` is then that step's time. */
  story?: object;
  /** So many lines of its script came with it; all, where it does not say. */
  given?: number;
  /** How far it has been played, where that is beyond its moment. */
  end_ms?: number;
  /** Other futures of the same ring. */
  futures?: Future[];
  /** What people did, in words, by the lines of the scripts. */
  acts?: Record<string, string>;
}

/** A run that differs in what was done. */
interface Future {
  script: Script;
  given: number;
  at_ms: number;
}

type Script = NonNullable<ScenarioJson['script']>;

const FORMAT = '1';
/**
 * Of the way in which the engine computes digests. It rises when the same run gets another digest:
 * only digests of one version are compared. A link that names none has version 1.
 */
export const DIGEST_VERSION = 2;
/** Characters. Some that links pass through take no more. */
export const LINK_MAX = 64_000;
/** Bytes of what a link packs: a few can be unpacked into very many. */
const UNPACKED_MAX = 4_000_000;
const TABS: readonly Tab[] = ['ring', 'node', 'key', 'op'];

const notWhole = (why: string) => new Error(`This link is damaged: ${why}`);

/** Throws a sentence when the run is too long for a link. */
export async function writeRun(run: Run): Promise<string> {
  const link = `#run=${FORMAT}.${await pack(JSON.stringify(run))}`;
  const { futures, reading, ...alone } = run;
  if (link.length > LINK_MAX && (futures || reading)) return writeRun(alone);
  if (link.length > LINK_MAX) {
    const [found, most] = [link.length, LINK_MAX].map((n) => n.toLocaleString('en'));
    throw new Error(`This run needs ${found} characters and a link allows ${most}. Save a file.`);
  }
  return link;
}

/** Deflated, and in letters that an address may have. */
export async function pack(text: string): Promise<string> {
  const packed = await through(new CompressionStream('deflate-raw'), text, Infinity);
  const base64 = btoa(Array.from(packed, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Throws a sentence when the fragment is no whole run of this format. */
export async function readRun(fragment: string): Promise<Run> {
  const [, format, packed = ''] = /^#run=(\d+)\.([\w-]*)(?:&element=.*)?$/.exec(fragment) ?? [];
  if (!format) throw notWhole('after “run=” come a number, a full stop, letters and digits.');
  if (format !== FORMAT) {
    const text = `This link to a run has format ${format}; this page reads format ${FORMAT}.`;
    if (Number(format) > Number(FORMAT)) throw new NeedsUpdate(`${text} It needs a newer release.`);
    throw new Error(text);
  }
  let run: unknown;
  try {
    const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), (it) =>
      it.charCodeAt(0),
    );
    const inflated = await through(new DecompressionStream('deflate-raw'), bytes, UNPACKED_MAX);
    run = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(inflated));
  } catch {
    throw notWhole('it was truncated or altered. Ask for it again.');
  }
  return checked(run);
}

/** Throws as soon as more than `most` bytes come out. */
async function through(
  stream: CompressionStream | DecompressionStream,
  what: BlobPart,
  most: number,
): Promise<Uint8Array> {
  const bytes = await readUpTo(new Blob([what]).stream().pipeThrough(stream), most);
  if (!bytes) throw new RangeError(`more than ${most} bytes`);
  return bytes;
}

function checked(run: unknown): Run {
  const {
    scenario,
    at_ms,
    digest,
    digest_version = 1,
    build,
    selection,
    step = 0,
    view,
  } = (run ?? {}) as Partial<Run>;
  const isMoment = typeof at_ms === 'number' && Number.isFinite(at_ms) && at_ms >= 0;
  if (typeof scenario !== 'object' || !scenario) throw notWhole('it has no scenario.');
  if (!isMoment) throw notWhole('its time must be 0 or more milliseconds.');
  const { tab = 'ring', node = -1, key = '', op = '' } = selection ?? {};
  const chosen = { tab: TABS.includes(tab) ? tab : 'ring', node: Number(node), key: `${key}` };
  const selected = { ...chosen, op: `${op}` };
  const made = { digest: `${digest}`, digest_version: Number(digest_version), build: `${build}` };
  const done = Number.isInteger(step) && step > 0 ? { step } : {};
  const { asked, layout, subject, story, release } = run as Partial<Run>;
  const shown = view ? { view: `${view}`, ...(asked !== undefined && { asked }) } : {};
  return {
    scenario,
    at_ms,
    ...made,
    ...(typeof release === 'string' && { release }),
    ...(typeof subject?.kind === 'string' && { subject }),
    selection: selected,
    ...done,
    ...shown,
    ...(layout === 'learn' && { layout }),
    ...(typeof story === 'object' && story && 'query' in story && { story }),
    ...branched(run),
  };
}

/** Whole enough for a guide to go on from. */
function isReading(reading: unknown): reading is Reading {
  const { scenario, at = -1, phase, traces } = (reading ?? {}) as Partial<Reading>;
  const steps = scenario?.guide?.length ?? 0;
  return typeof phase === 'string' && Array.isArray(traces) && at >= 0 && at < steps;
}

/** What a link says of people's acts, and of other futures; nothing where it is older. */
function branched(run: unknown): Pick<Run, 'given' | 'end_ms' | 'reading' | 'futures' | 'acts'> {
  const { given, end_ms, reading, futures, acts } = run as Partial<Run>;
  const isCount = (n: unknown): n is number => typeof n === 'number' && n >= 0 && n < Infinity;
  const isFuture = (one: Partial<Future> | null) =>
    Array.isArray(one?.script) && isCount(one.given) && isCount(one.at_ms);
  const whole = Array.isArray(futures) ? futures.filter(isFuture) : [];
  return {
    ...(isReading(reading) && { reading }),
    ...(isCount(given) && { given: Math.trunc(given) }),
    ...(isCount(end_ms) && { end_ms }),
    ...(whole.length && { futures: whole }),
    ...(typeof acts === 'object' && acts && { acts }),
  };
}

/**
 * Whether the run is surely another than the link's: digests of two versions do not tell, and a run
 * that nobody has played yet has none.
 */
export const isOther = (link: Run, digest: string): boolean =>
  link.digest !== '' && link.digest_version === DIGEST_VERSION && link.digest !== digest;

/** The run as it stands, paused. */
export async function runOf(app: Deps): Promise<Run> {
  await app.playback.pause();
  const { tab, node, key, op } = app.ui.selection;
  // Nothing is awaited from here on, so all fields describe one moment even if a guide plays on.
  const { kept, subject } = app.run;
  // A link to a detour opens the lesson's step.
  const { script } = app.excursions.present ?? {};
  const isBoard = isWhiteboard(app) && !script;
  const scenario = isBoard
    ? fileOf(app.ui, valueOfRun(app))
    : (JSON.parse(script?.scenario ?? kept) as ScenarioJson);
  // A file's address or text means nothing to the recipient, and may be private.
  const isFile = subject.kind === 'scenario' && !/^[\w-]+$/.test(subject.id);
  return {
    scenario,
    subject: isFile ? OWN : subject,
    ...app.excursions.moment,
    digest_version: DIGEST_VERSION,
    ...THIS_PAGE,
    selection: { tab, node, key, op },
    ...(app.guide.isOpen && app.guide.at > 0 ? { step: app.guide.at } : {}),
    ...(app.guide.reading && { reading: { ...app.guide.reading, isPresented: false } }),
    ...(app.ui.view ? { view: app.ui.view, asked: app.ui.asked[app.ui.view] } : {}),
    ...(isLearn(app) && { layout: 'learn' as const }),
    ...(app.ui.stories?.isOpen && { story: app.ui.stories.bookmark() }),
    ...(!script && branchesOf(app, scenario)),
  };
}

/** A guide as its reader first meets it: at its first screen, with nothing answered. */
export function startOfGuide(scenario: ScenarioJson): Run {
  const [first] = scenario.guide ?? [];
  const [screen] = first ? screensOf(first) : [];
  const unread = { traces: [], isFresh: false, isHinted: false, isMoving: false };
  const home = { script: '', at_ms: 0 };
  return {
    scenario,
    subject: OWN,
    at_ms: 0,
    digest: '',
    digest_version: DIGEST_VERSION,
    ...THIS_PAGE,
    selection: { tab: 'ring', node: -1, key: '', op: '' },
    layout: 'learn',
    reading: { scenario, at: 0, screen, phase: 'entering', home, isPresented: false, ...unread },
  };
}

/** What was done by people, what was played beyond the moment, and the futures that were left. */
function branchesOf(app: Deps, { script = [] }: ScenarioJson): Partial<Run> {
  const { later, branches, runs } = app.past;
  const futures = branches.futures.map(({ run, to_ms }) => {
    const { script: other = [] } = JSON.parse(run.scenario) as ScenarioJson;
    return { script: other, given: run.given, at_ms: to_ms };
  });
  const lines = new Set([script, ...futures.map((one) => one.script)].flat().map(lineName));
  const acts = Object.entries(runs.acts).filter(([line]) => lines.has(line));
  return {
    ...(app.run.given < script.length && { given: app.run.given }),
    ...(later && { end_ms: later.end_ms }),
    ...(futures.length && { futures, acts: Object.fromEntries(acts) }),
  };
}

function runAt(
  scenario: ScenarioJson,
  { given = scenario.script?.length ?? 0, ...moment }: Partial<KeptRun> & { at_ms: number },
): KeptRun {
  const name = scenario.title || 'A ring';
  return { name, scenario: JSON.stringify(scenario), given, ...moment };
}

/** The run that a link leads to, paused at its moment. */
export async function openRun(app: Deps, link: Run, subject: Subject): Promise<void> {
  const { at_ms, build, end_ms, reading, given } = link;
  const { board, ...scenario } = link.scenario;
  app.ui.adjust({ layout: link.layout ?? 'explore' });
  const saved = runAt(scenario, { subject, at_ms, digest: link.digest, end_ms, reading, given });
  const digest = await app.actions.restore(saved).catch((error) => {
    const invalid = `The scenario in this link is invalid: ${(error as Error).message}`;
    throw updateFor('link', link, error) ?? new Error(invalid);
  });
  if (board) {
    // The engine checks the field, and otherwise ignores it.
    const checked = await app.session.ask('check', { text: JSON.stringify(link.scenario) });
    if ('place' in checked) throw notWhole('its whiteboard is invalid.');
    adoptBoard(app.ui, valueOfFile({ ...scenario, board }), board.gestures);
    app.ui.asked.pause = {};
  }
  if (!reading) await app.guide.arrive(link.step ?? 0);
  for (const future of link.futures ?? []) {
    const { script, ...rest } = future;
    app.past.runs.leave(
      runAt({ ...scenario, script }, { ...rest, subject: subjectOfRerun(subject) }),
    );
  }
  for (const [line, words] of Object.entries(link.acts ?? {})) app.past.runs.tell(line, `${words}`);
  // A step that is only entered now chooses its own view and selection.
  if (reading?.phase !== 'entering') showAsLinked(app, link);
  const needsUpdate = updateFor('link', link);
  if (needsUpdate) app.ui.say(needsUpdate);
  else if (isOther(link, digest)) {
    app.ui.say(
      `This page (${BUILD}) runs this scenario differently from the version that made the link ` +
        `(${build}), so you may not see what its author saw.`,
    );
  }
}

function showAsLinked({ ui, run }: Deps, { view = '', asked, selection }: Run): void {
  ui.showView(view);
  if (asked !== undefined) ui.asked = { ...ui.asked, [ui.view]: asked };
  const { nodes = [] } = run.snap?.ring ?? {};
  // A link that was made without running its scenario knows a request, but not that request's key.
  const key = selection.key || run.snap?.ops.find(({ id }) => id === selection.op)?.key;
  ui.select({ ...selection, key: key ?? '', node: nodes[selection.node] ? selection.node : -1 });
}
