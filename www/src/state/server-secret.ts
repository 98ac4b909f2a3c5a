/** The secret that opens a class. It arrives as `#secret=…` in the link that the server prints. */

/** Moves the secret from the address, which may be projected or shared, to this tab's storage. */
export function takeServerSecret(): void {
  const [, secret] = location.hash.split('#secret=');
  if (!secret) return;
  try {
    history.replaceState(null, '', location.pathname + location.search);
    sessionStorage.setItem('dynamo-playground.secret', secret);
  } catch {
    // Without storage, the page asks for the secret when a class is opened.
  }
}
