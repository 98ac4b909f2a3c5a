/** What the shop says while this tab's nodes start, and when they cannot. */

import { html, nothing, type TemplateResult } from 'lit';
import type { StartProgress } from '../../live/hosting/start-progress';
import type { Prompt } from '../../state/shop/situation';
import { clause } from '../../ui/node-groups';
import { smallerSize } from './ring-sizes';

type Counts = Pick<StartProgress, 'total' | 'running' | 'connected'>;

/** It stands beside the sentence, so that a screen reader does not announce every count. */
export function startBar({ total, running, connected }: Counts): TemplateResult | typeof nothing {
  if (total === 0) return nothing;
  const count =
    running < total ? `${running} of ${total} started` : `${connected} of ${total} connected`;
  return html`<label class="start-progress">${count}
    <progress max=${2 * total} value=${running + connected}></progress></label>`;
}

/** `chooseSize` opens the dialog for a new ring, with that size or else the current one. */
export function stuckPrompt(
  { total, running }: Counts,
  chooseSize: (nodes?: number) => void,
): Prompt {
  const size = smallerSize(total, running);
  return {
    text:
      running < total
        ? `This browser has started ${running} of the ${total} nodes.`
        : `All ${total} nodes have started, but they respond too slowly on this device.`,
    offer: {
      label: size ? `Start over with ${size} nodes` : 'Start over',
      act: () => chooseSize(size),
    },
    aside: nothing,
  };
}

/** Explains why nodes of this tab do not respond. The page itself delays those that are starting. */
export function silencePrompt(silent: string[], isStarting: (name: string) => boolean): Prompt {
  const late = silent.filter((name) => !isStarting(name));
  if (late.length === 0) {
    const text = `${clause(silent, 'is starting', 'are starting, a few at a time')}.`;
    return { text, waiting: 'Starting…' };
  }
  const nodes = clause(late, 'runs in this tab, but has', 'run in this tab, but have');
  return { text: `${nodes} not responded yet. This device may be too busy.`, waiting: 'Waiting…' };
}
