/** Shows the versions that a visitor's get has returned. */

import { html, nothing, type TemplateResult } from 'lit';
import { BINARY_BYTES_MAX } from '../../../shared/observer/protocol';
import type { OpView, Version } from '../../engine/types';
import { clockText, shortened } from '../../state/text';
import { actorLine } from '../actor-note';
import { visible } from '../invisible';
import { curlCommands } from './key-curl';
import { BASE64_CHARS_MAX, CHARS_MAX, hiddenDifferences, isCut, lengthOf } from './key-differences';

const PAIRS_MAX = 16;

/** A field scrolls, and a screen reader does not announce its text with the result. */
const folded = (summary: string, text: string): TemplateResult =>
  html`<details><summary>${summary}</summary>
    <div class="key-field"><textarea aria-label="Whole text" readonly rows="4" .value=${text}></textarea></div></details>`;

const wholeText = (text: string): TemplateResult | typeof nothing =>
  isCut(text)
    ? folded(`Show all ${lengthOf(text).toLocaleString('en')} characters`, text)
    : nothing;

const bytesOf = (base64: string): number => Math.floor((base64.replace(/=+$/, '').length * 3) / 4);

/** Tells whether the page may have only the beginning of a value. */
export const isPartial = ({ value }: Version): boolean =>
  typeof value === 'object' && bytesOf(value.base64) === BINARY_BYTES_MAX;

function valueLine(version: Version): TemplateResult {
  const { value, deleted } = version;
  if (!value) return html`<i>${deleted ? 'a tombstone' : 'an empty value'}</i>`;
  if (typeof value === 'string') {
    return html`<b translate="no">${shortened(value, CHARS_MAX)}</b> ${wholeText(value)}`;
  }
  const { base64 } = value;
  const summary = `Show ${isPartial(version) ? 'the first' : 'all'} ${bytesOf(base64).toLocaleString('en')} bytes`;
  return html`<i>binary, in base64:</i> <code translate="no">${shortened(base64, BASE64_CHARS_MAX)}</code>
    ${base64.length > BASE64_CHARS_MAX ? folded(summary, base64) : nothing}`;
}

export function metadataLines({ metadata = {} }: Version): TemplateResult {
  const pairs = Object.entries(metadata);
  const line = ([name, value]: [string, string]) =>
    html`<p>metadata <code translate="no">${shortened(visible(name))}</code>:
      <code translate="no">${shortened(visible(value), CHARS_MAX)}</code></p> ${wholeText(value)}`;
  const more = pairs.slice(PAIRS_MAX);
  return html`${pairs.slice(0, PAIRS_MAX).map(line)}
    ${more.length > 0 ? html`<details><summary>and ${more.length} more</summary>${more.map(line)}</details>` : nothing}`;
}

/** With `keep`, each version has a button that calls it. */
export function versionList(
  versions: readonly Version[],
  keep?: (version: Version, event: Event) => void,
): TemplateResult | typeof nothing {
  const differences = versions.length > 1 ? hiddenDifferences(versions) : [];
  const item = (version: Version, index: number) => {
    const button =
      keep &&
      html`<button type="button" class="btn" aria-label="Keep sibling ${index + 1}"
        data-once @click=${(event: Event) => keep(version, event)}>Keep</button>`;
    return html`<li><div>${valueLine(version)}
      ${differences[index] ? html`<p>${differences[index]}</p>` : nothing} ${metadataLines(version)}
      <p>vector clock <code>${clockText(version.clock)}</code></p></div> ${button}</li> `;
  };
  return versions.length > 0
    ? html`<ul class="key-versions">${versions.map(item)}</ul>${actorLine(versions)}`
    : nothing;
}

/** Says how to get a binary value whole. `address` is that of the keys. */
export function binaryAdvice({ key, versions }: OpView, address?: string): TemplateResult {
  const reason = 'The value may be longer than the page can receive.';
  if (!address) return html`<p>${reason}</p>`;
  return html`<p>${reason} With the ring’s secret in <code>DYNAMO_SECRET</code>, save all of it:</p>
    <code class="key-command" translate="no">${curlCommands(address, key, versions).save}</code>`;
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
