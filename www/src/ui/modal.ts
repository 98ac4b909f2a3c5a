/** Opens a `dialog` element as a modal one. Pass it to lit's `ref`. */

export function showModal(dialog: Element | undefined): void {
  // Lit calls this before the element is in the document.
  if (dialog instanceof HTMLDialogElement) queueMicrotask(() => dialog.open || dialog.showModal());
}
