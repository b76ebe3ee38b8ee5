/**
 * Converts a CIB (Pacemaker's XML configuration and status) to the cluster model. Performs no I/O and does not read the
 * clock.
 *
 * Supports schemas 1.x to 4.0, including old and new names of options, roles and meta attributes, as well as templates,
 * tags and references. Features that current Pacemaker has dropped (the nagios and upstart resource classes) are omitted together with everything that refers to them.
 */

import type { ClusterModel, FenceDeviceModel } from '../model/cluster-model.ts';
import { configuredTree, primitivesIn } from '../model/resource-tree.ts';
import type { Clock } from '../rules/time-zone.ts';
import { settingsIn } from '../settings/meta-attributes.ts';
import { attributeBlocks, mergeBlocks } from './attribute-blocks.ts';
import { type CibDocument, readBoolean } from './document.ts';
import { parseXml } from './parse-xml.ts';
import { readConstraints } from './read-constraints.ts';
import { readMembers } from './read-members.ts';
import { readOptions, readWrittenOptions } from './read-options.ts';
import { readResources } from './read-resources.ts';
import { readFailCounts, readHistory } from './read-status.ts';
import { refuseBundlesAndRemoteNodes, refuseTickets } from './unsupported.ts';
import { childOf, childrenOf, errorAt, type XmlElement } from './xml-tree.ts';

/** A Pacemaker cluster. Its fence devices are also among its resources, because Pacemaker places them. */
export interface Cib extends ClusterModel {
  /** The cluster options by their current names, including those that the scheduler lacks. */
  readonly writtenOptions: Readonly<Record<string, string>>;
  readonly fencingLevels: readonly FencingLevel[];
}

/** One level of a fencing topology: the devices to use for a target node. Levels are tried in order. */
export interface FencingLevel {
  readonly target: string;
  readonly level: number;
  readonly devices: readonly string[];
}

export interface ReadCibOptions {
  /** The current time in milliseconds since the Unix epoch. Used for date rules and failure expiry. */
  readonly nowMs: number;
  /** The IANA time zone of the Pacemaker hosts, in which date rules are evaluated. Defaults to UTC. */
  readonly timeZone?: string | undefined;
  /** If true, use the time at which the CIB was saved (`execution-date`), if present, as the current time. */
  readonly asSaved?: boolean;
  /**
   * If true, bundles and remote nodes are left out of the model instead of being refused, and the resources that define
   * remote and guest nodes are read as ordinary primitives. A plan for such a model is not what Pacemaker would do.
   */
  readonly omitsUnsupported?: boolean;
}

/**
 * Parses a CIB into a cluster model. Throws `NYX_SCHEDULER_INVALID_CIB`, with line and column, if the CIB is invalid, and
 * `NYX_SCHEDULER_UNSUPPORTED` if it has a bundle, a remote node, a guest node or a ticket. No option omits a ticket: its
 * resources would then run at two sites. A setting that Nyx lacks has no effect on the model, and the import reports it.
 */
export function readCib(text: string, options: ReadCibOptions): Cib {
  const root = parseXml(text);
  if (root.name !== 'cib') throw errorAt(root, `the root element is <${root.name}>, not <cib>`);
  refuseTickets(root);
  if (!options.omitsUnsupported) refuseBundlesAndRemoteNodes(root);
  const nowMs = (options.asSaved ? savedAtMs(root) : null) ?? options.nowMs;
  const document = indexDocument(root, { nowMs, timeZone: options.timeZone });
  return modelOf(document, nowMs, options.timeZone);
}

/** Returns the time at which the CIB was saved as scheduler input, or `null`. */
function savedAtMs({ attributes }: XmlElement): number | null {
  const seconds = attributes['execution-date'];
  return seconds !== undefined && /^\d{1,12}$/.test(seconds) ? Number(seconds) * 1000 : null;
}

function modelOf(document: CibDocument, nowMs: number, timeZone: string | undefined): Cib {
  const { root } = document;
  const written = readWrittenOptions(document);
  const configuration = childOf(root, 'configuration');
  const operationDefaults: Record<string, string> = {};
  const defaultBlocks = attributeBlocks(document, [childOf(configuration, 'op_defaults')], 'meta_attributes');
  mergeBlocks(operationDefaults, defaultBlocks, document.clock);
  const options = readOptions(written, operationDefaults.timeout);
  const nodes = readMembers(document, { ...options, startupFencing: readBoolean(written['startup-fencing'], true) });
  const { resources, defaults, conditionalDefaults } = readResources(document, written);
  // Constraints on an omitted bundle stay in the model, so that the import can report that it drops them.
  const bundles = childrenOf(childOf(configuration, 'resources'), 'bundle');
  const bundled = bundles.flatMap((bundle) => childrenOf(bundle, 'primitive'));
  const idOf = ({ attributes }: XmlElement): string => attributes.id ?? '';
  const known = {
    all: new Set([...resources.flatMap(configuredTree).map(({ id }) => id), ...[...bundles, ...bundled].map(idOf)]),
    top: [...resources.map(({ id }) => id), ...bundles.map(idOf)],
  };
  const dcId = root.attributes['dc-uuid'];
  const dc = nodes.find((node) => node.id === dcId)?.name;
  const clusterName = written['cluster-name'];
  const watchdog = readBoolean(written['have-watchdog'], false) ? [{ id: 'watchdog', agent: 'watchdog' }] : [];
  const stopsAll = readBoolean(written['stop-all-resources'], false);
  return {
    nowMs,
    ...(timeZone === undefined ? {} : { timeZone }),
    quorate: readBoolean(root.attributes['have-quorum'], false),
    options,
    nodes,
    ...(dc === undefined ? {} : { dc }),
    ...(clusterName === undefined ? {} : { clusterName }),
    writtenOptions: written,
    fenceDevices: [...fenceDevicesOf(document, resources), ...watchdog],
    fencingLevels: readFencingLevels(configuration),
    resources,
    resourceDefaults: { ...settingsIn(defaults), ...(stopsAll && { targetRole: 'Stopped' }) },
    ...(conditionalDefaults.length > 0 ? { conditionalDefaults } : {}),
    constraints: readConstraints(document, known),
    history: readHistory(document, nodes),
    failCounts: readFailCounts(nodes),
    inFlight: [],
  };
}

/** A CIB need not mark a device that unfences by its agent's metadata. A resource that requires unfencing then shows that it has one. */
function fenceDevicesOf({ byId }: CibDocument, resources: Cib['resources']): readonly FenceDeviceModel[] {
  const unfences = [...byId.values()].some(
    ({ attributes: { name, value } }) => (name === 'provides' || name === 'requires') && value === 'unfencing',
  );
  return resources
    .flatMap(primitivesIn)
    .filter(({ agent }) => agent.class === 'stonith')
    .map(({ id, agent }) => ({ id, agent: agent.type, ...(unfences && { provides: 'unfencing' }) }));
}

function indexDocument(root: XmlElement, clock: Clock): CibDocument {
  const byId = new Map<string, XmlElement>();
  const tags = new Map<string, readonly string[]>();
  const templateUsers = new Map<string, string[]>();
  const pending: XmlElement[] = [...root.children].reverse();
  for (let element = pending.pop(); element; element = pending.pop()) {
    const { id, template } = element.attributes;
    if (id !== undefined && !byId.has(id)) byId.set(id, element);
    if (element.name === 'tag' && id !== undefined) {
      tags.set(
        id,
        childrenOf(element, 'obj_ref').map((reference) => reference.attributes.id ?? ''),
      );
    }
    if (element.name === 'primitive' && template !== undefined && id !== undefined) {
      templateUsers.set(template, [...(templateUsers.get(template) ?? []), id]);
    }
    // Do not index the status section: it is large and nothing refers to its elements.
    if (element.name === 'status') continue;
    for (const child of element.children.toReversed()) pending.push(child);
  }
  return { root, clock, byId, tags, templateUsers };
}

function readFencingLevels(configuration: XmlElement | undefined): readonly FencingLevel[] {
  return childrenOf(childOf(configuration, 'fencing-topology'), 'fencing-level').map(({ attributes }) => ({
    target: attributes.target ?? attributes['target-pattern'] ?? attributes['target-value'] ?? '',
    level: Number.parseInt(attributes.index ?? '1', 10) || 1,
    devices: (attributes.devices ?? '').split(',').map((device) => device.trim()),
  }));
}
