// Lists what a JSON output or an OpenAPI description promises, one fact per line.

/** Yields the path and type of every value. Node names and the like all count as `*`. */
export function* shapeFacts(path, value) {
  yield `${path} is present`;
  if (value === null) return;
  yield `${path} can be ${Array.isArray(value) ? 'array' : typeof value}`;
  if (typeof value !== 'object') return;
  for (const [key, inner] of Object.entries(value))
    yield* shapeFacts(`${path}.${/^[a-z]\w*$/.test(key) ? key : '*'}`, inner);
}

const PROSE = ['description', 'summary', 'example', 'info', 'servers'];

/** Yields every value but the prose, and all that a request must have. */
export function* openApiFacts(path, value) {
  if (value === null || typeof value !== 'object') {
    yield `${path} = ${value}`;
    return;
  }
  yield `${path} is present`;
  if (value.responses) {
    const required = (value.parameters ?? []).flatMap((one) => (one.required ? one.name : []));
    if (value.requestBody?.required) required.push('a body');
    yield `${path} requires exactly [${required.sort()}]`;
  }
  for (const [key, inner] of Object.entries(value)) {
    if (PROSE.includes(key) && !path.endsWith('.properties')) continue;
    yield* openApiFacts(`${path}.${Array.isArray(value) ? (inner?.name ?? '*') : key}`, inner);
  }
}
