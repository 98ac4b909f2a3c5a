import { leadsToSeat, sit } from './features/classroom/seat';
import { define } from './shell/element';
import { storeOfflineCopy } from './shell/offline-copy';
import { replaceStalePage } from './shell/stale-page';
import { isSupported, showTooOld } from './ui/supported';

if (!isSupported()) showTooOld();
// A device of a class has its seat before the page asks for anything else.
else if (leadsToSeat()) sit().then(define, define);
else define();

// Over HTTP, only this machine may have a service worker, which would hide the port's next user.
if (import.meta.env.PROD && location.protocol === 'https:') {
  void replaceStalePage();
  void storeOfflineCopy();
}
