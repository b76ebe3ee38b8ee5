/**
 * The configuration schema for editors, in JSON Schema draft 7, which their YAML plugins understand.
 *
 * It omits unsupported features and the Nyx-specific rules that JSON Schema cannot express.
 */
import { DocumentSchema } from './document-schema.ts';
import { type SchemaNode, schemaNode } from './schema-vocabulary.ts';

/** Returns the schema as a JSON-serializable value. */
export const editorSchema = (): Readonly<Record<string, unknown>> => ({
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'Nyx cluster configuration',
  ...withoutRules(schemaNode(DocumentSchema)),
});

function withoutRules(schema: SchemaNode): Readonly<Record<string, unknown>> {
  const entries = Object.entries(schema)
    .filter(([key]) => key !== 'nyx')
    .map(([key, value]) => [key, key === 'anyOf' ? usableVariants(schema) : plain(value)] as const);
  return Object.fromEntries(entries);
}

const usableVariants = (schema: SchemaNode): readonly unknown[] =>
  (schema.anyOf ?? []).filter((variant) => variant.nyx?.notYet === undefined).map(withoutRules);

function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  return typeof value === 'object' && value !== null ? withoutRules(value) : value;
}
