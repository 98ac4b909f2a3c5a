/** The wording of the claims about what a client has heard, and what it should do. */

import { plural } from '../../shared/prose.ts';
import type { Version } from '../engine/types';
import { clientOf, type Named, requestText, subjectOf } from '../state/clients';
import type { FaultKind } from '../state/faults';
import { markNode, nodeList, withVerb } from '../state/node-marks';
import { duration, reasonOf } from '../state/text';
import { absenceText, type Hit, hitText, mentionText, type Terms } from './phrases';
import type { Absent } from './reach';

/** `request` is always the one that the account is about. Another is called `read` or `write`. */
type Of<Fields = unknown> = { request: Named } & Fields;

const UNKNOWN = 'The timeout means “unknown”';

export const REQUEST_WORDS = {
  succeeded: ({ request, without = [], spared }: Of<{ without?: string[]; spared?: string }>) => {
    if (without.length > 0) return `${subjectOf(request)} succeeded without ${nodeList(without)}.`;
    return `${subjectOf(request)} succeeded${spared ? `, and did not need ${markNode(spared)}` : ''}.`;
  },
  'succeeded-but-lost': ({ request }: Of) =>
    `${subjectOf(request)} succeeded, but it is lost: no node stores it any more.`,
  'not-durable': () => 'An acknowledgement does not survive the loss of every copy.',
  survived: (claim: Of<{ versions: Version[]; holders: string[] }>, terms: Terms) => {
    const [version, sibling] = claim.versions;
    const what =
      version && !sibling ? mentionText(version, terms) : `${claim.versions.length} other versions`;
    const stores = withVerb(claim.holders, 'still stores', 'still store');
    return `${subjectOf(claim.request)} succeeded, but it had not seen ${what}, which ${stores}.`;
  },
  returned: (claim: Of<{ versions: Version[]; responders: string[] }>, { quoted }: Terms) => {
    const { request, versions, responders } = claim;
    const found = versions[1]
      ? `${versions.length} concurrent versions`
      : quoted(versions[0]?.value);
    const after = responders.length > 0 ? ` after ${nodeList(responders)} responded` : '';
    return `${subjectOf(request)} returned ${versions.length > 0 ? found : 'nothing'}${after}.`;
  },
  pending: ({ request }: Of) => `${subjectOf(request)} has no answer yet.`,
  // The error is quoted, because what a node believed at the time may no longer be true.
  rejected: ({ request, error }: Of<{ error?: string }>) =>
    `${subjectOf(request)} was rejected${error ? `: “${reasonOf(error)}”` : ''}.`,
  'via-down': ({ request, node, isStillDown }: Of<{ node: string; isStillDown: boolean }>) =>
    `${subjectOf(request)} was rejected: node ${markNode(node)} ${isStillDown ? 'is' : 'was'} down.`,
  'timed-out': ({ request, error }: Of<{ error?: string }>) =>
    `${subjectOf(request)} timed out${error ? `: ${reasonOf(error)}` : ''}.`,
  interrupted: (claim: Of<{ role: 'via' | 'coordinator'; node: string; fault: FaultKind }>) => {
    const hit = hitText({ nodes: [claim.node], fault: claim.fault });
    const result = `${requestText(claim.request)} timed out.`;
    if (claim.role === 'coordinator') return `The coordinator ${hit}, and ${result}`;
    return `${hit}${claim.fault === 'cut' ? ', and' : ' before it answered, so'} ${result}`;
  },
  'also-hit': (hit: Hit & { lacks: boolean }) =>
    `${hitText(hit)} too${hit.lacks ? `, and ${plural(hit.nodes.length, 'lacks', 'lack')} it` : ''}.`,
  harmless: ({ request, retry }: Of<{ retry?: 'same node' | 'another node' }>) => {
    const again = retry === 'another node' ? 'try again through another node' : 'try again';
    if (request.kind === 'get')
      return `Reads are safe to repeat, so ${clientOf(request)} can ${again}.`;
    return `It changed nothing${retry ? `, so ${clientOf(request)} can safely ${again}` : ''}.`;
  },
  uncertain: ({ request, shouldRead }: Of<{ shouldRead: boolean }>, { key }: Terms) =>
    `${UNKNOWN}${shouldRead ? `: ${clientOf(request)} should read ${key} before trying again` : ''}.`,
  'read-since': ({ read, isShown }: { read: Named; isShown: boolean }) =>
    `${UNKNOWN}, and ${requestText(read)} ${isShown ? 'showed that it took effect' : 'did not find it'}.`,
  'took-effect': ({ write }: { write: Named }) =>
    `So ${requestText(write)} took effect, although it timed out.`,
  'not-found': ({ write, canAppear }: { write: Named; canAppear: boolean }) =>
    `The read did not find ${requestText(write)}, which timed out${canAppear ? ' but can still appear' : ''}.`,
  'fate-unreported': () => 'The nodes have not reported what became of it.',
  gone: ({ request, isUnread }: Of<{ isUnread: boolean }>) =>
    `No node stores it. The write is gone${isUnread ? `, but ${clientOf(request)} cannot know that without a read` : ''}.`,
  hidden: ({ absent }: { absent: Absent }) => {
    const who = plural(absent.nodes.length, nodeList(absent.nodes), 'one of them');
    return `${absenceText(absent)}, so reads can miss it until ${who} returns. Then it can appear, despite the timeout.`;
  },
  twins: ({ count, isBrief }: { count: number; isBrief?: boolean }) => {
    const number = count === 2 ? 'two' : count;
    const makers = isBrief ? 'Its coordinators' : `It had ${number} coordinators, which`;
    return `${makers} made ${number} concurrent versions.`;
  },
  slowed: ({ request, node, took_ms }: Of<{ node: string; took_ms: number }>) =>
    `With ${markNode(node)} slow, ${requestText(request)} took ${duration(took_ms)}.`,
  substituted: (claim: { role: 'coordinator' | 'fallback node'; node: string; replaced: string }) =>
    `${markNode(claim.node)} was the ${claim.role} in place of ${markNode(claim.replaced)}.`,
  unsynced: ({ node }: { node: string }) =>
    `${markNode(node)} went down before its copy was on its disk.`,
  'fallbacks-read': ({ absent, nodes }: { absent: Absent; nodes: string[] }) =>
    `${absenceText(absent)}, and ${withVerb(nodes, 'served as a fallback node', 'served as fallback nodes')}.`,
  'enough-read': ({ absent, r }: { absent: Absent; r: number }) =>
    `${absenceText(absent)}, but the read needed only R = ${r}.`,
  'write-followed': ({ wasStale }: { wasStale: boolean }) =>
    `${wasStale ? 'That was stale, and a' : 'A'} write has followed.`,
};
