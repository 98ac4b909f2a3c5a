/** The header of the whiteboard and of the shop. It is the same with every view, panel and run. */

import { html, nothing, type TemplateResult } from 'lit';
import { checksSummary } from '../features/checks/checks';
import type { App } from '../state/app';
import { isWhiteboard } from '../state/layout';
import type { RunView } from '../state/run-store';
import { REPAIRS, repairsOff } from '../state/switches';
import { type Origin, originOf } from '../state/whiteboard-origin';
import { engineSwitch } from '../ui/engine-switch';
import { quorumSettings } from '../ui/header';
import { headerWith, shownPlace } from './header';
import type { Parts } from './parts';

/** Whether the stage has the place's own ring, which needs no name. */
const isOwnRing = ({ ui }: App): boolean => ['whiteboard', 'shop'].includes(ui.place.subject.kind);

/**
 * A class, an embedded element and a lesson's copy stay in the simulator. Another run in the shop
 * needs the room for its name.
 */
export function switchOf(parts: Parts): TemplateResult | typeof nothing {
  const { app, host } = parts;
  const place = shownPlace(parts);
  const hasChoice = app.ui.isWhole && !app.ui.room && !originOf(app) && place !== 'course';
  const hasRoom = place !== 'shop' || isOwnRing(app);
  return hasChoice && hasRoom ? engineSwitch(host, place, 'simulated') : nothing;
}

/** A phone's whiteboard has the switch in its sheet, and in free play also the menus. */
export function ringHeader(parts: Parts): TemplateResult {
  const { app, views, modes } = parts;
  const { isPhone } = app.ui;
  const origin = originOf(app);
  const menus = html`${isPhone && modes.active.place !== 'shop' ? nothing : switchOf(parts)}
    ${origin ? nothing : runButton(parts)} ${views.menu()} ${isPhone ? nothing : settingsButton(parts)}
    <span class="quiet checks" role="group" aria-label="Checks">${checksSummary(app)}</span>
    ${isPhone ? nothing : classButton(parts)}`;
  const hasMenus = !isPhone || !isWhiteboard(app);
  const bar = html`<div class="bar" role="toolbar" aria-label="Scenario"
    >${origin && originButtons(app, origin)} ${hasMenus ? menus : nothing}</div>`;
  return headerWith(parts, hasMenus || origin ? bar : nothing, 'top');
}

/** Names the run, and opens the gallery. Beside its switch, the shop has no room for that. */
export function runButton({ app, menu }: Parts): TemplateResult | typeof nothing {
  const { room, isWhole, place } = app.ui;
  // A class has its own name, and no other scenario to choose.
  if (room?.title) return html`<span class="scenario"><b>${room.title}</b></span>`;
  if (!isWhole || !isOwnRing(app)) return menu.button();
  const gallery = app.ui.link({ page: { kind: 'scenarios' } });
  return place.subject.kind === 'shop'
    ? nothing
    : html`<button class="quiet" aria-haspopup="dialog" @click=${gallery}>Examples</button>`;
}

function originButtons(app: App, { label, to, whole }: Origin): TemplateResult {
  const show = async () => (await import('../state/whiteboard-runs')).showWholeRun(app);
  const wholeRun = html`<button class="quiet" title="With its later events, and a timeline"
    @click=${() => app.ui.guard(show())}>Show the whole run</button>`;
  return html`<button class="btn" title="Key: O" @click=${app.ui.link(to)}>${label}</button>
    ${whole ? wholeRun : nothing}`;
}

/** A lesson has this button in its own panel. */
function classButton({ app: { ui }, modes }: Parts): TemplateResult | typeof nothing {
  if (!ui.isWhole || ui.room || modes.active.place !== 'shop') return nothing;
  return html`<button class="quiet" title="Let students follow and vote by phone"
    @click=${() => ui.emit('class')}>Class</button>`;
}

/** Names the quorum type, and the settings that can cost data or prevent a recovery. */
function modesOf(run: RunView): string[] {
  const { snap, settings, versioning } = run;
  const off = repairsOff(run).map((repair) => REPAIRS[repair].replace('hinted ', ''));
  const repairs = off.length > 1 ? `${off.length} repairs` : off[0];
  const modes = [snap?.ring.quorum, versioning === 'last-write-wins' && 'last write wins'];
  if (settings.profile === 'production') modes.push('production');
  return [...modes, repairs && `${repairs} off`].flatMap((mode) => mode || []);
}

/** The whiteboard has N, R and W below its ring, so its button names only what is unusual. */
export function settingsButton({ app, settings, modes }: Parts): TemplateResult {
  const all = modesOf(app.run);
  const unusual = all.filter((mode) => mode !== 'sloppy').join(', ');
  const label =
    modes.active.place === 'whiteboard'
      ? html`Settings${unusual ? html`<span class="unseen">: </span><em>${unusual}</em>` : nothing}`
      : quorumSettings(app.run.snap?.ring, all.join(', '));
  return html`<div class="setup"><button class="nrw" aria-haspopup="dialog"
    aria-expanded=${settings.isOpen} title="Ring settings" @click=${settings.toggle}
    >${label}<i class="caret"></i></button></div>`;
}
