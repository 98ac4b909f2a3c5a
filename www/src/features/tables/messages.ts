/** Messages: in flight, and those that were lost just now. */

import type { TemplateResult } from 'lit';
import type { App } from '../../state/app';
import { seconds } from '../../state/text';
import { glyphOf } from '../../ui/glyphs';
import { opName, wordsOf } from '../../ui/ring/scene';
import { ROWS_MAX, table } from '../../ui/table';

const HEADS = ['Message', 'From', 'To', 'For', 'Request', 'Sent', 'Status'];
const WHY = ['lost in transit', 'blocked by a network partition', 'receiver down'];

export function messageTable(app: Pick<App, 'run'>): TemplateResult {
  const { frame, snap } = app.run;
  const request = (op: number) => (snap ? opName(wordsOf(snap), op) : '');
  const name = (node: number) => app.run.nodeName(node);
  const rows: unknown[][] = [];
  for (let i = 0; i < frame.messages && rows.length < ROWS_MAX; i++) {
    rows.push([
      glyphOf(frame.kind(i)).name,
      name(frame.from(i)),
      name(frame.to(i)),
      name(frame.letter(i)) || '–',
      request(frame.op(i)) || '–',
      `${seconds(frame.sent(i))} s`,
      `arrives at ${seconds(frame.arrives(i))} s`,
    ]);
  }
  for (let i = frame.lost - 1; i >= 0 && rows.length < ROWS_MAX; i--) {
    rows.push([
      glyphOf(frame.lostKind(i)).name,
      name(frame.lostFrom(i)),
      name(frame.lostTo(i)),
      '–',
      '–',
      `${seconds(frame.lostSent(i))} s`,
      frame.lostDied(i) > frame.now
        ? 'will be lost'
        : `${WHY[frame.lostReason(i)] ?? 'lost'} at ${seconds(frame.lostDied(i))} s`,
    ]);
  }
  const all = frame.inFlight + frame.lost;
  const caption = `Messages, ${frame.inFlight} in flight, ${frame.lost} recently lost`;
  return table(caption, HEADS, rows, all);
}
