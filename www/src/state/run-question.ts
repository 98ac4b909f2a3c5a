/** A question for a class, which the run answers once the presenter has done what it announces. */

export interface RunAnswer {
  /** The index of the true choice, or -1 if there is none. */
  choice: number;
  /** What the run has shown. */
  reason: string;
}

export interface RunQuestion {
  text(): string;
  choices: string[];
  /** An opinion is asked about what is on the screen, and has no answer. */
  isOpinion?: boolean;
  /** Set if the answer needs no time to pass. */
  shownBy?: 'story' | 'table';
  /** Whether it can be asked now. */
  isReady(): boolean;
  /** Sets the scene before the vote. */
  prepare?(): Promise<void>;
  /** Does what the question announces. */
  act(): Promise<void>;
  /** Whether that has been done, and nothing has happened since that would falsify the answer. */
  isUnderway(): boolean;
  /** Returns undefined until the run has shown it. */
  answer(): RunAnswer | undefined;
}
