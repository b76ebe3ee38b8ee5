/**
 * Refuses the parts of a CIB that the scheduler has no rules for, because a plan that ignored them would look valid and be
 * wrong. Each function throws `NYX_SCHEDULER_UNSUPPORTED` with the line and column of the first such element.
 */

import { NyxError } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { type CibDocument, readBoolean } from './document.ts';
import { childOf, type XmlElement } from './xml-tree.ts';

export const refuseTickets = (root: XmlElement): void => refuseFirst(root, ticketProblemOf, TICKET_REMEDY);

export const refuseBundlesAndRemoteNodes = (root: XmlElement): void => refuseFirst(root, problemOf);

/** Refuses the settings that a Nyx configuration cannot express, unless they have their default values. */
export function refuseSettings(document: CibDocument, model: ClusterModel): void {
  const configuration = childOf(document.root, 'configuration');
  const options = childOf(configuration, 'crm_config');
  if (options) refuseFirst(options, optionProblemOf);
  if (configuration) refuseFirst(configuration, settingProblemOf);
  for (const resource of model.resources) {
    const group = resource.kind === 'clone' ? resource.child : resource;
    if (group.kind !== 'group') continue;
    const isOrdered = group.settings.ordered ?? resource.settings.ordered ?? model.resourceDefaults?.ordered ?? true;
    const isCollocated = readBoolean(group.otherMeta?.collocated ?? resource.otherMeta?.collocated, true);
    const name = !isOrdered ? 'ordered' : !isCollocated ? 'collocated' : undefined;
    if (name === undefined) continue;
    const problem = `the group "${group.id}" sets or inherits ${name}=false, which Nyx does not support`;
    refuse(document.byId.get(group.id) ?? document.root, problem);
  }
}

function refuse({ line, column, name }: XmlElement, problem: string, remedy?: string): never {
  throw new NyxError('NYX_SCHEDULER_UNSUPPORTED', `line ${line}, column ${column}: ${problem}`, {
    data: { line, column, element: name },
    ...(remedy === undefined ? {} : { remedy }),
  });
}

function refuseFirst(element: XmlElement, find: typeof problemOf, remedy?: string, parent?: XmlElement): void {
  const problem = find(element, parent);
  if (problem !== null) refuse(element, problem, remedy);
  // The results of operations are most of a large CIB, and are all supported.
  if (element.name === 'lrm_resource') return;
  for (const child of element.children) refuseFirst(child, find, remedy, element);
}

/** Whether a value of each cluster option is unsupported. */
const OPTIONS = new Map<string, (value: string) => boolean>([
  ['enable-startup-probes', (value) => !readBoolean(value, true)],
  ['no-quorum-policy', (value) => value === 'fence' || value === 'suicide'],
  ['remove-after-stop', (value) => readBoolean(value, false)],
  ['shutdown-lock', (value) => readBoolean(value, false)],
  ['stop-all-resources', (value) => readBoolean(value, false)],
]);

function optionProblemOf({ attributes: { name = '', value = '' } }: XmlElement): string | null {
  // Older versions spell the names with underscores.
  const isUnsupported = OPTIONS.get(name.replaceAll('_', '-'));
  return isUnsupported?.(value) ? `the cluster has the option ${name}=${value}, which Nyx does not support` : null;
}

function settingProblemOf({ name, attributes }: XmlElement, parent: XmlElement | undefined): string | null {
  const { id = '', uname = id, type, value = '' } = attributes;
  if (name === 'node' && type === 'ping') return `"${uname}" is a ping node, which Nyx does not support`;
  const metaName = parent?.name === 'meta_attributes' ? attributes.name : undefined;
  if (metaName === 'container') return `"${value}" is the container of a resource, which Nyx does not support`;
  const onFail = metaName === 'on-fail' ? value : (attributes['on-fail'] ?? attributes.on_fail);
  return onFail === 'restart-container' ? `"${id}" sets on-fail=restart-container, which Nyx does not support` : null;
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
