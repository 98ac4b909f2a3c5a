/** What a room, its wall and its seats say to each other: JSON texts with one field each. */

export const PARTICIPANTS_MAX = 500;
/** Only so many participants become nodes of a ring. The others watch it. */
export const NODES_MAX = 60;
/** A class ends this long after it was opened, or this long after its presenter has left. */
export const CLASS_MS_MAX = 8 * 3_600_000;
export const ABSENCE_MS_MAX = 2 * 3_600_000;

/** One line of a scenario's `script`. */
export type Line = Record<string, unknown>;

export interface Vote {
  id: string;
  question: string;
  choices: string[];
}

/** A closed vote with its correct choice, counted from 1 as in a participant's `vote`. */
export interface Reveal extends Vote {
  correct: number;
}

/** The longest JSON text of a slide. */
export const SLIDE_CHARS_MAX = 32 * 1024;

/** What the presenter screen shows besides the run. */
export interface Slide {
  /** The id of the view; empty for the default one. */
  view: string;
  selection: { tab: 'ring' | 'node' | 'key' | 'op'; node: number; key: string; op: string };
  /** A figure's state as JSON, which the figure validates. */
  figure?: string;
  /** Names what is on the presenter screen, if participants cannot show it. */
  unshared?: string;
  /** Set while the presenter shows a what-if, which is not the run that a vote is about. */
  isWhatIf?: boolean;
  /** Says that a recovery is slowed or replayed. */
  playback?: string;
  /** How the demonstration's question frames the ring. A device ignores a value that it does not know. */
  framing?: string;
  step?: {
    heading: string;
    paragraphs: string[];
    question?: string;
    /** Why the correct answer is correct, once it is revealed. */
    explanation?: string;
    /** Why each choice is wrong, once the answer is revealed. Empty where the lesson does not say. */
    rebuttals?: string[];
    hasPicture: boolean;
    /** How far a Merkle view descends. */
    depth?: number;
    table?: { columns: string[]; rows: { cells: string[] }[] };
  };
  story?: {
    text: string;
    spotlight: {
      op: number;
      edges: { from: number; to: number; look: string }[];
      quorum?: { title: string; need: number; nodes: number[] };
      marked?: number[];
      asked?: number[];
      cast?: number[];
      quorums?: { title: string; look: string; nodes: number[]; fallbacks: number[] }[];
    };
  };
}

/** What the wall says to all; whoever comes late is told what of it is in force. */
export interface ToAll {
  /** A run, packed as a link `#run=1.…`. */
  run: { link: string };
  /** What was done in it since. */
  line: Line;
  /** The moment to play to, and in how much real time. */
  go: { to_ms: number; in_ms: number };
  slide: Slide;
  ask: Vote;
  close: { id: string };
  reveal: Reveal;
  /** A real ring to be nodes of, `#ring=…`, and the member that takes them in. */
  ring: { link: string; via: string };
  /** Hands off: the wall alone acts. */
  hands: boolean;
}

export interface FromWall extends ToAll {
  /** `door` and `out` restore the rules of a reopened room before it admits anybody. */
  hello: { key: string; door?: boolean; out?: string[] };
  /** The wall's own digest: the others are held against it. */
  at: At;
  out: { seat: string };
  /** Whether the door is closed. */
  door: boolean;
  /** Acknowledges a participant's `did`. */
  recorded: { seat: string; id: string };
  /** Ends the class for everybody. */
  end: boolean;
  ping: boolean;
}

export interface At {
  ms: number;
  digest: string;
}

export interface Did {
  line: Line;
  outcome: string;
  /** With an id, the participant repeats the message until it is `recorded`. */
  id?: string;
  /** How long ago the request began, and how long it took. */
  age_ms?: number;
  latency_ms?: number;
}

export interface FromSeat {
  /** `browser` is a random id. A second hello with it gets the same name, even if `you` was lost. */
  hello: { me?: string; browser?: string };
  /** Choice 0 is “not sure”. `counted` repeats `serial`. */
  vote: { ask: string; choice: number; serial?: number };
  at: At;
  did: Did;
  /** Whom its node believes down. */
  down: string[];
  away: boolean;
  ping: boolean;
}

/** What the server has stored of one participant's vote. */
export interface Receipt {
  ask: string;
  isOpen: boolean;
  /** Absent if it has none. */
  choice?: number;
}

export interface ToSeat extends ToAll {
  /** `vote` is about the latest question. */
  you: { seat: string; me: string; vote?: Receipt };
  /** The reply to each vote. */
  counted: Receipt & { serial?: number };
  /** `choice` is the one that was counted for this participant. */
  close: { id: string; choice?: number };
  /** Replaces `ring` for a participant who is no node. */
  watch: boolean;
  bye: { why: string };
  recorded: { id: string };
  pong: boolean;
}

export type State = 'here' | 'asleep' | 'gone';

export interface ToWall {
  bye: { why: string };
  /** `isWatching` marks those for whom the class's ring has no place. */
  here: { seat: string; state: State; isWatching?: boolean }[];
  /** How many answered, and who, while it is open; once it is closed, how many chose what. */
  votes: { id: string; answered: number; by: string[] } | { id: string; counts: number[] };
  /** How many browsers were refused because the class is full. */
  refused: number;
  agree: { ms: number; same: number; other: number };
  /** From whom, to whom, and of what kind: packets of the ring as they pass. */
  passed: [string, string, string][];
  did: Did & { seat: string };
  down: { seat: string; seats: string[] };
  pong: boolean;
}

/** Why a room closes a socket. */
export const ROOM_CLOSE = {
  /** What was said is no text of a room. */
  wrong: 4400,
  /** There is no seat for this one: sent out, the door is closed, or the room is full. */
  out: 4403,
  /** No such room, or not yet again. */
  nowhere: 4404,
  silent: 4408,
  /** Another page has this seat now. */
  superseded: 4409,
  /** The class is over. */
  over: 4410,
  hurried: 4429,
} as const;

/** A message as its only field and that field's value. */
export type Said<T> = { [K in keyof T]: [K, T[K]] }[keyof T];

/** Returns the part of a participant's token that may appear in the URL of a socket. */
export const passIn = (token: string): string => token.replace(/-[^-]*$/, '');
