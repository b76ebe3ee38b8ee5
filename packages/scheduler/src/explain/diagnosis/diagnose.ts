/** Diagnoses a resource: reports that it is healthy, or reports its most serious problem with the causes. */
import { listed } from '@nyx/foundation';
import type { ResourceAssignment } from '../../plan/schedule.ts';
import { stripInstance } from '../../state/names.ts';
import { anyWeighed, type Cause, together } from './cause.ts';
import { betterPlace, whyChanged, whyStays } from './changes.ts';
import { fateWords } from './fate.ts';
import { leftAlone } from './idle.ts';
import { allNodes, hard, keptOff, telling, whyNotPromoted, whyNowhere, whyPromotedNowhere } from './places.ts';
import { enoughInstances, plannedNodes } from './refusals.ts';
import type { Survey } from './survey.ts';
import { whyNotTakenOver } from './takeover.ts';

export interface Diagnosis {
  readonly sentence: string;
  readonly causes: readonly Cause[];
  /** True if there is no problem to explain. */
  readonly isWell: boolean;
  /** True if node scores decided the outcome, so they are worth displaying. */
  readonly isDecidedByScore: boolean;
}

const amiss = (sentence: string, causes: readonly Cause[]): Diagnosis => ({
  sentence,
  causes: together(causes),
  isWell: false,
  isDecidedByScore: anyWeighed(causes),
});
const well = (sentence: string): Diagnosis => ({ sentence, causes: [], isWell: true, isDecidedByScore: false });

/** Returns the diagnosis of the resource as a whole. */
export function diagnose(survey: Survey, resource: string): Diagnosis {
  const fate = fateWords(survey, resource);
  const idle = leftAlone(survey, resource);
  if (idle) return amiss(idle.sentence === '' ? `${fate}, and is unmanaged` : idle.sentence, idle.causes);
  const members = survey.members(resource);
  const ids = new Set(members.map((member) => member.resource));
  const changes = survey.plan.summary.filter((entry) => entry.resource !== null && ids.has(entry.resource));
  if (changes.length > 0) {
    const causes = whyChanged(survey, resource);
    const isStart = changes.every(({ verb, blocked }) => ['Start', 'Promote'].includes(verb) && !blocked);
    return causes.length > 0 || !isStart ? amiss(fate, causes) : well(fate);
  }
  const absent = absentOf(survey, resource, members);
  if (absent !== null) return amiss(fate, whyNowhere(survey, absent));
  if (isPromotedNowhere(survey, resource, members)) {
    return amiss(fate, whyPromotedNowhere(survey, resource));
  }
  return placed(survey, resource, members, fate);
}

/**
 * Returns the ID of the first part of the resource that will not run anywhere: a group member, or a cloned resource
 * with no instance. Returns `null` if all parts run.
 */
function absentOf(survey: Survey, resource: string, members: readonly ResourceAssignment[]): string | null {
  if (survey.cloneOf(resource)) {
    if (plannedNodes(survey, resource).length === 0) return resource;
    const bases = members.map((member) => stripInstance(member.resource));
    return bases.find((base) => plannedNodes(survey, base).length === 0) ?? null;
  }
  return members.find(({ nextNode, nextRole }) => nextNode === null || nextRole === 'Stopped')?.resource ?? null;
}

const isPromotedNowhere = (survey: Survey, resource: string, members: readonly ResourceAssignment[]): boolean =>
  survey.isPromotable(resource) &&
  members.some(({ promotion }) => promotion !== null) &&
  plannedNodes(survey, resource, 'Promoted').length === 0;

/** Diagnoses a resource that is running and stays in place, by checking whether it could fail over to another node. */
function placed(survey: Survey, resource: string, members: readonly ResourceAssignment[], fate: string): Diagnosis {
  const here = plannedNodes(survey, resource);
  const others = allNodes(survey).filter((node) => !here.includes(node));
  const kept = new Map(others.map((node) => [node, hard(whyNotOn(survey, members, node))]));
  const free = others.filter((node) => kept.get(node)?.length === 0);
  if (survey.cloneOf(resource)) return clonePlaced(survey, resource, fate, kept);
  if (free.length > 0) {
    const obstacles = whyNotTakenOver(survey, resource, here);
    if (obstacles === null) return well(`${fate}, and can fail over to ${listed(free)}`);
    // Failover would not work, but no cause was found, so say nothing about failover.
    if (obstacles.length === 0) return well(fate);
    return amiss(`${fate}, and cannot fail over to any other node`, obstacles);
  }
  return others.length === 0
    ? well(fate)
    : amiss(`${fate}, and cannot fail over to any other node`, [...kept.values()].flat());
}

/**
 * Diagnoses a running clone. It should run on every node, and a promotable clone should have another node that could be
 * promoted.
 */
function clonePlaced(
  survey: Survey,
  clone: string,
  fate: string,
  kept: ReadonlyMap<string, readonly Cause[]>,
): Diagnosis {
  const missing = [...kept].filter(([, causes]) => causes.length > 0).map(([node]) => node);
  const promoted = plannedNodes(survey, clone, 'Promoted');
  const others = allNodes(survey).filter((node) => !promoted.includes(node));
  const unfit = promoted.length === 0 ? [] : others.map((node) => whyNotPromoted(survey, clone, node));
  if (unfit.length > 0 && unfit.every((causes) => hard(causes).length > 0)) {
    return amiss(`${fate}, and cannot be promoted on any other node`, unfit.flat());
  }
  const causes = missing.flatMap((node) => kept.get(node) ?? []);
  return causes.length === 0 ? well(fate) : amiss(`${fate}, but not on ${listed(missing)}`, causes);
}

/**
 * Explains why the resource is not on the node. For a clone, uses the unassigned instance with the fewest obstacles.
 */
function whyNotOn(survey: Survey, members: readonly ResourceAssignment[], node: string): readonly Cause[] {
  const [first] = members;
  if (!first || survey.cloneOf(first.resource) === null) {
    const causes = together(members.flatMap((member) => keptOff(survey, member, node)));
    return members.length > 1 ? causes.filter(({ isCompany }) => !isCompany) : telling(causes);
  }
  const spare = members.filter(({ nextNode }) => nextNode === null);
  if (spare.length === 0) return [enoughInstances(survey, first)];
  return (
    spare.map((member) => keptOff(survey, member, node)).toSorted((left, right) => left.length - right.length)[0] ?? []
  );
}

/** Explains why the resource will not run on the node, or will not be promoted there if `role` is given. */
export function diagnoseAbsence(survey: Survey, resource: string, node: string, role: 'Promoted' | null): Diagnosis {
  const members = survey.members(resource);
  const fate = fateWords(survey, resource);
  const couldRun = `${resource} could run on ${node}, but ${fate.slice(resource.length + 1)}`;
  if (role === 'Promoted') {
    const causes = whyNotPromoted(survey, resource, node);
    return amiss(`${resource} will not be promoted on ${node}`, causes);
  }
  const kept = whyNotOn(survey, members, node);
  const [, group] = survey.lineage(resource);
  // If the only cause is that group members run together, explain the placement of the group instead.
  if (
    group?.kind === 'group' &&
    !survey.cloneOf(resource) &&
    kept.length > 0 &&
    kept.every(({ isCompany }) => isCompany)
  ) {
    const ofGroup = diagnoseAbsence(survey, group.id, node, null);
    return { ...ofGroup, sentence: `${resource} runs with its group; ${ofGroup.sentence}`, isDecidedByScore: false };
  }
  if (kept.length > 0) {
    const isFree = hard(kept).length === 0 && plannedNodes(survey, resource).length > 0;
    return amiss(isFree ? couldRun : `${resource} cannot run on ${node}`, kept);
  }
  const idle = leftAlone(survey, resource);
  if (idle) return amiss(`${resource} will not move to ${node} because it is unmanaged`, idle.causes);
  const [first] = members;
  const place = first?.nextNode;
  if (!first || !place) return amiss(fate, whyNowhere(survey, absentOf(survey, resource, members) ?? resource));
  const causes = first.currentNodes.includes(place)
    ? whyStays(survey, first, place, node)
    : betterPlace(survey, first, node, place);
  return amiss(couldRun, causes);
}
