/** Describes allowed and actual values for validation messages. */
import { memoized, t } from '@nyx/foundation';
import { isAlias, isMap, isScalar, isSeq, type ParsedNode } from 'yaml';
import type { SchemaNode } from '../schema/schema-vocabulary.ts';
import { formWords, quoted } from './text-forms.ts';

/** Returns the variants of a schema, with nested unions flattened. */
export const variantsOf: (schema: SchemaNode) => readonly SchemaNode[] = memoized((schema) =>
  schema.anyOf ? schema.anyOf.flatMap(variantsOf) : [schema],
);

/** Describes the values that a schema allows, such as "a list" or "a whole number from 1 to 8 or `never`". */
export function allowedWords(schema: SchemaNode): string {
  const variants = variantsOf(schema);
  const literals = variants.flatMap((variant) => (variant.const === undefined ? [] : [quoted(variant.const)]));
  const isCollection = ({ type }: SchemaNode): boolean => type === 'object' || type === 'array';
  const others = variants.filter((variant) => variant.const === undefined);
  const values = others.filter((variant) => !isCollection(variant)).map(wordsOf);
  const collections = others.filter(isCollection).map(wordsOf);
  return joinedWithOr([...new Set([...values, ...literals, ...collections])]);
}

export function joinedWithOr(words: readonly string[]): string {
  if (words.length < 2) return words.join('');
  return t`${words.slice(0, -1).join(', ')} or ${words.at(-1) ?? ''}`;
}

function wordsOf(schema: SchemaNode): string {
  if (schema.nyx?.form) return formWords()[schema.nyx.form];
  switch (schema.type) {
    case 'boolean':
      return t`\`true\` or \`false\``;
    case 'integer':
      return t`a whole number from ${schema.minimum ?? 0} to ${schema.maximum ?? Number.MAX_SAFE_INTEGER}`;
    case 'array':
      return schema.items?.nyx?.form === undefined ? t`a list` : t`a list, each entry ${wordsOf(schema.items)}`;
    case 'object':
      return schema.properties ? t`a mapping with ${Object.keys(schema.properties).join(', ')}` : t`a mapping`;
    default:
      return t`a string`;
  }
}

/** Describes the value found in the file, as a phrase that can follow "cannot be". */
export function foundWords(node: ParsedNode | null): string {
  if (isMap(node)) return t`a mapping`;
  if (isSeq(node)) return t`a list`;
  if (!isScalar(node) || isAlias(node) || node.value === null) return t`nothing`;
  if (typeof node.value === 'number') return t`the number ${quoted(node.source ?? String(node.value))}`;
  if (typeof node.value === 'boolean') return quoted(String(node.value));
  return t`the string ${quoted(String(node.value))}`;
}
