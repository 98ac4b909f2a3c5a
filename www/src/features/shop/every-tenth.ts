/** A thing to try: in a new shop of a hundred nodes, every tenth fails at once. */

import { nodesOf } from '../../engine/actions';
import { FAULTS } from '../../state/faults';
import type { Situation } from '../../state/shop/situation';
import { memberCount } from '../../ui/shop/health-words';
import { costOfFault, only, type Task } from './tasks';

const NODES = 100;
const EVERY = 10;

function hasLostATenth(situation: Situation): boolean {
  const kills = only(situation, ({ kind }) => kind === 'kill');
  return memberCount(situation) === NODES && nodesOf(kills, 'kill').length === NODES / EVERY;
}

export const EVERY_TENTH: Task = {
  title: 'Kill ten of a hundred nodes',
  invitation: () => ({
    text: 'Can a new shop of a hundred nodes lose ten at once? The Timeline leads back to this run.',
    label: 'Kill every tenth of 100',
    async commands(ring) {
      await ring.can.openShopOf?.(NODES);
      const names = ring.run.snap?.ring.nodes.map(({ name }) => name) ?? [];
      return FAULTS.kill.begin.commands(names.filter((_, i) => i % EVERY === EVERY - 1));
    },
  }),
  isBegun: hasLostATenth,
  result: costOfFault,
};
