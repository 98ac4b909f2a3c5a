/** The example that the editor opens when there is no scenario to edit yet. */

export const STARTER = `// Edit this text, and the ring runs it.
{
  "version": 1,
  "title": "My scenario",
  "config": { "nodes": 6, "n": 3, "r": 2, "w": 2 },
  "script": [
    // C is a replica of cart:ann. Write while it is down.
    { "at_ms": 50, "crash": { "node": "C" } },
    { "at_ms": 100, "put": { "key": "cart:ann", "value": "milk" } },
    // A fallback node stores a hint for C.
    { "at_ms": 900, "expect": { "hints": { "count": 1 } } },
    { "at_ms": 1000, "restart": { "node": "C" } }
  ],
  "until_ms": 60000
}
`;
