/** Reads the nodes of a CIB: their configuration, and the membership and the attributes in the status section. */

import type { NodeModel, NodePresence } from '../model/node.ts';
import { attributeBlocks, mergeBlocks } from './attribute-blocks.ts';
import { type CibDocument, readBoolean, requiredAttribute } from './document.ts';
import { childOf, childrenOf, type XmlElement } from './xml-tree.ts';

type MemberOptions = Readonly<Record<'fencingEnabled' | 'startupFencing', boolean>>;

/** A `failed` node is in the membership, but its controller has died or was rejected. Nyx has a fencing request for such a node. */
type Presence = NodePresence | 'failed';

/** Returns the configured cluster nodes in document order. A node that only the status section names is left out. */
export function readMembers(document: CibDocument, options: MemberOptions): readonly NodeModel[] {
  const states = childrenOf(childOf(document.root, 'status'), 'node_state');
  const byId = Map.groupBy(states, ({ attributes }) => attributes.id);
  const byName = Map.groupBy(states, ({ attributes }) => attributes.uname);
  return childrenOf(childOf(childOf(document.root, 'configuration'), 'nodes'), 'node')
    .filter(({ attributes: { type } }) => type !== 'remote' && type !== 'ping')
    .map((node) => {
      const [state] = byId.get(node.attributes.id) ?? byName.get(node.attributes.uname) ?? [];
      return readMember(document, options, node, state);
    });
}

function readMember(
  document: CibDocument,
  options: MemberOptions,
  node: XmlElement,
  state: XmlElement | undefined,
): NodeModel {
  const valuesOf = (parent: XmlElement | undefined, setName: string): Readonly<Record<string, string>> => {
    const values: Record<string, string> = {};
    mergeBlocks(values, attributeBlocks(document, [parent], setName), document.clock);
    return values;
  };
  const id = requiredAttribute(node, 'id');
  const attributes = valuesOf(node, 'instance_attributes');
  const transientAttributes = valuesOf(childOf(state, 'transient_attributes'), 'instance_attributes');
  const all = { ...attributes, ...transientAttributes };
  const shutdownRequested = isSet(all.shutdown);
  const unseen = options.fencingEnabled && options.startupFencing ? 'lost' : 'left';
  const presence = state ? presenceOf(options, membershipOf(state), shutdownRequested) : unseen;
  const unfencedAt = secondsIn(all['#node-unfenced']);
  const capacity = Object.entries(valuesOf(node, 'utilization'));
  return {
    id,
    name: node.attributes.uname ?? id,
    presence: presence === 'failed' ? 'joining' : presence,
    standby: readBoolean(all.standby, false),
    maintenance: readBoolean(all.maintenance, false),
    shutdownRequested,
    ...((isSet(all.terminate) || presence === 'failed') &&
      options.fencingEnabled &&
      presence !== 'left' && { fenceRequested: { code: 'fencing-requested' } }),
    attributes,
    transientAttributes,
    utilization: Object.fromEntries(capacity.map(([name, value]) => [name, Number.parseInt(value, 10) || 0])),
    ...(unfencedAt > 0 && { unfencedAt }),
  };
}

const secondsIn = (text = ''): number => Number.parseInt(text, 10) || 0;

/** Pacemaker writes these flags either as a boolean or as the time from which they hold. */
const isSet = (text: string | undefined): boolean => readBoolean(text, secondsIn(text) > 0);

/** The attributes of a `node_state` element, which Pacemaker Explained describes in its chapter on the status. */
interface Membership {
  /** How far the node has come: into the Corosync membership, with its controller running, or accepted by the DC. */
  readonly reach: 'outside' | 'member' | 'controller' | 'joined';
  readonly hasController: boolean;
  /** True if the node has joined and has not announced a shutdown since, or if its membership is not recorded. */
  readonly isExpected: boolean;
  readonly isRejected: boolean;
}

function membershipOf({ attributes: { in_ccm: member, crmd, join, expected } }: XmlElement): Membership {
  const hasController = crmd === 'online' || isSet(crmd);
  return {
    reach: !isSet(member) ? 'outside' : !hasController ? 'member' : join === 'member' ? 'joined' : 'controller',
    hasController,
    isExpected: expected === 'member' || member === undefined,
    isRejected: join === 'banned',
  };
}

/** The presence of a node by its reach, and by whether it is expected to be up. */
const PRESENCES: Readonly<Record<Membership['reach'], Record<'expected' | 'unexpected', Presence>>> = {
  outside: { expected: 'lost', unexpected: 'left' },
  member: { expected: 'failed', unexpected: 'joining' },
  controller: { expected: 'joining', unexpected: 'joining' },
  joined: { expected: 'member', unexpected: 'joining' },
};

function presenceOf({ fencingEnabled }: MemberOptions, membership: Membership, isLeaving: boolean): Presence {
  const { reach, hasController, isExpected, isRejected } = membership;
  // Without fencing, Pacemaker waits for no node. One that has not joined counts as off.
  if (!fencingEnabled) return reach === 'joined' ? 'member' : reach === 'member' && isExpected ? 'lost' : 'left';
  if (isLeaving) return hasController ? 'member' : 'left';
  if (isRejected) return reach === 'outside' ? 'lost' : 'failed';
  return PRESENCES[reach][isExpected ? 'expected' : 'unexpected'];
}
