/**
 * Makes a mandatory colocation with a clone hold although an instance cannot reach the role that it was assigned.
 *
 * Assignment places a dependent by the planned roles. An ordering can later block the start or promotion of some
 * instances, and `block-colocated.ts` reacts only if that happens to all of them.
 */

import { placeOf } from '../assign/colocations.ts';
import { actionsOn, clearFlag, has } from '../state/action.ts';
import { ACTION } from '../state/action-flags.ts';
import {
  type Action,
  type Cluster,
  type Colocation,
  isMandatory,
  type Node,
  primitivesOf,
  type Resource,
  ROLE,
  type RoleRank,
} from '../state/cluster.ts';
import { probesOf } from './probes.ts';

/** Takes the dependents out of the roles in which they would violate a colocation. Returns true if that changed the plan. */
export const blockMisplaced = ({ resources }: Cluster): boolean =>
  resources
    .flatMap(({ clone, colocationsAsPrimary }) => (clone ? colocationsAsPrimary : []))
    .filter((colocation) => isMandatory(colocation) && blockDependents(colocation)).length > 0;

const isRunnable = (action: Action): boolean => has(action, ACTION.runnable);

/** Returns the role that a primitive has on its assigned node after the actions that can run. */
function reachedRole(primitive: Resource): RoleRank {
  const { assignedTo: node, managed, role, nextRole, runningOn } = primitive;
  if (!node || !managed) return nextRole;
  const reaches = (up: string, down: string, hasRole: boolean): boolean => {
    const ups = actionsOn(primitive, up, node);
    const isLeaving = actionsOn(primitive, down, node).some((each) => isRunnable(each) && !has(each, ACTION.optional));
    return (hasRole && runningOn.includes(node) && !isLeaving) || (ups.length > 0 && ups.every(isRunnable));
  };
  if (!reaches('start', 'stop', true)) return ROLE.stopped;
  const staysUnpromoted = nextRole === ROLE.promoted && !reaches('promote', 'demote', role === ROLE.promoted);
  return staysUnpromoted ? ROLE.unpromoted : nextRole;
}

function blockDependents(colocation: Colocation): boolean {
  const { primary, primaryRole, dependent, dependentRole, score } = colocation;
  const instances = primary.children.flatMap((instance) => primitivesOf(instance).slice(0, 1));
  if (instances.every((each) => reachedRole(each) === each.nextRole)) return false;
  const holdsOn = (node: Node, roleOf: (instance: Resource) => RoleRank): boolean =>
    instances.some(
      (each) =>
        each.assignedTo !== null &&
        placeOf(colocation, each.assignedTo) === placeOf(colocation, node) &&
        (primaryRole === ROLE.unknown ? roleOf(each) > ROLE.stopped : roleOf(each) === primaryRole),
    ) ===
    score > 0;
  // A probe may still find an instance in its role, so a dependent that has its own role keeps it until then.
  const isKnown = instances.flatMap(probesOf).length === 0;
  const [up, down] = dependentRole === ROLE.promoted ? ['promote', 'demote'] : ['start', 'stop'];
  let isChanged = false;
  for (const member of primitivesOf(dependent)) {
    const node = member.managed ? member.assignedTo : null;
    if (!node || !holdsOn(node, ({ nextRole }) => nextRole) || holdsOn(node, reachedRole)) continue;
    for (const action of actionsOn(member, up, node)) {
      if (!isRunnable(action) || action.inFlight || (!isKnown && has(action, ACTION.optional))) continue;
      clearFlag(action, ACTION.runnable | ACTION.migratable);
      action.reason = { code: 'primary-blocked', resource: primary.id };
      for (const each of actionsOn(member, down, node)) clearFlag(each, ACTION.optional);
      isChanged = true;
    }
  }
  return isChanged;
}
