/** Shows the versions that a visitor's get has returned. */

import { html, nothing, type TemplateResult } from 'lit';
import type { OpView, Version } from '../engine/types';
import { clockText, shortened } from '../state/text';
import { visible } from './invisible';
import { singleClick } from './key-controls';
import { curlCommands } from './key-curl';

const CHARS_MAX = 2_000;
const BASE64_CHARS_MAX = 60;
const PAIRS_MAX = 16;

function valueLine({ value, deleted }: Version): TemplateResult {
  if (!value) return html`<i>${deleted ? 'a tombstone' : 'an empty value'}</i>`;
  return typeof value === 'string'
    ? html`<b translate="no">${shortened(value, CHARS_MAX)}</b>`
    : html`<i>binary, in base64:</i> <code translate="no">${shortened(value.base64, BASE64_CHARS_MAX)}</code>`;
}

function metadataLines({ metadata = {} }: Version): TemplateResult {
  const pairs = Object.entries(metadata);
  const line = ([name, value]: [string, string]) =>
    html`<p>metadata <code translate="no">${shortened(visible(name))}</code>:
      <code translate="no">${shortened(visible(value), CHARS_MAX)}</code></p>`;
  return html`${pairs.slice(0, PAIRS_MAX).map(line)}
    ${pairs.length > PAIRS_MAX ? html`<p>and ${pairs.length - PAIRS_MAX} more</p>` : nothing}`;
}

/** With `keep`, each version has a button that calls it. */
export function versionList(
  versions: readonly Version[],
  keep?: (version: Version, event: Event) => void,
): TemplateResult | typeof nothing {
  const item = (version: Version, index: number) => {
    const button =
      keep &&
      html`<button type="button" class="btn" aria-label="Keep sibling ${index + 1}"
        @click=${singleClick((event) => keep(version, event))}>Keep</button>`;
    return html`<li><div>${valueLine(version)} ${metadataLines(version)}
      <p>vector clock <code>${clockText(version.clock)}</code></p></div> ${button}</li> `;
  };
  return versions.length > 0 ? html`<ul>${versions.map(item)}</ul>` : nothing;
}

/** Says how to resolve siblings that the page does not have whole. `address` is that of the keys. */
export function curlAdvice({ key, versions }: OpView, address?: string): TemplateResult {
  const reason = `${versions.length > 0 ? 'A sibling is binary' : 'The response is too long'}, so this form cannot keep or merge siblings.`;
  if (!address) return html`<p>${reason}</p>`;
  const { read, write } = curlCommands(address, key, versions);
  return html`<p>${reason} With the ring’s secret in <code>DYNAMO_SECRET</code>, save them:</p>
    <code class="key-command" translate="no">${read}</code>
    <p>Write the value that you choose to <code>resolved.bin</code>, add any missing metadata as headers, and put it:</p>
    <code class="key-command" translate="no">${write}</code>`;
}
