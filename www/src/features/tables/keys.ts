/** Keys: where they lie, and who holds which version. */

import type { TemplateResult } from 'lit';
import type { Version } from '../../engine/types';
import type { App } from '../../state/app';
import { BY_NUMBER } from '../../state/cart-choice';
import { clockText, valueText } from '../../state/text';
import { listOf, ROWS_MAX, table } from '../../ui/table';

type Deps = Pick<App, 'run' | 'ui'>;

const HEADS = ['Key', 'Partition', 'Preference list', 'Value', 'Clock', 'Stored on', 'Hints on'];

interface Held {
  version: Version;
  by: string[];
}

export function keyTable(app: Deps): TemplateResult {
  const keys = keysOf(app);
  const shown = keys.slice(0, ROWS_MAX);
  app.ui.wanted = shown.filter((key) => !app.run.spots.has(key));
  const rows = shown.flatMap((key) => rowsOf(app, key));
  return table(`Keys, one row per version`, HEADS, rows, rows.length + keys.length - shown.length);
}

export const cartTable = (app: Deps, key: string): TemplateResult =>
  table(`${key}, one row per version`, HEADS, rowsOf(app, key));

function keysOf(app: Deps): string[] {
  const nodes = Object.values(app.run.snap?.state.nodes ?? {});
  const stored = nodes.flatMap((node) => Object.keys(node.keys));
  const hinted = nodes.flatMap((node) => node.hints.map((hint) => hint.key));
  return [...new Set([...stored, ...hinted])].sort(BY_NUMBER);
}

function rowsOf(app: Deps, key: string): unknown[][] {
  const held = new Map<string, Held>();
  const hints: string[] = [];
  for (const [holder, node] of Object.entries(app.run.snap?.state.nodes ?? {})) {
    for (const version of node.keys[key] ?? []) {
      const one = held.get(version.id) ?? { version, by: [] };
      one.by.push(holder);
      held.set(version.id, one);
    }
    for (const hint of node.hints) if (hint.key === key) hints.push(`${holder} for ${hint.for}`);
  }
  const spot = app.run.spots.get(key);
  const list = spot?.list.map((node) => app.run.nodeName(node)) ?? [];
  const where = [app.run.keyName(key), spot?.partition ?? '', listOf(list, '')];
  const apart = listOf([...new Set(hints)], 'nobody');
  if (!held.size) return [[...where, hints.length ? 'only a hint' : 'none', '', 'nobody', apart]];
  return [...held.values()].map(({ version, by }) => {
    return [
      ...where,
      valueText(version.value) || '(empty)',
      clockText(version.clock),
      listOf(by),
      apart,
    ];
  });
}
