/** The main entry under Node. It defines no element, so server-side rendering can import it. */

export class DynamoPlayground {
  constructor() {
    throw new Error('<dynamo-playground> needs a browser. Under Node, use dynamo-playground/sim.');
  }
}
