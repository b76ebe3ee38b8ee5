/** Determines which resources a node must stop, or be reset for, before its peer may take over. */
import { exclusiveRole, weakRequirementOf } from '@nyx/config';
import { isDiscoveryDisabled } from '../replicated/rules/discovery.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { findInstance } from '../replicated/state/instance.ts';
import { instanceNames, mayRunOn, operationsInFlight } from '../replicated/state/instance-queries.ts';
import { promiseOf } from '../replicated/state/witness-terms.ts';

/** False only if results prove that the node runs no exclusive resource, and no pending operation could start one. */
export function mayRunExclusive({ state, configuration }: ConfiguredState, node: string): boolean {
  if (operationsInFlight(state).some(({ migration }) => migration?.target === node)) return true;
  const running = mayRunOn(state, node);
  return [...instanceNames(configuration), ...running].some((resource) => {
    const role = exclusiveRole(configuration, resource);
    const instance = findInstance(state, resource, node);
    if (role === null || instance?.state === 'stopped') return false;
    if (!running.includes(resource) && isDiscoveryDisabled(state, configuration, resource, node)) return false;
    const isUnpromoted = instance?.isConfirmedUnpromoted && !instance.pending.some(({ kind }) => kind === 'promote');
    return role === 'started' || !isUnpromoted;
  });
}

/** Whether a node that cannot win must stop its resources, because its peer may take over without a fence device. */
export function stopsWithoutWin({ state, configuration }: ConfiguredState, node: string): boolean {
  const movesUnfenced = (resource: string): boolean => weakRequirementOf(configuration, resource) === 'quorum';
  return promiseOf(state, node) !== null || instanceNames(configuration).some(movesUnfenced);
}
