/**
 * What all members in step do to the state when they have agreed to go on together: who is there, who is absent and what became of
 * them, and the record of the new component.
 */
import { isMembershipDurable } from '../authority/durability.ts';
import { endInstancesOn } from '../instances/node-events.ts';
import { expireOwnership } from '../instances/ownership.ts';
import type { Summary } from '../messages.ts';
import { type ClusterState, counts, isMember } from '../state/cluster-state.ts';
import { turn } from '../state/follow-ups.ts';
import { trigger, writeEntry } from '../state/journal.ts';
import { type Agreed, isMajority, nextComponent, votersOf } from '../sync/primary-component.ts';
import { commitProposals, decideProposals } from './changes.ts';
import type { ApplyContext } from './context.ts';
import { applyArrival, beginFromDisk } from './manager-restart.ts';
import { noteToldByAll, recallTold } from './news.ts';
import {
  announceConditions,
  applyAbsence,
  determineDc,
  doubtDepartures,
  isolatedByWord,
  nodeRecord,
  type Presence,
} from './presence.ts';
import { canBeCutOff, carryDoubtOver, isCutOff, noteCutOff } from './unfencing.ts';

export interface ComponentEntry {
  readonly agreement: Agreed;
  readonly source: Summary;
  readonly summaries: readonly Summary[];
  readonly present: readonly Presence[];
  /** 1 where a person has said that the absent nodes are off. */
  readonly recoveries: number;
  /** A person or their fence devices have said so. */
  readonly areOthersOff: boolean;
}

export function enterComponent(context: ApplyContext, entry: ComponentEntry): void {
  const { state, writer } = context;
  const { agreement, source, summaries, present, recoveries } = entry;
  for (const node of source.nodes) nodeRecord(state, node.name, node.id);
  if (!agreement.live) {
    dropUnacknowledged(state, source, summaries);
    beginFromDisk(state);
  }
  const sole = summaries.find(
    ({ cameFrom, name, component: { members } }) => cameFrom === null && members.length === 1 && members[0] === name,
  );
  if (sole) state.soleOnDisk = sole.name;
  // No number that anybody has seen, on whichever side of a cut, is given to another entry.
  state.lastSeq = Math.max(...summaries.map((summary) => summary.lastSeq));
  doubtDivergedMembers(context, agreement);
  for (const member of present) {
    // After a fault the records of resources may be wrong, and a member without quorum must find all that it has to stop.
    if (!agreement.live || source.hasFault || agreement.behind.includes(member.name)) applyArrival(state, member);
  }
  const names = present.map((member) => member.name);
  if (!agreement.live) tellNewBeginning(context, entry);
  noteBoots(state, entry);
  // A rival that is here may run anything too, until it has told.
  for (const node of state.nodes)
    if (names.includes(node.name) && source.rivals.includes(node.name)) node.uncertain = true;
  // One of two nodes does not get here before its rival was seen to be off.
  if (!source.twoNode && recoveries === 0) doubtDepartures(state, source.rivals);
  applyAbsence(state, absentNodes(source, summaries, names), names);
  if (entry.areOthersOff)
    isolatedByWord(
      state,
      namesOf(state).filter((name) => !names.includes(name)),
    );
  dropOvertakenRecords(state, entry);
  expireOwnership(state);
  announceConditions(state, writer, source.silentMs);
  recallTold(context, summaries, agreement.live);
  if (agreement.standing === 'primary') promote(context, names, recoveries);
  // A member that cannot write has no say in what was agreed before it was there. Who may decide was asked of the nodes before that.
  if (!agreement.live) commitProposals(context);
  state.revision += 1;
  turn(state);
  state.settled = false;
  noteFiles(state, summaries);
  determineDc(state, writer);
  decideProposals(context);
}

/**
 * A partition can heal before this side has recorded the peer as lost. That peer may still have started resources on messages that never
 * arrived here, and its own records of them are about to be replaced.
 */
function doubtDivergedMembers({ state, ringSeq }: ApplyContext, { inStep }: Agreed): void {
  if (ringSeq === state.component.ringSeq) return;
  for (const node of state.nodes) if (counts(node) && !inStep.includes(node.name)) node.uncertain = true;
}

/** Nobody was there to write down that the last member went. This entry stands for the gap, and is the cause of what the members do first. */
function tellNewBeginning({ state, writer }: ApplyContext, { present, summaries, areOthersOff }: ComponentEntry): void {
  if (state.founding === null) return;
  const members = present.map(({ name, id }) => nodeRecord(state, name, id));
  const booted = members
    .filter(
      ({ name, boot }) => boot !== null && summaries.some((summary) => summary.name === name && summary.boot !== boot),
    )
    .map(({ name }) => name);
  const seq = writeEntry(state, writer, {
    code: booted.length > 0 ? 'cluster-rebooted' : 'cluster-restarted',
    parameters: { nodes: booted.length > 0 ? booted : members.map(({ name }) => name), areOthersOff },
    data: { fromDisk: true },
  });
  for (const member of members) member.conditionSeq = seq;
}

function noteBoots(state: ClusterState, { present, summaries }: ComponentEntry): void {
  for (const { name, id, incarnation } of present) {
    const node = nodeRecord(state, name, id);
    const { boot = null, featureLevel = null } = summaries.find((summary) => summary.name === name) ?? {};
    node.featureLevel = featureLevel;
    carryDoubtOver(state, name, incarnation, node.boot !== boot);
    node.boot = boot;
  }
}

/**
 * A member has gone on by a word that the source does not know of, so all others have been off since: what they ran has ended. Left on
 * record it would have the copy stopped that serves clients now. They stay uncertain, so nothing is started before they have told or are isolated.
 */
function dropOvertakenRecords(state: ClusterState, { agreement, source, summaries }: ComponentEntry): void {
  if (agreement.live) return;
  for (const { component, cameFrom } of summaries) {
    if (cameFrom === null || component.recoveries <= source.component.recoveries) continue;
    for (const { name, uncertain } of state.nodes) {
      if (!uncertain || component.members.includes(name)) continue;
      endInstancesOn(state, name, isCutOff(state, name));
    }
  }
}

const namesOf = ({ nodes }: ClusterState): readonly string[] => nodes.map((node) => node.name);

/**
 * A change that was not in force yet may have been acknowledged if every member of that time wrote it to its disk. One that a disk lacks was
 * not, and whoever asked for it may have been told that it was refused.
 */
function dropUnacknowledged(state: ClusterState, source: Summary, summaries: readonly Summary[]): void {
  const disks = summaries.filter((summary) => source.component.members.includes(summary.name));
  state.proposals = state.proposals.filter(({ commandId }) =>
    disks.every((summary) => summary.proposals.includes(commandId) || isInForce(summary, source)),
  );
}

/** Whether the member saw more come into force than the source. */
const isInForce = (summary: Summary, source: Summary): boolean =>
  (summary.lineage.at(-1)?.sequence ?? 0) > (source.lineage.at(-1)?.sequence ?? 0);

/** Members that may not take part are there, but decide nothing. */
function absentNodes(source: Summary, summaries: readonly Summary[], present: readonly string[]): Summary['absent'] {
  const leftOut = summaries.filter((summary) => !present.includes(summary.name));
  return [
    ...source.absent,
    ...leftOut.map(({ name, incarnation }) => ({ name, state: 'without-manager' as const, incarnation })),
  ];
}

/** The members may decide for the cluster from here on: their record is later than any that was before. */
export function promote(context: ApplyContext, members: readonly string[], recoveries: number): void {
  const { state, ringSeq, groupChange: change } = context;
  const { configuration } = context;
  // Two nodes have no majority of their own: there the latest record wins, and before it the word of a person.
  const isOfMajority =
    configuration !== null && !configuration.quorum.twoNode && isMajority(votersOf(configuration), members);
  state.component = nextComponent(state.component, { recoveries, ringSeq, change, members }, isOfMajority);
  state.recordedOn = [];
  noteToldByAll(state);
  // A disk on which the record is missing counts for those who were there before: what is proposed must be written together with it.
  for (const proposal of state.proposals) proposal.durableOn = [];
  context.consequences.push({ type: 'component-changed' });
  if (recoveries > 0) {
    // Those who are off now may have cut these members off before, and have written since.
    for (const name of members) if (canBeCutOff(configuration, name)) noteCutOff(state, name);
    const event = { code: 'partition-allowed', parameters: { nodes: [...members] } } as const;
    trigger(state, writeEntry(state, context.writer, { ...event, data: { recovered: true } }));
  }
  decideProposals(context);
}

/** The sender has the record of the component on its disk. */
export function noteRecorded({ state, sender, configuration }: ApplyContext): void {
  if (!state.recordedOn.includes(sender)) state.recordedOn.push(sender);
  if (state.component.members.length === 1) state.soleOnDisk = sender;
  else if (state.soleOnDisk === sender) state.soleOnDisk = null;
  if (configuration === null || !isMembershipDurable(state, configuration)) return;
  for (const node of state.nodes) if (isMember(node)) node.isOnRecord = true;
}

/** Which file each node has. Whether it differs is asked when somebody looks: the configuration in force may change meanwhile. */
function noteFiles(state: ClusterState, summaries: readonly Summary[]): void {
  state.files = [
    ...state.files.filter((file) => !summaries.some((summary) => summary.name === file.node)),
    ...summaries.flatMap(({ name, file: { path, digest } }) => (digest === null ? [] : [{ node: name, path, digest }])),
  ];
}
