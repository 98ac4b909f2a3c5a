/** The address of a new issue about a crash. Issues are public, so it has only the build and the error. */

import type { Report } from '../engine/report';

/** Hosts refuse long addresses, and signing in encodes this one a second time. */
const MAX_ADDRESS = 2000;
const MAX_TITLE = 80;

/** An address, plain or percent-encoded; a field of a query or a fragment; or a ring's secret. */
const PRIVATE = /:\/\/|%2F%2F|[?#&][\w-]+=|[\da-f]{32}/i;

export function issueAddress(
  repository: string,
  { what, build }: Pick<Report, 'what' | 'build'>,
): string {
  // An error may name the page's host without a scheme.
  const { host } = location;
  const isPrivate = (word: string) => PRIVATE.test(word) || (host !== '' && word.includes(host));
  // This comes first, because shortening could leave a part of a secret that no longer matches.
  const error = what.replace(/\S+/g, (word) => (isPrivate(word) ? '[removed]' : word));
  const title = shortened(`The engine stopped: ${error.replace(/\s+/g, ' ')}`, MAX_TITLE);
  for (let length = MAX_ADDRESS; ; length = Math.floor(length * 0.9)) {
    const query = new URLSearchParams({ title, body: body(build, shortened(error, length)) });
    const address = `${repository}/issues/new?${query}`;
    if (address.length <= MAX_ADDRESS || length === 0) return address;
  }
}

/** The error is indented as code, so that none of it is read as Markdown. */
const body = (build: string, error: string): string =>
  `Build: \`${build}\`\n\n${error.replace(/^/gm, '    ')}\n\n` +
  '<!-- To help reproduce it, press "Copy scenario" on the page and paste the result here. -->\n';

/** Omits the middle, because a panic's message ends with its place in the source. */
function shortened(text: string, length: number): string {
  const characters = [...text];
  if (characters.length <= length) return text;
  const half = Math.floor(length / 2);
  return [...characters.slice(0, half), '…', ...characters.slice(characters.length - half)].join(
    '',
  );
}
