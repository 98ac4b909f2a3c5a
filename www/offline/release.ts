/** What the build tells the service worker about its release. Paths are relative to the site. */

export interface Release {
  name: string;
  /** The digest of each file that is not HTML. */
  files: Record<string, string>;
  /** The assets that each page names. A host may edit HTML, so these identify it, not a digest. */
  pages: Record<string, string[]>;
}

export const WORKER_FILE = 'offline.js';

/** Returns the assets that a text names. An asset's name includes a hash of its content. */
export const assetsIn = (text: string): string[] => [
  ...new Set(text.match(/(?<=\.\/|")assets\/[\w.-]+-[\w-]{8}\.\w+/g)),
];
