/** What a sentence calls a client, and its request. */

import type { OpView } from '../engine/types';
import { REQUEST_NOUNS } from './request-names';
import { shortened } from './text';

export type Named = Pick<OpView, 'kind' | 'client'>;

/** The name of a client that gave none. The page's own requests always do. */
export const UNNAMED_CLIENT = 'An HTTP client';

/** What the page calls a client without a name. A visitor's own name, such as "An Nguyen", stays. */
const DESCRIPTIONS = ['You', 'The client', 'The shopper', 'A shopper', UNNAMED_CLIENT];

/** Returns the client as it is named inside a sentence. */
export function clientOf({ client = 'The client' }: Named): string {
  if (!DESCRIPTIONS.includes(client)) return shortened(client);
  return client.charAt(0).toLowerCase() + client.slice(1);
}

/** For example "Ann’s write", inside a sentence. */
export function requestText(request: Named): string {
  const noun = REQUEST_NOUNS[request.kind];
  if (request.client === undefined) return `the ${noun}`;
  return request.client === 'You' ? `your ${noun}` : `${clientOf(request)}’s ${noun}`;
}

/** Like `requestText`, at the start of a sentence. A client's own name keeps its spelling. */
export function subjectOf(request: Named): string {
  const text = requestText(request);
  const isNamed = request.client !== undefined && !DESCRIPTIONS.includes(request.client);
  return isNamed ? text : text.charAt(0).toUpperCase() + text.slice(1);
}
