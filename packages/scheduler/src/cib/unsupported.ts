/**
 * Refuses the parts of a CIB that the scheduler has no rules for, because a plan that ignored them would look valid and be
 * wrong. Each function throws `NYX_SCHEDULER_UNSUPPORTED` with the line and column of the first such element.
 */

import { NyxError } from '@nyx/foundation';
import type { XmlElement } from './xml-tree.ts';

export const refuseTickets = (root: XmlElement): void => refuseFirst(root, ticketProblemOf, TICKET_REMEDY);

export const refuseBundlesAndRemoteNodes = (root: XmlElement): void => refuseFirst(root, problemOf);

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
