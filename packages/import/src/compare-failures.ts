/**
 * Simulates the loss of each node and each pair of nodes under the Pacemaker and the imported configuration, and
 * compares the resulting placement.
 */
import { type ClusterModel, inject, type ResourceAssignment, schedule, settle } from '@nyx/scheduler';

export interface FailureDifference {
  /** The failed nodes. Empty for the scenario without a failure. */
  readonly lost: readonly string[];
  readonly resource: string;
  /** The nodes that run the resource after the simulated failure, with promoted instances marked, or `nowhere`. */
  readonly before: string;
  readonly after: string;
}

export interface FailureComparison {
  readonly count: number;
  readonly differences: readonly FailureDifference[];
}

/** Compares two models, which must have the same nodes, resources and operation history. */
export function compareFailures(before: ClusterModel, after: ClusterModel): FailureComparison {
  const isRunning = before.nodes.some(({ presence }) => presence === 'member');
  // A CIB without a status section comes from a stopped cluster. Assume that all nodes are online.
  const [old, young] = isRunning ? [before, after] : [withAllNodes(before), withAllNodes(after)];
  const names = old.nodes.filter(({ presence }) => presence === 'member').map(({ name }) => name);
  const pairs = names.flatMap((one, index) => names.slice(index + 1).map((other) => [one, other]));
  const failures = [[], ...names.map((name) => [name]), ...(names.length > 2 ? pairs : [])];
  const differences = failures.flatMap((lost) => {
    const [places, others] = [placesAfter(old, lost), placesAfter(young, lost)];
    return [...places].flatMap(([resource, place]): readonly FailureDifference[] => {
      const other = others.get(resource) ?? 'nowhere';
      return other === place ? [] : [{ lost, resource, before: place, after: other }];
    });
  });
  return { count: failures.length, differences };
}

const withAllNodes = (model: ClusterModel): ClusterModel => ({
  ...model,
  nodes: model.nodes.map((node) => ({ ...node, presence: 'member' })),
});

function placesAfter(model: ClusterModel, lost: readonly string[]): ReadonlyMap<string, string> {
  const assumed = inject(
    model,
    lost.map((node) => ({ kind: 'node', node, state: 'unclean' })),
  );
  const { resources } = schedule(settle(assumed).model).assignment;
  // Clone instances are interchangeable, so ignore their numbers.
  const instances = Map.groupBy(resources, ({ resource }) => resource.replace(/:\d+$/, ''));
  return new Map(
    [...instances].map(([resource, all]) => [resource, all.flatMap(placeOf).sort().join(', ') || 'nowhere']),
  );
}

const placeOf = ({ nextNode, nextRole }: ResourceAssignment): readonly string[] =>
  nextNode === null ? [] : [nextRole === 'Promoted' ? `${nextNode} (promoted)` : nextNode];
