/** The lesson's panel during a detour: the question, the account, and the ways on. */

import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { ref } from 'lit/directives/ref.js';
import { keyText } from '../../account/key';
import { isReachable, replicasOf } from '../../account/reach';
import { whatIfTitle } from '../../account/title';
import { detourFacts, detourText } from '../../account/what-if';
import type { Command } from '../../engine/actions';
import type { RunAction } from '../../engine/types';
import { changesOf, lastingFaults, lastsAt } from '../../state/changes';
import { tied } from '../../state/content/format';
import { faultOf } from '../../state/faults';
import type { OpenDetour } from '../../state/guide/state';
import { nodeHitBy } from '../../state/members';
import { withNodeTags } from '../../ui/node-tag';
import type { Deps } from './panel';
import { revealed } from './question';

/** A node's menu has the repairs of any further nodes. */
const REPAIRS_MAX = 3;

interface Offer {
  label: string;
  commands: Command[];
}

/** Returns a read of the key, and the repairs of the nodes that hints wait for, or that the visitor broke. */
export function detourOffers({ run }: Pick<Deps, 'run'>, detour: OpenDetour): Offer[] {
  const facts = detourFacts(run, detour);
  if (!facts) return [];
  const { view, request, requests, snap } = facts;
  const awaited = view?.holders.flatMap(({ hint_for = -1 }) => run.nodeName(hint_for) || []) ?? [];
  const { actions, ring } = snap;
  const nodeOf = (fault: RunAction): string => nodeHitBy(fault, ring.nodes.length);
  const now = run.frame.now;
  const faults = [
    ...actions.filter((it) => it.fault && lastsAt(it, now) && awaited.includes(nodeOf(it))),
    ...lastingFaults(changesOf(actions, detour.moves), now),
  ];
  const undos = faults.flatMap((fault) => {
    const undo = faultOf(fault)?.undo;
    const nodes = nodeOf(fault) ? [nodeOf(fault)] : [];
    return undo ? { label: undo.label(nodeOf(fault)), commands: undo.commands(nodes) } : [];
  });
  const repairs = [...new Map(undos.map((it) => [it.label, it])).values()];
  const candidates = [
    ...(request?.via ? [request.via] : []),
    ...(view ? replicasOf(facts, view) : []),
    ...snap.ring.nodes.map(({ name }) => name),
  ];
  const via = candidates.find((node) => isReachable(facts, node));
  if (!view || !via) return repairs.slice(-REPAIRS_MAX);
  const { client } = request ?? requests.find(({ key }) => key === view.key) ?? {};
  const read = {
    label: `Read ${keyText(facts)}`,
    commands: [{ get: { key: view.key, via, client } }],
  };
  return [read, ...repairs.slice(-REPAIRS_MAX)];
}

export function detourQuestion({ run }: Deps, detour: OpenDetour): TemplateResult {
  return html`<h2 class="question" data-announce>${withNodeTags(run, whatIfTitle(run, detour.moves))}</h2>`;
}

export function detourAccount({ run }: Deps, detour: OpenDetour): unknown {
  const text = detourText(run, detour);
  const account = html`<p class="told" data-testid="account" data-announce ${ref(revealed)}
    >${withNodeTags(run, tied(text))}</p>`;
  return keyed(text, account);
}

export function detourButtons(app: Deps, detour: OpenDetour): TemplateResult {
  const { ui, guide, actions } = app;
  const offers = detourOffers(app, detour).map(
    ({ label, commands }) => html`<button class="btn" aria-disabled=${detour.isRunning}
      @click=${() => detour.isRunning || actions.actAtOnce(commands)}>${label}</button>`,
  );
  return html`${offers}
    <button class="go" @click=${() => ui.guard(detour.end())}>Back to step ${guide.at + 1}</button>`;
}
