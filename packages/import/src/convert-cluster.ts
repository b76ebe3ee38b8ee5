/**
 * Converts a Pacemaker cluster to a Nyx configuration. If a setting is changed or unsupported, a decision is recorded
 * for its CIB element.
 */

import type { ClusterConfiguration, NodeConfiguration } from '@nyx/config';
import { DEFAULT_KEY_FILE, DEFAULTS, LIMITS, mayMigrate, PORTS, placedPrimitives } from '@nyx/config';
import { hasSecret, nodeId, nodeName } from '@nyx/foundation';
import {
  type Cib,
  type ClusterModel,
  RESOURCE_DEFAULTS,
  readCib,
  withPresentSettings,
  type XmlElement,
} from '@nyx/scheduler';
import { convertAlerts } from './convert-alerts.ts';
import { convertConstraints } from './convert-constraints.ts';
import { convertCorosync, listedNode, type MembershipSettings } from './convert-corosync.ts';
import { convertFencing, withoutFenceDevices } from './convert-fencing.ts';
import { convertMeta, convertResource, convertWhen, type ResourceConversion } from './convert-resources.ts';
import { type CorosyncConf, valueAt } from './corosync-conf.ts';
import { type DrbdBan, holderOf, isDrbdBan, judgeDrbdBan } from './drbd-bans.ts';
import { changed, Decisions } from './findings.ts';
import { idsWithin, usableNames } from './names.ts';
import { withNodeAddresses, withoutLoopbackLinks } from './node-addresses.ts';
import { isFixedByImport } from './verdicts.ts';

export interface ConvertedCluster extends Pick<ResourceConversion, 'nameOf' | 'nodeNameOf'> {
  readonly configuration: ClusterConfiguration;
  readonly decisions: Decisions;
  /** Secret values by name. Each must be stored in its own file on every node. */
  readonly secrets: ReadonlyMap<string, string>;
  /** The nodes whose addresses are unknown. The configuration has an invalid placeholder address for them. */
  readonly withoutLinks: readonly string[];
}

/** A placeholder that fails validation, so that the operator cannot forget to replace it. */
const UNKNOWN_ADDRESS = '0.0.0.0';

const NODE_ID_MAX = 65_535;

export interface ConversionOptions {
  readonly written?: XmlElement | undefined;
  readonly beside?: boolean;
  readonly addresses?: ReadonlyMap<string, string> | undefined;
  /** The caller turns {@link drbdBansIn} into promotion claims, so they do not block the import. */
  readonly carriesDrbdBans?: boolean;
  /** The operator's consent to replicated or shared data without fencing. */
  readonly acceptsDataLoss?: boolean;
}

/**
 * Converts the cluster. `beside` means that Nyx will start while Pacemaker is still running. `written` is the CIB's
 * `configuration` element, which also has the settings that the scheduler model omits.
 */
export function convertCluster(
  given: Cib,
  conf: CorosyncConf,
  {
    written,
    beside = false,
    addresses = new Map(),
    carriesDrbdBans = false,
    acceptsDataLoss = false,
  }: ConversionOptions = {},
): ConvertedCluster {
  const model = { ...given, ...withPresentSettings(given, isFixedByImport) };
  const decisions = new Decisions();
  const secrets = new Map<string, string>();
  const members = model.nodes;
  const corosync = withNodeAddresses(withoutLoopbackLinks(conf, decisions), members, addresses, decisions);
  const conversion = { ...namesIn(model, members, decisions), model, decisions, parameter: secretsInto(secrets) };
  const nodes = members.map((node, index) => convertNode(node, index, conversion.nodeNameOf, corosync));
  const { options, writtenOptions } = model;
  const membership = convertCorosync({ corosync, members, options, writtenOptions, beside, decisions });
  const configuration = withoutConstraints(conversion, membership, {
    cluster: clusterName(valueAt(corosync, 'totem.cluster_name') ?? model.clusterName),
    nodes,
    fencing: convertFencing({ ...conversion, members }),
  });
  const subjects = subjectsOf(model, configuration, conversion.nameOf);
  const constraints = convertConstraints(
    {
      subject: (id) => subjects.get(id) ?? null,
      isWithin: (one, other) => isWithin(configuration, one, other),
      nodeNameOf: (name) => {
        const node = members.find((each) => each.name === name || each.id === name);
        return node ? conversion.nodeNameOf(node.name) : null;
      },
      names: [...subjects.keys(), ...members.map(({ name }) => name)],
      decisions,
    },
    { ...model.constraints, locations: model.constraints.locations.filter((each) => !isDrbdBan(each)) },
  );
  for (const ban of bansOf(model, conversion)) decisions.set(ban.id, judgeDrbdBan(ban, carriesDrbdBans));
  const defaults = {
    ...configuration.defaults,
    acceptsDataLoss,
    concurrentStarts: convertJobLimits(written, configuration),
  };
  return {
    configuration: { ...configuration, defaults, constraints, alerts: convertAlerts(conversion, written) },
    nameOf: conversion.nameOf,
    nodeNameOf: conversion.nodeNameOf,
    decisions,
    secrets,
    withoutLinks: nodes.filter(({ links }) => links.includes(UNKNOWN_ADDRESS)).map(({ name }) => name),
  };
}

/** Returns DRBD's temporary bans in a CIB. Throws `NYX_SCHEDULER_INVALID_CIB` if it cannot be parsed. */
export function drbdBansIn(cib: string): readonly DrbdBan[] {
  const model = readCib(cib, { nowMs: 0, omitsUnsupported: true });
  return bansOf(model, namesIn(model, model.nodes, new Decisions()));
}

const bansOf = (model: ClusterModel, { nameOf, nodeNameOf }: ReturnType<typeof namesIn>): readonly DrbdBan[] =>
  model.constraints.locations.filter(isDrbdBan).map((ban) => {
    const holder = model.nodes.find(({ name }) => name.toLowerCase() === holderOf(ban)?.toLowerCase());
    return { id: ban.id, resource: nameOf(ban.resource), holder: holder ? nodeNameOf(holder.name) : null };
  });

/** Assigns valid Nyx names to nodes and resources. */
function namesIn(
  model: ClusterModel,
  members: ClusterModel['nodes'],
  decisions: Decisions,
): Pick<ResourceConversion, 'nameOf' | 'nodeNameOf'> {
  const nodes = usableNames(
    members.map(({ name }) => name),
    'node',
  );
  const resources = usableNames([...new Set(model.resources.flatMap(idsWithin))], 'resource');
  for (const [id, name] of [...nodes.renamed, ...resources.renamed])
    decisions.set(id, changed(`${id} is renamed to ${name}, because the original name is not valid in Nyx`));
  return {
    nodeNameOf: nodes.nameOf,
    // An imported clone takes the name of the resource that it wraps, because the operation history and the promotion
    // scores use that name.
    nameOf: (id) => {
      const clone = model.resources.find((each) => each.kind === 'clone' && each.id === id);
      return resources.nameOf(clone?.kind === 'clone' ? clone.child.id : id);
    },
  };
}

const secretsInto =
  (secrets: Map<string, string>): ResourceConversion['parameter'] =>
  (resource, name, value) => {
    if (!hasSecret(name, value)) return value;
    const secret = `${resource}-${name}`.replaceAll(/[^A-Za-z0-9_.-]/g, '-');
    secrets.set(secret, value);
    return { secret };
  };

function withoutConstraints(
  conversion: ResourceConversion,
  { fencingGracePeriodMs, ...membership }: MembershipSettings,
  converted: Pick<ClusterConfiguration, 'cluster' | 'nodes' | 'fencing'>,
): ClusterConfiguration {
  const { model } = conversion;
  const { options } = model;
  return {
    ...converted,
    ...membership,
    keyFile: DEFAULT_KEY_FILE,
    ports: PORTS,
    resources: withoutFenceDevices(model.resources).flatMap((each) => convertResource(conversion, each) ?? []),
    constraints: [],
    placement: convertPlacement(options),
    maintenance: options.maintenanceMode,
    defaults: {
      ...DEFAULTS,
      ...RESOURCE_DEFAULTS,
      ...convertMeta(model.resourceDefaults ?? {}),
      ...convertWhen(conversion, 'rsc_defaults', model.conditionalDefaults),
      operationTimeoutMs: options.defaultOperationTimeoutMs,
      fencingGracePeriodMs,
      startFailureIsFatal: options.startFailureIsFatal,
      withoutQuorum: options.noQuorumPolicy,
    },
    alerts: [],
    clients: [],
  };
}

/** Returns the positive values that a cluster option has in any property set. Zero and -1 mean no explicit limit. */
function limitsIn({ name, attributes, children }: XmlElement, option: string): readonly number[] {
  if (name !== 'nvpair')
    return name === 'configuration' || /^(crm_config|cluster_property_set)$/.test(name)
      ? children.flatMap((child) => limitsIn(child, option))
      : [];
  return attributes.name === option && /^[1-9]\d*$/.test(attributes.value ?? '') ? [Number(attributes.value)] : [];
}

/** Only `node-action-limit` can raise the limit. The other two are no reason to run more starts on one node. */
function convertJobLimits(written: XmlElement | undefined, configuration: ClusterConfiguration): number {
  const limits = (option: string): readonly number[] => (written ? limitsIn(written, option) : []);
  const perNode = limits('node-action-limit');
  const ceiling = perNode.length > 0 ? LIMITS.concurrentStarts : DEFAULTS.concurrentStarts;
  const migrates = placedPrimitives(configuration).some((placed) => mayMigrate(configuration, placed));
  return Math.min(ceiling, ...perNode, ...limits('batch-limit'), ...(migrates ? limits('migration-limit') : []));
}

const convertPlacement = (options: ClusterModel['options']): ClusterConfiguration['placement'] => ({
  optIn: !options.symmetricCluster,
  strategy: options.placementStrategy,
  health: {
    strategy: options.nodeHealthStrategy,
    base: options.nodeHealthBase,
    green: options.nodeHealthGreen,
    yellow: options.nodeHealthYellow,
    red: options.nodeHealthRed,
  },
});

const clusterName = (name: string | undefined): string =>
  (name ?? '')
    .replaceAll(/[^A-Za-z0-9_.-]/g, '-')
    .replace(/^[^A-Za-z0-9]+/, '')
    .slice(0, 64) || 'nyx';

/** Pacemaker stores these node states as attributes. Nyx does not, so they are not imported as attributes. */
const NODE_STATES: readonly string[] = ['standby', 'maintenance', 'terminate', 'shutdown'];

function convertNode(
  node: ClusterModel['nodes'][number],
  index: number,
  nameOf: (name: string) => string,
  corosync: CorosyncConf,
): NodeConfiguration {
  const known = listedNode(corosync, node);
  const id = known?.id ?? Number(node.id);
  const attributes = Object.entries(node.attributes).filter(([name]) => !NODE_STATES.includes(name));
  return {
    name: nodeName(nameOf(node.name)),
    // Replace a node ID that is out of Nyx's range, as are those that Corosync derives from IP addresses. Any ID works
    // as long as it is stable.
    id: nodeId(Number.isInteger(id) && id > 0 && id <= NODE_ID_MAX ? id : index + 1),
    links: known && known.links.length > 0 ? known.links : [UNKNOWN_ADDRESS],
    votes: known?.votes ?? 1,
    attributes: Object.fromEntries(attributes),
    capacity: Object.fromEntries(
      Object.entries(node.utilization ?? {}).map(([name, value]) => [name, Math.max(0, value)]),
    ),
    maintenance: node.maintenance ?? false,
  };
}

type Subject = { readonly name: string; readonly hasRoles: boolean };

/** Maps each Pacemaker resource ID, as used in constraints, to the imported resource. */
function subjectsOf(
  { resources, resourceDefaults }: ClusterModel,
  configuration: ClusterConfiguration,
  nameOf: (id: string) => string,
): ReadonlyMap<string, Subject> {
  const converted = new Set(
    configuration.resources.flatMap((each) => {
      const content = each.kind === 'clone' ? each.copied : each;
      return [each.id as string, ...(content.kind === 'group' ? content.members.map(({ id }) => id as string) : [])];
    }),
  );
  return new Map(
    resources.flatMap((resource) => {
      const hasRoles =
        resource.kind === 'clone' && (resource.settings.promotable ?? resourceDefaults?.promotable ?? false);
      return idsWithin(resource).flatMap((id) => {
        const name = nameOf(id);
        return converted.has(name) ? [[id, { name, hasRoles }] as const] : [];
      });
    }),
  );
}

function isWithin({ resources }: ClusterConfiguration, one: string, other: string): boolean {
  const contains = (outer: string, inner: string): boolean => {
    const resource = resources.find(({ id }) => id === outer);
    const content = resource?.kind === 'clone' ? resource.copied : resource;
    return outer === inner || (content?.kind === 'group' && content.members.some(({ id }) => id === inner));
  };
  return contains(one, other) || contains(other, one);
}
