/** Finds the resources that would bring up the same floating address. */

import {
  type ClusterConfiguration,
  type ConfiguredParameters,
  SCORE_INFINITY,
} from '../model/cluster-configuration.ts';
import { type PlacedPrimitive, placedPrimitives } from '../model/effective-meta.ts';
import { isAddressAgent } from '../model/floating-addresses.ts';
import { parseAddress } from '../model/ip-address.ts';
import { isExcludedFrom } from '../model/node-exclusion.ts';
import { parametersOnNode } from './node-parameters.ts';

/** An address that a resource brings up on some nodes. */
export interface AddressUse {
  readonly resource: string;
  /** As it is written, or as the agent derives it for a clone instance. */
  readonly address: string;
  readonly canonical: string;
  /** Empty for the networks of the host. Equal addresses in different scopes do not meet. */
  readonly scope: string;
  /** True with the agent's support for LVS direct routing, in which several hosts have the address by design. */
  readonly isBalanced: boolean;
  /** The nodes on which the resource may run. */
  readonly nodes: ReadonlySet<string>;
}

/** The values that `ocf_is_true` accepts. */
const isTrue = (value: unknown): boolean => typeof value === 'string' && /^(yes|true|1|on|ja)$/i.test(value);

/** Returns the addresses in configuration order, including those under `parameters-on`. Secrets are left out. */
export function addressUses(configuration: ClusterConfiguration): readonly AddressUse[] {
  const names = configuration.nodes.map(({ name }) => name);
  return placedPrimitives(configuration).flatMap((placed) => {
    const { id: resource, agent } = placed.primitive;
    if (!isAddressAgent(agent)) return [];
    const nodes = new Set(names.filter((node) => !isExcludedFrom(configuration, placed, node)));
    const variants = [...nodes].flatMap((node) => {
      const { effective, possible } = parametersOnNode(configuration, placed.primitive, node);
      return [effective, ...possible.map((overrides) => ({ ...effective, ...overrides }))];
    });
    const instances = placed.clone ? (placed.clone.instances ?? names.length) : 1;
    const distinct = new Map(variants.map((parameters) => [JSON.stringify(parameters), parameters]));
    return [...distinct.values()]
      .flatMap((parameters) => addressesOf(parameters, instances))
      .map((use) => ({ ...use, resource, nodes }));
  });
}

function addressesOf(parameters: ConfiguredParameters, instances: number) {
  const { ip, ipv6addr, nic, network_namespace: namespace } = parameters;
  const written = ip ?? ipv6addr;
  if (typeof written !== 'string') return [];
  const first = written.replace(/\/.*/s, '');
  const [device = ''] = typeof nic === 'string' ? nic.split(':', 1) : [];
  const isBalanced = isTrue(parameters.lvs_support) || isTrue(parameters.lvs_ipv6_addrlabel);
  // With `unique_clone_address`, the agent adds the number of the instance to the address.
  return Array.from({ length: isTrue(parameters.unique_clone_address) ? instances : 1 }, (_, instance) =>
    instance === 0 ? first : first.replace(/(?<=\.)\d+$/, (last) => String(Number(last) + instance)),
  ).flatMap((address) => {
    const canonical = parseAddress(address)?.canonical;
    if (canonical === undefined) return [];
    // No other host sees the loopback interface, and each link has link-local addresses of its own.
    const isOfDevice = device === 'lo' || /^(fe[89ab]\w:|169\.254\.)/.test(canonical);
    const scope = [namespace ? JSON.stringify(namespace) : '', isOfDevice ? device : ''].join('');
    return { address, canonical, scope, isBalanced };
  });
}

export interface AddressConflict {
  readonly first: AddressUse;
  readonly second: AddressUse;
}

/**
 * Returns each use of an address together with the first other resource that it conflicts with. Resources that can never
 * share a node do not conflict. `isIgnored` excludes further pairs.
 */
export function addressConflicts(
  configuration: ClusterConfiguration,
  isIgnored: (first: AddressUse, second: AddressUse) => boolean = () => false,
): readonly AddressConflict[] {
  const areSeparated = separationIn(configuration);
  const shared = Map.groupBy(addressUses(configuration), ({ canonical, scope }) => `${canonical} ${scope}`);
  return [...shared.values()].flatMap((uses) =>
    uses.flatMap((second, index) => {
      const first = uses
        .slice(0, index)
        .find((each) => !isIgnored(each, second) && conflicts(each, second, areSeparated));
      return first ? { first, second } : [];
    }),
  );
}

/** Returns the test of whether two resources already conflict over an address in `configuration`. */
export function conflictTest(configuration: ClusterConfiguration): (first: AddressUse, second: AddressUse) => boolean {
  const areSeparated = separationIn(configuration);
  const keyOf = ({ resource, canonical, scope }: AddressUse): string => `${resource} ${canonical} ${scope}`;
  const uses = new Map(addressUses(configuration).map((use) => [keyOf(use), use]));
  return (first, second) => {
    const [one, other] = [uses.get(keyOf(first)), uses.get(keyOf(second))];
    return one !== undefined && other !== undefined && conflicts(one, other, areSeparated);
  };
}

type Separation = (one: string, other: string) => boolean;

const conflicts = (one: AddressUse, other: AddressUse, areSeparated: Separation): boolean =>
  one.resource !== other.resource &&
  !one.isBalanced &&
  !other.isBalanced &&
  !one.nodes.isDisjointFrom(other.nodes) &&
  !areSeparated(one.resource, other.resource);

const topLevelId = ({ primitive, group, clone }: PlacedPrimitive): string => clone?.id ?? group ?? primitive.id;

/** Two resources are separated if a mandatory constraint keeps them apart, or keeps apart resources that they must run with. */
function separationIn(configuration: ClusterConfiguration): Separation {
  const parents = new Map<string, string>(
    placedPrimitives(configuration).map((placed) => [placed.primitive.id, topLevelId(placed)]),
  );
  const topOf = (id: string): string => parents.get(id) ?? id;
  const mandatory = configuration.constraints
    .filter((constraint) => constraint.kind === 'colocation')
    .filter(({ score, dependentRole }) => Math.abs(score) >= SCORE_INFINITY && dependentRole === null);
  const together = Map.groupBy(
    mandatory.filter(({ score, by }) => score > 0 && by === null),
    ({ dependent }) => topOf(dependent),
  );
  const apart = Map.groupBy(
    mandatory.filter(({ score, primaryRole }) => score < 0 && primaryRole === null),
    ({ dependent }) => topOf(dependent),
  );
  const known = new Map<string, { readonly needed: ReadonlySet<string>; readonly avoided: ReadonlySet<string> }>();
  const companyOf = (id: string) =>
    known.getOrInsertComputed(id, () => {
      const needed = new Set([topOf(id)]);
      // Iterating a set also visits the resources that are added meanwhile.
      for (const each of needed) for (const { primary } of together.get(each) ?? []) needed.add(topOf(primary));
      const avoided = [...needed].flatMap((each) => (apart.get(each) ?? []).map(({ primary }) => topOf(primary)));
      return { needed, avoided: new Set(avoided) };
    });
  const avoids: Separation = (one, other) => !companyOf(one).avoided.isDisjointFrom(companyOf(other).needed);
  return (one, other) => avoids(one, other) || avoids(other, one);
}
