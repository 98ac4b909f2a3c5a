/** Redirects an old address of the manual, using the links that layouts.ts puts into its page. */

function redirect(): void {
  // The address of a search hit adds the passage's number to that of its section.
  const hash = location.hash.replace(/\.\d+$/, '');
  const sections = document.querySelectorAll<HTMLAnchorElement>('a.moved');
  const section = [...sections].find(({ id }) => `#${id}` === hash);
  const page = document.querySelector<HTMLAnchorElement>('a#new-page');
  if (section) location.replace(section.href);
  else if (page) location.replace(new URL(hash || page.href, page.href));
  else if (hash !== location.hash && !document.getElementById(location.hash.slice(1))) {
    location.replace(hash);
  }
}

redirect();
addEventListener('hashchange', redirect);
