/** A prediction or a quiz: the choices, and the verdict once there is one. */

import { html, nothing, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { ref } from 'lit/directives/ref.js';
import { plain, type Step, tied, verdictOf } from '../../state/content/format';
import { reveal } from '../../ui/reveal';
import { sign } from '../../ui/sign';
import { withTerms } from '../../ui/terms';
import type { Deps } from './panel';

/** Scrolls a new message into view; on a phone it may appear below the fold. */
export const revealed = (element?: Element): void =>
  void requestAnimationFrame(() => reveal(element));

export function question(app: Deps, step: Step): TemplateResult | typeof nothing {
  const { guide } = app;
  const { room } = app.ui;
  const { ask, quiz } = step;
  const { bet = null, truth = null, hands } = guide.trace ?? {};
  if (!ask) return nothing;
  const isOpen = guide.phase === 'asked';
  const row = (text: string, i: number) => {
    const isBet = bet === i;
    const isTrue = truth === i && i >= 0;
    const state = isTrue ? 'true' : isBet ? 'bet' : isOpen ? '' : 'pale';
    const isWrong = isBet && (truth ?? -1) >= 0 && !isTrue;
    const told = isTrue ? (quiz ? ', correct' : ', this happened') : isWrong ? ', your choice' : '';
    return html`<li><button class="choice ${state}" aria-disabled=${!isOpen}
        aria-pressed=${isBet} @click=${() => app.ui.guard(guide.choose(i))}>
      <kbd>${i < 0 ? '0' : i + 1}</kbd><span>${tied(text)}<span class="unseen">${told}</span></span>
      ${room ? room.counts?.(i) : counted(truth === null ? null : hands?.[i])}
      ${isTrue ? sign('ok') : isWrong && i >= 0 ? sign('bad') : nothing}</button></li>`;
  };
  // A lecturer who reveals the answer with a clicker has not chosen "Not sure".
  const hasNotSure = room || isOpen || (bet === -1 && !guide.isPresented);
  return html`<ol class="choices" aria-label="Answers to choose from" ?data-announce=${isOpen}>
      ${ask.choices.map(({ text }, i) => row(text, i))}
      ${hasNotSure ? row('Not sure', -1) : nothing}</ol>
    ${truth === null ? nothing : keyed(guide.at, verdict(app, step, bet ?? -1, truth))}`;
}

function verdict({ ui, guide }: Deps, step: Step, bet: number, truth: number): TemplateResult {
  const line = (label: string, text = '') =>
    html`<p>${label ? html`<b>${label}</b> ` : nothing}${withTerms(ui, text)}</p>`;
  const choices = step.quiz?.choices;
  const rebuttal = truth >= 0 && bet !== truth && step.ask?.choices[bet]?.why;
  const lines = choices
    ? [
        bet >= 0 && bet !== truth ? line('Not quite.', choices[bet]?.why) : nothing,
        line(
          bet === truth
            ? 'Correct.'
            : `The answer is “${plain(choices[truth]?.text ?? '').replace(/\.$/, '')}”.`,
          choices[truth]?.why,
        ),
      ]
    : [
        rebuttal ? line('Not quite.', rebuttal) : nothing,
        line('', verdictOf(step, { ...guide.trace, bet, truth })),
      ];
  const rerun = html`<div class="offers"><button class="btn" @click=${() => ui.guard(guide.again())}
    >Use the lesson’s own run</button></div>`;
  return html`<div class="why2" data-announce ${ref(revealed)}>${lines}
    ${truth < 0 && !guide.trace?.isFaulty ? rerun : nothing}</div>`;
}

/** How many hands were up for a choice. */
const counted = (hands: number | null = null): TemplateResult | typeof nothing =>
  hands === null ? nothing : html`<b class="hands">${hands}<span class="unseen"> hands</span></b>`;
