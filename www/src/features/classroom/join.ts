/** The form in which a participant types the code from the presenter screen. */

import { html, render } from 'lit';
import { adopt } from '../../ui/adopt';
import styles from './join.css?inline';
import { spaced } from './link';

/** Extracts the code from "885 146", "885-146" or a pasted address. */
export function codeIn(typed: string): string | null {
  const [, first, second] =
    /(?:^|[/=])(\d{3})[\s-]*(\d{3})\/?$/.exec(typed.normalize('NFKC').trim()) ?? [];
  return first ? first + second : null;
}

/** Returns why this code cannot be joined, or an empty text if it can. */
async function problemWith(code: string): Promise<string> {
  const response = await fetch(`/rooms/${code}/status`).catch(() => null);
  if (!response) return 'The server does not respond. Check your network and try again.';
  if (!response.headers.get('Content-Type')?.includes('json')) {
    return 'This site does not host classes. Open the address on the presenter screen.';
  }
  if (response.status === 404) return `No class has the code ${spaced(code)}. Check the digits.`;
  return response.ok ? '' : 'The server is busy. Wait a few seconds and try again.';
}

export function openJoinForm(root: ShadowRoot, typed: string): void {
  const removeStyles = adopt(root, styles);
  const dialog = root.appendChild(document.createElement('dialog'));
  dialog.className = 'join-dialog';
  dialog.setAttribute('aria-labelledby', 'join-title');
  dialog.addEventListener('close', () => {
    dialog.remove();
    removeStyles();
  });
  // Keeps the page's shortcuts from acting behind the form.
  dialog.addEventListener('keydown', (event) => event.stopPropagation());
  const submit = async (event: Event) => {
    event.preventDefault();
    const code = codeIn(dialog.querySelector('input')?.value ?? '');
    const problem = code ? await problemWith(code) : 'A class code has six digits.';
    if (problem) return draw(problem);
    dialog.close();
    location.hash = `#room=${code}`;
  };
  const draw = (problem: string): void => {
    const form = html`<form @submit=${submit}><h2 id="join-title">Join a class</h2>
      <label>Code on the presenter screen
        <input inputmode="numeric" autocomplete="off" enterkeyhint="go" value=${typed}
          aria-invalid=${problem !== ''} aria-describedby="join-problem" /></label>
      <p id="join-problem" role="alert">${problem}</p>
      <div><button type="button" class="btn" @click=${() => dialog.close()}>Cancel</button>
        <button class="go">Join</button></div></form>`;
    render(form, dialog);
  };
  draw('');
  dialog.showModal();
}
