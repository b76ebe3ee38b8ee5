/**
 * Applies the commands that set and clear overrides. Operators use `maintenance`, `stop` and `start`. Data replication
 * uses `claim-promotion` and `release-promotion` to restrict the promotion of a resource to one node.
 */

import { type ClusterConfiguration, isPromotable, namesInState, type PlacedPrimitive } from '@nyx/config';
import { BY_CONFIGURATION, type Override, type Requester } from '@nyx/contract';
import type { CommandSummary } from '../../../reporting/command-events.ts';
import { type Refusal, refusalFor } from '../../../reporting/refusals.ts';
import type { ClusterState, CommittedState } from '../../state/cluster-state.ts';
import { mayRunAt } from '../../state/instance-queries.ts';
import { isOfCluster, stopOf, unmanagedBy } from '../../state/overrides.ts';
import type { CommandOf } from '../context.ts';
import { primitivesNamed, unknownNode, unknownResource } from '../names.ts';

type OverrideList = CommittedState['overrides'];
type OverrideResult = { readonly overrides: OverrideList; readonly summary: CommandSummary } | Refusal;
export type OverrideCommand = CommandOf<'maintenance' | 'stop' | 'start' | 'claim-promotion' | 'release-promotion'>;

/** Returns the overrides after the command is committed, or a refusal. `at` is the current time. */
export function overridesAfter(
  configuration: ClusterConfiguration,
  state: ClusterState,
  command: OverrideCommand,
  request: Requester & Pick<Override, 'at'>,
): OverrideResult {
  const { overrides } = state.committed;
  if (command.type === 'maintenance') return maintenance(configuration, overrides, command, request);
  if (command.type === 'claim-promotion') return claimPromotion(configuration, overrides, command, request);
  const { resource } = command;
  if (command.type === 'release-promotion') {
    const others = overrides.filter((override) => override.kind !== 'promotion' || override.resource !== resource);
    return { overrides: others, summary: { code: 'promotion-released', parameters: { resource } } };
  }
  const placed = primitivesNamed(configuration, resource);
  if (placed.length === 0) return unknownResource(configuration, resource);
  const retired = placed.find(({ primitive }) => state.removal?.retired.includes(primitive.id));
  if (command.type === 'start' && retired) return refusalFor('resource-retired', { resource: retired.primitive.id });
  const refusal = unmanagedRefusal(state, configuration, resource);
  if (command.type === 'start') return start(overrides, resource, placed, refusal === null);
  if (refusal) return refusal;
  const others = overrides.filter((override) => override.kind !== 'stop' || override.resource !== resource);
  return {
    overrides: [...others, { kind: 'stop', node: null, resource, ...request }],
    summary: { code: 'stop-requested', parameters: { resource } },
  };
}

/** The first claim wins, because after a partition both nodes may consider their own data the latest. */
function claimPromotion(
  configuration: ClusterConfiguration,
  overrides: OverrideList,
  { resource, node }: CommandOf<'claim-promotion'>,
  request: Requester & Pick<Override, 'at'>,
): OverrideResult {
  if (!isPromotable(configuration, resource)) return unknownResource(configuration, resource);
  const known = configuration.nodes.map(({ name }) => name as string);
  if (!known.includes(node)) return unknownNode(node, known);
  const summary: CommandSummary = { code: 'promotion-claimed', parameters: { resource, node } };
  const claim = overrides.find((override) => override.kind === 'promotion' && override.resource === resource);
  if (claim === undefined)
    return { overrides: [...overrides, { kind: 'promotion', node, resource, ...request }], summary };
  if (claim.node === node) return { overrides, summary };
  return refusalFor('promotion-claimed', { resource, node: claim.node });
}

/**
 * Returns the refusal of a command that would start or stop the resource `name`, or `null` if Nyx manages each of its
 * primitives on every node where that primitive may be running.
 */
export function unmanagedRefusal(
  state: ClusterState,
  configuration: ClusterConfiguration,
  name: string,
): Refusal | null {
  for (const placed of primitivesNamed(configuration, name)) {
    const instances = namesInState(configuration, placed);
    const nodes = state.nodes
      .map((node) => node.name)
      .filter((node) => instances.some((each) => mayRunAt(state, each, node)));
    const [cause] = [null, ...nodes].flatMap((node) => unmanagedBy(state, configuration, placed, node) ?? []);
    if (cause === undefined) continue;
    if (cause === 'is-managed') return refusalFor('resource-unmanaged', { resource: placed.primitive.id });
    const target = cause.node ?? cause.resource;
    return refusalFor('in-maintenance', { resource: name, target, isConfigured: cause.by === BY_CONFIGURATION });
  }
  return null;
}

/** Starting a group starts all of its members, so it also clears the stop overrides of individual members. */
function start(
  overrides: OverrideList,
  resource: string,
  placed: readonly PlacedPrimitive[],
  isManaged: boolean,
): OverrideResult {
  const within = placed.map(({ primitive }) => primitive.id as string);
  const left = overrides.filter(
    (override) =>
      override.kind !== 'stop' || (override.resource !== resource && !within.includes(override.resource ?? '')),
  );
  for (const each of placed) {
    const outer = stopOf(left, each);
    if (outer) return refusalFor('parent-stopped', { resource, parent: outer.resource, by: outer.by });
    if (each.meta.targetRole !== 'Stopped') continue;
    return refusalFor('target-role-stopped', { resource: each.primitive.id });
  }
  return { overrides: left, summary: { code: 'start-requested', parameters: { resource, isManaged } } };
}

function maintenance(
  configuration: ClusterConfiguration,
  overrides: OverrideList,
  { begins, nodes, resources }: CommandOf<'maintenance'>,
  request: Requester & Pick<Override, 'at'>,
): OverrideResult {
  const known = configuration.nodes.map(({ name }) => name as string);
  const unknownName = nodes.find((name) => !known.includes(name));
  if (unknownName !== undefined) return unknownNode(unknownName, known);
  const unknown = resources.find((name) => primitivesNamed(configuration, name).length === 0);
  if (unknown !== undefined) return unknownResource(configuration, unknown);
  const isWhole = nodes.length + resources.length === 0;
  const isNamed = (override: Override): boolean =>
    (override.node !== null && nodes.includes(override.node)) ||
    (override.resource !== null && resources.includes(override.resource));
  const targets = [...nodes, ...resources];
  if (begins) {
    const scopes = [
      ...(isWhole ? [{ node: null, resource: null }] : []),
      ...nodes.map((node) => ({ node, resource: null })),
      ...resources.map((resource) => ({ node: null, resource })),
    ];
    const others = overrides.filter(
      (override) => override.kind !== 'maintenance' || !(isWhole ? isOfCluster(override) : isNamed(override)),
    );
    const begun = scopes.map((scope): Override => ({ kind: 'maintenance', ...scope, ...request }));
    return { overrides: [...others, ...begun], summary: { code: 'maintenance-started', parameters: { targets } } };
  }
  const left = overrides.filter((override) => override.kind !== 'maintenance' || !(isWhole || isNamed(override)));
  const remaining = left.filter(({ kind }) => kind === 'maintenance').map(({ node, resource }) => node ?? resource);
  return { overrides: left, summary: { code: 'maintenance-ended', parameters: { targets, remaining } } };
}

/** Returns the overrides whose nodes are still configured. Those of a removed resource last until it has stopped. */
export const configuredOverrides = (configuration: ClusterConfiguration, overrides: OverrideList): OverrideList =>
  overrides.filter(({ node }) => node === null || configuration.nodes.some(({ name }) => name === node));

/**
 * Refuses to remove or rename a node or resource that has a promotion claim, or returns `null`. The claim would be
 * lost, and a node with stale data could be promoted without an operator's consent.
 */
export function lostClaimRefusal(after: ClusterConfiguration, overrides: OverrideList): Refusal | null {
  for (const { kind, node, resource } of overrides) {
    if (kind !== 'promotion' || resource === null) continue;
    const isKept = isPromotable(after, resource);
    if (isKept && after.nodes.some(({ name }) => name === node)) continue;
    return refusalFor('claim-would-be-lost', { removed: isKept ? node : resource, resource, node });
  }
  return null;
}
