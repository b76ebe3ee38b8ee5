/** The configuration draft that has not been applied yet, and how it follows the changes of other users. */
import type { CurrentConfiguration } from '@nyx/api/client';
import { signal } from '@preact/signals';
import { type Conflict, mergeDraft } from './model/merge.ts';
import { identity } from './session.ts';

export interface Draft {
  readonly text: string;
  /** The configuration that applying the draft replaces. */
  readonly base: CurrentConfiguration;
  /** The version at which the draft began, if the file has changed since. */
  readonly mergedSince: number | null;
  /** The changes of others that the draft lacks. */
  readonly conflicts: readonly Conflict[];
  /** The text that the user last tried to apply. */
  readonly sent: string | null;
}

/** By {@link identity}. A draft is kept when its user switches screens or has to sign in again. */
const drafts = signal<Readonly<Record<string, Draft | null>>>({});

export const ownDraft = (): Draft | null => drafts.value[identity.value] ?? null;

function keep(draft: Draft): void {
  drafts.value = { ...drafts.value, [identity.value]: draft.text === draft.base.document ? null : draft };
}

const untouched = (base: CurrentConfiguration): Draft => ({
  text: base.document,
  base,
  mergedSince: null,
  conflicts: [],
  sent: null,
});

/** Records the text of an editor that shows `current`. */
export const editDraft = (text: string, current: CurrentConfiguration): void =>
  keep({ ...(ownDraft() ?? untouched(current)), text });

export const markSent = (draft: Draft): void => keep({ ...draft, sent: draft.text });

/** Makes `current` the base of the draft, and returns the text that the editor must show. */
export function rebaseDraft(current: CurrentConfiguration): string {
  const draft = ownDraft();
  if (draft === null) return current.document;
  const next = rebased(draft, current);
  keep(next);
  return next.text;
}

function rebased(draft: Draft, current: CurrentConfiguration): Draft {
  // A new token, user or standby raises the version too.
  if (current.document === draft.base.document) return { ...draft, base: current };
  // The user has continued to type while their own change was applied.
  if (current.document === draft.sent) return { ...untouched(current), text: draft.text };
  const { text, conflicts } = mergeDraft(draft.text, draft.base.document, current.document);
  return {
    ...draft,
    text,
    base: current,
    mergedSince: draft.mergedSince ?? draft.base.version,
    conflicts: [...draft.conflicts, ...conflicts],
  };
}

addEventListener('beforeunload', (event) => {
  if (ownDraft() !== null) event.preventDefault();
});
