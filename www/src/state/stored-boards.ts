/**
 * The whiteboards that the browser keeps, each in an entry of its own, so that tabs do not overwrite
 * each other's. The page deletes none by itself.
 */

import type { Command } from '../engine/actions';
import type { BoardFile } from './board-value';

/** A board's entry, as this tab has last read or written it. */
export interface StoredAs {
  id: string;
  /** Changes with each write. If it differs, another tab has changed the board. */
  stamp: string;
}

export interface StoredBoard extends StoredAs {
  format: 1;
  /** Empty until the visitor has named it. */
  name: string;
  /** When it last changed, in milliseconds since 1970. */
  changedAt: number;
  file: BoardFile;
}

const PREFIX = 'dynamo-playground.board.';

const newId = (): string => Math.random().toString(36).slice(2, 12);

function read(id: string): StoredBoard | undefined {
  try {
    const board = JSON.parse(localStorage.getItem(PREFIX + id) ?? '') as StoredBoard;
    return board.format === 1 && board.file.board ? { ...board, id } : undefined;
  } catch {
    return undefined;
  }
}

function write({ id, ...board }: StoredBoard): void {
  localStorage.setItem(PREFIX + id, JSON.stringify(board));
}

/** Returns the boards, the latest first. Returns none if the browser denies its storage. */
export function storedBoards(): StoredBoard[] {
  try {
    const keys = Array.from({ length: localStorage.length }, (_, i) => localStorage.key(i) ?? '');
    return keys
      .flatMap((key) => (key.startsWith(PREFIX) && read(key.slice(PREFIX.length))) || [])
      .sort((one, other) => other.changedAt - one.changedAt);
  } catch {
    return [];
  }
}

/**
 * Stores a changed board. If another tab has changed or deleted its entry meanwhile, it gets a new
 * one. Throws if the storage is full or denied.
 */
export function storeBoard(file: BoardFile, storedAs?: StoredAs | null): StoredAs {
  const before = storedAs ? read(storedAs.id) : undefined;
  const isOwn = before !== undefined && before.stamp === storedAs?.stamp;
  const name = isOwn ? before.name : copyName(before);
  const next = { id: isOwn ? before.id : newId(), stamp: newId() };
  write({ ...next, format: 1, name, changedAt: Date.now(), file });
  return next;
}

/** Stores only a later moment, or the text of the cards. That is no reason for a new entry. */
export function updateBoard(file: BoardFile, { id, stamp }: StoredAs): void {
  const before = read(id);
  if (before?.stamp === stamp) write({ ...before, file });
}

const copyName = (board?: StoredBoard): string => (board?.name ? `${board.name} (copy)` : '');

export function copyBoard(id: string): void {
  const board = read(id);
  if (board) write({ ...board, id: newId(), name: copyName(board), changedAt: Date.now() });
}

export function nameBoard(id: string, name: string): void {
  const board = read(id);
  if (board) write({ ...board, name: name.trim() });
}

export function deleteBoard(id: string): void {
  localStorage.removeItem(PREFIX + id);
}

/** Returns the keys of a board's requests, in the order of their first use. */
export function keysOf({ script = [] }: Pick<BoardFile, 'script'>): string[] {
  const keys = (script as Command[]).map((entry) => (entry.put ?? entry.get ?? entry.delete)?.key);
  return [...new Set(keys)].filter((key) => typeof key === 'string');
}
