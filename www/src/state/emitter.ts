/** An event target whose event names are type-checked. */
export class Emitter<Name extends string> {
  #target = new EventTarget();

  on(name: Name, listener: () => void, options?: AddEventListenerOptions): void {
    this.#target.addEventListener(name, listener, options);
  }

  off(name: Name, listener: () => void): void {
    this.#target.removeEventListener(name, listener);
  }

  emit(name: Name): void {
    this.#target.dispatchEvent(new Event(name));
  }
}
