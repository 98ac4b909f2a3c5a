/** The key under the picture of gossip. */

import { ENTRIES_MAX, type KeyEntry } from '../../ui/mark-key';
import { groupOf } from '../../ui/node-groups';
import { fenced, hasAgeBars, timedOut, toldOf } from './drawing';
import { type Frame, isAboutMembers, suspecting } from './frame';
import { numbersOf, otherArrows } from './words';

/** A narrower stage has no room for the key's explanations. */
export const FULL_KEY_PX = 900;

export function keyOf(
  frame: Frame,
  hasCards: boolean,
  isBrief: boolean,
  isSplit = false,
): KeyEntry[] {
  const { subject, nodes, audience, faults } = frame;
  const suspicious = isAboutMembers(frame) ? [] : suspecting(frame);
  const trusting = audience.filter((node) => !suspicious.includes(node));
  const heard = trusting.filter(({ hasHeard }) => hasHeard).length;
  const down = nodes.filter(({ absence }) => absence === 'crashed').length;
  const [told, side] = [toldOf(frame), fenced(faults.cuts)];
  const cutOff = nodes.flatMap(({ id, name }) => (side.includes(id) ? name : []));
  const way = faults.cuts.every(({ one_way }) => one_way) ? ' one way' : '';
  const since = frame.number === undefined ? '' : ` ${numbersOf(frame)}`;
  const news = isAboutMembers(frame) ? 'the news' : `${subject.name}’s heartbeat${since}`;
  // A node that suspects has no heart even if it has heard, so a count of hearts would mislead.
  const hearts: KeyEntry = suspicious.some(({ hasHeard }) => hasHeard)
    ? { marks: ['heartbeat'], text: `${subject.name}’s heartbeat` }
    : { marks: ['heartbeat'], count: heard, text: isBrief ? 'heard' : `heard ${news}` };
  const hasHearts = heard > 0 || (hasCards && trusting.length > 0);
  // The most important entries come first.
  const entries: (KeyEntry | false)[] = [
    isSplit
      ? { marks: ['cut', 'beyond'], text: 'other side' }
      : cutOff.length > 0 && { marks: ['cut'], text: `${groupOf(cutOff)} cut off${way}` },
    hasHearts && hearts,
    hasCards && heard < trusting.length && { marks: ['unheard'], count: trusting.length - heard },
    suspicious.length > 0 && {
      marks: ['suspected'],
      count: suspicious.length,
      text: `${suspicious.length === 1 ? 'suspects' : 'suspect'} ${subject.name}`,
    },
    timedOut(frame).length > 0 && { marks: ['dropped'], text: 'request timed out' },
    told.some(({ means }) => means === 'gossip') && {
      marks: ['gossip'],
      text: isBrief ? undefined : 'told by gossip (older ones fade)',
    },
    told.some(({ means }) => means !== 'gossip') && { marks: ['told'], text: otherArrows(frame) },
    down > 0 && { marks: ['down'], count: down },
    hasCards &&
      hasAgeBars(frame) &&
      trusting.length > 0 && { marks: ['meter'], text: 'heartbeat’s age' },
    !subject.absence && { marks: ['selected'] },
  ];
  return entries.filter((entry) => entry !== false).slice(0, ENTRIES_MAX);
}
