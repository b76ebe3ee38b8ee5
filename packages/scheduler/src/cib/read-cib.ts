/**
 * Converts a CIB (Pacemaker's XML configuration and status) to the cluster model. Performs no I/O and does not read the
 * clock.
 *
 * Supports schemas 1.x to 4.0, including old and new names of options, roles and meta attributes, as well as templates,
 * tags and references. Features that current Pacemaker has dropped (the nagios and upstart resource classes) are omitted together with everything that refers to them.
 */

import { NyxError } from '@nyx/foundation';
import type { ClusterModel, FencingLevel } from '../model/cluster-model.ts';
import { configuredTree } from '../model/resource-tree.ts';
import type { Clock } from '../rules/time-zone.ts';
import { attributeBlocks, mergeBlocks } from './attribute-blocks.ts';
import { type CibDocument, readBoolean } from './document.ts';
import { parseXml } from './parse-xml.ts';
import { readConstraints, unknownReferences } from './read-constraints.ts';
import { readNodes } from './read-nodes.ts';
import { readConditionalOnFail, readSettings } from './read-operations.ts';
import { readOptions, readWrittenOptions } from './read-options.ts';
import { readResources } from './read-resources.ts';
import { readFailCounts, readHistory } from './read-status.ts';
import { childOf, childrenOf, errorAt, type XmlElement } from './xml-tree.ts';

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
 * `NYX_SCHEDULER_UNSUPPORTED` if it has a bundle, a remote node or a guest node, or uses tickets. No option
 * omits a ticket: its resources would then run at two sites.
 */
export function readCib(text: string, options: ReadCibOptions): ClusterModel {
  const root = parseXml(text);
  if (root.name !== 'cib') throw errorAt(root, `the root element is <${root.name}>, not <cib>`);
  refuseFirst(root, ticketProblemOf, TICKET_REMEDY);
  if (!options.omitsUnsupported) refuseFirst(root, problemOf);
  return modelOf(root, (options.asSaved ? savedAtMs(root) : null) ?? options.nowMs, options.timeZone);
}

/** Returns the time at which the CIB was saved as scheduler input, or `null`. */
function savedAtMs({ attributes }: XmlElement): number | null {
  const seconds = attributes['execution-date'];
  return seconds !== undefined && /^\d{1,12}$/.test(seconds) ? Number(seconds) * 1000 : null;
}

function modelOf(root: XmlElement, nowMs: number, timeZone: string | undefined): ClusterModel {
  const document = indexDocument(root, { nowMs, timeZone });
  const written = readWrittenOptions(document);
  const options = readOptions(document, written);
  const nodes = readNodes(document, options);
  const { resources, defaults, conditionalDefaults } = readResources(document, written);
  const configuration = childOf(root, 'configuration');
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
  const operationDefaults: Record<string, string> = {};
  const defaultBlocks = attributeBlocks(document, [childOf(configuration, 'op_defaults')], 'meta_attributes');
  mergeBlocks(operationDefaults, defaultBlocks, document.clock);
  const conditionalOnFail = readConditionalOnFail(defaultBlocks);
  return {
    nowMs,
    ...(timeZone === undefined ? {} : { timeZone }),
    quorate: readBoolean(root.attributes['have-quorum'], false),
    options,
    nodes,
    ...(dc === undefined ? {} : { dc }),
    ...(clusterName === undefined ? {} : { clusterName }),
    fenceDevices: [],
    fencingLevels: readFencingLevels(configuration),
    resources,
    resourceDefaults: defaults,
    ...(conditionalDefaults.length > 0 ? { conditionalDefaults } : {}),
    operationDefaults: readSettings(operationDefaults),
    ...(conditionalOnFail.length === 0 ? {} : { conditionalOnFail }),
    constraints: readConstraints(document, known),
    unknownReferences: unknownReferences(document, known),
    history: readHistory(document, nodes),
    failCounts: readFailCounts(nodes),
    inFlight: [],
  };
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

/**
 * Refuses the first element at or below `element` in which `find` sees a problem. The scheduler has no rules for it, and
 * a plan that ignored it would look valid and be wrong.
 */
function refuseFirst(element: XmlElement, find: typeof problemOf, remedy?: string, parent?: XmlElement): void {
  const problem = find(element, parent);
  if (problem !== null) {
    const { line, column, name } = element;
    throw new NyxError('NYX_SCHEDULER_UNSUPPORTED', `line ${line}, column ${column}: ${problem}`, {
      data: { line, column, element: name },
      ...(remedy === undefined ? {} : { remedy }),
    });
  }
  for (const child of element.children) refuseFirst(child, find, remedy, element);
}

function problemOf({ name, attributes }: XmlElement, parent: XmlElement | undefined): string | null {
  const { id = '', type } = attributes;
  if (name === 'bundle') return `"${id}" is a bundle, which Nyx does not support`;
  // The agent identifies a connection in the configuration, and also in the history after it has been removed.
  const isConnection = attributes.class === 'ocf' && attributes.provider === 'pacemaker' && type === 'remote';
  if (isConnection || (name === 'node' && type === 'remote')) {
    return `"${id}" is a remote node, which Nyx does not support`;
  }
  if (parent?.name === 'meta_attributes' && attributes.name === 'remote-node') {
    return `"${attributes.value ?? ''}" is a guest node, which Nyx does not support`;
  }
  return null;
}

const TICKET_REMEDY =
  'Keep a multi-site cluster on Pacemaker: without its tickets, a service could run at two sites. Only if no other site ' +
  'can run these resources, remove the ticket constraints and booth, and then run for each ticket: ' +
  'crm_ticket --ticket TICKET --cleanup --force';

function ticketProblemOf({ name, attributes }: XmlElement): string | null {
  const { id = '', provider, type = '' } = attributes;
  if (name === 'rsc_ticket') return `"${id}" is a ticket constraint, and Nyx does not support tickets`;
  // Even without a constraint, an agent or another site may act on the state of a ticket.
  if (name === 'ticket_state') return `"${id}" is a ticket in the status section, and Nyx does not support tickets`;
  const isBooth = provider === 'booth' || /^booth(-site$|@)/.test(type);
  if (isBooth && (name === 'primitive' || name === 'template'))
    return `"${id}" belongs to the ticket manager booth, and Nyx does not support tickets`;
  return null;
}
