/** `<dynamo-playground>` with its attributes, for any page. */

import { themeInAddress } from '../ui/theme-setting';
import { type Params, paramsIn } from './navigation/parameters';
import { DynamoPlayground as Page } from './playground';
import type { DynamoPlaygroundElement, Theme } from './public';

export class DynamoPlayground extends Page implements DynamoPlaygroundElement {
  static override properties = {
    scenario: {},
    lesson: {},
    puzzle: {},
    lab: {},
    practice: {},
    view: {},
    theme: {},
    layout: {},
  };
  declare scenario: string | null;
  declare lesson: string | null;
  declare puzzle: string | null;
  declare lab: string | null;
  declare practice: string | null;
  declare view: string | null;
  declare theme: Theme | null;
  declare layout: DynamoPlaygroundElement['layout'];

  #wasAsked = false;

  /** Where it is the whole page, its address may also set the theme: `?theme=light`. */
  override connectedCallback(): void {
    const theme = this.isWhole && themeInAddress();
    if (theme) this.setAttribute('theme', theme);
    if (this.theme && !this.hasUpdated) this.setTheme(this.theme);
    super.connectedCallback();
  }

  /** The address of a whole page overrides the attributes. */
  protected override params(): Params {
    return { ...this.#attributes(), ...(this.isWhole && paramsIn(location.search)) };
  }

  #attributes(): Params {
    const { scenario, lesson, puzzle, lab, practice, view, layout } = this;
    return { scenario, lesson, puzzle, lab, practice, view, layout };
  }

  protected override updated(changed: Map<PropertyKey, unknown>): void {
    super.updated(changed);
    if (changed.has('theme') && this.theme) this.setTheme(this.theme);
    // What it was asked for first it shows as soon as it begins.
    if (!this.#wasAsked) this.#wasAsked = true;
    else {
      // Only what is new: who asks for a scenario has done with the lesson.
      const news = Object.entries(this.#attributes()).filter(([name]) => changed.has(name));
      if (news.length > 0) this.show(Object.fromEntries(news));
    }
  }
}

/** Two copies of this script may meet in one page. */
export function define(): void {
  if (customElements.get('dynamo-playground')) return;
  customElements.define('dynamo-playground', DynamoPlayground);
}
