/**
 * The facts that an operator needs before confirming that absent nodes are off: what the cluster is waiting for, what
 * is known about each node, and the risk.
 *
 * This file makes no decision: a confirmation is accepted or refused in the agreed order (`apply/commands/requests.ts`). It
 * includes only the ring's view of a node. The shell checks whether the node responds on a network.
 */

import { floatingAddresses, placedPrimitives } from '@nyx/config';
import type { Recovery, UnconfirmedNode } from '@nyx/contract';
import { t } from '@nyx/foundation';
import { pendingAbsentNodes } from '../replicated/apply/nodes/presence.ts';
import { isOnline } from '../replicated/machines/node-machine.ts';
import type { Summary } from '../replicated/messages/messages.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { isNodeOnline, type NodeRecord, versionOf } from '../replicated/state/cluster-state.ts';
import { mayRunAt } from '../replicated/state/instance-queries.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { messageOf } from '../reporting/catalog.ts';
import { describeRemainingWait } from './stranded-volumes.ts';
import type { StatusInput } from './view-input.ts';
import { describeClusterWait, describeRecoveryRisk, resourcesAtRiskOn } from './waits.ts';

/** `summaries` are the summaries that the present members sent in this epoch. */
export function recoveryView(input: StatusInput, summaries: readonly Summary[]): Recovery {
  const { state, configuration, self } = input;
  // A confirmation does not help before bootstrap, or on a member whose state is newer than that of the other members.
  const acceptsConfirmation =
    input.isCurrent || (input.agreement?.kind === 'waiting' && state.committed.bootstrap !== null);
  const absent = acceptsConfirmation ? pendingAbsentNodes(input) : [];
  const isLive = input.isCurrent || summaries.some(({ name, cameFrom }) => name === self.name && cameFrom !== null);
  return {
    seenBy: self.name,
    at: isoTime(input.epochMs),
    blockedBy: describeClusterWait(input),
    absent: absent.map((node) => unconfirmedNode(input, node)),
    needsRoot: !isLive && state.primary.component.members.some((name) => name !== self.name),
    lastRan: (configuration ? placedPrimitives(configuration) : []).flatMap(({ primitive }) => {
      const node = state.lastNode[primitive.id];
      return node === undefined ? [] : [{ resource: primitive.id, node }];
    }),
    disks: input.members.map((name) => diskOf(input, name, summaries)),
    risk:
      absent.length === 0
        ? null
        : [
            describeRecoveryRisk(input, absent),
            ...unverifiedContacts(input, absent),
            ...describeRemainingWait(input, absent),
          ].join(' '),
  };
}

/** Returns what this node knows of each node that is not a member, with the addresses at which to probe it. */
export const nonMembers = (input: StatusInput): readonly UnconfirmedNode[] =>
  input.state.nodes.filter(({ name }) => !input.members.includes(name)).map((node) => unconfirmedNode(input, node));

function unconfirmedNode(input: StatusInput, node: NodeRecord): UnconfirmedNode {
  const { name } = node;
  return {
    name,
    ...departureOf(input, node),
    addresses: addressesOf(input, name),
    answers: describeRingContact(input, name),
    mayRun: [...resourcesAtRiskOn(input, name)],
  };
}

const DEPARTURES: readonly string[] = ['node-lost', 'node-left', 'fencing-succeeded', 'node-joined'];

function departureOf(
  { state, self }: StatusInput,
  { name, condition }: NodeRecord,
): Pick<UnconfirmedNode, 'how' | 'at'> {
  const last = reportingOf(state).journal.findLast((entry) => entry.node === name && DEPARTURES.includes(entry.kind));
  if (condition === 'never-seen' || !last) return { how: t`${self.name} has never seen ${name}`, at: null };
  if (last.kind !== 'node-joined') return { how: messageOf(last), at: last.at };
  return {
    how: t`${name} was online when ${self.name} last saved the cluster state`,
    at: reportingOf(state).journal.at(-1)?.at ?? null,
  };
}

/** True if a host without the cluster key can cause the rejection, by forging or replaying datagrams. */
const isForgeable = ({ cause }: StatusInput['refusedPeers'][number]): boolean =>
  cause === 'unauthenticated' || cause === 'duplicate-node';

/** Warns about signs of life that may be forged. If they blocked the confirmation, any host could prevent a recovery. */
const unverifiedContacts = ({ refusedPeers }: StatusInput, absent: readonly NodeRecord[]): string[] =>
  refusedPeers
    .filter((refusal) => isForgeable(refusal) && absent.some(({ name }) => name === refusal.peer))
    .map(
      ({ peer, reason }) =>
        t`Datagrams that claim to be from ${peer} were rejected within the last minute (${reason}). Unless they are forged, ${peer} was running then.`,
    );

/** Describes any authenticated sign of life that the ring has from a node that is not in the group. */
function describeRingContact({ membership, links, refusedPeers }: StatusInput, name: string): string | null {
  if (membership?.configuration.members.some((member) => member.name === name)) {
    return t`it responds on the cluster network; only its cluster manager is down`;
  }
  const refused = refusedPeers.find((refusal) => refusal.peer === name && !isForgeable(refusal));
  if (refused) return t`it tried to join within the last minute and was rejected: ${refused.reason}`;
  const up = links.find((link) => link.peer === name && link.state === 'up');
  return up ? t`link ${up.link} to it is up` : null;
}

/** Returns the addresses at which the host may respond if it is alive: its links and its floating addresses. */
function addressesOf(input: StatusInput, name: string): string[] {
  const { configuration, state } = input;
  if (!configuration) return [];
  const links = configuration.nodes.find((node) => node.name === name)?.links ?? [];
  const runsHere = (resource: string): boolean =>
    state.nodes.some((node) => isOnline(node) && mayRunAt(state, resource, node.name));
  const served = resourcesAtRiskOn(input, name).filter((resource) => !runsHere(resource));
  return [...links, ...floatingAddresses(configuration, served).map(({ address }) => address)];
}

function diskOf(
  { state, isCurrent, self }: StatusInput,
  name: string,
  summaries: readonly Summary[],
): Recovery['disks'][number] {
  const summary = summaries.find((entry) => entry.name === name);
  // Members that are in sync have the same state.
  if (name === self.name || !summary || (isCurrent && isNodeOnline(state, name))) {
    return {
      node: name,
      version: versionOf(state),
      decidedWith: [...state.primary.component.members],
      lastEventAt: reportingOf(state).journal.at(-1)?.at ?? null,
    };
  }
  const { lineage, component, lastEventAt } = summary;
  return { node: name, version: lineage.at(-1)?.sequence ?? 0, decidedWith: [...component.members], lastEventAt };
}
