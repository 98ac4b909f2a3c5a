/** Recognises a link or a class that this page is too old for. */

import { version } from '../../../package.json';
import { BUILD } from '../engine/report';
import { shortened } from './text';
import { NeedsUpdate } from './update';

/** The page that made a link. */
export interface Maker {
  build: string;
  /** Releases up to 0.8.0 wrote none. */
  release?: string;
}

export const THIS_PAGE = { build: BUILD, release: version } satisfies Maker;

const isNewer = (release: string): boolean =>
  /^\d+\.\d+\.\d+$/.test(release) && release.localeCompare(version, 'en', { numeric: true }) > 0;

/** Returns why the page should be updated, if it should. `error` is why the run did not open. */
export function updateFor(
  what: 'link' | 'class',
  { release = '', build }: Maker,
  error?: unknown,
): NeedsUpdate | undefined {
  if (isNewer(release)) {
    const effect = error ? 'cannot open its run' : 'may show it differently';
    return new NeedsUpdate(
      `This ${what} comes from a newer release, ${release}. This page has ${version}, and ${effect}.`,
    );
  }
  // A site may be published between two releases. Such builds have no order.
  const [, field] = /found an unknown field "(.*?)"/.exec(String(error)) ?? [];
  if (!field || release !== version || build === BUILD) return undefined;
  return new NeedsUpdate(
    `This ${what} uses “${shortened(field)}”, which this page does not know. It may come from a newer release.`,
  );
}
