/** Validates a replicated state that comes from outside the process: a snapshot, or the state on disk. */

import { memoized } from '@nyx/foundation';
import type { TSchema } from 'typebox';
import { Compile, type Validator } from 'typebox/compile';
import { ClusterState } from '../replicated/state/cluster-state.ts';
import { invariantViolation } from '../replicated/state/invariants.ts';
import type { SealedReporting } from '../replicated/state/reporting-data.ts';
import { emptyReporting, ReportingData, sealed } from '../replicated/state/reporting-data.ts';
import { withoutUnknownFields } from '../schema-parts.ts';
import { salvageState } from './salvage.ts';

let validator: Validator | null = null;

/** Describes where `value` does not match the schema of the state. Returns `null` if it matches. */
function schemaProblem(value: unknown): string | null {
  validator ??= Compile(withoutUnknownFields(ClusterState)) as unknown as Validator;
  if (validator.Check(value)) return null;
  const [first] = validator.Errors(value);
  const problem = first?.schemaPath.endsWith('/additionalProperties')
    ? 'this release does not know the field'
    : first?.message;
  return `the state is malformed at ${first?.instancePath || 'its root'}: ${problem ?? 'no match'}`;
}

const validatorOf = memoized((schema: TSchema) => Compile(schema));

/** Returns the valid data in a reporting part. A list keeps its valid items, and any other malformed field starts empty. */
export function validReporting(value: unknown): SealedReporting {
  const given: Record<string, unknown> = Object(value);
  // The fields of a later release stay, so that a copy has the same digest as its source.
  const reporting = { ...given, ...emptyReporting() };
  for (const [key, schema] of Object.entries(ReportingData.properties)) {
    const [field, validator] = [given[key], validatorOf(schema)];
    const kept = Array.isArray(field) ? field.filter((item) => validator.Check([item])) : field;
    if (validator.Check(kept)) Object.assign(reporting, { [key]: kept });
  }
  reporting.lastSeq = Math.max(reporting.lastSeq, reporting.journal.at(-1)?.seq ?? 0);
  reporting.alertedSeq = Math.min(reporting.alertedSeq, reporting.lastSeq);
  return sealed(reporting);
}

const withValidReporting = (state: ClusterState): ClusterState => ({
  ...state,
  reporting: validReporting(state.reporting),
});

/** Parses a snapshot. Throws if it is not a state. */
export function readSnapshot(text: string): ClusterState {
  const value: unknown = JSON.parse(text);
  const problem = schemaProblem(value);
  if (problem !== null) throw new Error(problem);
  return withValidReporting(value as ClusterState);
}

/**
 * Returns the stored state, converted if necessary (`salvage.ts`). `convertedBecause` is then the reason. Throws
 * if even the fields that a conversion keeps are malformed.
 */
export function readStoredState(value: object): {
  readonly state: ClusterState;
  readonly convertedBecause: string | null;
} {
  const convertedBecause = schemaProblem(value) ?? invariantViolation(value as ClusterState);
  if (convertedBecause === null) return { state: withValidReporting(value as ClusterState), convertedBecause };
  const state = salvageState(value);
  const problem = schemaProblem(state);
  if (problem !== null) throw new Error(problem);
  return { state: withValidReporting(state), convertedBecause };
}
