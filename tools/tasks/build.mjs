// The static site: dist/, which any host can serve under any path.

import { readFlags, repositoryOf } from '../lib/flags.mjs';
import { buildPage } from '../lib/page.mjs';
import { reportSizes } from '../lib/sizes.mjs';
import { Trouble } from '../lib/trouble.mjs';

export default async function build(args) {
  const { url, repository } = readFlags(args, {
    url: { type: 'string' },
    repository: { type: 'string' },
  });
  if (url !== undefined && !URL.canParse(url)) {
    throw new Trouble(`--url: found ${url}, allowed the page's address, https://…/`, 2);
  }
  await buildPage({
    url,
    repository: repository === undefined ? undefined : repositoryOf(repository),
  });
  return reportSizes();
}
