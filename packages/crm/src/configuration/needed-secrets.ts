/** Determines from the configuration alone which secrets a node needs for its resources and fence devices. */
import { type Condition, holds } from '@nyx/scheduler/rules';
import { type ClusterConfiguration, SCORE_INFINITY } from './cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from './effective-meta.ts';
import { splitSecrets } from './fence-devices.ts';
import { nodesNamed } from './text-forms.ts';

export interface NeededSecret {
  /** The resource or fence device that uses the secret. */
  readonly resource: string;
  readonly secret: string;
}

/** Returns the secrets in the parameters of all resources and fence devices that the configuration could let `node` run. */
export const neededSecrets = (configuration: ClusterConfiguration, node: string): readonly NeededSecret[] => [
  ...resourceSecrets(configuration, node),
  ...(configuration.fencing.enabled ? deviceSecrets(configuration, node) : []),
  ...(configuration.witness?.location.secret
    ? [{ resource: 'the witness', secret: configuration.witness.location.secret }]
    : []),
];

/** A node runs fence agents against other nodes, and unfences itself. */
const deviceSecrets = ({ fencing }: ClusterConfiguration, node: string): readonly NeededSecret[] =>
  fencing.devices
    .filter(({ targets, unfence }) => unfence || targets.some((target) => target !== node))
    .flatMap(({ id, parameters }) =>
      Object.values(splitSecrets(parameters).secrets).map((secret) => ({ resource: id, secret })),
    );

const resourceSecrets = (configuration: ClusterConfiguration, node: string): readonly NeededSecret[] =>
  placedPrimitives(configuration).flatMap((placed) => {
    const { id: resource, parameters, parametersOn } = placed.primitive;
    const effective = { ...parameters };
    const possible: string[] = [];
    for (const [written, overrides] of Object.entries(parametersOn)) {
      const named = nodesNamed(written);
      const applies = named && includesNode(configuration, 'node' in named ? named.node : named.condition, node);
      if (applies === true) Object.assign(effective, overrides);
      else if (applies === null) possible.push(...Object.values(splitSecrets(overrides).secrets));
    }
    const secrets = new Set([...Object.values(splitSecrets(effective).secrets), ...possible]);
    if (secrets.size === 0 || isExcludedFrom(configuration, placed, node)) return [];
    return [...secrets].map((secret) => ({ resource, secret }));
  });

/**
 * True if the resource's own location constraints keep it off the node at all times: one of them bans it, or none
 * allows it in an opt-in cluster or with `discovery: exclusive`. Colocations are not considered.
 */
export function isExcludedFrom(configuration: ClusterConfiguration, placed: PlacedPrimitive, node: string): boolean {
  const ids = [placed.primitive.id, placed.group, placed.clone?.id];
  const locations = configuration.constraints
    .filter((constraint) => constraint.kind === 'location')
    .filter(({ resource }) => ids.includes(resource))
    .map((location) => ({ ...location, applies: includesNode(configuration, location.nodes, node) }));
  const isBan = ({ role, score, scoreAttribute, applies }: (typeof locations)[number]): boolean =>
    applies === true && role === null && scoreAttribute === null && score <= -SCORE_INFINITY;
  if (locations.some(isBan)) return true;
  const exclusive = locations.filter(({ discovery }) => discovery === 'exclusive');
  if (exclusive.length > 0) return exclusive.every(({ applies }) => applies === false);
  return configuration.placement.optIn && locations.every(({ applies }) => applies === false);
}

/** Whether `nodes` includes the node, or `null` if that depends on the time or on an attribute that is not configured. */
function includesNode(configuration: ClusterConfiguration, nodes: string | Condition, node: string): boolean | null {
  if (typeof nodes === 'string') return nodes === node;
  const configured = configuration.nodes.find(({ name }) => name === node)?.attributes;
  const attributes = new Map<string, string>([...Object.entries(configured ?? {}), ['#uname', node]]);
  const isDecidable = (condition: Condition): boolean =>
    condition.kind === 'and' || condition.kind === 'or'
      ? condition.parts.every(isDecidable)
      : condition.kind === 'attribute' &&
        (condition.valueSource ?? 'literal') === 'literal' &&
        attributes.has(condition.attribute);
  return isDecidable(nodes) ? holds(nodes, { nowMs: 0, nodeAttribute: (name) => attributes.get(name) ?? null }) : null;
}
