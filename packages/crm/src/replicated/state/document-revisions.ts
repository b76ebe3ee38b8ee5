/**
 * Earlier configuration documents, which operators can compare with and roll back to.
 *
 * They are replicated because every node must be able to serve them, even one that was offline. The state is sent to
 * each joining node and written often, so each document is stored as a difference from its successor, and their total
 * size is limited.
 */
import type { Static } from 'typebox';
import { Informational, Num, ReadonlyFields, Text } from '../../schema-parts.ts';

/** When, why and by whom a document was applied. */
const REVISION = { version: Num, at: Text, by: Text, reason: Text, origin: Text };
export const DocumentRevision = Informational(ReadonlyFields(REVISION));
export type DocumentRevision = Static<typeof DocumentRevision>;

/** An earlier document: the first `start` and the last `end` characters of its successor, with `text` between them. */
export const EarlierRevision = Informational(ReadonlyFields({ ...REVISION, start: Num, end: Num, text: Text }));
export type EarlierRevision = Static<typeof EarlierRevision>;

/** The part of the state that holds the documents. */
interface Documents {
  document: string;
  documentRevision: DocumentRevision | null;
  earlierRevisions: readonly EarlierRevision[];
}

const EARLIER_MAX = 100;
/**
 * The limit on all stored differences together. The latest is kept whatever its size, so that a rollback is possible.
 */
const EARLIER_CHARACTERS_MAX = 128 * 1024;

/** Makes `document` the current document, and adds the previous one to the earlier documents. */
export function replaceDocument(state: Documents, document: string, documentRevision: DocumentRevision): void {
  if (state.documentRevision !== null) {
    state.earlierRevisions = withinLimits([
      ...state.earlierRevisions,
      { ...state.documentRevision, ...difference(state.document, document) },
    ]);
  }
  state.documentRevision = documentRevision;
  state.document = document;
}

function withinLimits(documentRevisions: readonly EarlierRevision[]): readonly EarlierRevision[] {
  let characters = 0;
  const beyond = documentRevisions.findLastIndex(({ text }, index) => {
    characters += text.length;
    return index < documentRevisions.length - 1 && characters > EARLIER_CHARACTERS_MAX;
  });
  return documentRevisions.slice(Math.max(beyond + 1, documentRevisions.length - EARLIER_MAX));
}

function difference(document: string, successor: string): Pick<EarlierRevision, 'start' | 'end' | 'text'> {
  const shorter = Math.min(document.length, successor.length);
  const start = largestFitting(shorter, (length) => document.slice(0, length) === successor.slice(0, length));
  const end = largestFitting(shorter - start, (length) => {
    const [one, other] = [document.length - length, successor.length - length];
    return document.slice(one) === successor.slice(other);
  });
  return { start, end, text: document.slice(start, document.length - end) };
}

/**
 * Finds the largest length up to `limit` that fits; all smaller lengths must fit too. Binary search compares large
 * documents in milliseconds.
 */
function largestFitting(limit: number, fits: (length: number) => boolean): number {
  let [known, beyond] = [0, limit + 1];
  while (beyond - known > 1) {
    const middle = Math.floor((known + beyond) / 2);
    if (fits(middle)) known = middle;
    else beyond = middle;
  }
  return known;
}

export interface KeptDocument {
  readonly documentRevision: DocumentRevision;
  readonly document: string;
}

/** Yields every stored document, newest first. */
export function* documentRevisions(state: Documents): Generator<KeptDocument> {
  let { document } = state;
  if (state.documentRevision !== null) yield { documentRevision: state.documentRevision, document };
  for (const { start, end, text, ...documentRevision } of state.earlierRevisions.toReversed()) {
    document = document.slice(0, start) + text + document.slice(document.length - end);
    yield { documentRevision, document };
  }
}
