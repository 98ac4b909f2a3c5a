/** One panel at a time: what opens takes the focus, and gives it back when it closes. */

/** What opens over the page: where the focus goes then, and whence it came. */
export interface Panel {
  panel(): { isOpen: boolean; close(): void };
  first: string;
  opener: string;
}

export class Panels {
  #panels: readonly Panel[];
  #focus: (selector: string) => void;
  /** What stands open. */
  #open: Panel | null = null;

  constructor(panels: readonly Panel[], focus: (selector: string) => void) {
    this.#panels = panels;
    this.#focus = focus;
  }

  changed(): void {
    const was = this.#open;
    const others = this.#panels.filter((one) => one !== was);
    const now = others.find((one) => one.panel().isOpen) ?? (was?.panel().isOpen ? was : null);
    if (now === was) return;
    this.#open = now;
    if (was?.panel().isOpen) was.panel().close();
    const selector = now ? now.first : was?.opener;
    if (selector) this.#focus(selector);
  }

  /** False where none stands open. */
  close(): boolean {
    const { panel } = this.#open ?? {};
    panel?.().close();
    return panel !== undefined;
  }
}
