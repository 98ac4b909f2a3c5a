/** Chat programs often take the punctuation after a link as a part of it. */

const TRAILING = /(?:[.,;:!?)>'"*’”»…]|%(?:22|27|29|3E|E2%80%(?:99|9D|A6)|C2%BB))+$/i;

/** Removes that punctuation from the query or the fragment of an address. */
export function withoutPunctuation(address: string): string {
  return /[?#]./.test(address) ? address.replace(TRAILING, '') : address;
}
