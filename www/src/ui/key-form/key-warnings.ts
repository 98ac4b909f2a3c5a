/** Warns before a put about changes that the visitor may not intend. */

import { html, nothing, type TemplateResult } from 'lit';
import { listed } from '../../../shared/prose.ts';
import { shortened } from '../../state/text';
import { visible } from '../invisible';
import type { KeyClient } from './key-client';
import { metadataChoices } from './key-merge';
import type { MetadataFields } from './key-metadata';

const DROPPED_NAMES_MAX = 3;

export interface PutFields {
  client: KeyClient;
  metadata: MetadataFields;
  /** Whether the put would send metadata that is folded away. */
  hasHiddenMetadata: boolean;
  /** Called after dropped metadata has been added to the fields again. */
  onRestored(event: Event): void;
}

export function putWarnings(fields: PutFields): TemplateResult {
  const { client, metadata, hasHiddenMetadata } = fields;
  const texts = [client.draft.value, ...metadata.pairs.map(({ value }) => value)];
  const hasReturns = texts.some((text) => text.includes('\r'));
  return html`${hasReturns ? html`<p>If you edit a field, its CR LF and CR line endings become LF.</p>` : nothing}
    ${hasHiddenMetadata ? html`<p>A put also sends metadata. It is under More.</p>` : nothing} ${droppedMetadata(fields)}`;
}

function droppedMetadata({
  client,
  metadata,
  onRestored,
}: PutFields): TemplateResult | typeof nothing {
  const dropped = metadataChoices(client.contextFor(client.draft.key)?.versions ?? []).filter(
    ({ name }) => !metadata.pairs.some((pair) => pair.name === name),
  );
  if (dropped.length === 0) return nothing;
  const names = dropped.map(({ name }) => `“${shortened(visible(name))}”`);
  const what = names.length > DROPPED_NAMES_MAX ? `under ${names.length} names` : listed(names);
  const restore = (event: Event): void => {
    metadata.add(dropped.map(({ name, picked }) => ({ name, value: picked ?? '' })));
    onRestored(event);
  };
  // Siblings may disagree about a value. Their merge asks which to take.
  const isAgreed = dropped.every(({ picked }) => picked !== undefined);
  return html`<p><span data-announce>A put from these fields drops the metadata ${what}.</span>
    ${isAgreed ? html`<button type="button" class="link" @click=${restore}>Restore it</button>` : nothing}</p>`;
}
