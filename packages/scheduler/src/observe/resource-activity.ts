/**
 * Says where each resource is active. It uses the scheduler's own observation, so that the status, simulations and plans
 * agree. Safety checks use the stricter `history/surely-stopped.ts`.
 */
import { compile } from '../compile/compile.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord } from '../model/history.ts';
import type { AssignedRole } from '../plan/schedule.ts';
import { type Failure, isActive } from './instance-state.ts';
import { type LocatedSlot, locate } from './locate.ts';
import type { Report } from './reports.ts';

/** A failure that has not been recovered and still determines the resource's current state. */
export interface PresentFailure {
  readonly node: string;
  readonly operation: OperationRecord;
  /** True if the operation has `on-fail=ignore`, so the failure causes no recovery. */
  readonly ignored: boolean;
}

/** The current state of one primitive or clone instance (`id:N`). */
export interface ResourceActivity {
  readonly resource: string;
  /** `Stopped` if the resource is not active on any node. */
  readonly role: AssignedRole;
  /** The nodes where the resource is active, even if failed. A lost node is included until it is confirmed down. */
  readonly activeOn: readonly string[];
  /** Those of `activeOn` that have not reported the resource as active. A migration that was broken off may have left it there. */
  readonly suspectedOn: readonly string[];
  readonly failure: PresentFailure | null;
  readonly managed: boolean;
  /** True if a failure blocks all actions on the resource until an operator cleans it up. */
  readonly blocked: boolean;
}

/**
 * Returns the current state of all resources in configuration order. In-flight operations are ignored until they
 * finish.
 */
export const resourceActivity = (model: ClusterModel): readonly ResourceActivity[] =>
  locate(compile({ ...model, inFlight: [] })).slots.map(activityOf);

export function activityOf(located: LocatedSlot): ResourceActivity {
  const { slot, own, copies, control, isBlocked } = located;
  const failures = own.flatMap(presentFailure);
  const isReportedOn = (name: string): boolean => own.some(({ node, state }) => node.name === name && isActive(state));
  return {
    resource: slot.id,
    role: shownRole(located),
    activeOn: copies.map(({ node }) => node),
    suspectedOn: copies.flatMap(({ node, recovery }) => (recovery === null || isReportedOn(node) ? [] : node)),
    failure: failures.findLast(({ ignored }) => !ignored) ?? failures.at(-1) ?? null,
    managed: control === 'managed' && !isBlocked,
    blocked: isBlocked,
  };
}

/** An instance that is being stopped after a failed demotion no longer serves as a primary. */
function shownRole({ copies, own }: LocatedSlot): AssignedRole {
  const isKept = ({ record, onFail }: Failure): boolean => record.operation === 'demote' && onFail === 'block';
  const staysPromoted = own.some(({ state }) => state.kind === 'failed' && state.failures.some(isKept));
  const roles = copies.map(({ role, hasFailedDemotion }) =>
    hasFailedDemotion && !staysPromoted ? 'Unpromoted' : role,
  );
  return roles.includes('Promoted') ? 'Promoted' : (roles[0] ?? 'Stopped');
}

function presentFailure({ node, state }: Report): readonly PresentFailure[] {
  const failure = state.kind === 'failed' ? failureToShow(state.failures) : state.kind === 'running' && state.ignored;
  return failure ? [{ node: node.name, operation: failure.record, ignored: state.kind === 'running' }] : [];
}

/** A failure that blocks the resource matters more than a later probe that fails too. */
const failureToShow = (failures: readonly Failure[]): Failure | undefined =>
  failures.findLast(({ onFail }) => onFail === 'block') ?? failures.at(-1);
