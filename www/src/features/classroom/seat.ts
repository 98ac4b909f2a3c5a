/** What every page load needs to know about joining a class. The rest loads on demand. */

/** Whether the URL is a participant's link. */
export const leadsToSeat = (): boolean => location.hash.startsWith('#room=');

/** Resolves when this device has joined the class, or will not join it soon. */
export const sit = async (): Promise<void> => (await import('./participant')).connect();
