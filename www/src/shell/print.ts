/** Prepares the page for paper. `print.css` arranges it. */

/** The most that the picture may take of an upright A4 or Letter page, in pixels. */
const PICTURE = { width: 710, height: 500 };

/** Nothing is drawn again for the paper, so the picture keeps its layout and is scaled as a whole. */
function fitPicture(view: HTMLElement): void {
  const { clientWidth: width, clientHeight: height, style } = view;
  style.setProperty('--drawn-width', `${width}px`);
  style.setProperty('--drawn-height', `${height}px`);
  style.setProperty('--fit', `${Math.min(PICTURE.width / width, PICTURE.height / height)}`);
}

export function preparePrints(host: HTMLElement, signal: AbortSignal): void {
  const prepare = () => {
    const { theme = 'dark' } = host.dataset;
    // Browsers print no backgrounds, so the dark theme's text would be pale on white paper.
    host.dataset.theme = 'light';
    const view = host.shadowRoot?.querySelector<HTMLElement>(':is(.shop, .in-story) .view');
    if (view) fitPicture(view);
    host.toggleAttribute('data-prints-shop', Boolean(view) && host.hasAttribute('page'));
    const restore = () => {
      host.dataset.theme = theme;
      host.removeAttribute('data-prints-shop');
    };
    window.addEventListener('afterprint', restore, { once: true });
  };
  window.addEventListener('beforeprint', prepare, { signal });
}
