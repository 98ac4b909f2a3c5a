/** What the playground needs only as an element of another page, or in a frame. */

import { nameOf } from '../state/embed';
import { withoutPunctuation } from '../state/punctuation';
import { adopt } from '../ui/adopt';

/** Container units are 0 in a box that only has an intrinsic height, so this sets a real one. */
export function fixHeight(host: Element, signal: AbortSignal): void {
  const observer = new ResizeObserver(() => {
    if (host.clientHeight === 0) return;
    observer.disconnect();
    const probe = document.createElement('div');
    probe.style.height = '100cqh';
    host.shadowRoot?.append(probe);
    const isIndefinite = probe.offsetHeight === 0;
    probe.remove();
    if (!isIndefinite || signal.aborted) return;
    signal.addEventListener('abort', adopt(host.shadowRoot, ':host { height: 640px }'));
  });
  observer.observe(host);
  signal.addEventListener('abort', () => observer.disconnect());
}

/** Opens the run when the page's URL is a link that Share made in this element. */
export function followLinks(host: Element, open: (run: string) => void, signal: AbortSignal): void {
  const follow = () => {
    const [, run, name] = /^(#run=.*)&element=(.*)$/.exec(withoutPunctuation(location.hash)) ?? [];
    if (!run || name !== nameOf(host) || signal.aborted) return;
    host.scrollIntoView();
    open(run);
  };
  window.addEventListener('hashchange', follow, { signal });
  follow();
}

/** A page in a frame takes the attribute `bare` from its address. */
export function fitFrame(host: Element, signal: AbortSignal): void {
  const isBare = host.hasAttribute('page') && new URLSearchParams(location.search).has('bare');
  if (isBare) host.setAttribute('bare', '');
  submitForms(host.shadowRoot ?? host, signal);
}

/** A sandbox without `allow-forms` suppresses submit events, so this dispatches them itself. */
function submitForms(root: EventTarget, signal: AbortSignal): void {
  const submit = (event: Event, form: HTMLFormElement, submitter: HTMLElement | null) => {
    if (event.defaultPrevented) return;
    event.preventDefault();
    if (!form.noValidate && !form.reportValidity()) return;
    form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true, submitter }));
  };
  // Enter in a field clicks the form's first submit button, if it has one.
  const clicked = (event: Event) => {
    const button = (event.target as Element).closest('button');
    if (button?.form && button.type === 'submit') submit(event, button.form, button);
  };
  root.addEventListener('click', clicked, { signal });
}
