/** Finds geometry that would state a falsehood. It measures the page, with no layout code. */

/** Runs in the browser, so it uses nothing from outside its body. */
export function misleadingGeometry(stage: Element): string[] {
  const faults: string[] = [];
  const all = <T extends Element = SVGElement>(selector: string): T[] =>
    [...stage.querySelectorAll<T>(selector)].filter((one) =>
      one.checkVisibility({ visibilityProperty: true }),
    );
  const rect = (one: Element): DOMRect => one.getBoundingClientRect();
  const gap = ({ left, right, top, bottom }: DOMRect, { x, y }: DOMPoint): number =>
    Math.hypot(Math.max(0, left - x, x - right), Math.max(0, top - y, y - bottom));
  const sample = (shape: SVGGeometryElement): DOMPoint[] => {
    const [length, matrix] = [shape.getTotalLength(), shape.getScreenCTM() ?? undefined];
    return Array.from({ length: 101 }, (_, i) =>
      shape.getPointAtLength((i / 100) * length).matrixTransform(matrix),
    );
  };
  const nodes = all<SVGGElement>('svg.ring .node').map((node) => ({
    name: node.querySelector('.nl')?.textContent,
    index: node.dataset.thing?.replace('node-', ''),
    centre: new DOMPoint().matrixTransform(node.getScreenCTM() ?? undefined),
    radius: rect(node.querySelector('.disc') ?? node).width / 2,
    ring: node.closest('svg'),
  }));

  // Versions: an arrow touches two cards, at its ends, and keeps clear of all others.
  const cards = all<HTMLElement>('.graph .card').map((card) => ({
    name: card.querySelector('.val')?.textContent,
    box: rect(card),
  }));
  for (const path of all<SVGPathElement>('.graph > svg path')) {
    const points = sample(path);
    // The path's axes differ in scale, so the chords between the samples are checked too.
    const dense = points.flatMap(({ x, y }, i) => {
      const next = points[i + 1] ?? { x, y };
      const count = 1 + Math.floor(Math.hypot(next.x - x, next.y - y) / 4);
      return Array.from(
        { length: count },
        (_, k) => new DOMPoint(x + ((next.x - x) * k) / count, y + ((next.y - y) * k) / count),
      );
    });
    const [from, to] = [points[0], points.at(-1)].map((end) =>
      cards.find(({ box }) => end && gap(box, end) < 2),
    );
    const arrow = `the arrow from ${from?.name} to ${to?.name}`;
    if (!from || !to) faults.push(`${arrow} has a loose end`);
    for (const card of cards.filter((one) => one !== from && one !== to)) {
      if (dense.some((point) => gap(card.box, point) < 2)) {
        faults.push(`${arrow} passes behind ${card.name}`);
      }
    }
  }

  // Ring: a node's card is nearer to that node than to any other. Only on a phone may it instead
  // stand away from all other nodes, at the end of a thick line that touches none of them.
  const isPhone = (stage.getRootNode() as ShadowRoot).host.clientWidth < 720;
  const thickLines = all<SVGLineElement>('.leader')
    .filter((line) => isPhone && Number.parseFloat(getComputedStyle(line).strokeWidth) >= 3)
    .map((line) => sample(line));
  for (const label of all('.label:not(.client)')) {
    const owner = label.dataset.of?.replace('Host of ', '');
    const peers = nodes.filter(({ ring }) => ring === label.closest('svg'));
    const own = peers.find(({ name }) => name === owner);
    if (!own && owner !== 'Hash') faults.push(`the card of ${owner} has no node`);
    const box = rect(label.querySelector('.plate') ?? label);
    const others = peers.filter((one) => one !== own);
    const isOn = ({ centre, radius }: (typeof nodes)[number], { x, y }: DOMPoint, air: number) =>
      Math.hypot(x - centre.x, y - centre.y) < radius + air;
    const isTied = thickLines.some(
      (line) =>
        line.some((point) => own && isOn(own, point, 4)) &&
        line.some((point) => gap(box, point) < 2) &&
        !line.some((point) => others.some((one) => isOn(one, point, 0))),
    );
    if (isTied && others.every(({ centre, radius }) => gap(box, centre) > radius + 16)) continue;
    for (const other of others) {
      if (own && gap(box, other.centre) <= gap(box, own.centre)) {
        faults.push(`the card of ${owner} is nearer to ${other.name}`);
      }
    }
  }

  // Sequence: a message's mark touches no lifeline but its sender's and its receiver's.
  for (const mark of all('.seq :is(.g, .padlock, .knock):not(.node *)')) {
    const holder = mark.closest<SVGElement>('.hop');
    const id = holder?.dataset.of ?? holder?.dataset.thing;
    const message = stage.querySelector<SVGElement>(`[data-thing="${id}"]`);
    const ends = message?.dataset.ends?.split(' ') ?? [];
    const { left, right } = rect(mark);
    for (const { name, index = '', centre } of nodes) {
      if (!ends.includes(index) && left - 1 < centre.x && centre.x < right + 1) {
        faults.push(
          `the mark of “${message?.ariaLabel ?? 'the client'}” is on the line of ${name}`,
        );
      }
    }
  }
  return faults;
}
