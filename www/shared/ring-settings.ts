/** The settings that all nodes of a real ring must share, in the words of a scenario's `config`. */

import type { RingSettings } from './generated/api.ts';

export type Mode = 'versioning' | 'quorum' | 'read_repair';

export const DEFAULT_SETTINGS: RingSettings = {
  n: 3,
  r: 2,
  w: 2,
  versioning: 'dotted',
  quorum: 'sloppy',
  read_repair: true,
};

/** The values of each setting that is not a number, with their descriptions. */
export const MODES: Record<Mode, [value: string | boolean, description: string][]> = {
  versioning: [
    ['dotted', 'dotted version vectors'],
    ['vector-clock', 'a vector clock per version'],
    ['record-clock', 'a vector clock per record'],
    ['last-write-wins', 'last write wins'],
  ],
  quorum: [
    ['sloppy', 'sloppy quorum'],
    ['strict', 'strict quorum'],
    ['primaries', 'primaries only'],
  ],
  read_repair: [
    [true, 'read repair after the reply'],
    ['blocking', 'blocking read repair'],
    [false, 'no read repair'],
  ],
};

const NAMES = Object.keys(DEFAULT_SETTINGS) as (keyof RingSettings)[];

/** Returns only the settings of an object that has other fields too. */
export function settingsIn(source: RingSettings): RingSettings {
  const { n, r, w, versioning, quorum, read_repair } = source;
  return { n, r, w, versioning, quorum, read_repair };
}

export const areSame = (one: RingSettings, other: RingSettings): boolean =>
  NAMES.every((name) => one[name] === other[name]);

/** Logs that a real node ignores `reap_after_ms`, if its settings have that. */
export function logIgnoredSetting(config: object | undefined, log: (line: string) => void): void {
  if (config && 'reap_after_ms' in config)
    log('reap_after_ms is ignored, because real nodes keep tombstones for good');
}

/** Returns N, R and W, and the other settings that are not the defaults. */
export function settingsText(settings: RingSettings): string {
  const modes = (Object.keys(MODES) as Mode[])
    .filter((mode) => settings[mode] !== DEFAULT_SETTINGS[mode])
    .flatMap((mode) => MODES[mode].find(([value]) => value === settings[mode])?.[1] ?? []);
  return [`N = ${settings.n}, R = ${settings.r}, W = ${settings.w}`, ...modes].join(', ');
}
