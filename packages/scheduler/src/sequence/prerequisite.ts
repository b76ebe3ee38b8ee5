/** Describes what a plan does with the prerequisite of a dependency, as the dependent on one node sees it. */

import type { Activation } from '../compile/pairs.ts';
import { type Dependency, OPPOSITE } from '../compile/relations.ts';
import type { Slot } from '../compile/slot.ts';
import { hasRole } from './blocked-stops.ts';
import type { SlotPlan } from './slot-plan.ts';
import { entryOf } from './slot-state.ts';
import { ofKind, onNode, type SlotStep } from './step.ts';

export type SlotPlans = ReadonlyMap<Slot, SlotPlan>;

/** An alternative on one node. */
interface Provider {
  readonly node: string;
  readonly members: readonly SlotPlan[];
}

export interface PrerequisiteState {
  /** The steps that give the prerequisite its role, or take it away. */
  readonly changes: readonly SlotStep[];
  /** The alternatives that have the role throughout the plan. */
  readonly steady: readonly Provider[];
  /** The alternatives that have the role at the end of the plan. */
  readonly future: readonly Provider[];
  /** The joining nodes on which the prerequisite may be active unnoticed. */
  readonly unprobed: readonly { readonly node: string }[];
}

/** Returns the state of the prerequisite for a dependent on each node. */
export function prerequisiteStates(plans: SlotPlans, dependency: Dependency): (node: string) => PrerequisiteState {
  const { first, isLocal } = dependency;
  const alternatives = dependency.alternatives.map((members) => members.map((slot) => entryOf(plans, slot)));
  const providers = (
    among: readonly (readonly SlotPlan[])[],
    nodesOf: (plan: SlotPlan, activation: Activation) => readonly string[],
  ): readonly Provider[] =>
    among.flatMap((members) => {
      const nodes = members.map((member) => nodesOf(member, first));
      return nodes.every(({ length }) => length > 0) ? (nodes[0] ?? []).map((node) => ({ node, members })) : [];
    });
  const all = alternatives.flat();
  const whole: PrerequisiteState = {
    changes: all.flatMap(({ changes }) => ofKind(changes, OPPOSITE[first], first)),
    steady: providers(alternatives.map(managedOrAll), steadyNodes),
    future: providers(alternatives, futureNodes),
    unprobed: all.flatMap(({ state }) => state.unprobedOn.map((node) => ({ node }))),
  };
  if (!isLocal) return () => whole;
  return (node) => ({
    changes: onNode(whole.changes, node),
    steady: onNode(whole.steady, node),
    future: onNode(whole.future, node),
    unprobed: onNode(whole.unprobed, node),
  });
}

/** The state of an unmanaged member of a group restarts nothing. */
function managedOrAll(members: readonly SlotPlan[]): readonly SlotPlan[] {
  const managed = members.filter(({ state }) => state.control === 'managed');
  return managed.length > 0 ? managed : members;
}

/** A copy is steady if it has the role, no change, and no recovery that the cluster owes it. A live migration is no change. */
function steadyNodes({ state, changes }: SlotPlan, activation: Activation): readonly string[] {
  const { copies, isBlocked, control } = state;
  const isExempt = isBlocked || control !== 'managed';
  const upsets = ({ kind }: SlotStep): boolean => activation === 'promote' || kind === 'start' || kind === 'stop';
  // The dependents of a multiple-active slot may have used any of its copies.
  if (changes.some((step) => upsets(step) && onNode(copies, step.node).some(({ reach }) => reach !== 'gone')))
    return [];
  return copies
    .filter((copy) => hasRole(copy, activation))
    .filter(({ reach, recovery }) => {
      const hasFailed = recovery === 'stop' || recovery === OPPOSITE[activation];
      return reach === 'joining' || (reach === 'agent' && (isExempt || !hasFailed));
    })
    .map(({ node }) => node);
}

const futureNodes = ({ outcome }: SlotPlan, activation: Activation): readonly string[] =>
  outcome.filter((each) => each.isHealthy && hasRole(each, activation)).map(({ node }) => node);

export const minimumOf = ({ needs }: Dependency): number => (needs === 'all' ? 1 : needs);

/** A probe may still find the prerequisite running. But a change does not wait for a probe that cannot run. */
export const isInterrupted = ({ steady, unprobed, changes }: PrerequisiteState): boolean =>
  steady.length === 0 && (unprobed.length === 0 || changes.length > 0);
