/** On a screen larger than full HD, a presentation is laid out as at full HD, and scaled up. */

const FULL_HD = { width: 1920, height: 1080 };

export const wallScale = (width: number, height: number): number =>
  Math.max(1, Math.min(width / FULL_HD.width, height / FULL_HD.height));

/** `host` must fill its window. */
export function scaleToWall({ style }: HTMLElement, isPresenting: boolean): void {
  const scale = isPresenting ? wallScale(innerWidth, innerHeight) : 1;
  if (scale === Number(style.scale || 1)) return;
  const size = scale > 1 ? `${100 / scale}%` : '';
  Object.assign(style, {
    width: size,
    height: size,
    scale: size && scale,
    transformOrigin: size && '0 0',
  });
}
