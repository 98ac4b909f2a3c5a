/** Reads and writes all progress that this browser stores. */

import { STARTER } from '../../../shared/lab/source.ts';
import { isStepList } from '../../../shared/practice/lesson-steps.ts';
import {
  ATTEMPT,
  ATTEMPTS_MAX,
  type Attempt,
  type Progress,
} from '../../../shared/practice/progress.ts';
import {
  ANSWERS_KEY,
  ATTEMPTS_KEY,
  DEFENDED_KEY,
  DRAFT_KEY,
  LATER_STEPS_KEY,
  LESSONS_KEY,
  NAME_KEY,
  OPEN_STEPS_KEY,
  SCORES_KEY,
} from '../../state/content/storage-keys';
import { clearDraft as clearLabDraft, loadDraft as loadLabDraft } from '../../state/lab-draft';
import { tabMemory } from '../../state/tab-memory';

/** Holds entries while the page lives, if the browser refuses to. */
const unsaved = new Map<string, string>();

function parsed(key: string): unknown {
  try {
    return JSON.parse(unsaved.get(key) ?? localStorage.getItem(key) ?? 'null');
  } catch {
    return null;
  }
}

function store(key: string, value: unknown): void {
  try {
    localStorage.setItem(key, JSON.stringify(value));
    unsaved.delete(key);
  } catch {
    unsaved.set(key, JSON.stringify(value));
  }
}

/** Whether everything would survive a reload. */
export const isSaved = (): boolean => unsaved.size === 0;

function table<T>(key: string, isValid: (value: unknown) => value is T): Record<string, T> {
  const entries = Object.entries(parsed(key) ?? {});
  return Object.fromEntries(entries.filter((entry): entry is [string, T] => isValid(entry[1])));
}

const isCount = (value: unknown): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0;

export function storedAttempts(): Attempt[] {
  const all = parsed(ATTEMPTS_KEY);
  return Array.isArray(all) ? all.flatMap((one) => ATTEMPT.safeParse(one).data ?? []) : [];
}

/** Beyond the limit, the oldest answer is dropped. */
export const addAttempt = (attempt: Attempt): void =>
  store(ATTEMPTS_KEY, [...storedAttempts(), attempt].slice(-ATTEMPTS_MAX));

/** Typed text outlives a reload, in its own tab only. */
const drafts = new Map<string, unknown>();

export function loadDraft(name: string): unknown {
  try {
    return (
      drafts.get(name) ?? JSON.parse(tabMemory().store?.getItem(`${ATTEMPTS_KEY}.${name}`) ?? '')
    );
  } catch {
    return null;
  }
}

export function storeDraft(name: string, draft: unknown): void {
  drafts.set(name, draft);
  try {
    tabMemory().store?.setItem(`${ATTEMPTS_KEY}.${name}`, JSON.stringify(draft));
  } catch {
    // The draft then lasts as long as the page.
  }
}

export const storeName = (name: string): void => store(NAME_KEY, name);

export function loadProgress(): Progress {
  const [name, lab] = [parsed(NAME_KEY), loadLabDraft()];
  return {
    name: typeof name === 'string' ? name : '',
    lessons: table(LESSONS_KEY, isCount),
    laterSteps: table(LATER_STEPS_KEY, isStepList),
    answers: table(ANSWERS_KEY, (value) => typeof value === 'boolean'),
    puzzles: table(SCORES_KEY, isCount),
    defended: table(DEFENDED_KEY, (value) => typeof value === 'boolean'),
    practice: storedAttempts(),
    lab: lab === STARTER ? null : lab,
  };
}

const PROGRESS_KEYS = [
  NAME_KEY,
  LESSONS_KEY,
  LATER_STEPS_KEY,
  OPEN_STEPS_KEY,
  ANSWERS_KEY,
  SCORES_KEY,
  DEFENDED_KEY,
  ATTEMPTS_KEY,
];

export function clearProgress(): void {
  unsaved.clear();
  clearLabDraft();
  try {
    for (const key of PROGRESS_KEYS) localStorage.removeItem(key);
  } catch {
    // Then nothing was stored.
  }
}

/** Like `storeProgress`, but a lab draft does not stay if `progress` has none. */
export function replaceProgress(progress: Progress): void {
  storeProgress(progress);
  if (progress.lab === null) clearLabDraft();
}

/** Stores all of it, or throws the reason as a clause and changes nothing. */
export function storeProgress(progress: Progress): void {
  const {
    name,
    lessons,
    laterSteps = {},
    answers = {},
    puzzles,
    defended,
    practice,
    lab,
  } = progress;
  const entries = Object.entries({
    [NAME_KEY]: JSON.stringify(name),
    [LESSONS_KEY]: JSON.stringify(lessons),
    [LATER_STEPS_KEY]: JSON.stringify(laterSteps),
    [ANSWERS_KEY]: JSON.stringify(answers),
    [SCORES_KEY]: JSON.stringify(puzzles),
    [DEFENDED_KEY]: JSON.stringify(defended),
    [ATTEMPTS_KEY]: JSON.stringify(practice),
    ...(lab !== null && { [DRAFT_KEY]: lab }),
  });
  const replaced: [string, string | null][] = [];
  try {
    for (const [key, text] of entries) {
      const before = localStorage.getItem(key);
      localStorage.setItem(key, text);
      replaced.unshift([key, before]);
    }
    unsaved.clear();
  } catch {
    for (const [key, before] of replaced) {
      if (before === null) localStorage.removeItem(key);
      else localStorage.setItem(key, before);
    }
    throw new Error('this browser’s storage is full or unavailable');
  }
}
