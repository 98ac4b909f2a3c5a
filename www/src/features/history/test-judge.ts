/**
 * For tests: judges a short history by brute force, from the definitions. It shares no code with
 * the simulator's checker or with the view.
 */

/** A request as its client saw it. Times are in ms, and null stands for no value. */
export interface Call {
  client: string | undefined;
  isRead: boolean;
  outcome: 'pending' | 'ok' | 'refused' | 'timeout';
  start: number;
  /** Infinity unless the request succeeded. */
  end: number;
  /** Infinity unless the write has been sent again. */
  resent: number;
  values: (string | null)[];
  /** The caption calls this read stale. */
  isCalledStale: boolean;
}

export interface Judgement {
  isLinearizable: boolean;
  isStale: boolean;
  missesOwnWrite: boolean;
  /** The client had read a value whose write started after these were written. */
  mustGoBack: boolean;
  /** The client had read another value after these were written. */
  mayGoBack: boolean;
}

/** One execution of a request on a single copy. It may be left out if it has no end. */
interface Effect {
  call: Call;
  value: string | null;
  start: number;
  end: number;
}

function effectsOf(call: Call): Effect[] {
  const effect = { call, value: call.values[0] ?? null, start: call.start, end: call.end };
  const first = call.outcome === 'refused' ? [] : [effect];
  const again = call.resent < Infinity ? [{ ...effect, start: call.resent, end: Infinity }] : [];
  return [...first, ...again];
}

/** Tries every order of the effects that agrees with real time. */
function hasOrder(effects: Effect[]): boolean {
  const tried = new Set<string>();
  const search = (done: number, value: string | null): boolean => {
    const left = effects.filter((_, i) => !(done & (1 << i)));
    if (left.every(({ end }) => end === Infinity)) return true;
    if (tried.has(`${done} ${value}`)) return false;
    tried.add(`${done} ${value}`);
    return left.some((next) => {
      if (left.some(({ end }) => end < next.start)) return false;
      if (next.call.isRead && next.value !== value) return false;
      return search(done | (1 << effects.indexOf(next)), next.value);
    });
  };
  return search(0, null);
}

/** Returns whether everything that the read returned had been written before the time. */
function wasWrittenBefore(calls: Call[], read: Call, time: number): boolean {
  const writes = calls.filter(({ isRead }) => !isRead).flatMap(effectsOf);
  return read.values.every((value) => {
    const sources = writes.filter((write) => write.value === value && write.start < read.end);
    const wasRead = calls.some((it) => it.isRead && it.end < time && it.values.includes(value));
    if (value !== null && sources.length === 0) return false;
    if (value !== null && sources.length === 1 && wasRead) return true;
    return sources.every(({ end }) => end < time);
  });
}

/** Judges each successful read. One that is not linearizable is left out for the later ones. */
export function judge(calls: Call[]): Map<Call, Judgement> {
  const writes = calls.filter(({ isRead }) => !isRead).flatMap(effectsOf);
  const reads = calls.filter(({ isRead, outcome }) => isRead && outcome === 'ok');
  const accepted: Effect[] = [];
  const judgements = new Map<Call, Judgement>();
  for (const read of reads.sort((a, b) => a.end - b.end)) {
    const started = writes.filter(({ start }) => start < read.end);
    const writers = new Set(
      started.filter((it) => it.value === read.values[0]).map((it) => it.call),
    );
    const isOneValue =
      read.values.length === 1 || (new Set(read.values).size === 1 && writers.size < 2);
    const isLinearizable = isOneValue && hasOrder([...started, ...accepted, ...effectsOf(read)]);
    if (isLinearizable) accepted.push(...effectsOf(read));

    const isOwn = ({ client }: Call): boolean => client !== undefined && client === read.client;
    const isOlderThan = (time: number): boolean => wasWrittenBefore(calls, read, time);
    const lacking = ({ values }: Call) => values.filter((value) => !read.values.includes(value));
    const earlier = calls.filter((call) => call.end < read.start && lacking(call).length > 0);
    const missed = earlier.filter(({ isRead, start }) => !isRead && isOlderThan(start));
    const ownReads = earlier.filter((call) => call.isRead && isOwn(call));
    const isNewer = (value: string | null): boolean =>
      value !== null &&
      writes.every((write) => write.value !== value || isOlderThan(write.call.start));
    judgements.set(read, {
      isLinearizable,
      isStale: read.isCalledStale || missed.length > 0,
      missesOwnWrite: missed.some(isOwn),
      mustGoBack: ownReads.some((call) => lacking(call).some(isNewer)),
      mayGoBack: ownReads.some(({ end }) => isOlderThan(end)),
    });
  }
  return judgements;
}
