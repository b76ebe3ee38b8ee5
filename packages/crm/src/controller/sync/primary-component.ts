/**
 * What the members of a new epoch make of each other: whose copy of the state all go on with, and whether they may decide
 * for the cluster. They may if they are its *primary component*, of which there is one at a time.
 *
 * The scheme is that of Amir and Tutu, "From Total Order to Database Replication" (2002), on the ring's extended virtual synchrony:
 * each copy keeps a record of the last primary component that it was part of, and the latest record wins. A primary component has a
 * majority of the configured votes, so any two have a member in common, who knows what was acknowledged. Two nodes have no
 * majority of their own: one goes on alone if it has lived without a break since both last agreed and the other is known to be
 * stopped, or if its disk names it as the sole last one.
 *
 * A pure function of the members' summaries, so every member comes to the same answer without a further word.
 */
import type { ClusterConfiguration } from '../../configuration/index.ts';
import type { Summary } from '../messages.ts';
import type { ComponentRecord } from '../state/cluster-state.ts';
import { compareLineage, missingVersions } from '../state/lineage.ts';

/**
 * What members with live state may do.
 *
 * - `primary`: decide for the cluster.
 * - `contender`: one of two nodes that lost each other. It may isolate its peer, and is the primary component once it has; until then
 *   it acknowledges nothing.
 * - `apart`: stop what must be stopped, and restart in place.
 */
export type Standing = 'primary' | 'contender' | 'apart';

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
  /** The member that may go on from its disk once its peer has had time to show itself, or `null`. */
  readonly soleLast: string | null;
  /** The peer of that member, where its fence devices must say first that it has no power: see `rivals.ts`. */
  readonly rival?: string;
  /** They listen for former nodes, or one of them has found another quorum: see `former-nodes.ts`. */
  readonly heldBy?: 'listening' | 'estrangement';
}

export interface Agreed {
  readonly kind: 'agreed';
  readonly standing: Standing;
  /** Whose copy holds. */
  readonly source: string;
  /** The source has live state; otherwise it begins from its disk. */
  readonly live: boolean;
  /** Members whose copy is the source's already. */
  readonly inStep: readonly string[];
  /** Members that take the source's copy over. */
  readonly behind: readonly string[];
  readonly refused: readonly RefusedMember[];
  /** Members that have versions of the configuration which the source has not. */
  readonly diverged: readonly { readonly name: string; readonly versions: string }[];
}

export type Agreement = Waiting | Agreed;

type Place = ComponentRecord['majority'];
const comparePlaces = (left: Place, right: Place): number => left.ringSeq - right.ringSeq || left.change - right.change;

/**
 * The order of primary components: of two copies, the one with the later record knows more. What a majority has agreed on since is never undone by
 * those who went on by the word of a person.
 */
export const compareComponents = (left: ComponentRecord, right: ComponentRecord): number =>
  comparePlaces(left.majority, right.majority) || left.recoveries - right.recoveries || comparePlaces(left, right);

/** The record of the primary component that follows on `latest`: later than that, whatever the disks have kept of the components between them. */
export function nextComponent(
  latest: ComponentRecord,
  next: Omit<ComponentRecord, 'majority'>,
  isOfMajority: boolean,
): ComponentRecord {
  const isLater = comparePlaces(next, latest) > 0;
  const place = isLater ? next : { ringSeq: latest.ringSeq, change: latest.change + 1 };
  const { ringSeq, change } = place;
  return {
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

/** Agrees on how to go on. `summaries` are those of all members, in ascending order of node id. */
export function agree(summaries: readonly Summary[]): Agreement {
  const agreement = agreeAmongThemselves(summaries);
  if (summaries.some(({ cameFrom }) => cameFrom !== null)) return agreement;
  const { refused } = agreement;
  const estrangement = summaries.find((summary) => summary.estrangement)?.estrangement;
  if (estrangement) return { ...waiting(estrangement), refused, heldBy: 'estrangement' };
  // Whoever waits anyway listens meanwhile.
  if (agreement.kind === 'waiting' || !summaries.some(({ isListening }) => isListening)) return agreement;
  const reason =
    'a node was removed from the configuration while offline; Nyx is briefly checking whether that node is running';
  return { ...waiting(reason), refused, heldBy: 'listening' };
}

function agreeAmongThemselves(summaries: readonly Summary[]): Agreement {
  const source = latestCopy(summaries);
  if (!source) return { kind: 'waiting', reason: 'no node is online', refused: [], soleLast: null };
  const refused = summaries.flatMap((summary) => refusalOf(summary, source) ?? []);
  const accepted = summaries.filter((summary) => !refused.some((entry) => entry.name === summary.name));
  const standing =
    source.founding === null ? foundingStanding(accepted, source) : standingOf(accepted, refused, source);
  if (standing === 'apart') return goOnApart(accepted, refused);
  if (typeof standing !== 'string') return { ...standing, refused: [...refused, ...standing.refused] };
  return agreed(standing, accepted, source, refused);
}

/** As {@link agree} where the members may decide whoever is absent: a person, or the record of the sole last one, says so. */
export function goOnRegardless(summaries: readonly Summary[]): Agreement {
  const source = latestCopy(summaries);
  if (!source || source.founding === null) return agree(summaries);
  const refused = summaries.flatMap((summary) => refusalOf(summary, source) ?? []);
  const accepted = summaries.filter((summary) => !refused.some((entry) => entry.name === summary.name));
  return agreed('primary', accepted, source, refused);
}

/** Without a majority only live copies go on, and with them whoever knows no more than they do. The others wait. */
function goOnApart(accepted: readonly Summary[], refused: readonly RefusedMember[]): Agreement {
  const source = latestCopy(accepted.filter((summary) => summary.cameFrom !== null));
  if (!source) {
    const reason =
      'Nyx has restarted on every reachable node, and needs a majority of the nodes to determine the latest cluster state';
    return { ...waiting(reason), refused };
  }
  const followers = accepted.filter((summary) => compareComponents(summary.component, source.component) <= 0);
  return agreed('apart', followers, source, refused);
}

function agreed(
  standing: Standing,
  accepted: readonly Summary[],
  source: Summary,
  refused: readonly RefusedMember[],
): Agreed {
  const inStep = accepted.filter((summary) => isInStep(summary, source));
  const behind = accepted.filter((summary) => !inStep.includes(summary));
  return {
    kind: 'agreed',
    standing,
    source: source.name,
    live: source.cameFrom !== null,
    inStep: inStep.map((summary) => summary.name),
    behind: behind.map((summary) => summary.name),
    refused,
    diverged: behind.flatMap((summary) => divergenceOf(summary, source)),
  };
}

/** The copy with the latest record; then one that is live, because it knows what runs; then one without a fault; then the one that heard most of that component. */
function latestCopy(summaries: readonly Summary[]): Summary | null {
  const ranked = [...summaries].sort(
    (left, right) =>
      Number(right.founding !== null) - Number(left.founding !== null) ||
      compareComponents(right.component, left.component) ||
      Number(right.cameFrom !== null) - Number(left.cameFrom !== null) ||
      Number(left.hasFault) - Number(right.hasFault) ||
      right.heard - left.heard ||
      right.revision - left.revision,
  );
  return ranked[0] ?? null;
}

/**
 * Equal copies: both live, from the same epoch, in which all members were given the same messages. Counters alone do not tell: two
 * members can have heard as much, each by itself.
 */
const isInStep = (summary: Summary, source: Summary): boolean =>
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

const waiting = (reason: string, soleLast: string | null = null): Waiting => ({
  kind: 'waiting',
  reason,
  refused: [],
  soleLast,
});

function standingOf(
  accepted: readonly Summary[],
  refused: readonly RefusedMember[],
  source: Summary,
): Standing | Waiting {
  const present = accepted.map((summary) => summary.name);
  if (isMajority(source.nodes, present)) return 'primary';
  const absent = source.nodes.map((node) => node.name).filter((name) => !present.includes(name));
  const live = source.cameFrom !== null;
  if (source.twoNode && present.length === 1) {
    const peer = source.absent.find((node) => node.name === absent[0]);
    // A member that is refused is there and decides nothing.
    if (live && refused.length > 0) return 'primary';
    return live ? standingAlone(source, peer) : waitAlone(source, peer);
  }
  return 'apart';
}

type AbsentNode = Summary['absent'][number];

/** One of two nodes, alive since both last agreed. */
function standingAlone(source: Summary, peer: AbsentNode | undefined): Standing {
  // Its peer could not write down that it is not alone any more, so it may go on alone as soon as it is back.
  if (peer !== undefined && source.soleOnDisk === peer.name) return 'apart';
  // That manager may have gone on alone before it ended.
  if (peer?.state === 'without-manager' && source.mayBeCutOff) return 'contender';
  // Its manager has ended, it has left or it was isolated: it can decide nothing by itself.
  const isStopped = peer !== undefined && ['without-manager', 'left', 'fenced'].includes(peer.state);
  return isStopped || !source.fencing ? 'primary' : 'contender';
}

/** One of two nodes, whose manager or host has begun anew. */
function waitAlone(source: Summary, peer: AbsentNode | undefined): Standing | Waiting {
  const name = peer?.name ?? 'the other node';
  const isSoleLast = source.component.members.length === 1 && source.component.members[0] === source.name;
  if (!isSoleLast) {
    return waiting(
      `${name} may have run the cluster alone and may have a newer state, so ${source.name} cannot continue without it`,
    );
  }
  if (source.rivals.includes(name)) {
    const reason = `an operator may have let ${name} run the cluster alone while ${source.name} was down. ${source.name} queries the fence device every 10 seconds, and continues once ${name} is powered off or has joined`;
    return { ...waiting(reason, source.name), rival: name };
  }
  // The ring has known it since both were there, so it cannot be somewhere on its way.
  if (peer && ['left', 'fenced', 'lost'].includes(peer.state)) return 'primary';
  return waiting(
    `${source.name} was the last active node; it gives ${name} a moment to join before continuing alone`,
    source.name,
  );
}

/** Where no copy has a configuration the nodes must meet first, and their files must say the same. */
function foundingStanding(accepted: readonly Summary[], source: Summary): Standing | Waiting {
  const present = accepted.map((summary) => summary.name);
  const missing = source.nodes.map((node) => node.name).filter((name) => !present.includes(name));
  if (source.waitForAll ? missing.length > 0 : !isMajority(source.nodes, present)) {
    const which = source.waitForAll ? 'all nodes' : 'a majority of the nodes';
    return waiting(
      `the cluster has not been created yet, which requires ${which} to be online; missing: ${missing.join(', ')}`,
    );
  }
  return fileDisagreement(accepted) ?? 'primary';
}

function refusalOf(summary: Summary, source: Summary): RefusedMember | null {
  if (summary.founding && source.founding && summary.founding.digest !== source.founding.digest) {
    const of = (one: Summary): string =>
      `${one.name} belongs to the cluster created by ${one.founding?.author} (${one.founding?.digest.slice(0, 12)})`;
    return { name: summary.name, code: 'NYX_CLUSTER_CREATED_SEPARATELY', reason: `${of(summary)}, ${of(source)}` };
  }
  if (summary.featureLevel < source.requiredLevel) {
    const reason = `the configuration needs feature level ${source.requiredLevel}, which the Nyx release on ${summary.name} does not support`;
    return { name: summary.name, code: 'NYX_CLUSTER_OLDER_MEMBER', reason };
  }
  const names = [...new Set([...Object.keys(source.shared), ...Object.keys(summary.shared)])];
  const differing = names.find((name) => source.shared[name] !== summary.shared[name]);
  if (differing === undefined) return null;
  const value = (one: Summary): string => `${one.name} has "${one.shared[differing] ?? 'nothing'}"`;
  return {
    name: summary.name,
    code: 'NYX_CLUSTER_SETTINGS_DIFFER',
    reason: `the setting ${differing} differs: ${value(summary)}, ${value(source)}`,
  };
}

function fileDisagreement(accepted: readonly Summary[]): Waiting | null {
  const first = accepted[0];
  const other = accepted.find((summary) => summary.file.digest !== first?.file.digest);
  if (!first || !other) return null;
  const of = (one: Summary): string =>
    `${one.file.path} on ${one.name} (${one.file.digest?.slice(0, 12) ?? 'unreadable'})`;
  const reason = `cannot create the cluster: ${of(first)} and ${of(other)} differ`;
  const refused = accepted.map((summary) => ({
    name: summary.name,
    code: 'NYX_CLUSTER_FILES_DISAGREE' as const,
    reason,
  }));
  return { kind: 'waiting', reason, refused, soleLast: null };
}

function divergenceOf(
  summary: Summary,
  source: Summary,
): readonly { readonly name: string; readonly versions: string }[] {
  const relation = compareLineage(source.lineage, summary.lineage);
  // Of one component one member may have seen a change come into force a moment before another.
  const isAhead = relation === 'descendant' && compareComponents(summary.component, source.component) !== 0;
  if (relation !== 'diverged' && !isAhead) return [];
  const apart = missingVersions(source.lineage, summary.lineage);
  const first = apart[0];
  const last = apart.at(-1);
  if (!first || !last) return [];
  return [
    {
      name: summary.name,
      versions: first === last ? `version ${first.sequence}` : `versions ${first.sequence} to ${last.sequence}`,
    },
  ];
}
