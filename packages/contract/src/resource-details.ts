/** The details of a primitive, group or clone, as `nyxctl resource show` and the console display them. */

import { type Static, Type } from 'typebox';
import type { WhyAnswer } from './explanation.ts';
import type { JournalEntry } from './journal.ts';
import { Nullable, Ref } from './schema-vocabulary.ts';
import { FailureStatus, ResourceStatus } from './status-view.ts';

const ResourceArrival = Type.Object({
  at: Type.String({ format: 'date-time' }),
  resource: Type.String(),
  from: Nullable(Type.String(), { description: 'The previous node. Null unless it moved.' }),
  to: Type.String(),
  cause: Nullable(Type.String(), { description: 'The first event in the chain of causes.' }),
});
export type ResourceArrival = Static<typeof ResourceArrival>;

export const ResourceDetails = Type.Object(
  {
    id: Type.String(),
    settings: Type.Record(Type.String(), Type.Unknown(), {
      description: 'The entry in the configuration, without defaults. Secrets are redacted for every role.',
    }),
    constraints: Type.Array(Type.String(), { description: 'As arguments of `nyxctl constraint add`.' }),
    resources: Type.Array(Ref(ResourceStatus)),
    failures: Type.Array(Ref(FailureStatus)),
    placement: Nullable(
      Type.Unsafe<WhyAnswer>(Type.Ref('WhyAnswer', { description: 'Null while the node cannot explain it.' })),
    ),
    arrivals: Type.Array(ResourceArrival, {
      description: 'The last move in the event log, then the last start if that is later. Empty unless it is running.',
    }),
    operations: Type.Array(Type.Unsafe<JournalEntry>(Type.Ref('JournalEntry')), {
      description: 'The latest failures and results of operations, newest first. Successful monitors are omitted.',
    }),
  },
  { description: 'The details of a resource.' },
);
export type ResourceDetails = Static<typeof ResourceDetails>;

/** The part of the details that comes from the configuration. */
export type ResourceDefinition = Pick<ResourceDetails, 'settings' | 'constraints'>;
