/** Relates a configuration that a client has sent to the history. The node that received it does that before it proposes it. */
import { splitVersionComment } from '@nyx/config';
import type { ConfigurationChange } from '@nyx/contract';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';

const contentOf = (text: string): string => splitVersionComment(text).document.trimEnd();

/** Returns the configuration that `document` changes: the current one, or the earlier one that it returns to. */
export function previousDocument(history: readonly KeptDocument[], document: string): string | undefined {
  const content = contentOf(document);
  return (history.find((kept) => contentOf(kept.document) === content) ?? history[0])?.document;
}

/** Moves the version from the document's version comment to `base`. If the change has both, the older one counts. */
export function withBase<Change extends ConfigurationChange>(history: readonly KeptDocument[], change: Change): Change {
  const { document, version } = splitVersionComment(change.document);
  if (version === null) return change;
  // A stored configuration can contain such a comment, for example from the file that created the cluster.
  const isStored = splitVersionComment(previousDocument(history, document) ?? '').version === version;
  return { ...change, document, ...(!isStored && { base: Math.min(version, change.base ?? version) }) };
}
