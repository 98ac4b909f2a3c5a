/** One Tab stop for many things of a drawing: arrows, Home and End go from one to the next. */

const MOVES: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

export class Roving {
  #name: string;
  #changed: () => void;
  /** The thing with the Tab stop, by the value of its attribute. */
  #stop = '';

  /** Things are those that have the attribute `name`; its values tell them apart. */
  constructor(name: string, changed: () => void) {
    this.#name = name;
    this.#changed = changed;
  }

  /** The thing's `tabindex`; `first` has the stop until somebody moves it. */
  index(value: string, first: boolean): 0 | -1 {
    return (this.#stop ? value === this.#stop : first) ? 0 : -1;
  }

  /** After a render: a thing that has gone gives its stop back. */
  check(root: Element | undefined): void {
    if (!root || !this.#stop || this.#all(root).some((one) => this.#of(one) === this.#stop)) return;
    this.#stop = '';
    this.#changed();
  }

  focused = (event: FocusEvent): void => {
    const thing = (event.target as Element).closest(`[${this.#name}]`);
    if (!thing || this.#of(thing) === this.#stop) return;
    this.#stop = this.#of(thing);
    this.#changed();
  };

  /** True when the key has moved the focus. */
  key(event: KeyboardEvent): boolean {
    const things = this.#all(event.currentTarget as Element);
    const here = things.findIndex((thing) => thing.contains(event.target as Node));
    const move = MOVES[event.key];
    if (here < 0) return false;
    let next: SVGElement | undefined;
    if (event.key === 'Home') next = things[0];
    else if (event.key === 'End') next = things.at(-1);
    else if (move) next = things[(here + move + things.length) % things.length];
    if (!next) return false;
    event.preventDefault();
    next.focus();
    return true;
  }

  #of = (thing: Element): string => thing.getAttribute(this.#name) ?? '';
  #all = (root: Element): SVGElement[] => [...root.querySelectorAll<SVGElement>(`[${this.#name}]`)];
}
