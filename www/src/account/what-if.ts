/** What a lesson says during a detour: in its panel, in the speaker's window and on a class's devices. */

import { type Command, victimOf } from '../engine/actions';
import { isRepair, isRequest, keyOf } from '../state/detour-script';
import type { OpenDetour } from '../state/guide/state';
import { withVerb } from '../state/name-lists';
import type { RunView } from '../state/run-store';
import { shortened } from '../state/text';
import { accountOf } from './account';
import { type Facts, factsOf } from './facts';

/** A title names at most this many kinds of change. */
const CLAUSES_MAX = 2;

/** The forms for one node and for several. */
function verbsOf({
  crash,
  cut,
  slow,
  pause,
  restart,
  resume,
  leave,
}: Command): [string, string] | undefined {
  if (crash?.disk === 'lose') return ['loses its disk', 'lose their disks'];
  if (crash) return ['is down', 'are down'];
  if (cut && !cut.one_way) return ['is cut off', 'are cut off'];
  if (slow && slow.factor > 1) return ['is slow', 'are slow'];
  if (pause) return ['is paused', 'are paused'];
  if (restart ?? resume) return ['returns', 'return'];
  return leave ? ['leaves the ring', 'leave the ring'] : undefined;
}

function clauseWithoutNode(command: Command): string {
  const key = shortened(keyOf(command) ?? '') || 'a key';
  if (command.put) return `you write ${key}`;
  if (command.get) return `you read ${key}`;
  if (command.delete) return `you delete ${key}`;
  if (command.cut) return 'the network splits';
  if (command.reconnect) return 'the network heals';
  if (command.heal) return 'every fault ends';
  return command.join ? 'a node joins' : 'you change this run';
}

/** Names the faults since the latest repair, or else that repair, or else the latest request. */
export function whatIfTitle(commands: readonly Command[]): string {
  const changes = commands.filter((command) => !isRequest(command));
  const faults = changes.slice(changes.findLastIndex(isRepair) + 1);
  const named = faults.length > 0 ? faults : (changes.length > 0 ? changes : commands).slice(-1);
  const clauses = named.map((command) => {
    const verbs = victimOf(command) && verbsOf(command);
    if (!verbs) return clauseWithoutNode(command);
    const alike = named.filter((other) => verbsOf(other)?.[0] === verbs[0]);
    return withVerb([...new Set(alike.flatMap((other) => victimOf(other) ?? []))], ...verbs);
  });
  const told = [...new Set(clauses)].slice(-CLAUSES_MAX).join(' and ');
  return told ? `What if ${told}?` : 'What if…';
}

export function detourFacts(run: RunView, { request, node }: OpenDetour): Facts | null {
  const { snap } = run;
  return snap && factsOf(run, snap, { request: snap.ops.find(({ id }) => id === request), node });
}

/** Returns the account once the consequences have ended, and until then what to watch. */
export function detourText(run: RunView, detour: OpenDetour): string {
  const facts = detourFacts(run, detour);
  if (!facts || detour.isRunning) return 'Watch what happens. The lesson waits for you.';
  return accountOf(facts) || 'No request is under way. The lesson waits for you.';
}
