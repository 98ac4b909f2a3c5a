import { leadsToSeat, sit } from './features/classroom/seat';
import { define } from './shell/element';
import { isSupported, showTooOld } from './ui/supported';

if (!isSupported()) showTooOld();
// A device of a class has its seat before the page asks for anything else.
else if (leadsToSeat()) sit().then(define, define);
else define();

/**
 * The next visit may be without a network. Not where the page comes from this machine: tomorrow
 * something else may be served there, and it would not be seen.
 */
async function keepForLater(): Promise<void> {
  if (!import.meta.env.PROD || location.protocol !== 'https:') return;
  try {
    await navigator.serviceWorker.register('./offline.js');
  } catch {
    // A frame may be forbidden to keep anything: then it needs the network.
  }
}
window.addEventListener('load', () => void keepForLater());
