/** The open node: its values, clocks and hints, and its table of heartbeats. */

import { html, nothing, type TemplateResult } from 'lit';
import type { Version } from '../../engine/types';
import type { KnownHeartbeat, NodeHost } from '../../state/ring-port';
import { bytes, count, figure, valueText } from '../../state/text';
import { briefVersions } from '../../ui/key-form/key-result';
import { markIcon } from '../../ui/marks';
import { nodeTag } from '../../ui/node-tag';
import { SMALL_RING } from '../../ui/tint';
import type { Board } from './board';
import { happenedPanel } from './happened';
import { keyLabels } from './key-labels';

const COPIES_MAX = 12;

export interface Inside {
  name: string;
  isRunning: boolean;
  /** The hinted replicas come first, and then the keys of the table. */
  copies: { key: string; versions: Version[]; hintFor?: string }[];
  /** Empty unless the node runs. */
  peers: { name: string; heartbeat?: KnownHeartbeat; isSuspected: boolean }[];
}

export function insideOf(board: Board): Inside | undefined {
  const { run, ui } = board.ring;
  const node = run.snap?.node;
  if (!node || node.index !== ui.selection.node) return undefined;
  const { keys } = board;
  const rank = (key: string): number => (keys.includes(key) ? keys.indexOf(key) : keys.length);
  const own = node.keys.map(({ key, versions }) => ({ key: valueText(key), versions }));
  const hints = node.hints.map(({ key, versions, for: hintFor }) => ({
    key: valueText(key),
    versions,
    hintFor,
  }));
  const isRunning = node.state === 'up';
  const known = run.snap?.state.nodes[node.name]?.members ?? [];
  const others = isRunning ? known.filter((name) => name !== node.name) : [];
  const heartbeats = isRunning ? board.ring.heartbeats : undefined;
  return {
    name: node.name,
    isRunning,
    copies: [...hints, ...own.sort((one, other) => rank(one.key) - rank(other.key))],
    peers: others.slice(0, SMALL_RING).map((name) => ({
      name,
      heartbeat: heartbeats?.get(name),
      isSuspected: node.suspects.some((one) => one.node === name),
    })),
  };
}

/** Below the table, one panel is open at a time: a node, or else what has happened. */
export function lowerPanel(board: Board): TemplateResult | typeof nothing {
  const inside = insideOf(board);
  return inside ? insidePanel(board, inside) : happenedPanel(board);
}

function insidePanel(board: Board, inside: Inside): TemplateResult {
  const { run } = board.ring;
  const { name, isRunning, copies, peers } = inside;
  const shown = copies.slice(0, COPIES_MAX);
  const labels = keyLabels(run, [...board.keys, ...shown.map(({ key }) => key)]);
  const close = ({ currentTarget }: Event): void => {
    const column = (currentTarget as Element).closest('section')?.parentElement;
    column?.querySelector<HTMLElement>('thead [aria-pressed=true]')?.focus();
    board.openNode(-1);
  };
  const copy = ({ key, versions, hintFor }: Inside['copies'][number]) => html`<div>
    <dt><span translate="no">${labels.get(key)}</span>
      ${hintFor ? html`<em>${markIcon('hint')} hint for ${nodeTag(run, hintFor)}</em>` : nothing}</dt>
    <dd>${briefVersions(run, versions)}</dd></div>`;
  const { host } = board.ring;
  const isListed = !host || host.unlisted !== undefined;
  const others = Math.max(0, copies.length - COPIES_MAX) + (host?.unlisted ?? 0);
  const empty = isListed ? html`<p>It stores no key.</p>` : nothing;
  return html`<section class="board-panel board-inside" aria-label="Inside ${name}">
    <div class="board-head"><h2>Inside ${nodeTag(run, name)}</h2>
      <button class="quiet" @click=${close}>Close</button></div>
    ${copies.length > 0 ? html`<dl>${shown.map(copy)}</dl>` : empty}
    ${others > 0 ? html`<p>It stores ${count(others, 'other key')}.</p>` : nothing}
    ${isRunning ? nothing : html`<p>${absenceText(host)}</p>`}
    ${peers.length > 0 ? heartbeatTable(board, peers) : nothing}
    ${host?.place ? hostFacts(host) : nothing}</section>`;
}

function absenceText(host: NodeHost | undefined): string {
  if (host && !host.place) return 'It does not report, so it may store more.';
  return host && host.unlisted !== 0
    ? 'It is not running, so it has no heartbeats, and may store more than it last reported.'
    : 'It is not running, so it has no heartbeats.';
}

function hostFacts({ place, journalBytes, sent }: NodeHost): TemplateResult {
  const fact = (name: string, value: string) =>
    html`<li><span>${name}</span> <span translate="no">${value}</span></li>`;
  const traffic = sent && [
    fact('BroadcastChannel', `${figure(sent.channel)} sent`),
    fact('WebSocket', `${figure(sent.socket)} sent`),
  ];
  return html`<ul class="board-host" aria-label="Host"><li><b>Runs as ${place}</b></li>
    ${journalBytes === undefined ? nothing : fact('Journal', bytes(journalBytes))} ${traffic}</ul>`;
}

function heartbeatTable({ ring: { run } }: Board, peers: Inside['peers']): TemplateResult {
  const row = ({ name, heartbeat, isSuspected }: Inside['peers'][number]) => html`<tr>
    <th scope="row">${nodeTag(run, name)} ${isSuspected ? html`<b>suspected</b>` : nothing}</th>
    <td translate="no">${heartbeat?.number ?? '–'}</td>
    <td translate="no">${heartbeat ? `${Math.floor(heartbeat.age_ms / 1000)} s` : '–'}</td></tr>`;
  return html`<table class="board-heartbeats" aria-label="Heartbeats">
    <thead><tr><th scope="col">node</th><th scope="col">heartbeat</th><th scope="col">age</th></tr></thead>
    <tbody>${peers.map(row)}</tbody></table>`;
}
