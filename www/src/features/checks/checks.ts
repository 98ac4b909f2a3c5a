/**
 * Checks in three honest classes: always (red when broken), waiting for a heal, and counted. A
 * check that was never armed says so; a green tick that was never armed would be a lie.
 */

import { html, type TemplateResult } from 'lit';
import type { Invariant } from '../../engine/types';
import type { App } from '../../state/app';
import type { ExampleKind } from '../../state/shop/stories';
import { hasWorkload } from '../../state/shop/traffic';
import { foremost } from '../../state/telling';
import { valueText } from '../../state/text';
import { type Mark, markIcon } from '../../ui/marks';
import { reveal } from '../../ui/reveal';
import { type SignKind, sign } from '../../ui/sign';

type Deps = Pick<App, 'run' | 'ui' | 'session' | 'playback'>;

interface Row {
  sign: SignKind;
  /** Takes the place of the sign, for something that has been counted. */
  mark?: Mark;
  name: string;
  detail: string;
  /** Leads to where it happened. */
  show?: () => Promise<void>;
}

/** What students read where the engine's name has a word of mathematicians. */
const PLAIN: Record<string, string> = {
  'reads-its-writes': 'Reads see acknowledged writes',
  'siblings-are-an-antichain': 'Siblings are concurrent',
  'a-dot-names-one-value': 'Version counters are never reused',
  'what-was-deleted-stays-deleted': 'Deleted values stay deleted',
  'no-false-dominance': 'No unread version is overwritten',
  'contexts-never-shrink': 'Contexts never go backwards',
};

/** This check keeps its row even if the settings do not promise it. */
const SURVIVAL = 'acknowledged-writes-survive';

const words = (name: string): string => {
  const plain = PLAIN[name];
  if (plain) return plain;
  const text = name.replaceAll(/[-_]/g, ' ');
  return text.charAt(0).toUpperCase() + text.slice(1);
};

const COUNTED: readonly [string, string, Mark][] = [
  ['siblings_seen', 'Siblings seen', 'siblings'],
  ['stale_reads', 'Stale reads', 'stale'],
  ['false_suspicions', 'False suspicions', 'suspected'],
  ['false_dominance', 'Overwritten unread', 'lost'],
  ['false_siblings', 'False siblings', 'siblings'],
];

const EXAMPLES: Record<string, ExampleKind> = {
  siblings_seen: 'siblings',
  stale_reads: 'stale_or_missing',
  false_dominance: 'lost',
};

/** An unarmed check of the second class waits for a heal, once there is something to heal. */
function rowOf(app: Deps, one: Invariant, wounded: boolean): Row {
  const { broken } = one;
  const row = plainRow(armedByRecovery(app, one), wounded);
  if (!broken) return row;
  return { ...row, name: `${row.name}: ${broken.what}`, show: () => goTo(app, broken.at_ms) };
}

/** The engine arms such a check only on `heal`, but a restart can end the last fault too. */
function armedByRecovery({ run }: Deps, one: Invariant): Invariant {
  const { health, recovery } = run.snap?.health ?? {};
  const since = health?.status === 'degraded' ? undefined : recovery?.recovery_ms;
  if (one.class !== 'eventually' || typeof since !== 'number') return one;
  // Under load, replicas always differ in the writes that are in flight.
  return { ...one, armed_since_ms: since, ok: one.ok || health?.status === 'healthy' };
}

/** To a moment, with what happened then chosen: the stale read, the version that is gone. */
async function goTo(app: Deps, ms: number): Promise<void> {
  await app.playback.seek(ms);
  const then = app.run.marks.filter((event) => event.notable && Math.abs(event.at_ms - ms) < 1e-3);
  const event = foremost(then);
  if (event?.op) app.ui.select({ tab: 'op', op: event.op, key: valueText(event.key ?? '') });
  else if (event?.key) app.ui.select({ tab: 'key', key: valueText(event.key) });
  else if (event?.node !== undefined) app.ui.select({ tab: 'node', node: event.node });
  app.ui.emit('inspect');
}

function plainRow(one: Invariant, wounded: boolean): Row {
  const since = one.armed_since_ms;
  const name = words(one.name);
  if (one.class === 'always' && !one.ok) return { sign: 'bad', name, detail: 'broken' };
  if (one.count) {
    const what = one.name === SURVIVAL ? 'lost' : 'missed';
    return { sign: 'old', name, detail: `${one.count} ${what}, not promised` };
  }
  if (one.class === 'not promised') return { sign: 'off', name, detail: 'not promised' };
  if (since === undefined && wounded && one.class === 'eventually') {
    return { sign: 'wait', name, detail: 'after the fault' };
  }
  if (since === undefined) return { sign: 'off', name, detail: 'not yet' };
  const detail = `${(since / 1000).toFixed(1)} s`;
  if (one.ok) return { sign: 'ok', name, detail };
  return { sign: one.class === 'always' ? 'bad' : 'wait', name, detail };
}

function rows(app: Deps): Row[] {
  const all = app.run.snap?.state.invariants ?? [];
  const shown = all.filter((one) => one.class !== 'not promised' || one.name === SURVIVAL);
  const wounded = (app.run.snap?.faults?.length ?? 0) > 0;
  return shown.map((one) => rowOf(app, one, wounded));
}

export interface CheckTally {
  ok: number;
  wait: number;
  bad: number;
  /** Checks that were violated in a way that the settings allow. */
  excused: number;
}

export function tallyOf(app: Deps): CheckTally {
  const all = rows(app);
  const of = (kind: SignKind) => all.filter((row) => row.sign === kind).length;
  return { ok: of('ok'), wait: of('wait'), bad: of('bad'), excused: of('old') };
}

/** What the sign says, for whoever does not see it; a count and an unarmed check say it all. */
const HEARD: Partial<Record<SignKind, string>> = {
  ok: 'holds, checked since ',
  wait: 'waiting, ',
};

function verdictOf({ bad, excused, ok, wait }: CheckTally): [SignKind, string] {
  if (bad) return ['bad', `${bad} failed`];
  if (excused) return ['old', `${excused} not met`];
  if (wait) return ['wait', `${wait} waiting`];
  return ok ? ['ok', `${ok} passing`] : ['off', 'none run yet'];
}

export function checksSummary(app: Deps): TemplateResult {
  const [kind, text] = app.run.fatal ? (['bad', 'stopped'] as const) : verdictOf(tallyOf(app));
  return html`Checks <span class="n">${sign(kind)} ${text}</span>`;
}

/** The list is folded unless `isOpen`; its heading has the tally. */
export function checksBox(app: Deps, isOpen = false): TemplateResult {
  const counters = app.run.snap?.state.counters ?? {};
  const counted = COUNTED.filter(([name]) => name in counters);
  const go = (work: Promise<void>) => work.catch(app.ui.say);
  const row = (r: Row) => {
    const { show } = r;
    const name = show
      ? html`<button class="link" title="Go to where it happened" @click=${() => go(show())}
          >${r.name}</button>`
      : html`<span>${r.name}</span>`;
    return html`<div class="chk" role="listitem">${r.mark ? markIcon(r.mark) : sign(r.sign)}${name}
      <span class="d"><span class="unseen">${HEARD[r.sign] ?? ''}</span>${r.detail}</span></div>`;
  };
  const last = (name: string) => async () => {
    const kind = EXAMPLES[name];
    // The requests of a workload have no events on the timeline that could be selected.
    if (kind && hasWorkload(app.run) && app.ui.stories) {
      return app.ui.stories.showExample(kind, Number.POSITIVE_INFINITY);
    }
    const at_ms = await app.session.ask('counted', { name });
    if (at_ms !== undefined) await goTo(app, at_ms);
  };
  return html`<section class="checksbox" aria-label="Checks">
    <details ?open=${isOpen} @toggle=${(event: Event) => reveal(event.target as Element)}
    ><summary><h3>${checksSummary(app)}</h3></summary>
    <p class="since">checked since</p>
    <div role="list" aria-label="Checks">${rows(app).map(row)}
    ${counted.map(([name, text, mark]) =>
      row({
        sign: 'off',
        mark: counters[name] ? mark : undefined,
        name: text,
        detail: String(counters[name]),
        ...(counters[name] ? { show: last(name) } : {}),
      }),
    )}</div></details>
  </section>`;
}
