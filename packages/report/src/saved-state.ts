/** The saved state of a report: the scheduler's input and the configuration, without secrets. */

import { mapStrings, type Redactor } from '@nyx/config/redactor';
import { type ClusterModel, withMaskedDigests } from '@nyx/scheduler';
import { migratedModel } from './earlier-model.ts';

export const STATE_FILE = 'state.json';
const FORMAT = 'nyx-state 1';

/**
 * The keys below which a model holds text from operators or agents. All other strings are names and keywords. They
 * must stay intact even if a password equals one of them, as `postgres` often does.
 */
const FREE_TEXT = /(parameters|attributes|reason|^text)$/i;

export interface SavedState {
  readonly model: ClusterModel;
  readonly document: string;
}

export function savedState({ model, document }: SavedState, redactor: Redactor): string {
  const redacted = mapStrings(model, (text, path) =>
    path.slice(-2).some((key) => FREE_TEXT.test(key)) ? redactor.field(text, path) : text,
  );
  const state = { model: withMaskedDigests(model, redacted), document: redactor.configuration(document) };
  return `${JSON.stringify({ format: FORMAT, ...state })}\n`;
}

/**
 * Throws if the text is not a saved state. The scheduler checks the model's consistency. A state of 1.0.0-rc.4 has the same
 * format number, but no configuration, and gets `archivedDocument` instead.
 */
export function parseSavedState(text: string, archivedDocument = ''): SavedState {
  if (!/^\{\s*"format"/.test(text)) throw new Error('the file is neither a report nor a saved state');
  const { format, model, document } = JSON.parse(text);
  if (format !== FORMAT) throw new Error(`this release does not support the format ${JSON.stringify(format)}`);
  if (![model?.nodes, model?.resources, model?.history].every(Array.isArray))
    throw new Error('the state is incomplete');
  if (typeof document === 'string') return { model, document };
  if (!model.resources.every((resource: object) => 'meta' in resource)) throw new Error('the state is incomplete');
  return { model: migratedModel(model), document: archivedDocument };
}
