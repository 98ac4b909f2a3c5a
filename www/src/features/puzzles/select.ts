import { html, type TemplateResult } from 'lit';

/** A drop-down list of values of any type. */
export function select<T>(
  label: string,
  choices: readonly T[],
  chosen: T | undefined,
  text: (choice: T) => string,
  choose: (choice: T) => void,
): TemplateResult {
  const change = ({ target }: Event) =>
    choose(choices[(target as HTMLSelectElement).selectedIndex]!);
  return html`<select aria-label=${label} @change=${change}>${choices.map(
    (choice) => html`<option .selected=${choice === chosen}>${text(choice)}</option>`,
  )}</select>`;
}
