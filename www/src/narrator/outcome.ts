/** The statement that a request has succeeded. Every screen words it with `successText`. */

import type { OpView } from '../engine/types';
import { subjectOf } from '../state/clients';
import { nodeList } from '../state/node-marks';
import { quorumText } from '../state/request-names';
import { duration } from '../state/text';

export interface Success {
  request: Pick<OpView, 'kind' | 'client' | 'need'>;
  /** What people call the key. */
  keyName: string;
  /** The nodes whose responses have made the quorum. Empty if they are not reported. */
  responders: string[];
  /** Set if the sentence is to say how long the request took. */
  took_ms?: number;
}

/** For example "Ann’s write of apple succeeded: A and B acknowledged it (W = 2)." */
export function successText({ request, keyName, responders, took_ms }: Success): string {
  const time = took_ms === undefined ? '' : ` in ${duration(took_ms)}`;
  const verb = request.kind === 'get' ? 'responded' : 'acknowledged it';
  const quorum = responders.length > 0 ? `: ${nodeList(responders)} ${verb}` : '';
  const needed = quorumText(request.kind, request.need);
  return `${subjectOf(request)} of ${keyName} succeeded${time}${quorum} (${needed}).`;
}
