/**
 * The invariants of the replicated state. A replica checks them after each message, and when it adopts a snapshot or
 * the stored state. A violation is a bug in Nyx; `replicated/integrity.ts` describes the response.
 *
 * They run hundreds of times during a takeover, so each must be cheap: no scheduling and no parsing.
 */

import { changesResource } from '@nyx/scheduler/replay';
import { isBusy } from '../machines/instance-machine.ts';
import { isOnline } from '../machines/node-machine.ts';
import { type ClusterState, isNodeOnline } from './cluster-state.ts';

const areUnique = (values: readonly unknown[]): boolean => new Set(values).size === values.length;

/** Each key states a property. Its function tells whether a state has that property. */
const INVARIANTS: Readonly<Record<string, (state: ClusterState) => boolean>> = {
  'each node has one record': ({ nodes }) => areUnique(nodes.map(({ name }) => name)),
  'exactly the online nodes have a rank': ({ nodes }) => nodes.every((node) => isOnline(node) === node.memberSince > 0),
  'the DC is online': (state) => state.dc === null || isNodeOnline(state, state.dc),
  'an instance is busy exactly while an operation that changes it is in flight': ({ instances }) =>
    instances.every(
      ({ state, pending }) => isBusy(state) === pending.some(({ operation }) => changesResource(operation)),
    ),
  'an instance that needs a probe has no history': ({ instances }) =>
    instances.every(({ state, history }) => state !== 'unknown' || history.length === 0),
  'a stopped instance has no start parameters': ({ instances }) =>
    instances.every(({ state, startedWith }) => state !== 'stopped' || startedWith === null),
  'the configuration version is the head of the lineage': ({ committed: { version, lineage } }) =>
    version?.digest === lineage.at(-1)?.digest && version?.sequence === lineage.at(-1)?.sequence,
  'a cluster has a configuration exactly if it was created': ({ committed: { version, bootstrap } }) =>
    (version === null) === (bootstrap === null),
  'pending changes are in the order of their revisions': ({ proposals, revision }) =>
    proposals.every((proposal, index) => proposal.revision <= (proposals[index + 1]?.revision ?? revision)),
};

const ENTRIES = Object.entries(INVARIANTS);

/** Describes the first invariant that `state` violates. Returns `null` if all hold. */
export function invariantViolation(state: ClusterState): string | null {
  const violated = ENTRIES.find(([, holds]) => !holds(state));
  return violated ? `the invariant "${violated[0]}" is violated` : null;
}
