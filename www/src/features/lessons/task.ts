/** A lesson's task: what to do, how far the reader is, and what the reference solution does. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { ref } from 'lit/directives/ref.js';
import { type Step, type Task, tied } from '../../state/content/format';
import { sign } from '../../ui/sign';
import { withTerms } from '../../ui/terms';
import type { Deps } from './panel';
import { revealed } from './question';

const ENDINGS = { solved: 'Done.', shown: 'That is one solution.', skipped: 'Skipped.' };

/** The log names the request that a context came from, which a learner has never seen. */
const REQUEST_ID = / \([\w-]+\)(?=\.$)/;
/** The lessons before this one have not explained what a context is. */
const LESSON_ON_CONTEXTS = 6;
const CONTEXT = /, with(out a| the) context\b.*(?=\.$)/;

export function task(app: Deps, step: Step): TemplateResult | typeof nothing {
  const { phase, trace, attempt, isFresh } = app.guide;
  if (!step.do) return nothing;
  const ending = trace?.ending;
  // A command at this point would still go to the ring of the previous step.
  if (phase === 'entering') return html`<p class="note">One moment…</p>`;
  const isOver = phase === 'over';
  const isSolved = isOver && ending !== 'skipped';
  const remark = attempt?.message;
  const feedback = html`<p class="feedback" data-announce ${ref(revealed)}
    >${withTerms(app.ui, remark ?? '')}</p>`;
  const closing = html`<p class="didit" data-announce ${ref(revealed)}
    ><b>${ENDINGS[ending ?? 'solved']}</b>
    ${withTerms(app.ui, (isSolved && step.do.done) || '')}</p>`;
  return html`<div class="todo ${isOver ? 'done' : ''}">${isSolved ? sign('ok') : nothing}
      <p data-announce><b>${isFresh && !isOver ? 'Once more, on a new ring. ' : ''}${tied(step.do.task)}</b></p>
    </div>
    ${ending ? commands(app, step.do) : progress(app, step)}
    ${remark ? keyed(remark, feedback) : nothing} ${attempt ? hint(app, step.do) : nothing}
    ${isOver ? closing : nothing}`;
}

function hint({ guide: { attempt }, ui }: Deps, { hint }: Task): TemplateResult {
  if (attempt?.isHinted) {
    return html`<p class="hint" data-announce ${ref(revealed)}><b>Tip.</b> ${withTerms(ui, hint)}</p>`;
  }
  return html`<p><button class="link" @click=${() => attempt?.hint()}>Show a tip</button></p>`;
}

function progress({ guide }: Deps, step: Step): TemplateResult | typeof nothing {
  const items = guide.checklist;
  if (!items.length) return nothing;
  const ticked = items.map(({ isDone }) => isDone);
  const count = `${ticked.filter(Boolean).length} of ${items.length}`;
  const tally = (what: string) => html`<p class="tally" data-announce>${count} ${what}</p>`;
  if (!step.do?.progress) return tally('conditions met');
  return html`<div class="checklist">${tally('done')}
    <ul aria-label="Progress">${items.map(
      ({ text }, i) => html`<li class=${ticked[i] ? 'ticked' : ''}
        >${ticked[i] ? sign('ok') : html`<i class="box"></i>`}
        <span>${text}${ticked[i] ? html`<span class="unseen">, done</span>` : nothing}</span></li>`,
    )}</ul></div>`;
}

/** The commands of the solution that have run so far, in the words of the log. */
function commands({ run, guide }: Deps, { solution = [] }: Task): TemplateResult | typeof nothing {
  const times = new Set(solution.map(({ at_ms }) => at_ms));
  const events = run.marks.filter(
    ({ kind, at_ms }) => (kind === 'fault' || kind === 'client') && times.has(at_ms),
  );
  if (!events.length) return nothing;
  const unexplained = Number(guide.lesson) < LESSON_ON_CONTEXTS ? CONTEXT : REQUEST_ID;
  return html`<ol class="solution" aria-label="Solution">${events.map(
    ({ text }) => html`<li data-announce>${text.replace(unexplained, '')}</li>`,
  )}</ol>`;
}
