/** What a scenario's profile implies for the settings that it omits (src/protocol/profile.rs). */

import type { Versioning } from './versions';

type Config = Record<string, unknown>;

export const isProduction = (config?: Config): boolean => config?.profile === 'production';

export const versioningOf = (config?: Config): Versioning =>
  (config?.versioning as Versioning | null) ?? (isProduction(config) ? 'dotted' : 'vector-clock');
