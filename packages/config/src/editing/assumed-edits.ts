/** Applies the changes of the configuration that `what-if` assumes. */

import { NyxError, t } from '@nyx/foundation';
import type { AssumedEdit } from '@nyx/scheduler';
import { editDocument } from '../document/edit-document.ts';
import { readConfiguration } from '../read-configuration.ts';
import { applyEntryChange } from './apply-change.ts';
import { valueText } from './constraint-syntax.ts';
import { documentEntry, settingPath, writtenValue } from './document-entries.ts';

/**
 * Returns the document with the edits. A resource's setting is named as in `nyxctl resource set`, and one of the cluster by its path,
 * such as `options.without-quorum`. Throws a `NyxError` if the result is not a valid configuration.
 */
export function withAssumedEdits(document: string, edits: readonly AssumedEdit[]): string {
  let text = document;
  // A removal changes the numbers of the later constraints.
  const removed = new Set(edits.flatMap((edit) => (edit.kind === 'constraint-removal' ? edit.id : [])));
  for (const id of [...removed].sort((left, right) => Number(right) - Number(left)))
    text = applyEntryChange(text, { noun: 'constraint', remove: id });
  for (const edit of edits) {
    if (edit.kind !== 'setting') continue;
    const { resource: id, name, value } = edit;
    if (id !== null) requireKnownName(text, id, name);
    text =
      id === null
        ? editDocument(text, [{ type: 'set', path: clusterPath(name), text: valueText(value) }])
        : applyEntryChange(text, { noun: 'resource', verb: 'set', id, set: { [name]: value } });
  }
  const reading = readConfiguration(text, '');
  const error = !reading.ok && reading.errors.find(({ severity }) => severity === 'error');
  if (!error) return text;
  throw new NyxError(error.code, t`the assumed configuration is not valid: ${error.message}`, { remedy: error.remedy });
}

/** Any other name would become a parameter, and no agent's metadata is at hand to show that it is a misspelled setting. */
function requireKnownName(document: string, id: string, name: string): void {
  const entry = documentEntry(document, 'resource', id);
  const isSetting = entry.settings?.includes(name.split('.', 1)[0] ?? '') ?? true;
  if (isSetting || writtenValue(document, settingPath(entry, name)) !== undefined) return;
  throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`${id} has no setting or parameter "${name}"`, {
    data: { text: name },
    remedy: t`Name the setting as in nyx.yaml, such as stickiness. For a new parameter, write parameters.${name}.`,
  });
}

/** The other sections do not affect the placement. Some have secrets, which an error message must not show to a viewer. */
const CLUSTER_SECTIONS = ['defaults', 'options', 'placement', 'maintenance', 'time-zone'];

function clusterPath(name: string): readonly string[] {
  const path = name.split('.');
  if (CLUSTER_SECTIONS.includes(path[0] ?? '')) return path;
  throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`what-if cannot set "${name}" for the cluster`, {
    data: { text: name },
    remedy: t`Give the path of a setting in nyx.yaml, such as options.without-quorum. It starts with one of: ${CLUSTER_SECTIONS.join(', ')}.`,
  });
}
