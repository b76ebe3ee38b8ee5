/**
 * Derives the types of Nyx's own API clients from the OpenAPI document.
 *
 * openapi-typescript needs the compiler API of TypeScript 5, and reads `x-extensible-enum` as any string.
 */
import type { OpenApiDocument, Operation } from '../../packages/api/src/server/openapi.ts';
import type { JsonSchema } from '../../packages/api/src/server/published-schema.ts';

const PREFIX = '/api/v1/';

/** The schemas whose type in `@nyx/contract` is more exact than the document can be, such as by branded IDs. */
const CONTRACT_TYPES: Readonly<Record<string, string>> = {
  JournalEntry: 'JournalEntry',
  RegistryEntry: 'RegistryEntry',
  RingView: 'RingReading',
  Simulation: 'Simulation',
  WhatIfAnswer: 'WhatIfAnswer',
  WhyAnswer: 'WhyAnswer',
  WhyNotAnswer: 'WhyNotAnswer',
};

/** A request accepts read-only lists, and `undefined` for a field that it omits. */
type Direction = 'request' | 'response';

const keyOf = (name: string): string => (/^[a-z]\w*$/i.test(name) ? name : JSON.stringify(name));

function fieldsOf({ properties = {}, required = [] }: JsonSchema, direction: Direction): string[] {
  return Object.entries(properties).map(([name, schema]) => {
    const type = typeOf(schema, direction);
    if (required.includes(name)) return `${keyOf(name)}: ${type}`;
    return `${keyOf(name)}?: ${type}${direction === 'request' ? ' | undefined' : ''}`;
  });
}

function typeOf(schema: JsonSchema, direction: Direction): string {
  const { $ref, anyOf, type, items = {}, properties, additionalProperties } = schema;
  const values = schema.enum ?? schema['x-extensible-enum'];
  if ($ref) return $ref.replace('#/components/schemas/', '');
  if (values) return values.map((value) => JSON.stringify(value)).join(' | ');
  if (anyOf) return anyOf.map((each) => typeOf(each, direction)).join(' | ');
  switch (type) {
    case 'array':
      return `${direction === 'request' ? 'ReadonlyArray' : 'Array'}<${typeOf(items, direction)}>`;
    case 'object':
      if (properties) return `{ ${fieldsOf(schema, direction).join('; ')} }`;
      return `Record<string, ${typeof additionalProperties === 'object' ? typeOf(additionalProperties, direction) : 'unknown'}>`;
    case 'integer':
      return 'number';
    default:
      return type ?? 'unknown';
  }
}

function parametersIn(place: 'path' | 'query', { parameters = [] }: Operation): string[] {
  const own = parameters.filter((each) => each.in === place);
  const properties = Object.fromEntries(own.map(({ name, schema }) => [name, schema]));
  const required = own.flatMap((each) => (each.required ? each.name : []));
  const type = typeOf({ type: 'object', properties, required }, 'request');
  return own.length === 0 ? [] : [`${place}${required.length > 0 ? '' : '?'}: ${type}`];
}

function partsOf(operation: Operation): string[] {
  const body = operation.requestBody?.content['application/json']?.schema;
  const isOptional = body?.anyOf?.some(({ type }) => type === 'null');
  const answers = Object.entries(operation.responses ?? {})
    .filter(([status]) => status.startsWith('2'))
    .map(([, { content }]) => (content ? typeOf(content['application/json']?.schema ?? {}, 'response') : 'null'));
  return [
    ...parametersIn('path', operation),
    ...parametersIn('query', operation),
    ...(body ? [`body${isOptional ? '?' : ''}: ${typeOf(body, 'request')}`] : []),
    `answer: ${[...new Set(answers)].join(' | ')}`,
  ];
}

const block = (lines: readonly string[]): string => `{\n${lines.map((line) => `  ${line};\n`).join('')}}`;

/** Returns the text of `packages/api/src/generated/routes.ts`. */
export function apiTypes({ paths, components }: OpenApiDocument): string {
  const schemas = Object.entries(components.schemas).map(([name, schema]) => {
    if (CONTRACT_TYPES[name]) return `type ${name} = contract.${CONTRACT_TYPES[name]};`;
    return `type ${name} = ${schema.properties ? block(fieldsOf(schema, 'response')) : typeOf(schema, 'response')};`;
  });
  const routes = Object.entries(paths)
    .filter(([path]) => path.startsWith(PREFIX))
    .flatMap(([path, operations]) =>
      Object.entries(operations).map(
        ([method, operation]) =>
          `'${method.toUpperCase()} ${path.slice(PREFIX.length)}': { ${partsOf(operation).join('; ')} }`,
      ),
    );
  return [
    '/** The routes of the REST API, with their inputs and responses. `pnpm gen` writes this file from the OpenAPI document. */',
    "import type * as contract from '@nyx/contract';\n",
    `export interface Routes ${block(routes)}`,
    ...schemas,
    '',
  ].join('\n');
}
