/** The line of HTML that shows a link in somebody's own page. */

/** What is absent stays as the address has it. */
export interface EmbedLook {
  theme?: 'dark' | 'light';
  /** Whether it shows the picture alone. */
  isBare?: boolean;
}

const FRAME = 'title="Dynamo playground" width="100%" height="640" loading="lazy"';

const escaped = (address: string): string =>
  address.replaceAll('&', '&amp;').replaceAll('"', '&quot;');

/** A frame takes the element's attributes from its address. */
export function frameCode(address: string, { theme, isBare }: EmbedLook): string {
  const url = new URL(address);
  const own = url.search.slice(1).split('&').filter(Boolean);
  const kept = theme ? own.filter((pair) => pair.split('=')[0] !== 'theme') : own;
  url.search = [...kept, ...(theme ? [`theme=${theme}`] : []), ...(isBare ? ['bare'] : [])].join(
    '&',
  );
  return `<iframe src="${escaped(url.href)}" ${FRAME} allow="clipboard-write"></iframe>`;
}

export function elementCode(address: string, { theme, isBare }: EmbedLook): string {
  const attributes = `${theme ? ` theme="${theme}"` : ''}${isBare ? ' bare' : ''}`;
  return `<dynamo-playground scenario="${escaped(address)}"${attributes}></dynamo-playground>`;
}
