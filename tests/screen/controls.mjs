// Operates a Lit template without a browser: finds its controls by name, and calls their listeners.

const BINDING = /([@.]?[\w-]+)=(?:"([^"]*)"|(\S+?)(?=\s|\/?$))/g;
const CONTROL = /<(button|textarea|input)\b([^>]*)>((?:(?!<\/(?:button|textarea|label)).)*)/gs;

/** Returns the template's markup, in which `§N§` stands for `values[N]`. */
function flatten(part, values) {
  if (Array.isArray(part)) return part.map((one) => flatten(one, values)).join('');
  if (!part?.strings) return `§${values.push(typeof part === 'symbol' ? undefined : part) - 1}§`;
  return part.strings.reduce((all, text, i) => all + flatten(part.values[i - 1], values) + text);
}

/** Returns the text of a template, and its controls. */
export function rendered(template) {
  const values = [];
  const markup = flatten(template, values);
  const filled = (text) => text.replace(/§(\d+)§/g, (_, i) => values[i] ?? '');
  const textOf = (html) =>
    filled(html.replace(/<[^>]*>/g, ''))
      .replace(/\s+/g, ' ')
      .trim();
  const controls = [...markup.matchAll(CONTROL)].map((match) => {
    const [, tag, attributes, content] = match;
    const groups = markup.slice(0, match.index).matchAll(/role="radiogroup" aria-label="([^"]*)"/g);
    const group = filled([...groups].at(-1)?.[1] ?? '');
    const bindings = [...attributes.matchAll(BINDING)].map(([, name, quoted, bare]) => [
      name,
      bare ? values[bare.slice(1, -1)] : filled(quoted),
    ]);
    const control = Object.fromEntries(bindings);
    return { ...control, tag, label: control['aria-label'] ?? textOf(content), group };
  });
  return { text: textOf(markup), controls };
}

const ELEMENT = { closest: () => null, getRootNode: () => ({ querySelector: () => null }) };

/** Calls a control's listener, if it has one. Returns whether that has prevented the default. */
export function dispatch(control, type, details = {}) {
  let isPrevented = false;
  const preventDefault = () => {
    isPrevented = true;
  };
  control[`@${type}`]?.({ currentTarget: ELEMENT, preventDefault, ...details });
  return isPrevented;
}
