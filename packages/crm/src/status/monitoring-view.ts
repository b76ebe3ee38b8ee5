/** Builds the data that monitoring gets in addition to the status. A pure function of the same input. */

import { type ClusterConfiguration, placedPrimitives } from '@nyx/config';
import type { MonitoredLocation, MonitoredNode, MonitoringView } from '@nyx/contract';
import { hasSecret, REDACTED } from '@nyx/foundation';
import { isLeaving } from '../replicated/machines/node-machine.ts';
import { findNode } from '../replicated/state/cluster-state.ts';
import type { StatusInput } from './view-input.ts';

export function monitoringView(input: StatusInput): MonitoringView {
  const { state, configuration, membership } = input;
  const ring = membership?.configuration.ring;
  return {
    configuredAt: state.committed.documentRevision?.at ?? null,
    ring: ring ? `${ring.representative}/${ring.seq}` : null,
    nodes: configuration ? configuration.nodes.map((node) => monitoredNode(input, node)) : [],
    thresholds: configuration
      ? placedPrimitives(configuration).map(({ primitive, meta }) => ({
          resource: primitive.id,
          failures: meta.migrationThreshold,
        }))
      : [],
    locations: configuration ? locations(configuration) : [],
  };
}

function monitoredNode(
  { state, membership }: StatusInput,
  { name, id, votes, attributes }: ClusterConfiguration['nodes'][number],
): MonitoredNode {
  const written = state.agentAttributes.flatMap(({ scope, owner, name: key, value }) =>
    owner === name && value !== null && (scope === 'permanent' || scope === 'transient') ? [[key, value]] : [],
  );
  return {
    name,
    id,
    votes,
    isMember: membership?.configuration.members.some((member) => member.name === name) ?? false,
    isLeaving: isLeaving(findNode(state, name)),
    attributes: { ...withoutSecretValues(attributes), ...Object.fromEntries(written) },
  };
}

const locations = ({ constraints }: ClusterConfiguration): readonly MonitoredLocation[] =>
  constraints.flatMap((constraint): MonitoredLocation[] => {
    if (constraint.kind !== 'location' || constraint.scoreAttribute !== null) return [];
    const { id, resource, nodes, role, score } = constraint;
    return typeof nodes === 'string' ? [{ constraint: id, resource, node: nodes, role, score }] : [];
  });

const withoutSecretValues = (attributes: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(attributes).map(([name, value]) => [name, hasSecret(name, value) ? REDACTED : value]),
  );
