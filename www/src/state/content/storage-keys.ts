/**
 * The entries of `localStorage` that make up a learner's progress
 * (`www/src/state/README.md`).
 */

export const LESSONS_KEY = 'dynamo-lessons';
export const LATER_STEPS_KEY = 'dynamo-playground.later-steps';
export const OPEN_STEPS_KEY = 'dynamo-playground.open-steps';
export const ANSWERS_KEY = 'dynamo-playground.answers';
export const SCORES_KEY = 'dynamo-playground.puzzles';
export const DEFENDED_KEY = 'dynamo-playground.puzzles.defended';
export const DRAFT_KEY = 'dynamo-playground.lab.cart';
export const ATTEMPTS_KEY = 'dynamo-playground.practice';
export const NAME_KEY = 'dynamo-playground.name';
