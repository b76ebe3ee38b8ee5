/**
 * Building blocks for the configuration schema: JSON Schema plus a few rules that it cannot express.
 *
 * Those rules are stored under the key `nyx`. `document/read-shape.ts` applies them, and the schema for editors omits them.
 */
import { assert, parseDurationMs } from '@nyx/foundation';
import { type Static, type TSchema, Type } from 'typebox';

/** The format that a string value must have. */
export type TextForm =
  | 'cluster-name'
  | 'node-name'
  | 'identifier'
  /** The name of a node defined elsewhere. The semantic checks verify that it exists. */
  | 'node-reference'
  /** A node name, or a condition that selects nodes, such as `rack = a`. */
  | 'nodes'
  /** A condition that depends only on time, such as `hours 9-17`. */
  | 'time-condition'
  | 'time-zone'
  | 'attribute-name'
  /** A resource ID, optionally preceded by a role, such as `promoted data`. */
  | 'resource-reference'
  /** An action and a resource ID, such as `start web`. The action defaults to `start`. */
  | 'ordered-step'
  | 'secret-name'
  | 'duration'
  | 'address'
  /** An IP address with an optional prefix length. */
  | 'network'
  | 'multicast-group'
  | 'path'
  /** The path of a file or a directory, which may end with a slash. */
  | 'tree'
  | 'service-address'
  | 'agent'
  | 'fence-agent'
  /** Used exactly as written, even if YAML would parse it as a number or a boolean. */
  | 'verbatim';

export interface SchemaRule {
  /**
   * The feature level that introduced this key or value; 1 if absent. A configuration that uses it is refused until
   * every node supports that level.
   */
  readonly since?: number;
  readonly form?: TextForm;
  /** The allowed range of a duration. */
  readonly minMs?: number;
  readonly maxMs?: number;
  /** The format of the keys in a mapping with user-defined keys. */
  readonly keys?: TextForm;
  /** The key whose presence selects this variant of a union. */
  readonly chosenBy?: string;
  /** Marks a variant as recognized but not supported yet. The value is its name in the error message. */
  readonly notYet?: () => string;
  /** Hints for keys that operators may expect in this mapping but that do not exist there. */
  readonly keysInstead?: Readonly<Record<string, () => string>>;
}

/** The JSON Schema keywords that the validator reads. */
export interface SchemaNode {
  readonly type?: string | readonly string[];
  readonly title?: string;
  readonly properties?: Readonly<Record<string, SchemaNode>>;
  readonly patternProperties?: Readonly<Record<string, SchemaNode>>;
  readonly required?: readonly string[];
  readonly items?: SchemaNode;
  readonly anyOf?: readonly SchemaNode[];
  readonly const?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly maxProperties?: number;
  readonly nyx?: SchemaRule;
}

/** Casts a TypeBox schema to the type that the validator reads. */
export const schemaNode = (schema: TSchema): SchemaNode => schema as SchemaNode;

const DURATION_PATTERN = '^\\d+(\\.\\d+)?(ms|s|min|h|d)$';

export const Text = (form: TextForm, description: string) => Type.String({ description, nyx: { form } });

/** A duration with a unit, between `minMs` and `maxMs`. */
export const Duration = (description: string, minMs: number, maxMs: number) =>
  Type.String({ description, pattern: DURATION_PATTERN, nyx: { form: 'duration', minMs, maxMs } });

/** An optional key that is true or false. */
export const Flag = (description: string) => Type.Optional(Type.Boolean({ description }));

/** An enumeration of strings. */
export const OneOf = <const Words extends readonly [string, ...string[]]>(words: Words, description: string) =>
  Type.Unsafe<Words[number]>(
    Type.Union(
      words.map((word) => Type.Literal(word)),
      { description },
    ),
  );

/** A mapping with user-defined keys, and with at most `count` entries if `count` is given. */
export const Entries = <Value extends TSchema>(keys: TextForm, value: Value, description: string, count?: number) =>
  Type.Record(Type.String(), value, {
    description,
    ...(count === undefined ? {} : { maxProperties: count }),
    nyx: { keys },
  });

/** A mapping with known keys and no others. */
export const Mapping = <Properties extends Record<string, TSchema>>(
  properties: Properties,
  options: { readonly description?: string; readonly nyx?: SchemaRule } = {},
) => Type.Object(properties, { additionalProperties: false, ...options });

/** An agent parameter's value. Editors accept numbers and booleans too, but Nyx uses the text as written. */
export const VerbatimText = Type.Unsafe<string>({
  type: ['string', 'number', 'boolean'],
  description: 'A parameter value that is passed to the agent exactly as written.',
  nyx: { form: 'verbatim' },
});

export const ParameterText = Type.Union([
  VerbatimText,
  Mapping(
    { secret: Text('secret-name', 'The name of a file in /etc/nyx/secrets on every node.') },
    { description: 'A reference to a secret that is stored outside the configuration.' },
  ),
]);
export type ParameterText = Static<typeof ParameterText>;

/** Converts a {@link Duration} that has passed validation. */
export function milliseconds(text: string): number {
  const value = parseDurationMs(text);
  assert(value !== null, 'a duration that passed validation must be parsable');
  return value;
}
