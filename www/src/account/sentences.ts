/** Keeps an account short. */

export const WORDS_MAX = 45;

/** The forms of one sentence, the longest first. */
type Forms = string | string[];

export interface Sentences {
  required: string[];
  /** In order of importance. Those that are empty, or do not fit, are left out. */
  optional?: (Forms | Essential)[];
}

interface Essential {
  forms: string[];
}

/** Makes the optional sentences before this one leave room for its shortest form. */
export const essential = (forms: Forms): Essential => ({ forms: [forms].flat() });

const isEssential = (one: Forms | Essential): one is Essential =>
  typeof one === 'object' && 'forms' in one;

const wordsIn = (text: string): number => text.split(/\s+/).filter(Boolean).length;

export function joined({ required, optional = [] }: Sentences): string {
  let text = required.join(' ');
  for (const [at, one] of optional.entries()) {
    const forms = isEssential(one) ? one.forms : [one].flat();
    const reserved = optional
      .slice(at + 1)
      .flatMap((later) => (isEssential(later) ? later.forms.slice(-1) : []))
      .join(' ');
    const fits = (more: string) => (form: string) =>
      wordsIn(`${text} ${form} ${more}`) <= WORDS_MAX;
    const sentence =
      forms.find(fits(reserved)) ?? (isEssential(one) ? forms.findLast(fits('')) : undefined);
    if (sentence) text += ` ${sentence}`;
  }
  return text.trimStart();
}
