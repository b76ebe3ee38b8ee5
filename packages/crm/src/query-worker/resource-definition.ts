/** Extracts one resource from a configuration file. */
import { readValue } from '@nyx/config';
import { constraintsAbout, constraintWords, documentEntry, isTree, writtenValue } from '@nyx/config/editing';
import { redactDocument } from '@nyx/config/redactor';
import type { ResourceDefinition } from '@nyx/contract';

/**
 * Returns the redacted settings of a resource, and the constraints on it, its group or its members. Throws
 * `NYX_CLUSTER_UNKNOWN_RESOURCE`.
 */
export function resourceDefinition(text: string, id: string): ResourceDefinition {
  const document = redactDocument(text);
  const { own } = documentEntry(document, 'resource', id);
  const written = writtenValue(document, own);
  const settings = isTree(written) ? written : {};
  const [, parent] = own;
  const members = isTree(settings.group) ? Object.keys(settings.group) : [];
  const about = constraintsAbout(readValue(document), [id, String(parent), ...members]);
  return { settings, constraints: constraintWords(document).filter((_, index) => about.includes(index)) };
}
