/** Checks every request and response in the OpenAPI document against "JSON conventions" in docs/reference/api.md. */
import { expect, it } from 'vitest';
import { localApi } from './fixtures.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

interface Schema {
  readonly $ref?: string;
  readonly anyOf?: readonly Schema[];
  readonly type?: string;
  readonly format?: string;
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly required?: readonly string[];
}
interface Message {
  readonly content?: Readonly<Record<string, { readonly schema: Schema }>>;
}
interface Operation {
  readonly operationId: string;
  readonly parameters?: readonly { readonly name: string; readonly schema: Schema }[];
  readonly requestBody?: Message;
  readonly responses: Readonly<Record<string, Message>>;
}
interface Field {
  readonly path: string;
  readonly name: string;
  readonly schema: Schema;
  readonly isRequired: boolean;
}

const app = await localApi(new ScriptedCluster());
const { paths, components } = (await app.inject('/openapi.json')).json<{
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: Record<string, Schema> };
}>();
await app.close();

function variantsOf(schema: Schema): readonly Schema[] {
  const named = components.schemas[schema.$ref?.split('/').at(-1) ?? ''];
  return named ? variantsOf(named) : (schema.anyOf?.flatMap(variantsOf) ?? [schema]);
}

/** Returns the fields at any depth. `seen` ends the recursion, and reports a named schema only once. */
const fieldsOf = (parent: Schema, path: string, seen: Set<Schema>): readonly Field[] =>
  variantsOf(parent).flatMap((variant) => {
    if (seen.has(variant)) return [];
    seen.add(variant);
    const { properties = {}, required = [], items, patternProperties = {}, additionalProperties } = variant;
    const elements = [items, additionalProperties, ...Object.values(patternProperties)];
    return [
      ...Object.entries(properties).flatMap(([name, schema]) => [
        { path: `${path}.${name}`, name, schema, isRequired: required.includes(name) },
        ...fieldsOf(schema, `${path}.${name}`, seen),
      ]),
      ...elements.flatMap((each) => (typeof each === 'object' ? fieldsOf(each, `${path}[]`, seen) : [])),
    ];
  });

const operations = Object.values(paths).flatMap((path) => Object.values(path));
const bodiesOf = (messagesOf: (operation: Operation) => readonly Message[]) =>
  operations.flatMap((operation) =>
    messagesOf(operation)
      .flatMap(({ content = {} }) => Object.values(content))
      .map(({ schema }) => ({ path: operation.operationId, schema })),
  );
const requests = bodiesOf(({ requestBody = {} }) => [requestBody]);
const responses = bodiesOf((operation) => Object.values(operation.responses));
const fieldsIn = (bodies: typeof requests, seen = new Set<Schema>()) =>
  bodies.flatMap(({ path, schema }) => fieldsOf(schema, path, seen));
const fields = [
  ...fieldsIn([...requests, ...responses]),
  ...operations.flatMap(({ operationId, parameters = [] }) =>
    parameters.map(({ name, schema }) => ({ path: `${operationId}?${name}`, name, schema })),
  ),
];

type Typed = Pick<Field, 'schema'>;
const hasType = ({ schema }: Typed, ...types: readonly string[]): boolean =>
  variantsOf(schema).some(({ type = '' }) => types.includes(type));
const isNumber = (field: Typed): boolean => hasType(field, 'number', 'integer');
const isInstant = ({ schema }: Typed): boolean => variantsOf(schema).some(({ format }) => format === 'date-time');
const named = (pattern: RegExp) => fields.filter(({ name }) => pattern.test(name));

function rule<Subject extends { readonly path: string }>(
  title: string,
  subjects: readonly Subject[],
  holds: (subject: Subject) => boolean,
): void {
  it(title, () => {
    expect(subjects).not.toEqual([]);
    expect(subjects.filter((each) => !holds(each)).map(({ path }) => path)).toEqual([]);
  });
}

const INSTANT = /^(at|since|until|.+At)$/;

rule('no body is a bare array', [...requests, ...responses], (body) => !hasType(body, 'array'));
rule('a response omits no field', fieldsIn(responses), ({ isRequired }) => isRequired);
rule('names are in camelCase', fields, ({ name }) => /^[a-z][a-zA-Z0-9]*$/.test(name));
rule('an instant is named as one', fields.filter(isInstant), ({ name }) => INSTANT.test(name));
rule('a field that is named as an instant is one', named(INSTANT), isInstant);
rule(
  'a number of time ends with its unit',
  named(/timeout|interval|duration|delay|downtime|uptime|within/i).filter(isNumber),
  ({ name }) => /(Ms|Us)$/.test(name),
);
rule('a field with a unit is not text', named(/(Ms|Us|MsAgo)$/), (field) => !hasType(field, 'string'));
rule('an age ends with MsAgo', named(/(^(ago|age|since|at)|Ago|Age|Since|At)([A-Z]|$)/).filter(isNumber), ({ name }) =>
  name.endsWith('MsAgo'),
);
rule(
  'a Boolean does not start with is or has',
  fields.filter((field) => hasType(field, 'boolean')),
  ({ name }) => !/^(is|has)[A-Z]/.test(name),
);
