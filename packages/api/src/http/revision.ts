/** Revisions of users, tokens and secrets, with which a client changes only the object that it has read. */
import { hash } from 'node:crypto';
import { NyxError, t } from '@nyx/foundation';
import { Type } from 'typebox';

const REVISION_LENGTH = 16;

/** Every node derives the same revision from the same facts, and a reader cannot recover the facts from it. */
export const revisionOf = (...facts: readonly (string | null)[]): string =>
  hash('sha256', JSON.stringify(facts)).slice(0, REVISION_LENGTH);

export const RevisionQuery = Type.Object(
  {
    revision: Type.Optional(
      Type.String({
        maxLength: 64,
        description:
          'The `revision` from the listing. The request is refused if the object has changed since, or is gone.',
      }),
    ),
  },
  { additionalProperties: false },
);

/** Throws `NYX_API_OBJECT_CHANGED` unless the request expects no revision, or the `current` one of the object `name`. */
export function checkRevision(name: string, expected: string | undefined, current: string | undefined): void {
  if (expected === undefined || expected === current) return;
  throw new NyxError(
    'NYX_API_OBJECT_CHANGED',
    current === undefined ? t`Another request has deleted ${name}.` : t`Another request has changed ${name}.`,
  );
}
