/** The engine is gone: what happened, where, and the run as a scenario to hand on. */

import { html, nothing, type TemplateResult } from 'lit';
import { lastGoodSecond, type Report } from '../engine/report';
import { OUT_OF_MEMORY } from '../engine/trap';
import type { App } from '../state/app';
import { seconds } from '../state/text';
import { repositoryLink, repositoryOf } from '../ui/repository';
import { saveJson } from '../ui/save';
import { sign } from '../ui/sign';
import { issueAddress } from './issue-address';

const BUG = 'This is a bug in the playground, not a simulated fault.';

export class PanicPanel {
  #app: App;
  /** The report that the sentence on copying is about. */
  #for: Report | null = null;
  #copied: 'yes' | 'no' | '' = '';

  constructor(app: App) {
    this.#app = app;
  }

  template(): TemplateResult | typeof nothing {
    const report = this.#app.run.fatal;
    if (!report) return nothing;
    if (this.#for !== report) {
      this.#for = report;
      this.#copied = '';
    }
    return report.started ? this.#stopped(report) : unstarted(report);
  }

  #stopped(report: Report): TemplateResult {
    const at = seconds(report.at_ms);
    const isBug = report.what !== OUT_OF_MEMORY;
    return html`<div class="panic" role="alertdialog" aria-labelledby="panic-title"
      aria-describedby="panic-text" tabindex="-1">
      <h2 id="panic-title">${sign('bad')} The engine stopped at ${at} s</h2>
      <p id="panic-text">${isBug ? BUG : report.what} The page shows
        the last valid state${this.#app.run.kept ? ', and you can still go back in time' : ''}.</p>
      ${isBug ? details(report) : nothing}
      ${this.#copied === 'no' ? byHand(report) : nothing}
      <div class="acts2">
        <button class="go" @click=${() => this.#copy(report)}>${this.#copyWord()}</button>
        <button class="btn" @click=${() => save(report)}>Save report</button>
        ${this.#back(report)}
      </div>
      ${isBug ? this.#issue(report) : nothing}
      <p class="unseen" data-announce>${this.#copied === 'yes' ? 'Copied.' : ''}</p>
    </div>`;
  }

  #issue(report: Report): TemplateResult | typeof nothing {
    const repository = repositoryOf(this.#app.ui);
    if (!repository) return nothing;
    const link = repositoryLink(issueAddress(repository, report), 'Open an issue');
    return html`<p class="issue">${link} with only the build and the error. You can paste your
      scenario into it.</p>`;
  }

  #copyWord(): string {
    return this.#copied === 'yes' ? 'Copied' : 'Copy scenario';
  }

  #back(report: Report): TemplateResult {
    if (!this.#app.run.kept) {
      return html`<button class="btn" @click=${() => location.reload()}>Start again</button>`;
    }
    const back = () => this.#app.actions.recover();
    const to = seconds(lastGoodSecond(report.at_ms));
    return html`<button class="btn" @click=${back}>Back to ${to} s</button>`;
  }

  async #copy(report: Report): Promise<void> {
    try {
      await navigator.clipboard.writeText(report.scenario);
      this.#copied = 'yes';
    } catch {
      // No clipboard over plain http, or not allowed: then the text itself is shown.
      this.#copied = 'no';
    }
    this.#app.ui.changed();
  }
}

function unstarted(report: Report): TemplateResult {
  return html`<div class="panic" role="alert">
    <h2>${sign('bad')} The engine did not start</h2>
    <p>${report.what}</p>
    <div class="acts2">
      <button class="btn" @click=${() => location.reload()}>Try again</button></div>
  </div>`;
}

const details = (report: Report): TemplateResult => html`<dl>
  <dt>what</dt><dd><code>${report.what}</code></dd>
  <dt>after event</dt><dd><code>${report.event}</code>${report.told && `, ${report.told}`}</dd>
  <dt>seed, build</dt><dd><code>${report.seed || 'none'}</code>, <code>${report.build}</code></dd>
  <dt>digest</dt><dd><code>${spaced(report.digest)}</code></dd></dl>`;

const byHand = (report: Report): TemplateResult => html`<textarea readonly
  aria-label="Scenario that reproduces this run, for copying"
  .value=${report.scenario}></textarea>`;

const spaced = (digest: string): string => digest.replace(/(.{4})(?=.)/g, '$1 ');

function save(report: Report): void {
  const { scenario, ...rest } = report;
  const whole = { ...rest, browser: navigator.userAgent, scenario: JSON.parse(scenario || 'null') };
  saveJson(`dynamo-report-${report.seed || 'run'}-${report.event}.json`, whole);
}
