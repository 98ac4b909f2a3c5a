/**
 * Parses one line of an import. `JSON.parse` takes about 60 bytes of memory for each bracket, so a
 * limit on the line's length is not enough.
 */

/** A record has four levels: itself, its versions, a version and its metadata. */
const DEPTH_MAX = 16;
/** A key has at most 256 siblings, each with at most 1,024 names of metadata. */
const VALUES_MAX = 1_000_000;

/** Like `JSON.parse`, but first rejects a line with more structure than a record can have. */
export function parseLine(line: string): unknown {
  let depth = 0;
  let values = 0;
  for (let at = 0; at < line.length; at++) {
    const char = line[at];
    if (char === '"') at = endOfString(line, at);
    else if (char === ']' || char === '}') depth -= 1;
    else if (char === '[' || char === '{' || char === ',') {
      if (char !== ',') depth += 1;
      values += 1;
      if (depth > DEPTH_MAX) {
        throw new Error(`the JSON is nested more than ${DEPTH_MAX} levels deep; a record has 4`);
      }
      if (values > VALUES_MAX) {
        throw new Error(`the line has more than ${VALUES_MAX} JSON values; give each key a line`);
      }
    }
  }
  return JSON.parse(line);
}

/** Returns the index of the quote that ends a string, or the line's length if none does. */
function endOfString(line: string, start: number): number {
  for (let end = line.indexOf('"', start + 1); end >= 0; end = line.indexOf('"', end + 1)) {
    let backslashes = 0;
    while (line[end - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return end;
  }
  return line.length;
}
