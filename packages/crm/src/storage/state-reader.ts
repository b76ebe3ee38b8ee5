/** Validates a replicated state that comes from outside the process: a snapshot, or the state on disk. */

import { Compile, type Validator } from 'typebox/compile';
import { ClusterState } from '../replicated/state/cluster-state.ts';
import { invariantViolation } from '../replicated/state/invariants.ts';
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

/** Parses a snapshot. Throws if it is not a state. */
export function readSnapshot(text: string): ClusterState {
  const value: unknown = JSON.parse(text);
  const problem = schemaProblem(value);
  if (problem !== null) throw new Error(problem);
  return value as ClusterState;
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
  if (convertedBecause === null) return { state: value as ClusterState, convertedBecause };
  const state = salvageState(value);
  const problem = schemaProblem(state);
  if (problem !== null) throw new Error(problem);
  return { state, convertedBecause };
}
