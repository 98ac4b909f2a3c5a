const KEPT_MS = 40_000;

/** Hands a file to whoever sits before the page. */
export function save(name: string, whole: Blob): void {
  const url = URL.createObjectURL(whole);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // Not every browser has begun to read it by now.
  setTimeout(() => URL.revokeObjectURL(url), KEPT_MS);
}

export function saveJson(name: string, whole: object): void {
  save(name, new Blob([JSON.stringify(whole, null, 2)], { type: 'application/json' }));
}
