/** Diagnoses a resource: reports that it is healthy, or reports its most serious problem with the causes. */
import { listed, t } from '@nyx/foundation';
import { stripInstance } from '../../model/names.ts';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { anyWeighed, type Cause, mergeCauses, yieldingBansIn } from './cause.ts';
import { whyChanged } from './changes.ts';
import { whyNoFailover } from './failover.ts';
import { describeOutcome, operationInProgress } from './outcome.ts';
import {
  allNodes,
  hardCauses,
  informativeCauses,
  whyBanned,
  whyNotChosen,
  whyNotPromoted,
  whyNowhere,
  whyPromotedNowhere,
} from './places.ts';
import type { PlanIndex } from './plan-index.ts';
import { whyNoRoom, whyPostponed } from './postponed.ts';
import { enoughInstances, plannedNodes } from './root-causes.ts';
import { explainInaction } from './unmanaged.ts';

export interface Diagnosis {
  readonly sentence: string;
  readonly causes: readonly Cause[];
  /** True if node scores decided the outcome, so they are worth displaying. */
  readonly decidedByScore: boolean;
}

const problemDiagnosis = (sentence: string, causes: readonly Cause[]): Diagnosis => ({
  sentence,
  causes: mergeCauses(causes),
  decidedByScore: anyWeighed(causes),
});
const healthyDiagnosis = (sentence: string): Diagnosis => ({
  sentence,
  causes: [],
  decidedByScore: false,
});

/** Returns the diagnosis of the resource as a whole. */
export function diagnose(lookup: PlanIndex, resource: string): Diagnosis {
  const outcome = describeOutcome(lookup, resource);
  const idle = explainInaction(lookup, resource);
  if (idle)
    return problemDiagnosis(
      idle.sentence === '' ? t`${outcome}, and the cluster will not start or stop it` : idle.sentence,
      idle.causes,
    );
  const members = lookup.members(resource);
  const ids = new Set(members.map((member) => member.resource));
  const changes = lookup.plan.summary.filter((entry) => entry.resource !== null && ids.has(entry.resource));
  const top = members[0]?.top ?? resource;
  const waits = whyPostponed(lookup, top);
  if (changes.length > 0) return problemDiagnosis(outcome, [...waits, ...whyChanged(lookup, resource)]);
  if (operationInProgress(lookup, members, resource) !== null) return problemDiagnosis(outcome, waits);
  const absent = absentOf(lookup, resource, members);
  if (absent !== null || isPromotedNowhere(lookup, resource, members)) {
    const obstacles = absent === null ? whyPromotedNowhere(lookup, resource) : whyNowhere(lookup, absent);
    return problemDiagnosis(outcome, [...waits, ...whyNoRoom(lookup, top), ...obstacles]);
  }
  if (waits.length > 0) return problemDiagnosis(outcome, waits);
  return placed(lookup, resource, members, outcome);
}

/**
 * Returns the ID of the first part of the resource that will not run anywhere: a group member, or a cloned resource
 * with no instance. Returns `null` if all parts run.
 */
function absentOf(lookup: PlanIndex, resource: string, members: readonly ResourceAssignment[]): string | null {
  if (lookup.cloneOf(resource)) {
    if (plannedNodes(lookup, resource).length === 0) return resource;
    const bases = members.map((member) => stripInstance(member.resource));
    return bases.find((base) => plannedNodes(lookup, base).length === 0) ?? null;
  }
  return members.find(({ nextNode, nextRole }) => nextNode === null || nextRole === 'Stopped')?.resource ?? null;
}

const isPromotedNowhere = (lookup: PlanIndex, resource: string, members: readonly ResourceAssignment[]): boolean =>
  lookup.isPromotable(resource) &&
  members.some(({ promotion }) => promotion !== null) &&
  plannedNodes(lookup, resource, 'Promoted').length === 0;

/** Diagnoses a resource that is running and stays in place, by checking whether it could fail over to another node. */
function placed(
  lookup: PlanIndex,
  resource: string,
  members: readonly ResourceAssignment[],
  outcome: string,
): Diagnosis {
  const here = plannedNodes(lookup, resource);
  const others = allNodes(lookup).filter((node) => !here.includes(node));
  const kept = new Map(others.map((node) => [node, hardCauses(whyNotOn(lookup, members, node))]));
  const free = others.filter((node) => kept.get(node)?.length === 0);
  if (lookup.cloneOf(resource)) return clonePlaced(lookup, resource, outcome, kept);
  if (free.length > 0) {
    const obstacles = whyNoFailover(lookup, resource, here);
    // Only the verdict promises a failover, because the scheduler knows neither the votes nor whether fencing works.
    if (obstacles === null) {
      const whyNotThere = (node: string) =>
        members.flatMap((member) => [...whyBanned(lookup, member, node), ...whyNotChosen(lookup, member, node)]);
      return (
        keptOffByPromotion(lookup, outcome, free, whyNotThere) ??
        healthyDiagnosis(t`${outcome}, and its constraints allow a failover to ${listed(free)}`)
      );
    }
    // The resource could not fail over, but no cause was found to report, so the diagnosis does not mention failover.
    if (obstacles.length === 0) return healthyDiagnosis(outcome);
    return problemDiagnosis(t`${outcome}, and cannot fail over to any other node`, obstacles);
  }
  return others.length === 0
    ? healthyDiagnosis(outcome)
    : problemDiagnosis(t`${outcome}, and cannot fail over to any other node`, [...kept.values()].flat());
}

/** Names the ban after a failed promotion, or returns `null` if there is none on the nodes. */
function keptOffByPromotion(
  { model }: PlanIndex,
  outcome: string,
  nodes: readonly string[],
  whyNotThere: (node: string) => readonly Cause[],
): Diagnosis | null {
  if (!model.failCounts.some(({ operation }) => operation === 'promote')) return null;
  const bansOn = (node: string) => yieldingBansIn(whyNotThere(node));
  const banned = nodes.filter((node) => bansOn(node).length > 0);
  if (banned.length === 0) return null;
  return problemDiagnosis(t`${outcome}, and a failed promotion keeps it off ${listed(banned)}`, banned.flatMap(bansOn));
}

/** True if only a dependent's other primary, such as a second volume, keeps the promotion off the node. That one can move too. */
const followsOtherPrimary = ({ promotion }: ResourceAssignment): boolean =>
  promotion?.bans.length === 0 && promotion.lostBy?.loss?.bans.every(({ kind }) => kind === 'colocation') === true;

/**
 * Diagnoses a running clone. It should run on every node, and a promotable clone should have another node that could be
 * promoted.
 */
function clonePlaced(
  lookup: PlanIndex,
  clone: string,
  outcome: string,
  kept: ReadonlyMap<string, readonly Cause[]>,
): Diagnosis {
  const missing = [...kept].filter(([, causes]) => causes.length > 0).map(([node]) => node);
  const promoted = plannedNodes(lookup, clone, 'Promoted');
  const others = allNodes(lookup).filter((node) => !promoted.includes(node));
  const unfit = promoted.length === 0 ? [] : others.map((node) => whyNotPromoted(lookup, clone, node));
  const isFollower = lookup.members(clone).some(followsOtherPrimary);
  if (unfit.length > 0 && !isFollower && unfit.every((causes) => hardCauses(causes).length > 0)) {
    return problemDiagnosis(t`${outcome}, and cannot be promoted on any other node`, unfit.flat());
  }
  const causes = missing.flatMap((node) => kept.get(node) ?? []);
  if (causes.length > 0) return problemDiagnosis(t`${outcome}, but not on ${listed(missing)}`, causes);
  const bans = yieldingBansIn(unfit.flat());
  return bans.length > 0 ? problemDiagnosis(outcome, bans) : healthyDiagnosis(outcome);
}

/**
 * Explains why the resource is not on the node. For a clone, uses the unassigned instance with the fewest obstacles.
 */
function whyNotOn(lookup: PlanIndex, members: readonly ResourceAssignment[], node: string): readonly Cause[] {
  const [first] = members;
  if (!first || lookup.cloneOf(first.resource) === null) {
    return informativeCauses(mergeCauses(members.flatMap((member) => whyBanned(lookup, member, node))));
  }
  const spare = members.filter(({ nextNode }) => nextNode === null);
  if (spare.length === 0) return [enoughInstances(lookup, first)];
  return (
    spare.map((member) => whyBanned(lookup, member, node)).toSorted((left, right) => left.length - right.length)[0] ??
    []
  );
}

/** Explains why the resource will not run on the node, or will not be promoted there if `role` is given. */
export function diagnoseAbsence(lookup: PlanIndex, resource: string, node: string, role: 'Promoted' | null): Diagnosis {
  const members = lookup.members(resource);
  const outcome = describeOutcome(lookup, resource);
  const couldRun = t`${resource} could run on ${node}, but ${describeOutcome(lookup, resource, t`it`)}`;
  if (role === 'Promoted') {
    const causes = whyNotPromoted(lookup, resource, node);
    return problemDiagnosis(t`${resource} will not be promoted on ${node}`, causes);
  }
  const kept = members.some(({ managed }) => managed) ? whyNotOn(lookup, members, node) : [];
  if (kept.length > 0) {
    // A node that only a dependent cannot use is still the last resort.
    const isAllowed = members.every(({ candidates }) =>
      candidates.some((each) => each.node === node && each.bans.length === 0),
    );
    const isFree = (isAllowed || hardCauses(kept).length === 0) && plannedNodes(lookup, resource).length > 0;
    return problemDiagnosis(isFree ? couldRun : t`${resource} cannot run on ${node}`, kept);
  }
  const idle = explainInaction(lookup, resource);
  if (idle) return problemDiagnosis(t`${resource} will not move to ${node}`, idle.causes);
  const [first] = members;
  if (!first?.nextNode)
    return problemDiagnosis(outcome, whyNowhere(lookup, absentOf(lookup, resource, members) ?? resource));
  return problemDiagnosis(couldRun, whyNotChosen(lookup, first, node));
}
