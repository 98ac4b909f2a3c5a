/**
 * A part of the page as one SVG that stands alone: lines stay lines and text stays text, so slides
 * and drawing programs can use it. What a canvas shows comes in as pixels.
 */

const SVG = 'http://www.w3.org/2000/svg';
/** What decides how a shape of an inline SVG looks, wherever its rules stand. */
const SHAPE = [
  ...['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-opacity', 'stroke-dasharray'],
  ...['stroke-dashoffset', 'stroke-linecap', 'stroke-linejoin', 'opacity', 'paint-order'],
  ...['vector-effect', 'text-anchor', 'dominant-baseline', 'visibility', 'display'],
];
const FONT = ['font-family', 'font-size', 'font-weight', 'font-style', 'letter-spacing'];
const SIDES = ['top', 'right', 'bottom', 'left'] as const;

interface Drawing {
  /** Where the picture begins on the screen. */
  left: number;
  top: number;
  /** What is not to be in it. */
  without: string;
}

/** What `box` shows now, without the elements that match `without`. */
export function pictureOf(box: HTMLElement, without = ''): string {
  const { left, top, width, bottom } = box.getBoundingClientRect();
  // What stands below all else and is left out leaves no gap.
  const ends = [...box.children]
    .filter((child) => without && child.matches(without))
    .map((child) => child.getBoundingClientRect())
    .filter((rect) => rect.height > 0 && rect.top > (top + bottom) / 2)
    .map((rect) => rect.top);
  const height = Math.min(bottom, ...ends) - top;
  const svg = make('svg', { width, height, viewBox: `0 0 ${width} ${height}` });
  const ground = make('rect', { width, height, fill: groundOf(box) });
  svg.append(ground, ...drawn(box, { left, top, without }));
  return new XMLSerializer().serializeToString(svg);
}

/** The same in pixels, twice as fine as the screen. */
export async function pixelsOf(svg: string, times = 2): Promise<Blob> {
  const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [image.width * times, image.height * times];
    canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done));
    if (!blob) throw new Error('The picture is too large for this browser. Save it as SVG.');
    return blob;
  } finally {
    URL.revokeObjectURL(url);
  }
}

function make(name: string, attributes: Record<string, string | number>): SVGElement {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, `${value}`);
  return element;
}

const isClear = (colour: string): boolean => /^(transparent|rgba\(.*, 0\))$/.test(colour);

/** What is behind an element: its own colour, or that of what it stands in. */
function groundOf(element: Element | null): string {
  if (!element) return '#fff';
  const { backgroundColor } = getComputedStyle(element);
  const root = element.getRootNode();
  const outside = element.parentElement ?? (root instanceof ShadowRoot ? root.host : null);
  return isClear(backgroundColor) ? groundOf(outside) : backgroundColor;
}

function drawn(element: Element, on: Drawing): SVGElement[] {
  const style = getComputedStyle(element);
  const { width, height } = element.getBoundingClientRect();
  const isSeen = style.visibility !== 'hidden' && style.opacity !== '0' && style.display !== 'none';
  if (!isSeen || (on.without && element.matches(on.without))) return [];
  // Words for screen readers alone are cut down to a pixel. Whatever else has no size may hold
  // what has.
  const isFlat = width <= 1 || height <= 1;
  if (isFlat) return style.overflow === 'visible' ? inside(element, style, on) : [];
  if (element instanceof SVGSVGElement) return [shapes(element, on)];
  if (element instanceof HTMLCanvasElement) return [pixels(element, on)];
  const within = inside(element, style, on);
  const isCut = style.overflow !== 'visible' && within.length > 0;
  const all = [...box(element, style, on), ...(isCut ? [cut(element, within, on)] : within)];
  if (element instanceof HTMLElement) all.push(...arrowheads(element, style, on));
  if (style.opacity === '1') return all;
  const group = make('g', { opacity: style.opacity });
  group.append(...all);
  return [group];
}

/** What is scrolled out of sight stays out of the picture. */
function cut(element: Element, within: readonly SVGElement[], on: Drawing): SVGElement {
  const { left, top, width, height } = element.getBoundingClientRect();
  const [x, y] = [left - on.left, top - on.top];
  const frame = make('svg', { x, y, width, height, viewBox: `${x} ${y} ${width} ${height}` });
  frame.append(...within);
  return frame;
}

function inside(element: Element, style: CSSStyleDeclaration, on: Drawing): SVGElement[] {
  if (element instanceof HTMLInputElement || element instanceof HTMLSelectElement) {
    const rect = element.getBoundingClientRect();
    const text =
      element instanceof HTMLSelectElement ? element.selectedOptions[0]?.text : element.value;
    const from = rect.left + Number.parseFloat(style.paddingLeft);
    return [line(text ?? '', new DOMRect(from, rect.top, rect.width, rect.height), style, on)];
  }
  return [...element.childNodes].flatMap((node) => {
    if (node instanceof Text) return lines(node, style, on);
    return node instanceof Element ? drawn(node, on) : [];
  });
}

/** Ground and edges of an element. */
function box(element: Element, style: CSSStyleDeclaration, on: Drawing): SVGElement[] {
  const rect = element.getBoundingClientRect();
  const [x, y] = [rect.left - on.left, rect.top - on.top];
  const rx = Number.parseFloat(style.borderTopLeftRadius) || 0;
  const made: SVGElement[] = [];
  if (!isClear(style.backgroundColor)) {
    const fill = style.backgroundColor;
    made.push(make('rect', { x, y, width: rect.width, height: rect.height, rx, fill }));
  }
  const edges = SIDES.map((side) => ({
    side,
    width: Number.parseFloat(style.getPropertyValue(`border-${side}-width`)) || 0,
    colour: style.getPropertyValue(`border-${side}-color`),
    kind: style.getPropertyValue(`border-${side}-style`),
  })).filter(({ width, colour }) => width > 0 && !isClear(colour));
  const [first] = edges;
  if (!first) return made;
  const dashes = { dashed: `${first.width * 3}`, dotted: `${first.width}` }[first.kind] ?? 'none';
  const pen = { fill: 'none', stroke: first.colour, 'stroke-width': first.width };
  const edge = { ...pen, 'stroke-dasharray': dashes };
  const half = first.width / 2;
  const [w, h] = [rect.width - first.width, rect.height - first.width];
  if (edges.length === SIDES.length) {
    made.push(make('rect', { x: x + half, y: y + half, width: w, height: h, rx, ...edge }));
    return made;
  }
  const ends = { top: `h${w}`, left: `v${h}`, bottom: `m0 ${h}h${w}`, right: `m${w} 0v${h}` };
  const d = edges.map(({ side }) => `M${x + half} ${y + half}${ends[side]}`).join('');
  made.push(make('path', { d, ...edge }));
  return made;
}

/** Returns the arrowheads that an element has as `::before` or `::after`. */
function arrowheads(element: HTMLElement, style: CSSStyleDeclaration, on: Drawing): SVGElement[] {
  return ['::before', '::after'].flatMap((pseudo) => {
    const triangle = triangleOf(getComputedStyle(element, pseudo));
    const origin = triangle && (style.position === 'static' ? element.offsetParent : element);
    if (!origin) return [];
    const { left, top } = origin.getBoundingClientRect();
    const x = left + origin.clientLeft - on.left;
    const y = top + origin.clientTop - on.top;
    return make('polygon', { ...triangle, transform: `translate(${x} ${y})` });
  });
}

/** CSS draws a triangle as an empty box with one visible border. Its points are relative to its containing block. */
export function triangleOf(
  style: Pick<CSSStyleDeclaration, 'getPropertyValue'>,
): { points: string; fill: string } | undefined {
  const value = (name: string): string => style.getPropertyValue(name);
  const px = (name: string): number => Number.parseFloat(value(name)) || 0;
  const isDrawn = value('content') === '""' && value('display') !== 'none';
  if (!isDrawn || value('position') !== 'absolute') return undefined;
  const border = (side: string): number => px(`border-${side}-width`);
  const [side, ...others] = SIDES.filter(
    (one) => border(one) > 0 && !isClear(value(`border-${one}-color`)),
  );
  const width = border('left') + border('right');
  const height = border('top') + border('bottom');
  if (!side || others.length > 0 || px('width') > width || px('height') > height) return undefined;
  const x = px('left');
  const y = px('top');
  const corners = [
    `${x},${y}`,
    `${x + width},${y}`,
    `${x + width},${y + height}`,
    `${x},${y + height}`,
  ];
  const at = SIDES.indexOf(side);
  const tip = `${x + border('left')},${y + border('top')}`;
  const points = `${corners[at]} ${corners[(at + 1) % corners.length]} ${tip}`;
  return { points, fill: value(`border-${side}-color`) };
}

/** A text as it was broken into lines. */
function lines(node: Text, style: CSSStyleDeclaration, on: Drawing): SVGElement[] {
  const made: SVGElement[] = [];
  const range = document.createRange();
  let [from, at] = [0, null as DOMRect | null];
  const end = (to: number) => {
    const text = node.data.slice(from, to).replace(/\s+/g, ' ');
    if (at && text.trim()) made.push(line(text.trimEnd(), at, style, on));
  };
  for (let i = 0; i < node.length; i++) {
    range.setStart(node, i);
    range.setEnd(node, i + 1);
    const rect = range.getClientRects()[0];
    const isSame = at && rect && Math.abs(rect.top - at.top) < 2;
    // A line begins with its first letter.
    if (!rect?.width || isSame || /\s/.test(node.data[i] ?? '')) continue;
    end(i);
    [from, at] = [i, rect];
  }
  end(node.length);
  return made;
}

function line(text: string, at: DOMRect, style: CSSStyleDeclaration, on: Drawing): SVGElement {
  const size = Number.parseFloat(style.fontSize);
  const attributes = Object.fromEntries(FONT.map((name) => [name, style.getPropertyValue(name)]));
  const made = make('text', {
    x: at.left - on.left,
    // The baseline of most faces: a third of the letters' height below the middle.
    y: at.top - on.top + at.height / 2 + size * 0.35,
    fill: style.color,
    ...attributes,
    'text-decoration': style.textDecorationLine,
  });
  made.textContent = style.textTransform === 'uppercase' ? text.toUpperCase() : text;
  return made;
}

/** An inline SVG, which takes its rules along. */
function shapes(svg: SVGSVGElement, on: Drawing): SVGElement {
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = copy.querySelectorAll<SVGElement>('*');
  for (const [i, original] of svg.querySelectorAll('*').entries()) {
    wear(original, copies[i]);
  }
  wear(svg, copy);
  const { left, top, width, height } = svg.getBoundingClientRect();
  const place = { x: left - on.left, y: top - on.top, width, height };
  for (const [name, value] of Object.entries(place)) copy.setAttribute(name, `${value}`);
  copy.setAttribute('overflow', getComputedStyle(svg).overflow);
  copy.setAttribute('color', getComputedStyle(svg).color);
  return copy;
}

function wear(original: Element, copy: SVGElement | undefined): void {
  if (!copy) return;
  const style = getComputedStyle(original);
  const names = original instanceof SVGTextContentElement ? [...SHAPE, ...FONT] : SHAPE;
  for (const name of names) copy.setAttribute(name, style.getPropertyValue(name));
  if (style.transform !== 'none') copy.setAttribute('transform', matrixOf(original, style));
  copy.removeAttribute('class');
  copy.removeAttribute('style');
}

/** As an attribute: there the origin is not what a rule may have set. */
function matrixOf(element: Element, style: CSSStyleDeclaration): string {
  const own = element.getAttribute('transform');
  if (own && !(element as SVGElement).style.transform) return own;
  const { a, b, c, d, e, f } = new DOMMatrix(style.transform);
  return `matrix(${a} ${b} ${c} ${d} ${e} ${f})`;
}

/** A canvas that a worker draws on cannot be read, but it can be drawn. */
function pixels(canvas: HTMLCanvasElement, on: Drawing): SVGElement {
  const { left, top, width, height } = canvas.getBoundingClientRect();
  const copy = document.createElement('canvas');
  [copy.width, copy.height] = [canvas.width, canvas.height];
  copy.getContext('2d')?.drawImage(canvas, 0, 0);
  const href = copy.toDataURL();
  return make('image', { x: left - on.left, y: top - on.top, width, height, href });
}
