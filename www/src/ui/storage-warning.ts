/** Warns of Safari's limit on storage: https://webkit.org/tracking-prevention/ */

const WARNING = 'Safari can delete your progress after seven days without a visit.';

/** Returns the warning in browsers with Safari's engine, and otherwise an empty string. */
export const storageWarning = (): string => (navigator.vendor?.startsWith('Apple') ? WARNING : '');
