/**
 * From a cluster as Pacemaker's document describes it to a configuration of Nyx. Where Nyx says something otherwise, or cannot do it, the
 * decision is noted for the element that it is about.
 */
import { nodeId, nodeName } from '@nyx/foundation';
import { type ClusterModel, type ResourceModel, withPresentSettings, type XmlElement } from '@nyx/scheduler';
import { DEFAULT_KEY_FILE } from '../configuration/checks/host-files.ts';
import { DEFAULTS, PORTS } from '../configuration/defaults.ts';
import type { ClusterConfiguration, NodeConfiguration } from '../configuration/index.ts';
import { convertAlerts } from './convert-alerts.ts';
import { convertConstraints } from './convert-constraints.ts';
import { convertCorosync, listedNode, type MembershipSettings } from './convert-corosync.ts';
import { convertFencing, withoutFenceDevices } from './convert-fencing.ts';
import { convertMeta, convertResource, convertWhen, flagOf, type ResourceConversion } from './convert-resources.ts';
import { type CorosyncConf, valueAt } from './corosync-conf.ts';
import { changed, Decisions } from './findings.ts';
import { idsWithin, usableNames } from './names.ts';
import { isFixedByImport } from './verdicts.ts';

export interface ConvertedCluster extends Pick<ResourceConversion, 'nameOf' | 'nodeNameOf'> {
  readonly configuration: ClusterConfiguration;
  readonly decisions: Decisions;
  /** The values of secrets, by name: each belongs into a file of its own on every node. */
  readonly secrets: ReadonlyMap<string, string>;
  /** Nodes whose addresses are not known: the document has one that no host can have. */
  readonly withoutLinks: readonly string[];
}

/** What Pacemaker does where nothing is said. */
const PACEMAKER_DEFAULTS = { stickiness: 0, migrationThreshold: null, failureTimeoutMs: null } as const;

/** An address that no host can have: nobody can overlook that it has to be replaced. */
const UNKNOWN_ADDRESS = '0.0.0.0';

const NODE_ID_MAX = 65_535;
/** Parameters whose values are nobody's business. */
const SECRET = /passw|secret|token|community|login_key/i;

/** `beside`: Nyx starts while Pacemaker still runs. `written` is the element that the model was read from: what does not concern the scheduler, the model does not have. */
export function convertCluster(
  given: ClusterModel,
  corosync: CorosyncConf,
  { written, beside = false }: { readonly written?: XmlElement | undefined; readonly beside?: boolean } = {},
): ConvertedCluster {
  const model = withPresentSettings(given, isFixedByImport);
  const decisions = new Decisions();
  const secrets = new Map<string, string>();
  const members = model.nodes.filter(({ kind }) => kind !== 'remote' && kind !== 'ping');
  const conversion = { ...namesIn(model, members, decisions), decisions, parameter: secretsInto(secrets) };
  const nodes = members.map((node, index) => convertNode(node, index, conversion.nodeNameOf, corosync));
  const membership = convertCorosync({ corosync, members, options: model.options, written, beside, decisions });
  const configuration = withoutConstraints(conversion, model, membership, {
    cluster: clusterName(valueAt(corosync, 'totem.cluster_name') ?? model.clusterName),
    nodes,
    fencing: convertFencing({ ...conversion, model, members }),
  });
  const subjects = subjectsOf(model.resources, configuration, conversion.nameOf);
  const constraints = convertConstraints(
    {
      subject: (id) => subjects.get(id) ?? null,
      isWithin: (one, other) => isWithin(configuration, one, other),
      nodeNameOf: (name) => {
        const node = members.find((each) => each.name === name || each.id === name);
        return node ? conversion.nodeNameOf(node.name) : null;
      },
      decisions,
    },
    model.constraints,
  );
  return {
    configuration: { ...configuration, constraints, alerts: convertAlerts(conversion, written) },
    nameOf: conversion.nameOf,
    nodeNameOf: conversion.nodeNameOf,
    decisions,
    secrets,
    withoutLinks: nodes.filter(({ links }) => links.includes(UNKNOWN_ADDRESS)).map(({ name }) => name),
  };
}

/** The names that nodes and resources have from now on. */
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
    decisions.set(id, changed(`it is called ${name}: Nyx has no such names as ${id}`));
  return {
    nodeNameOf: nodes.nameOf,
    // A clone and what it copies have one name, which is that of what it copies: histories and scores go by it.
    nameOf: (id) => {
      const clone = model.resources.find((each) => each.kind === 'clone' && each.id === id);
      return resources.nameOf(clone?.kind === 'clone' ? clone.child.id : id);
    },
  };
}

const secretsInto =
  (secrets: Map<string, string>): ResourceConversion['parameter'] =>
  (resource, name, value) => {
    if (!SECRET.test(name)) return value;
    const secret = `${resource}-${name}`.replaceAll(/[^A-Za-z0-9_.-]/g, '-');
    secrets.set(secret, value);
    return { secret };
  };

function withoutConstraints(
  conversion: ResourceConversion,
  model: ClusterModel,
  { fencingGracePeriodMs, ...membership }: MembershipSettings,
  converted: Pick<ClusterConfiguration, 'cluster' | 'nodes' | 'fencing'>,
): ClusterConfiguration {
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
      ...PACEMAKER_DEFAULTS,
      ...convertMeta(model.resourceDefaults ?? {}),
      ...convertWhen(conversion, 'rsc_defaults', model.conditionalDefaults),
      ...(options.stopAllResources ? { targetRole: 'Stopped' } : {}),
      operationTimeoutMs: model.operationDefaults?.timeoutMs || options.defaultOperationTimeoutMs,
      fencingGracePeriodMs,
      startFailureIsFatal: options.startFailureIsFatal,
      withoutQuorum: options.noQuorumPolicy === 'fence' ? 'stop' : options.noQuorumPolicy,
    },
    alerts: [],
    clients: [],
  };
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

/** What Pacemaker keeps among a node's attributes and is none. */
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
    // Numbers that corosync made from addresses are too large; any others will do, as long as they stay.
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

/** By the ids that constraints use: what has become of each resource. */
function subjectsOf(
  resources: readonly ResourceModel[],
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
      const hasRoles = resource.kind === 'clone' && flagOf(resource.meta.promotable, false);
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
