/** Event handlers that make a `details` element a menu. */

export function close(event: Event): void {
  const menu = (event.currentTarget as Element).closest('details');
  menu?.querySelector('summary')?.focus();
  menu?.removeAttribute('open');
}

export function closeOnBlur(event: FocusEvent): void {
  const menu = event.currentTarget as HTMLDetailsElement;
  if (!menu.contains(event.relatedTarget as Node | null)) menu.open = false;
}

/** The up and down arrows move through the entries, and Escape closes the menu. */
export function keys(event: KeyboardEvent): void {
  const menu = event.currentTarget as HTMLDetailsElement;
  const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (move) {
    menu.open = true;
    const stops = [...menu.querySelectorAll<HTMLElement>('summary, button, a')];
    stops[stops.indexOf(event.target as HTMLElement) + move]?.focus();
  } else if (event.key === 'Escape' && menu.open) close(event);
  else return;
  event.preventDefault();
}
