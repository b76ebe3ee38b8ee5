/**
 * Detects that an exclusive resource is running, or promoted, on a second node. Operators are alerted even if that ends at
 * once, because the resource's data may be damaged. The scheduler recovers it according to `multiple-active`.
 */

import { placesOf, primitiveOf, restartsIfTwice } from '@nyx/config';
import type { EndedOperation } from '@nyx/scheduler';
import { hasSurelyStopped, OCF } from '@nyx/scheduler/replay';
import { isOnline } from '../../machines/node-machine.ts';
import { writeEntry } from '../../reporting/record.ts';
import { type ClusterState, isNodeFabricFenced, type NodeRecord } from '../../state/cluster-state.ts';
import { findInstance, type Instance } from '../../state/instance.ts';
import { hasMigratedAway, isPromoted, mayRun } from '../../state/instance-queries.ts';
import type { ApplyContext } from '../context.ts';

/** The result of a probe or a monitor. */
type Finding = Pick<EndedOperation, 'resource' | 'node' | 'status' | 'exitCode'>;

export interface MultipleActive {
  readonly resource: string;
  readonly role: 'active' | 'promoted';
  readonly node: string;
  readonly alsoOn: readonly string[];
}

const showsRunning = ({ status, exitCode }: Pick<Finding, 'status' | 'exitCode'>): boolean =>
  status === 'done' && (exitCode === OCF.ok || exitCode === OCF.promoted);

/** Whether the instance was seen running and has not stopped or migrated since. A failed probe has not seen it. */
const wasSeenRunning = (instance: Instance): boolean =>
  mayRun(instance) &&
  !hasSurelyStopped(instance.history) &&
  !hasMigratedAway(instance.history) &&
  instance.history.some((record) => record.operation !== 'stop' && showsRunning(record));

/** Returns the other nodes on which the resource has the exclusive role that it was just found in, or `null`. */
export function findMultipleActive({ state, configuration }: ApplyContext, finding: Finding): MultipleActive | null {
  const { resource, node, exitCode } = finding;
  if (!configuration || !showsRunning(finding)) return null;
  const { running, promoted } = placesOf(configuration, resource);
  if (running !== 1 && (promoted !== 1 || exitCode !== OCF.promoted)) return null;
  const hasRole = (name: string): boolean => {
    const instance = findInstance(state, resource, name);
    return instance !== undefined && (running === 1 ? wasSeenRunning(instance) : isPromoted(instance.state));
  };
  const alsoOn = state.nodes.map(({ name }) => name).filter((name) => name !== node && hasRole(name));
  return alsoOn.length === 0 ? null : { resource, role: running === 1 ? 'active' : 'promoted', node, alsoOn };
}

/** Whether a monitor has found the instance dead, and only stops have followed. A failed stop does not bring it back. */
const hasDied = (instance: Instance | undefined): boolean =>
  instance?.failures.some(
    ({ latest }) =>
      latest.exitCode === OCF.notRunning &&
      instance.history.every(({ operation, callId }) => operation === 'stop' || callId <= latest.callId),
  ) ?? false;

/**
 * Whether the evidence that the resource runs on a node justifies an alert. It does not if the node is offline or
 * fabric-fenced, or if the instance has died or is migrating. An operator can move an unmanaged resource at any time
 * (`mayHaveMoved`), so then only a probe is recent enough.
 */
function isConclusive(state: ClusterState, resource: string, node: NodeRecord, mayHaveMoved: boolean): boolean {
  const instance = findInstance(state, resource, node.name);
  const latest = instance?.history.at(-1);
  if (mayHaveMoved && !(latest?.operation === 'monitor' && latest.intervalMs === 0)) return false;
  const hasEnded = latest?.operation === 'migrate_to' || latest?.exitCode === OCF.notRunning || hasDied(instance);
  const isMigrating = state.instances.some(
    (each) => each.resource === resource && each.pending.some(({ migration }) => migration !== null),
  );
  return isOnline(node) && !isNodeFabricFenced(state, node.name) && !hasEnded && !isMigrating;
}

/**
 * Writes the `multiple-active` event and, if `multiple-active` says so, requests a restart. A plan alone would not stop
 * every instance: once one has stopped, the next plan sees the other as the only one.
 */
export function reportMultipleActive(
  { state, writer, configuration }: ApplyContext,
  { resource, role, node, alsoOn }: MultipleActive,
  isManagedOn: (node: string) => boolean,
): void {
  const nodes = state.nodes
    .filter(({ name }) => name === node || alsoOn.includes(name))
    .filter((each) => isConclusive(state, resource, each, each.name !== node && !isManagedOn(each.name)))
    .map(({ name }) => name);
  if (nodes.length < 2 || !nodes.includes(node)) return;
  writeEntry(state, writer, () => ({
    code: 'multiple-active',
    parameters: { resource, role, nodes },
    node,
    resource,
    cause: 'result',
    bookmark: `restart ${resource}`,
    data: { nodes: nodes.join(', ') },
  }));
  const placed = configuration && primitiveOf(configuration, resource);
  if (!placed || !isManagedOn(node) || !restartsIfTwice(configuration, placed)) return;
  if (state.transition.restarts.some((restart) => restart.resource === resource)) return;
  state.transition.restarts = [...state.transition.restarts, { resource, top: placed.group ?? resource, from: null }];
}
