/**
 * The lesson runner's state machine: which transition a command starts in each phase. A command
 * that a phase does not list is ignored.
 *
 *   closed → ready → entering → asked → playing → over → entering (the next step)
 *                        ├────→ task ──→ playing (Show me, Skip)
 *                        │        └────────────→ over
 *                        └────→ playing or over
 *
 * A step is in its phase from its first screen on. On those before its own, the row `intro` applies.
 */

/**
 * `ready`: a guide is offered, and has not begun. `entering`: the run is being moved to the step's
 * start. `asked` and `task` wait for the reader, `playing` for the run, and `over` for Next.
 */
export type Phase = 'closed' | 'ready' | 'entering' | 'asked' | 'task' | 'playing' | 'over';

/** `reached` and `rewound` come from the run, and all others from the reader. */
export type Command =
  | 'start'
  | 'next'
  | 'end'
  | 'back'
  | 'jump'
  | 'again'
  | 'choose'
  | 'unchoose'
  | 'show'
  | 'skip'
  | 'fresh'
  | 'reached'
  | 'rewound';

/** The methods of `Transitions` that a command can start. */
export type Transition =
  | 'enterCurrent'
  | 'forward'
  | 'backward'
  | 'jump'
  | 'restart'
  | 'answer'
  | 'askAgain'
  | 'demonstrate'
  | 'skip'
  | 'fastForward'
  | 'conclude'
  | 'repeatOnNewRing'
  | 'reopenTask';

const IN_STEP = {
  back: 'backward',
  jump: 'jump',
  again: 'restart',
  rewound: 'reopenTask',
} as const;

export const TRANSITIONS: Record<Phase | 'intro', Partial<Record<Command, Transition>>> = {
  closed: {},
  ready: { start: 'enterCurrent', next: 'enterCurrent' },
  // Commands wait while a step is entered, so they meet this phase only if entering has failed.
  entering: { next: 'enterCurrent', again: 'enterCurrent', back: 'backward' },
  intro: { ...IN_STEP, next: 'forward', reached: 'conclude' },
  asked: { ...IN_STEP, choose: 'answer' },
  task: { ...IN_STEP, show: 'demonstrate', skip: 'skip', reached: 'conclude' },
  playing: {
    ...IN_STEP,
    next: 'fastForward',
    end: 'fastForward',
    reached: 'conclude',
    unchoose: 'askAgain',
  },
  over: { ...IN_STEP, unchoose: 'askAgain', next: 'forward', fresh: 'repeatOnNewRing' },
};
