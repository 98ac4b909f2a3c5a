import type { Locator, Page } from '@playwright/test';

/** Like `getByText`, but ignores the announcer, which repeats a result a moment after it appears. */
export const shownText = (scope: Page | Locator, ...text: Parameters<Page['getByText']>): Locator =>
  scope.getByText(...text).and(scope.locator(':not(.announcer, .announcer *)'));
