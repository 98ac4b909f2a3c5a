// @ts-check
// The files of this folder that `npm run edge` or the tests load without a build are JavaScript.

/** Why the edge ring does not start, as a sentence for its user. */
export class StartError extends Error {
  /**
   * @param {string} message
   * @param {number} status The exit status: 2 for invalid input.
   */
  constructor(message, status = 1) {
    super(message);
    this.status = status;
  }
}
