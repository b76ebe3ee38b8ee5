/**
 * Imports a Pacemaker cluster. The result has the Nyx configuration with comments, and a report on every original
 * setting.
 */

import type { Path } from '@nyx/config';
import {
  allowsRetry,
  type ClusterConfiguration,
  type ConfigurationError,
  type DocumentComment,
  placedPrimitives,
  readConfiguration,
  readNewConfiguration,
  toDocument,
  unprobedServices,
  writeDocument,
} from '@nyx/config';
import { deviceHostNames } from '@nyx/foundation';
import { isLeftByMove, parseXml, readCib, type XmlElement } from '@nyx/scheduler';
import { type Account, accountFor } from './account.ts';
import { asManaging, besidePacemaker } from './beside.ts';
import type { ComparedClusters } from './compare-failures.ts';
import { type ConversionOptions, type ConvertedCluster, convertCluster } from './convert-cluster.ts';
import { listedNode } from './convert-corosync.ts';
import { readCorosyncConf } from './corosync-conf.ts';
import { importedModel } from './imported-model.ts';
import { resourceRisks } from './resource-risks.ts';
import { dnsRisks, type HostFindings, lookAlikeRisks, type Risk, risksOf } from './risks.ts';
import { convertTimeZone, type PacemakerTimeZone } from './time-rules.ts';

export interface ImportInput extends Pick<ConversionOptions, 'carriesDrbdBans' | 'acceptsDataLoss'> {
  /** The CIB as XML. */
  readonly cib: string;
  /** The content of corosync.conf, which has the node addresses, or `null` if it is not available. */
  readonly corosync: string | null;
  /** The addresses of those {@link hostNamesToImport} that could be resolved. */
  readonly addresses?: ReadonlyMap<string, string>;
  /** The content of /etc/hosts. Without it, every host name of a fence device counts as needing a name server. */
  readonly hosts?: string;
  /** True if Nyx should first run as an observer while Pacemaker keeps managing the resources. */
  readonly beside: boolean;
  readonly nowMs: number;
  /** Defaults to an assumed UTC. */
  readonly timeZone?: PacemakerTimeZone;
  /** Absent if the CIB comes from a file. */
  readonly host?: HostFindings | undefined;
}

export interface ImportedCluster {
  /** True if nothing blocks the import, `corosync.conf` was supplied, and the result passes validation. */
  readonly isComplete: boolean;
  /** The content of the generated nyx.yaml. */
  readonly document: string;
  /** The validation errors that the operator must fix by hand, such as unknown addresses. */
  readonly validationErrors: readonly ConfigurationError[];
  /** No corosync.conf was given, so addresses, quorum and timing are unknown. */
  readonly lacksCorosync: boolean;
  /** Secret values by name. Each must be stored in /etc/nyx/secrets on every node. */
  readonly secrets: ReadonlyMap<string, string>;
  readonly account: Account;
  readonly risks: readonly Risk[];
  /** The services with a floating address. A CIB has no client probes. */
  readonly unprobed: ReturnType<typeof unprobedServices>;
  /** The primitives that Nyx tries again after failures on every node, which Pacemaker does not. */
  readonly retried: readonly string[];
  /** The time zone of the imported rules, or `null` if none depends on one. */
  readonly timeZone: PacemakerTimeZone | null;
  /** The input of `compareFailures`, or `null` if the generated configuration is invalid. */
  readonly compared: ComparedClusters | null;
}

/** Returns the host names whose addresses the import can use. Throws like {@link importCluster}. */
export function hostNamesToImport({ cib, corosync }: Pick<ImportInput, 'cib' | 'corosync'>): readonly string[] {
  const ofDevices = fenceHostNames(parseXml(cib));
  if (corosync === null) return ofDevices;
  const conf = readCorosyncConf(corosync);
  const unlisted = readCib(cib, { nowMs: 0, omitsUnsupported: true }).nodes.filter((node) => !listedNode(conf, node));
  return [...conf.nodes.flatMap(({ links }) => links), ...unlisted.map(({ name }) => name), ...ofDevices];
}

function fenceHostNames({ name, attributes, children }: XmlElement): readonly string[] {
  if (name !== 'primitive' || attributes.class !== 'stonith') return children.flatMap(fenceHostNames);
  const pairs = children.filter((child) => child.name === 'instance_attributes').flatMap((set) => set.children);
  return deviceHostNames(Object.fromEntries(pairs.map((pair) => [pair.attributes.name, pair.attributes.value])));
}

/** Imports the cluster. Throws like `readCib` if the CIB cannot be parsed or uses tickets. */
export function importCluster(input: ImportInput): ImportedCluster {
  const { cib, corosync, beside, nowMs, timeZone: zone = { name: 'UTC', assumed: true } } = input;
  // The account below names bundles, remote nodes and guest nodes as blockers, together with all other findings.
  const model = readCib(cib, { nowMs, timeZone: zone.name, omitsUnsupported: true });
  const configuration = parseXml(cib).children.find(({ name }) => name === 'configuration');
  const conf = readCorosyncConf(corosync ?? '');
  const converted = convertCluster(model, conf, { ...input, written: configuration });
  const timeZone = convertTimeZone(configuration, zone, converted.decisions);
  const account = accountFor(configuration, conf, converted.decisions);
  const lacksCorosync = conf.entries.length === 0;
  const heading = account.counts.blocking > 0 ? `${HEADING}\n${BLOCKED}` : HEADING;
  const notes = [
    ...commentsOf(converted),
    RING_PORT,
    ...(lacksCorosync ? [UNKNOWN_QUORUM] : []),
    ...(timeZone?.assumed ? [ASSUMED_ZONE] : []),
  ];
  const write = (written: ClusterConfiguration, comments: readonly DocumentComment[] = []): string =>
    writeDocument(withRingPort(written), {
      heading,
      comments: [...notes, ...comments],
    });
  const zoned = { ...converted.configuration, ...(timeZone && { timeZone: timeZone.name }) };
  const document = beside ? write(besidePacemaker(zoned), BESIDE_COMMENTS) : write(zoned);
  const read = readNewConfiguration(document, 'nyx.yaml');
  const managing = beside ? readConfiguration(asManaging(document), 'nyx.yaml') : read;
  const { nameOf, nodeNameOf } = converted;
  const imported = managing.ok && importedModel(model, converted, managing.configuration);
  return {
    isComplete: read.ok && account.counts.blocking === 0 && !lacksCorosync,
    document,
    validationErrors: read.ok ? [] : read.errors.filter(({ severity }) => severity === 'error'),
    lacksCorosync,
    secrets: converted.secrets,
    account,
    risks: [
      ...risksOf(zoned, conf, input.host),
      ...dnsRisks(zoned, input.hosts ?? '', input.addresses),
      ...resourceRisks(model, zoned, beside),
      ...(configuration ? lookAlikeRisks(configuration) : []),
    ],
    unprobed: unprobedServices(zoned),
    retried: placedPrimitives(zoned).flatMap((each) => (allowsRetry(zoned, each) ? each.primitive.id : [])),
    timeZone,
    compared: imported ? { cib, nodes: model.nodes, imported, nameOf, nodeNameOf } : null,
  };
}

/** Returns the document with `ring-port` after the nodes, even if it has the default value. */
function withRingPort(configuration: ClusterConfiguration): ReturnType<typeof toDocument> {
  const entries = Object.entries(toDocument(configuration));
  const position = entries.findIndex(([key]) => key === 'nodes') + 1;
  return Object.fromEntries(entries.toSpliced(position, 0, ['ring-port', configuration.ports.ring]));
}

const RING_PORT: DocumentComment = {
  path: ['ring-port'],
  text: "Nyx does not use Corosync's ports. In the firewall, open this UDP port, and the next one for each further link.",
};

const HEADING = `Cluster configuration imported from Pacemaker by "nyxctl import".
Read the import report, then check this file on every node: nyxctl config check nyx.yaml`;

const BLOCKED = 'INCOMPLETE: everything that the report lists under "Blocking" is missing from this file.';

const UNKNOWN_QUORUM: DocumentComment = {
  path: ['quorum'],
  text: 'Without corosync.conf the quorum settings are unknown. The values below require a majority of the nodes online.',
};

const ASSUMED_ZONE: DocumentComment = {
  path: ['time-zone'],
  text: 'Assumed by the import. The time rules keep their hours only if the Pacemaker hosts use this zone.',
};

const BESIDE_COMMENTS: readonly DocumentComment[] = [
  { path: ['listener'], text: 'pcsd uses port 2224 until the handover.' },
  {
    path: ['observing'],
    text: 'Pacemaker manages the resources, and Nyx only observes them, until you run: nyxctl adopt',
  },
];

const UNWATCHED = "Not monitored, as in Pacemaker. Remove `monitor: []` to use the agent's recommended monitors.";

/** Returns the paths of a resource and its group members in the generated file. */
function placesIn(resource: ClusterConfiguration['resources'][number]): readonly (readonly [string, Path])[] {
  const content = resource.kind === 'clone' ? resource.copied : resource;
  const members = content.kind === 'group' ? content.members : [];
  const own: Path = ['resources', resource.id];
  return [[resource.id, own], ...members.map(({ id }) => [id, [...own, 'group', id]] as const)];
}

function commentsOf({ decisions, configuration, withoutLinks }: ConvertedCluster): readonly DocumentComment[] {
  const places = new Map(configuration.resources.flatMap(placesIn));
  const unknown = withoutLinks.map((node) => ({
    path: ['nodes', node],
    text: "Copy this node's addresses, one per link, from corosync.conf.",
  }));
  const said = [...decisions].flatMap(([id, { reason }]) =>
    places.has(id) && reason !== '' ? [{ path: places.get(id) ?? [], text: `${reason}.` }] : [],
  );
  const unwatched = placedPrimitives(configuration).flatMap(({ primitive: { id, operations } }) =>
    operations.monitors?.length === 0 ? [{ path: places.get(id) ?? [], text: UNWATCHED }] : [],
  );
  const moves = configuration.constraints.flatMap(({ id }, index) =>
    isLeftByMove(id)
      ? [{ path: ['constraints', index], text: `A Pacemaker move or ban left this behind, as ${id}.` }]
      : [],
  );
  return [...unknown, ...said, ...unwatched, ...moves];
}
