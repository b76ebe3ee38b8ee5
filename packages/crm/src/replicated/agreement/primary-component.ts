/**
 * The agreement at the start of an epoch: whose replica the members continue with, and whether they are the *primary
 * partition* (primary component), the one set of members that may make decisions for the cluster.
 *
 * The scheme is from Amir and Tutu, "From Total Order to Database Replication" (2002), and relies on the ring's
 * extended virtual synchrony. Each replica records the last primary partition that it belonged to, and the latest
 * record wins. A primary partition has a majority of the configured votes, so any two share a member that knows what
 * was acknowledged. One of two nodes has no majority. It continues alone if its peer is known to be stopped and cannot have
 * continued alone since both last agreed, or if its disk records it as the last survivor.
 *
 * The agreement is a pure function of the summaries, so all members reach the same result without further messages.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { phrase, phraseText, renderPhrase } from '../../reporting/phrases.ts';
import type { AbsentNode, ComponentRecord, Summary } from '../messages/messages.ts';

/**
 * The role of a partition, which determines what its members may do.
 *
 * - `primary`: make decisions for the cluster.
 * - `contender`: one of two nodes that lost contact. It may fence its peer, and becomes primary once that succeeds.
 *   With a witness it must win there instead (`../witness`). Until then it acknowledges nothing.
 * - `non-primary`: only stop resources, and restart them in place.
 */
export type PartitionRole = 'primary' | 'contender' | 'non-primary';

export interface RefusedMember {
  readonly name: string;
  readonly code:
    | 'NYX_CLUSTER_CREATED_SEPARATELY'
    | 'NYX_CLUSTER_SETTINGS_DIFFER'
    | 'NYX_CLUSTER_FILES_DISAGREE'
    | 'NYX_CLUSTER_OLDER_MEMBER';
  readonly reason: string;
}

export interface Waiting {
  readonly kind: 'waiting';
  readonly reason: string;
  readonly refused: readonly RefusedMember[];
  /** The last survivor, which may continue from its disk once its peer has had time to appear. Otherwise `null`. */
  readonly lastSurvivor: string | null;
  /** The last survivor's peer, if its fence devices must first report it as off; see `replicated/replica.ts`. */
  readonly unobservedPeer?: string;
  /** The lone node that may continue from its disk if it wins at the witness. */
  readonly needsWin?: string;
  /** The members are listening for former nodes, or one has detected a node list conflict; see `member/former-nodes.ts`. */
  readonly heldBy?: 'listening' | 'node-list-conflict';
}

export interface Agreed {
  readonly kind: 'agreed';
  readonly partitionRole: PartitionRole;
  /** The member whose replica wins. */
  readonly source: string;
  /** The source has live state. Otherwise it loads the state from its disk. */
  readonly live: boolean;
  /** The members whose replica already equals the source's. */
  readonly inSync: readonly string[];
  /** The members that must copy the source's replica. */
  readonly behind: readonly string[];
  readonly refused: readonly RefusedMember[];
  /** Present if the members have no majority, but an earlier `nyxctl recover` still holds for them. */
  readonly isRecovered?: true;
}

export type Agreement = Waiting | Agreed;

type Place = ComponentRecord['majority'];
const comparePlaces = (left: Place, right: Place): number => left.ringSeq - right.ringSeq || left.change - right.change;

export const hadMajority = (record: ComponentRecord): boolean => comparePlaces(record, record.majority) === 0;

/** A node whose data was given up last loses, however often it was recovered without its peer. */
const compareInterventions = (left: ComponentRecord, right: ComponentRecord): number =>
  left.lastDataChoiceMs - right.lastDataChoiceMs || left.recoveries - right.recoveries;

/**
 * Orders primary partition records: the replica with the later record wins. Nodes that an operator forced to continue
 * never overrule a later decision of a majority.
 */
export const compareComponents = (left: ComponentRecord, right: ComponentRecord): number =>
  comparePlaces(left.majority, right.majority) || compareInterventions(left, right) || comparePlaces(left, right);

/**
 * Returns the record of the primary partition that follows `latest`. It always sorts after `latest`, even if disks have
 * missed partitions in between.
 */
export function nextComponent(
  latest: ComponentRecord,
  next: Omit<ComponentRecord, 'majority' | 'lastDataChoiceMs'>,
  isOfMajority: boolean,
): ComponentRecord {
  const isLater = comparePlaces(next, latest) > 0;
  const place = isLater ? next : { ringSeq: latest.ringSeq, change: latest.change + 1 };
  const { ringSeq, change } = place;
  return {
    lastDataChoiceMs: latest.lastDataChoiceMs,
    recoveries: latest.recoveries + next.recoveries,
    ringSeq,
    change,
    majority: isOfMajority ? { ringSeq, change } : latest.majority,
    members: [...next.members],
  };
}

/** The configured nodes and their votes. */
export const votersOf = ({ nodes }: ClusterConfiguration): Summary['nodes'] =>
  nodes.map(({ name, id, votes }) => ({ name, id, votes }));

/** Computes the agreement. `summaries` are those of all members, in ascending order of node id. */
export function agree(summaries: readonly Summary[]): Agreement {
  const agreement = agreeAmongThemselves(summaries);
  if (summaries.some(({ cameFrom }) => cameFrom !== null)) return agreement;
  const { refused } = agreement;
  const nodeListConflict = summaries.find((summary) => summary.nodeListConflict)?.nodeListConflict;
  if (nodeListConflict) return { ...waiting(renderPhrase(nodeListConflict)), refused, heldBy: 'node-list-conflict' };
  // Members that wait for another reason listen for former nodes during that wait.
  if (agreement.kind === 'waiting' || !summaries.some(({ isListening }) => isListening)) return agreement;
  const reason = phraseText('listening');
  return { ...waiting(reason), refused, heldBy: 'listening' };
}

/** Divides the members into those that can continue with the source's replica and those that are refused. */
function admit(summaries: readonly Summary[], source: Summary) {
  const refused = summaries.flatMap((summary) => refusalOf(summary, source) ?? []);
  return { refused, accepted: summaries.filter(({ name }) => !refused.some((entry) => entry.name === name)) };
}

function agreeAmongThemselves(summaries: readonly Summary[]): Agreement {
  const source = latestReplica(summaries);
  if (!source) return waiting(phraseText('no-member'));
  const { accepted, refused } = admit(summaries, source);
  const partitionRole =
    source.bootstrap === null ? bootstrapRole(accepted, source) : partitionRoleOf(accepted, refused, source);
  if (partitionRole === 'non-primary') {
    const agreement = agreeWithoutMajority(accepted, refused);
    if (agreement.kind === 'waiting' || !continuesRecovery(accepted, source)) return agreement;
    // A member of a lower level would not take the partition for primary. Its services keep running nevertheless.
    const isKnownToAll = summaries.every(({ featureLevel }) => featureLevel >= LASTING_RECOVERY_LEVEL);
    return { ...(isKnownToAll ? agreed('primary', accepted, source, refused) : agreement), isRecovered: true };
  }
  if (typeof partitionRole !== 'string') return { ...partitionRole, refused: [...refused, ...partitionRole.refused] };
  return agreed(partitionRole, accepted, source, refused);
}

/**
 * Like {@link agree}, but the members become primary regardless of absent nodes: an operator or the last survivor's
 * record allows it.
 */
export function forceAgreement(summaries: readonly Summary[]): Agreement {
  const source = latestReplica(summaries);
  if (!source || source.bootstrap === null) return agree(summaries);
  const { accepted, refused } = admit(summaries, source);
  return agreed('primary', accepted, source, refused);
}

/** The feature level from which a recovered partition stays primary when nodes join it. */
const LASTING_RECOVERY_LEVEL = 2;

/**
 * Whether nodes have only joined a partition that an operator has forced to continue. No other partition can have all its members
 * too. A running member with a later record has come from nodes that the operator took for off, which ends the recovery.
 */
function continuesRecovery(accepted: readonly Summary[], source: Summary): boolean {
  const present = accepted.map(({ name }) => name);
  const candidates = source.cameFrom === null ? accepted : [source];
  return candidates.some(
    ({ isRecovered, component }) => isRecovered && component.members.every((name) => present.includes(name)),
  );
}

/** Without a majority, only live replicas continue, with the members whose record is not newer. The others wait. */
function agreeWithoutMajority(accepted: readonly Summary[], refused: readonly RefusedMember[]): Agreement {
  const source = latestReplica(accepted.filter((summary) => summary.cameFrom !== null));
  if (!source) return { ...waiting(phraseText('needs-majority')), refused };
  const followers = accepted.filter((summary) => compareComponents(summary.component, source.component) <= 0);
  return agreed('non-primary', followers, source, refused);
}

function agreed(
  partitionRole: PartitionRole,
  accepted: readonly Summary[],
  source: Summary,
  refused: readonly RefusedMember[],
): Agreed {
  const inSync = accepted.filter((summary) => isInSync(summary, source));
  const behind = accepted.filter((summary) => !inSync.includes(summary));
  return {
    kind: 'agreed',
    partitionRole,
    source: source.name,
    live: source.cameFrom !== null,
    inSync: inSync.map((summary) => summary.name),
    behind: behind.map((summary) => summary.name),
    refused,
  };
}

/**
 * Orders two nodes that each have the casting vote, which only `nyxctl recover` causes. If each was recovered in turn,
 * their ring sequence numbers are unrelated. The later one is still running, or wrote the witness's record last.
 */
function compareSurvivors(left: Summary, right: Summary): number {
  if (!left.witness?.hasCastingVote || !right.witness?.hasCastingVote) return 0;
  return (
    Number(left.cameFrom !== null) - Number(right.cameFrom !== null) ||
    compareInterventions(left.component, right.component) ||
    left.generation - right.generation
  );
}

/**
 * Selects the source. It prefers a bootstrapped replica, then the latest record, then a live replica (which knows what
 * is running), then one without a fault, then the one that applied the most messages in that primary partition.
 */
function latestReplica(summaries: readonly Summary[]): Summary | null {
  const ranked = [...summaries].sort(
    (left, right) =>
      Number(right.bootstrap !== null) - Number(left.bootstrap !== null) ||
      compareSurvivors(right, left) ||
      compareComponents(right.component, left.component) ||
      Number(right.cameFrom !== null) - Number(left.cameFrom !== null) ||
      Number(left.hasFault) - Number(right.hasFault) ||
      right.primaryRevision - left.primaryRevision ||
      right.revision - left.revision,
  );
  return ranked[0] ?? null;
}

/**
 * Two replicas are equal if both are live, come from the same epoch and have the same revision. The revision alone is
 * not enough: two members can apply the same number of messages in separate partitions.
 */
const isInSync = (summary: Summary, source: Summary): boolean =>
  summary === source ||
  (source.cameFrom !== null &&
    summary.cameFrom === source.cameFrom &&
    summary.revision === source.revision &&
    summary.hasFault === source.hasFault);

const votesOf = (nodes: Summary['nodes'], names: readonly string[]): number =>
  nodes.filter((node) => names.includes(node.name)).reduce((sum, node) => sum + node.votes, 0);

/** Whether these nodes have more than half of the votes. */
export function isMajority(nodes: Summary['nodes'], names: readonly string[]): boolean {
  const all = nodes.map((node) => node.name);
  return 2 * votesOf(nodes, names) > votesOf(nodes, all);
}

const waiting = (reason: string, lastSurvivor: string | null = null): Waiting => ({
  kind: 'waiting',
  reason,
  refused: [],
  lastSurvivor,
});

function partitionRoleOf(
  accepted: readonly Summary[],
  refused: readonly RefusedMember[],
  source: Summary,
): PartitionRole | Waiting {
  const present = accepted.map((summary) => summary.name);
  // An absent node may have committed a proposed configuration, and may count votes by it (joint consensus, as in Raft).
  const wasAlone = source.component.members.every((name) => name === source.name);
  if (!wasAlone && !source.proposedNodes.every((nodes) => isMajority(nodes, present))) return 'non-primary';
  if (isMajority(source.nodes, present)) return 'primary';
  const absent = source.nodes.map((node) => node.name).filter((name) => !present.includes(name));
  const live = source.cameFrom !== null;
  if (source.twoNode && present.length === 1) {
    const peer = source.absent.find((node) => node.name === absent[0]);
    if (source.witness) return roleWithWitness(source, peer);
    // A rejected peer is present, and makes no decisions.
    if (live && refused.length > 0) return 'primary';
    if (live) return loneNodeRole(source, peer);
    const mayResume = source.isResumed && source.survivorOnDisk !== peer?.name;
    return mayResume ? loneNodeRole(source, peer) : waitAlone(source, peer);
  }
  return 'non-primary';
}

/** The role of a lone node that has a witness. The peer's condition does not matter, because it could boot and win. */
function roleWithWitness(source: Summary, peer: AbsentNode | undefined): PartitionRole | Waiting {
  if (source.cameFrom !== null) return source.witness?.hasCastingVote ? 'primary' : 'contender';
  const reason = phraseText('awaits-witness', { node: source.name, peer: peer?.name ?? phrase('unnamed-peer') });
  return { ...waiting(reason), needsWin: source.name };
}

/** The role of a lone node in a two-node cluster whose manager has run since both nodes last agreed, or has resumed. */
function loneNodeRole(source: Summary, peer: AbsentNode | undefined): PartitionRole {
  // The peer's disk still records it as the last survivor, so it may continue alone as soon as it returns.
  if (peer !== undefined && source.survivorOnDisk === peer.name) return 'non-primary';
  // The peer's manager may have fabric-fenced this node and continued alone before it exited.
  if (peer?.state === 'without-manager' && source.mayBeFabricFenced) return 'contender';
  // A peer that has no manager, has left or was fenced cannot make decisions.
  const isStopped = peer !== undefined && ['without-manager', 'left', 'fenced'].includes(peer.state);
  return isStopped || !source.fencing ? 'primary' : 'contender';
}

/** The role of a lone node in a two-node cluster whose manager has restarted and cannot resume. */
function waitAlone(source: Summary, peer: AbsentNode | undefined): PartitionRole | Waiting {
  const name = peer?.name ?? phraseText('unnamed-peer');
  const isLastSurvivor = source.component.members.length === 1 && source.component.members[0] === source.name;
  if (!isLastSurvivor) {
    return waiting(phraseText('peer-may-be-newer', { peer: name, node: source.name }));
  }
  if (source.unobservedPeers.includes(name)) {
    const reason = phraseText('peer-unobserved', { peer: name, node: source.name });
    return { ...waiting(reason, source.name), unobservedPeer: name };
  }
  // The ring has already seen the peer and seen it go, so there is no need to wait for it to appear.
  if (peer && ['left', 'fenced', 'lost'].includes(peer.state)) return 'primary';
  return waiting(phraseText('last-survivor', { node: source.name, peer: name }), source.name);
}

/** Before bootstrap, all nodes must join (a majority without `wait-for-all`), and their files must be equal. */
function bootstrapRole(accepted: readonly Summary[], source: Summary): PartitionRole | Waiting {
  const present = accepted.map((summary) => summary.name);
  const missing = source.nodes.map((node) => node.name).filter((name) => !present.includes(name));
  if (source.waitForAll ? missing.length > 0 : !isMajority(source.nodes, present)) {
    return waiting(phraseText('not-created', { needsAll: source.waitForAll, missing }));
  }
  return fileDisagreement(accepted) ?? 'primary';
}

function refusalOf(summary: Summary, source: Summary): RefusedMember | null {
  const refuse = (code: RefusedMember['code'], reason: string) => ({ name: summary.name, code, reason });
  if (summary.bootstrap && source.bootstrap && summary.bootstrap.digest !== source.bootstrap.digest) {
    const members = [
      { ...summary.bootstrap, name: summary.name },
      { ...source.bootstrap, name: source.name },
    ];
    return refuse('NYX_CLUSTER_CREATED_SEPARATELY', phraseText('created-separately', { members }));
  }
  if (summary.featureLevel < source.requiredLevel) {
    const reason = phraseText('level-unsupported', { level: source.requiredLevel, node: summary.name });
    return refuse('NYX_CLUSTER_OLDER_MEMBER', reason);
  }
  const names = [...new Set([...Object.keys(source.shared), ...Object.keys(summary.shared)])];
  const differing = names.find((name) => source.shared[name] !== summary.shared[name]);
  if (differing === undefined) return null;
  const members = [summary, source].map(({ name, shared }) => ({ name, value: shared[differing] ?? null }));
  return refuse('NYX_CLUSTER_SETTINGS_DIFFER', phraseText('setting-differs', { setting: differing, members }));
}

function fileDisagreement(accepted: readonly Summary[]): Waiting | null {
  const first = accepted[0];
  const other = accepted.find((summary) => summary.file.digest !== first?.file.digest);
  if (!first || !other) return null;
  const reason = phraseText('files-differ', { files: [first, other].map(({ name, file }) => ({ ...file, name })) });
  const refused = accepted.map((summary) => ({
    name: summary.name,
    code: 'NYX_CLUSTER_FILES_DISAGREE' as const,
    reason,
  }));
  return { kind: 'waiting', reason, refused, lastSurvivor: null };
}
