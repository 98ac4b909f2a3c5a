/** Looks up the fields of the scenario format in its JSON Schema. */

import type { JSONPath } from 'jsonc-parser';
import schemaJson from '../../../../src/sim/scenario/schema.json';

export interface Schema {
  $ref?: string;
  anyOf?: Schema[];
  oneOf?: Schema[];
  type?: string | string[];
  description?: string;
  properties?: Record<string, Schema>;
  required?: string[];
  maxProperties?: number;
  items?: Schema;
  enum?: unknown[];
  const?: unknown;
  minimum?: number;
  maximum?: number;
}

/** The alternatives that a value may match, without references. */
export type Field = Schema[];

const ROOT = schemaJson as Schema & { $defs: Record<string, Schema> };

function resolve(schema: Schema | undefined): Field {
  if (!schema) return [];
  const target = ROOT.$defs[schema.$ref?.replace('#/$defs/', '') ?? ''];
  return [schema, ...[target, ...(schema.anyOf ?? schema.oneOf ?? [])].flatMap(resolve)];
}

export const childOf = (field: Field, step: string | number): Field =>
  field.flatMap(({ items, properties = {} }) => {
    if (typeof step === 'number') return resolve(items);
    return Object.hasOwn(properties, step) ? resolve(properties[step]) : [];
  });

/** Empty if the format has no such field. */
export const fieldAt = (path: JSONPath): Field => path.reduce(childOf, resolve(ROOT));

export const namesIn = (field: Field): string[] => [
  ...new Set(field.flatMap(({ properties = {} }) => Object.keys(properties))),
];

export const typesOf = (field: Field): string[] => [
  ...new Set(field.flatMap(({ type = [] }) => type).filter((type) => type !== 'null')),
];

/** The field's values as JSON, if it has a fixed set of them. */
export function choicesOf(field: Field): string[] {
  const values = field.flatMap((one) => one.enum ?? one.const ?? []).filter((one) => one !== null);
  if (typesOf(field).includes('boolean')) values.push(true, false);
  return values.map((value) => JSON.stringify(value));
}

export const descriptionOf = (field: Field): string =>
  field.find((one) => one.description)?.description?.replace(/\s+/g, ' ') ?? '';

/** Describes the allowed values, such as "integer from 1 to 16". */
export function allowedIn(field: Field): string {
  const choices = choicesOf(field);
  if (choices.length > 0) return choices.join(', ');
  const { minimum, maximum } = field.find((one) => one.maximum !== undefined) ?? {};
  const [low, high] = [minimum, maximum].map((bound) => bound?.toLocaleString('en'));
  const describe = (type: string) => {
    if (type === 'integer' || type === 'number')
      return high ? `${type} from ${low} to ${high}` : type;
    const names = type === 'object' ? namesIn(field) : [];
    return names.length > 0 ? `object with ${names.join(', ')}` : type;
  };
  return typesOf(field).map(describe).join(', or ');
}
