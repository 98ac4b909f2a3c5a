/** What a server stores of a class, so that the class outlives a restart. */

import * as z from 'zod';

export const TICKET = z.object({
  code: z.string().regex(/^\d{6}$/),
  key: z.string().regex(/^[0-9a-f]{16}$/),
});

const RECORD = TICKET.extend({
  format: z.literal(1),
  /** In milliseconds since 1970. `leftAt` is absent while the presenter is connected. */
  openedAt: z.number(),
  leftAt: z.number().optional(),
  roster: z.object({
    isClosed: z.boolean(),
    tokens: z.array(z.string()),
    removed: z.array(z.string()),
  }),
  /** The nodes of the latest ring. */
  places: z.object({ ring: z.string(), nodes: z.array(z.string()) }).optional(),
  ballots: z.object({
    /** The latest question, and each participant's choice on it. */
    question: z
      .object({ id: z.string(), question: z.string(), choices: z.array(z.string()) })
      .optional(),
    choices: z.array(z.tuple([z.string(), z.number()])),
    /** The counts of closed votes, by id. */
    results: z.array(z.tuple([z.string(), z.array(z.number())])),
  }),
});

export type RoomRecord = z.infer<typeof RECORD>;

/** Holds one JSON text for each class. Whatever is sent after `save` must find it durable. */
export interface RoomStore {
  load(): string[];
  save(code: string, text: string): void;
  remove(code: string): void;
  /** For a server that may sleep: asks it to call `endExpired` at this time instead of any other. */
  wakeAt?(time: number): void;
}

/** Returns undefined for a damaged record. Its presenter can reopen the class. */
export function readRecord(text: string): RoomRecord | undefined {
  try {
    return RECORD.parse(JSON.parse(text));
  } catch {
    console.error('A stored class is damaged, and was not restored.');
    return undefined;
  }
}
