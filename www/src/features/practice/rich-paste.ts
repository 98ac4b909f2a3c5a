/** Keeps the exponents of a word processor, whose plain text has 26 for 2⁶. */

const [LOWERED, RAISED] = ['0123456789+-−', '⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻'];
const BLOCKS = 'p, div, li, tr, h1, h2, h3, h4, h5, h6, pre, table';

const isRaised = (element: Element): boolean =>
  element.matches('sup') || /vertical-align:\s*super/i.test(element.getAttribute('style') ?? '');

function raised(text: string): string {
  if (/^(st|nd|rd|th|)$/.test(text.trim())) return text;
  if (!/^[+−-]?\d+$/.test(text.trim())) return `^(${text})`;
  return text.replace(/\S/g, (sign) => RAISED.charAt(LOWERED.indexOf(sign)));
}

function textOf(node: Node): string {
  if (node instanceof Text) {
    return node.parentElement?.closest('pre') ? node.data : node.data.replace(/\s+/g, ' ');
  }
  if (!(node instanceof Element) || node.matches('style, script')) return '';
  if (node.matches('br')) return '\n';
  const text = node.matches('tr')
    ? Array.from(node.children, (cell) => textOf(cell).replace(/\s+/g, ' ').trim()).join('\t')
    : Array.from(node.childNodes, textOf).join('');
  if (isRaised(node) && !Array.from(node.children).some(isRaised)) return raised(text);
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}

/** Handles a paste into a text field. Without a superscript, it is left to the browser. */
export function pasteWithExponents(event: ClipboardEvent): void {
  const source = event.clipboardData?.getData('text/html') ?? '';
  if (!/<sup\b|super/i.test(source)) return;
  // This document runs no script, and loads nothing.
  const { body } = new DOMParser().parseFromString(source, 'text/html');
  if (!Array.from(body.querySelectorAll('*')).some(isRaised)) return;
  const text = textOf(body)
    .replace(/ *\n[ \n]*/g, '\n')
    .replace(/^\n|\n$/g, '');
  // Unlike a new value, this can be undone.
  if (document.execCommand('insertText', false, text)) event.preventDefault();
}
