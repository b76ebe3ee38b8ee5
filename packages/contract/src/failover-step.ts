/** A step of a failover, as the client that ran a failover test reports it. */

import { describeDuration, t } from '@nyx/foundation';
import { type Static, Type } from 'typebox';
import { Closed } from './schema-vocabulary.ts';

export const FailoverStep = Closed(
  {
    kind: Type.Union([Type.Literal('fencing'), Type.Literal('start'), Type.Literal('promote')]),
    subject: Type.String({ maxLength: 256, description: 'The fenced node, or the resource.' }),
    durationMs: Type.Number({ minimum: 0 }),
  },
  { description: 'The slowest step of the failover.' },
);
export type FailoverStep = Static<typeof FailoverStep>;

/** Describes a step with its duration: `start of web, 2.1 s`. */
export function describeFailoverStep({ kind, subject, durationMs }: FailoverStep): string {
  const step = { fencing: t`fencing ${subject}`, start: t`start of ${subject}`, promote: t`promote of ${subject}` };
  return t`${step[kind]}, ${describeDuration(durationMs)}`;
}
