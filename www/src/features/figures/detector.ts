/** The figure of lesson 11: a timeout trades the time to detect a crash against false suspicions. */

import { html, nothing, type TemplateResult } from 'lit';
import * as z from 'zod/mini';
import { count } from '../../state/text';
import { markIcon } from '../../ui/marks';
import { sign } from '../../ui/sign';
import styles from './detector.css?inline';
import {
  DEATH,
  type Detection,
  type DetectorSetup,
  END,
  PAUSES,
  runDetector,
  type Span,
  type Watch,
} from './detector-trial';
import { type Figure, type Scene, viewOf } from './figure';
import { axis, listed, reading, slider, tag, tintFor } from './parts';
import { whole } from './schema';

type Shown = Scene<DetectorSetup, Detection>;

export const TIMEOUT_MAX = 10;
/** Each divides the one before, so more traffic only adds requests. */
export const INTERVALS = [null, 8, 4, 2, 1] as const;
/** The longest silence that a lane has room for. */
const SILENCE_MAX = 12;

const lengthOf = ([from, to]: Span): number => to - from;
const LONGEST_PAUSE = Math.max(...PAUSES.map(lengthOf));

const percentOf = (seconds: number): number => (seconds / END) * 100;
const heightOf = (silence: number): number => 100 - (silence / SILENCE_MAX) * 100;

const stretch = (look: string, span: Span, text: unknown): TemplateResult =>
  html`<span class=${look} .style=${`left:${percentOf(span[0])}%;width:${percentOf(lengthOf(span))}%`}
    >${text}</span>`;

/** The silence grows until the next heartbeat resets it. */
function silence({ heartbeats }: Watch, timeout: number): TemplateResult {
  const teeth = heartbeats.map((from, i) => {
    const to = heartbeats[i + 1] ?? END;
    const peak = Math.min(to - from, SILENCE_MAX);
    return `M${percentOf(from)} 100L${percentOf(from + peak)} ${heightOf(peak)}H${percentOf(to)}V100`;
  });
  return html`<svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <path d=${teeth.join('')} /></svg>
    <span class="threshold" .style=${`bottom:${100 - heightOf(timeout)}%`}>timeout</span>`;
}

function lane(name: string, watch: Watch, setup: DetectorSetup, isDead: boolean): TemplateResult {
  const { heartbeats, requests, suspicions } = watch;
  const mark = (at: number, isAnswered = true) =>
    html`<i class=${isAnswered ? 'arrival' : 'unanswered'} .style=${`left:${percentOf(at)}%`}
      >${isAnswered ? nothing : sign('bad')}</i>`;
  const outages = isDead
    ? stretch('outage', [DEATH, END], 'dead')
    : PAUSES.map((span) => stretch('outage', span, `${lengthOf(span)}\u00a0s`));
  const times = listed(suspicions.map(([from]) => `${from} s`));
  const verdict = isDead ? 'A suspects it' : 'false';
  return html`<h2>${tag(name)} ${isDead ? 'dies' : 'only pauses, three times'}</h2>
    <div class="figure-plot ${tintFor(name)}" role="img"
      aria-label=${times ? `A suspects ${name} at ${times}` : `A never suspects ${name}`}>
      ${setup.isLocal ? nothing : silence(watch, setup.timeout)} ${outages}
      ${suspicions.map((span) => stretch(isDead ? 'suspicion' : 'suspicion mistaken', span, html`<b>${markIcon('suspected')}${verdict}</b>`))}
      ${heartbeats.map((at) => mark(at))} ${requests.map(({ at, isAnswered }) => mark(at, isAnswered))}
    </div>`;
}

function picture({ result: { setup, pausing, dead, delay } }: Shown): TemplateResult {
  const mistakes = pausing.suspicions.length;
  const legend = !setup.isLocal
    ? 'Dot: a heartbeat reaches A. Height: the silence since then.'
    : 'Dot: A’s request is answered. Cross: it times out.';
  return html`<div class="watched">
    <div class="figure-readings">
      ${reading(mistakes, `false ${mistakes === 1 ? 'suspicion' : 'suspicions'} of B`)}
      ${delay === null ? reading('No', 'detection of C’s death') : reading(`${delay.toFixed(1)} s`, 'to detect C’s death')}</div>
    ${lane('B', pausing, setup, false)} ${lane('C', dead, setup, true)}
    ${axis(END, 10, (seconds) => `${seconds} s`)} <p class="figure-legend">${legend}</p></div>`;
}

function caption({ result: { setup, pausing, delay } }: Shown): TemplateResult {
  const mistakes = pausing.suspicions.length;
  if (setup.isLocal) {
    return delay === null
      ? html`<b>Without requests, A never notices that C is dead.</b>
        Nor does it need to: no client is waiting for C.`
      : html`<b>A suspects a node when two requests in a row time out.</b>
        More traffic finds a failure sooner, and mistakes more pauses for failures.`;
  }
  if (mistakes > 0) {
    return html`<b>Node A mistakes ${count(mistakes, 'pause')} for ${mistakes > 1 ? 'crashes' : 'a crash'}.</b>
      It checks once a second whether a silence exceeds the timeout. Until B resumes, B and C look the same.`;
  }
  return html`<b>No false suspicion, but A trusts the dead C for ${delay?.toFixed(1)}&nbsp;s.</b>
    A long enough pause would still fool it: no timeout can tell dead from slow.`;
}

function controls({ stage, setup: { timeout, interval }, change }: Shown): TemplateResult {
  if (stage === 0) {
    return slider({
      name: 'Timeout',
      text: `Timeout: ${timeout} s`,
      value: timeout,
      range: [1, TIMEOUT_MAX],
      set: (seconds) => change({ timeout: seconds }),
    });
  }
  return slider({
    name: 'Client requests',
    text: interval ? `A request every ${interval} s` : 'No requests',
    value: (INTERVALS as readonly unknown[]).indexOf(interval),
    range: [0, INTERVALS.length - 1],
    set: (index) => change({ interval: INTERVALS[index] ?? null }),
  });
}

export const FIGURE: Figure<DetectorSetup, Detection> = {
  id: 'detector',
  name: 'Dead, or only slow?',
  styles,
  schema: z.object({
    isLocal: z.boolean(),
    timeout: whole(1, TIMEOUT_MAX),
    interval: z.literal(INTERVALS),
  }),
  stages: [
    {
      name: 'Heartbeats',
      prompt: 'Node A suspects a node whose heartbeats stop. Set the timeout.',
      start: { isLocal: false, timeout: 3, interval: null },
      varies: ['timeout'],
      goal: 'detect C soonest, and always trust B.',
      isReached: ({ setup, pausing }) =>
        pausing.suspicions.length === 0 && setup.timeout === LONGEST_PAUSE,
      examples: [{ timeout: 1 }, { timeout: TIMEOUT_MAX }, { timeout: LONGEST_PAUSE }],
    },
    {
      name: 'Local detection',
      prompt: 'As in the paper, A has no heartbeats, only its own requests. Add traffic.',
      start: { isLocal: true, timeout: TIMEOUT_MAX, interval: null },
      varies: ['interval'],
      goal: 'make A notice that C is dead.',
      isReached: ({ delay }) => delay !== null,
      examples: [{ interval: 8 }, { interval: 1 }],
    },
  ],
  run: runDetector,
  picture,
  caption,
  controls,
};

export const view = viewOf(FIGURE);
