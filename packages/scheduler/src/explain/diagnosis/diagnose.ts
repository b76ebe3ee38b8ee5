/**
 * Finds out what there is to say of a resource: that all is well, or what is amiss, the worst first.
 */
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
  /** Whether there is nothing to be explained. */
  readonly isWell: boolean;
  /** Whether nodes were weighed against each other, so that scores are worth a look. */
  readonly isDecidedByScore: boolean;
}

const amiss = (sentence: string, causes: readonly Cause[]): Diagnosis => ({
  sentence,
  causes: together(causes),
  isWell: false,
  isDecidedByScore: anyWeighed(causes),
});
const well = (sentence: string): Diagnosis => ({ sentence, causes: [], isWell: true, isDecidedByScore: false });

/** What is to be said of the resource as a whole. */
export function diagnose(survey: Survey, resource: string): Diagnosis {
  const fate = fateWords(survey, resource);
  const idle = leftAlone(survey, resource);
  if (idle) return amiss(idle.sentence === '' ? `${fate}, and is left alone` : idle.sentence, idle.causes);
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

/** What of the resource runs nowhere: of a group the first such member, of a clone what has no instance; `null` where it runs. */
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

/** Where it runs and stays, what matters is whether another node could take it over. */
function placed(survey: Survey, resource: string, members: readonly ResourceAssignment[], fate: string): Diagnosis {
  const here = plannedNodes(survey, resource);
  const others = allNodes(survey).filter((node) => !here.includes(node));
  const kept = new Map(others.map((node) => [node, hard(whyNotOn(survey, members, node))]));
  const free = others.filter((node) => kept.get(node)?.length === 0);
  if (survey.cloneOf(resource)) return clonePlaced(survey, resource, fate, kept);
  if (free.length > 0) {
    const obstacles = whyNotTakenOver(survey, resource, here);
    if (obstacles === null) return well(`${fate}, and ${listed(free)} could take it over`);
    // Where nothing can be named, nothing is claimed either.
    if (obstacles.length === 0) return well(fate);
    return amiss(`${fate}, and no other node could take it over`, obstacles);
  }
  return others.length === 0
    ? well(fate)
    : amiss(`${fate}, and no other node could take it over`, [...kept.values()].flat());
}

/** A clone is on all nodes that may have it. Of a promotable one another node should be fit to take the promotion over. */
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
    return amiss(`${fate}, and could be promoted nowhere else`, unfit.flat());
  }
  const causes = missing.flatMap((node) => kept.get(node) ?? []);
  return causes.length === 0 ? well(fate) : amiss(`${fate}, not on ${listed(missing)}`, causes);
}

/** What keeps the resource off the node: of a clone, the instance without a node that is the nearest to running there. */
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

/** What is to be said of the node on which the resource (in that role) is not to be. */
export function diagnoseAbsence(survey: Survey, resource: string, node: string, role: 'Promoted' | null): Diagnosis {
  const members = survey.members(resource);
  const fate = fateWords(survey, resource);
  const couldRun = `${resource} could run on ${node}, and ${fate.slice(resource.length + 1)}`;
  if (role === 'Promoted') {
    const causes = whyNotPromoted(survey, resource, node);
    return amiss(`${resource} is not to be promoted on ${node}`, causes);
  }
  const kept = whyNotOn(survey, members, node);
  const [, group] = survey.lineage(resource);
  // Members that only hold each other explain nothing: the reason is that of their group.
  if (
    group?.kind === 'group' &&
    !survey.cloneOf(resource) &&
    kept.length > 0 &&
    kept.every(({ isCompany }) => isCompany)
  ) {
    const ofGroup = diagnoseAbsence(survey, group.id, node, null);
    return { ...ofGroup, sentence: `${resource} goes with its group; ${ofGroup.sentence}`, isDecidedByScore: false };
  }
  if (kept.length > 0) {
    const isFree = hard(kept).length === 0 && plannedNodes(survey, resource).length > 0;
    return amiss(isFree ? couldRun : `${resource} cannot run on ${node}`, kept);
  }
  const idle = leftAlone(survey, resource);
  if (idle) return amiss(`${resource} is not moved to ${node}, because it is left alone`, idle.causes);
  const [first] = members;
  const place = first?.nextNode;
  if (!first || !place) return amiss(fate, whyNowhere(survey, absentOf(survey, resource, members) ?? resource));
  const causes = first.currentNodes.includes(place)
    ? whyStays(survey, first, place, node)
    : betterPlace(survey, first, node, place);
  return amiss(couldRun, causes);
}
