/**
 * Injects simulated events, such as a node failure, into a cluster model. The functions are pure and do not run the
 * scheduler.
 */

import { assertNever } from '@nyx/foundation';
import { cloneSettings } from '../compile/settings.ts';
import type { ClusterModel } from '../model/cluster-model.ts';
import { stripInstance } from '../model/names.ts';
import type { NodeModel } from '../model/node.ts';
import { changeResource } from '../model/resource-tree.ts';
import { withoutNodeState } from './forget-node.ts';
import type { InjectedNodeState, Injection, OperationOutcome } from './injection.ts';
import { findPrimitive, requireNode, requirePrimitive } from './model-names.ts';
import { cleanUp, endOperation } from './simulated-results.ts';

/**
 * Returns the model with the injections applied in order. Throws `NYX_CLUSTER_UNKNOWN_*` if an injection refers to
 * a node or resource that is not in the model.
 */
export const inject = (model: ClusterModel, injections: readonly Injection[]): ClusterModel =>
  injections.reduce(injectOne, model);

function injectOne(model: ClusterModel, injection: Injection): ClusterModel {
  switch (injection.kind) {
    case 'node':
      requireNode(model, injection.node);
      return injectNode(model, injection.node, injection.state);
    case 'quorum':
      return { ...model, quorate: injection.quorate };
    case 'attribute':
      requireNode(model, injection.node);
      return withNode(model, injection.node, (node) => withAttribute(node, injection));
    case 'utilization':
      return injectUtilization(model, injection.of, injection.name, injection.value);
    case 'operation':
      requireNode(model, injection.node);
      requirePrimitive(model, injection.resource);
      return injectOutcome(model, injection);
    case 'cleanup':
      if (injection.node !== undefined) requireNode(model, injection.node);
      requirePrimitive(model, injection.resource);
      return cleanUp(model, injection);
    default:
      return assertNever(injection, 'injection');
  }
}

const withNode = (model: ClusterModel, name: string, change: (node: NodeModel) => NodeModel): ClusterModel => ({
  ...model,
  nodes: model.nodes.map((node) => (node.name === name ? change(node) : node)),
});

function injectNode(model: ClusterModel, name: string, state: InjectedNodeState): ClusterModel {
  switch (state) {
    case 'up': {
      const was = model.nodes.find((node) => node.name === name)?.presence;
      // A node that shut down cleanly or was fenced rejoins with no active resources. A lost node may still be running
      // some.
      const base = was === 'left' ? withoutNodeState(model, name) : model;
      return withNode(base, name, (node) => ({ ...present(node), presence: 'member' }));
    }
    case 'down':
      return withNode(withoutNodeState(model, name), name, (node) => ({ ...present(node), presence: 'left' }));
    case 'unclean':
      return withNode(model, name, (node) => ({ ...present(node), presence: 'lost' }));
    case 'standby':
    case 'online':
      return withNode(model, name, (node) => ({ ...node, standby: state === 'standby' }));
    case 'maintenance':
    case 'managed':
      return withNode(model, name, (node) => ({ ...node, maintenance: state === 'maintenance' }));
    case 'shutdown':
      return withNode(model, name, (node) => ({ ...node, shutdownRequested: true }));
    case 'fence':
      return withNode(model, name, (node) => ({ ...node, fenceRequested: { code: 'fencing-requested' } }));
    default:
      return assertNever(state, 'node state');
  }
}

/** Returns the node without any pending shutdown or fencing request. */
function present(node: NodeModel): NodeModel {
  const { fenceRequested: _request, ...rest } = node;
  return { ...rest, shutdownRequested: false };
}

function withAttribute(node: NodeModel, { name, value, permanent }: Injection & { kind: 'attribute' }): NodeModel {
  const change = (attributes: Readonly<Record<string, string>>): Readonly<Record<string, string>> => {
    const { [name]: _before, ...rest } = attributes;
    return value === null ? rest : { ...rest, [name]: value };
  };
  return permanent === true
    ? { ...node, attributes: change(node.attributes) }
    : { ...node, transientAttributes: change(node.transientAttributes) };
}

function injectUtilization(model: ClusterModel, of: string, name: string, value: number): ClusterModel {
  if (model.nodes.some((node) => node.name === of)) {
    return withNode(model, of, (node) => ({ ...node, utilization: { ...node.utilization, [name]: value } }));
  }
  requirePrimitive(model, of);
  return changeResource(model, of, (each) =>
    each.kind === 'primitive' ? { ...each, utilization: { ...each.utilization, [name]: value } } : each,
  );
}

function injectOutcome(model: ClusterModel, outcome: OperationOutcome): ClusterModel {
  const resource = historyName(model, outcome.resource, outcome.node);
  return endOperation(model, {
    node: outcome.node,
    resource,
    agent: findPrimitive(model, outcome.resource)?.primitive.agent ?? null,
    operation: outcome.operation,
    intervalMs: outcome.intervalMs,
    status: outcome.status ?? 'done',
    exitCode: outcome.exitCode,
    expectedExitCode: expectedExitCode(model, outcome),
  });
}

/**
 * Returns the exit code that counts as success: 7 (not running) for a probe, 8 for a monitor of the promoted role,
 * otherwise 0.
 */
function expectedExitCode(model: ClusterModel, { resource, operation, intervalMs }: OperationOutcome): number {
  if (operation !== 'monitor') return 0;
  if (intervalMs === 0) return 7;
  const configured = findPrimitive(model, resource)?.primitive.operations.find(
    (each) => each.name === 'monitor' && each.intervalMs === intervalMs,
  );
  return configured?.role === 'Promoted' ? 8 : 0;
}

/**
 * Determines the name under which a node's history records a resource. Anonymous clone instances are recorded without
 * an instance number, unless the history already uses a numbered name.
 */
function historyName(model: ClusterModel, id: string, node: string): string {
  const found = findPrimitive(model, id);
  if (!found || (!found.clone && found.primitive.id === id)) return id;
  if (found.clone && cloneSettings(model, found.clone).isUnique) return id;
  const base = stripInstance(id);
  const known = model.history.filter((entry) => entry.node === node && stripInstance(entry.resource) === base);
  const exact = known.find((entry) => entry.resource === id);
  return (exact ?? known[0])?.resource ?? base;
}
