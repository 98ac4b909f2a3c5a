/** A switch with which browser tests take real time out of animated steps. */

/** `skip` finishes a step at once. `hold` keeps it at its start until the user finishes it. */
export type AnimationMode = 'play' | 'skip' | 'hold';

export const animationMode = (): AnimationMode =>
  Reflect.get(globalThis, 'dynamoAnimations') ?? 'play';
