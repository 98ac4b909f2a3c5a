// Lists what the package's TypeScript declarations promise, one fact per line.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseSync } from 'vite';

/** Programs construct these types, so a new required member would break them. */
const INPUT = /^(Scenario|Codec)$|(Form|Options)$/;

const nameOf = (node) =>
  (node.id ?? node.declarations?.[0].id ?? node.key)?.name ?? node.key?.value;
const isWord = (type) => type.type === 'TSLiteralType';
/** Parentheses within a union change nothing. */
const variantsOf = (type) =>
  type.type === 'TSParenthesizedType'
    ? variantsOf(type.typeAnnotation)
    : type.type === 'TSUnionType'
      ? type.types.flatMap(variantsOf)
      : [type];

/** Returns the facts about one declaration of `source`. */
function factsOf(declaration, source) {
  const text = (node) =>
    source.slice(node.start, node.end).replace(/\s+/g, ' ').replaceAll("'", '"');
  const isInput = INPUT.test(nameOf(declaration));

  function* members(path, all) {
    const visible = all.filter(({ key }) => key?.type !== 'PrivateIdentifier');
    const required = visible.filter((one) => !one.optional).map(nameOf);
    if (isInput) yield `${path} requires exactly [${required.sort()}]`;
    for (const one of visible) {
      const own = `${path}.${nameOf(one) ?? '[key]'}`;
      if (!one.optional) yield `${own} is always present`;
      if (one.type === 'TSPropertySignature' && !one.readonly) yield `${own} is writable`;
      yield* facts(own, one.typeAnnotation ?? one.value ?? one);
    }
  }

  function* signature(path, { params, returnType }) {
    yield `${path} requires ${params.filter((one) => !one.optional).length} arguments`;
    for (const [i, one] of params.entries()) yield* facts(`${path}(${i})`, one.typeAnnotation);
    if (returnType) yield* facts(`${path}()`, returnType);
  }

  /** A result may gain a word or a variant, but not become null or another kind of value. */
  function* union(path, types) {
    const kinds = types.filter((one) => !isWord(one) && one.type !== 'TSTypeLiteral').map(text);
    if (!isInput && !/\(\d+\)/.test(path)) yield `${path} is otherwise only [${kinds.sort()}]`;
    for (const one of types) {
      if (one.members) yield* members(path, one.members);
      else yield `${path} can be ${text(one)}`;
    }
  }

  function* facts(path, node) {
    for (const base of [node.extends ?? [], node.superClass ?? []].flat())
      yield `${path} extends ${text(base)}`;
    if (node.params) yield* signature(path, node);
    else if (node.declarations) yield* facts(path, node.declarations[0].id.typeAnnotation);
    else if (node.body?.body) yield* members(path, node.body.body);
    else if (/^TS(TypeAnnotation|TypeAliasDeclaration|ParenthesizedType)$/.test(node.type))
      yield* facts(path, node.typeAnnotation);
    else if (node.type === 'TSArrayType') yield* facts(`${path}[]`, node.elementType);
    else if (node.type === 'TSIntersectionType')
      for (const one of node.types) yield* facts(path, one);
    else yield* union(path, variantsOf(node));
  }

  return [...facts(nameOf(declaration), declaration)];
}

/** Takes the sources by file, and the files by entry point. Unreachable types are no promise. */
export function declarationFacts(sources, entries) {
  const [facts, declared, reached] = [[], [], new Set(['global'])];
  for (const [file, commented] of Object.entries(sources)) {
    const source = commented.replace(/\/\*.*?\*\//gs, '');
    const entry = Object.keys(entries).find((one) => entries[one] === file);
    for (const statement of parseSync(file, source).program.body) {
      const node = statement.declaration ?? statement;
      if (nameOf(node)) declared.push({ node, source });
      if (!entry || statement.type !== 'ExportNamedDeclaration') continue;
      for (const name of node.specifiers?.map((one) => one.exported.name) ?? [nameOf(node)]) {
        facts.push(`${entry} exports ${name}`);
        reached.add(name);
      }
    }
  }
  for (const name of reached) {
    for (const { node, source } of declared.filter((one) => nameOf(one.node) === name)) {
      facts.push(...factsOf(node, source));
      for (const [word] of source.slice(node.start, node.end).matchAll(/\b[A-Z]\w*/g))
        reached.add(word);
    }
  }
  return withAcceptedBases(facts);
}

/** Repeats, because a base can have a base. */
function withAcceptedBases(facts) {
  const added = [...new Set(acceptedBases(facts)).difference(new Set(facts))];
  return added.length > 0 ? withAcceptedBases([...facts, ...added]) : facts;
}

/** A parameter also accepts the base of its type, if the type adds only optional members. */
function* acceptedBases(facts) {
  for (const [, type, base] of facts.map((fact) => /^(\w+) extends (\w+)$/.exec(fact) ?? [])) {
    if (!facts.includes(`${type} requires exactly []`)) continue;
    const parameter = new RegExp(`(\\(\\d+\\) can be )${type}(<\\w+>)?$`);
    for (const fact of facts) if (parameter.test(fact)) yield fact.replace(parameter, `$1${base}`);
  }
}

/** Returns the facts of the package in this folder. */
export function declarationsOf(folder) {
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  const files = readdirSync(join(folder, 'lib/types'), { recursive: true })
    .filter((file) => file.endsWith('.d.ts'))
    .map((file) => `./lib/types/${file}`);
  const entries = Object.entries(JSON.parse(read('package.json')).exports);
  return declarationFacts(
    Object.fromEntries(files.map((file) => [file, read(file)])),
    Object.fromEntries(entries.map(([entry, { types }]) => [entry, types])),
  );
}
