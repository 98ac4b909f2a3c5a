/** What a tab and its browser store about a class. See www/src/state/README.md. */

import { CLASS_MS_MAX } from '../../../shared/room-texts';

const PREFIX = 'dynamo-playground.';
const SHARED = `${PREFIX}classes.`;

export function loadText(name: string): string {
  try {
    return sessionStorage.getItem(PREFIX + name) ?? '';
  } catch {
    return '';
  }
}

/** An empty text removes the entry. */
export function storeText(name: string, text: string): void {
  try {
    if (text) sessionStorage.setItem(PREFIX + name, text);
    else sessionStorage.removeItem(PREFIX + name);
  } catch {
    // Storage is unavailable or full. The class goes on, but a reload starts afresh.
  }
}

export function load<T>(name: string): T | null {
  try {
    return JSON.parse(loadText(name) || 'null');
  } catch {
    return null;
  }
}

export const store = (name: string, value: object | null): void =>
  storeText(name, value ? JSON.stringify(value) : '');

interface SharedEntry {
  expiresAt: number;
  value: unknown;
}

function sharedEntry(key: string): SharedEntry | null {
  const entry: SharedEntry | null = JSON.parse(localStorage.getItem(key) ?? 'null');
  if (entry && entry.expiresAt > Date.now()) return entry;
  localStorage.removeItem(key);
  return null;
}

/** Reads an entry that all tabs share. It expires with the longest class after its first write. */
export function loadShared<T>(name: string): T | null {
  try {
    return (sharedEntry(SHARED + name)?.value as T) ?? null;
  } catch {
    return null;
  }
}

export function storeShared(name: string, value: unknown): void {
  try {
    const expiresAt = sharedEntry(SHARED + name)?.expiresAt ?? Date.now() + CLASS_MS_MAX;
    if (value === null) localStorage.removeItem(SHARED + name);
    else localStorage.setItem(SHARED + name, JSON.stringify({ expiresAt, value }));
  } catch {
    // The class then lasts only as long as this tab.
  }
}

export function deleteExpired(): void {
  try {
    for (const key of Object.keys(localStorage)) if (key.startsWith(SHARED)) sharedEntry(key);
  } catch {
    // Without storage, there is nothing to delete.
  }
}

export const randomId = (): string => crypto.getRandomValues(new Uint32Array(3)).join('-');
