/** The status of replicated disks: the state of each replica, and the problems that an operator must fix. */

import { type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import type { ReplicaStatus, Warning } from '@nyx/contract';
import { nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { inSteps, listedInFull, t } from '@nyx/foundation';
import { isOnline } from '../replicated/machines/node-machine.ts';
import { replicasKeptDown } from '../replicated/rules/held-replicas.ts';
import { stateOf } from '../replicated/state/instance-queries.ts';
import { claimantOf } from '../replicated/state/overrides.ts';
import { isInSync, nodeAheadOf } from '../replicated/state/volume-standing.ts';
import { phraseText } from '../reporting/phrases.ts';
import { warning } from '../reporting/warning.ts';
import type { DetailedWarning } from './verdict/problem.ts';
import type { StatusInput } from './view-input.ts';

const replicasOf = ({ state }: StatusInput, disk: ReplicatedDisk): ReplicaStatus[] =>
  state.nodes.filter(isOnline).flatMap(({ name: node, replicas }) => {
    const copy = replicas.find(({ name }) => name === disk.name);
    if (!copy) return [];
    const {
      name: _name,
      primary: _primary,
      peerDisk = null,
      frozen = false,
      paused = false,
      verifying = false,
      ...shown
    } = copy;
    const holder = claimantOf(state, disk.resource) ?? nodeAheadOf(state, disk, node) ?? node;
    return {
      resource: disk.resource,
      node,
      ...shown,
      peerDisk,
      frozen,
      paused,
      verifying,
      outdated: holder !== node && !isInSync(copy),
    };
  });

/** A state that was read from disk has the replicas as they were before the node went down. */
const disksOf = ({ configuration, isCurrent }: StatusInput): readonly ReplicatedDisk[] =>
  configuration === null || !isCurrent ? [] : replicatedDisks(configuration);

const keptDownIn = ({ state, configuration }: StatusInput) =>
  configuration ? replicasKeptDown({ state, configuration }) : [];

export const replicaStatuses = (input: StatusInput): ReplicaStatus[] =>
  disksOf(input).flatMap((disk) => replicasOf(input, disk));

export const replicaWarnings = (input: StatusInput): DetailedWarning[] =>
  disksOf(input).flatMap((disk) => {
    const copies = replicasOf(input, disk);
    return [
      ...heldWarnings(input, disk),
      ...splitBrainWarnings(input, disk, copies),
      ...differenceWarnings(disk, copies),
      ...copies.flatMap((copy) => lostDiskWarnings(disk, copy, copies)),
    ];
  });

const hasNoDisk = ({ disk }: ReplicaStatus): boolean => disk === 'Diskless' || disk === 'Failed';

/** A replica also has no disk while DRBD starts or stops, but is then `StandAlone`. */
const hasFailedDisk = (copy: ReplicaStatus): boolean => hasNoDisk(copy) && copy.connection !== 'StandAlone';

/**
 * Says what the start of a replica waits for, or returns `null` if none is held, probed or being started. A starting replica passes
 * through states without a disk or a connection.
 */
export function replicaStartAdvice(input: StatusInput, resources: readonly string[]): string | null {
  const { state } = input;
  const held = keptDownIn(input).find(({ disk }) => resources.includes(disk.resource));
  if (held) return t`First choose which disk to keep. Until then, do not start DRBD on ${held.node}.`;
  if (state.settled) return null;
  const disks = disksOf(input).filter(({ resource }) => resources.includes(resource));
  const starting = state.nodes.filter(isOnline).find(({ name: node, replicas }) =>
    disks.some(({ primitive, name }) => {
      const current = stateOf(state, primitive, node);
      return current === 'starting' || (current === 'unknown' && !replicas.some((copy) => copy.name === name));
    }),
  );
  return starting ? t`Wait until Nyx has started the replica on ${starting.name}.` : null;
}

export const connectionAdvice = (nodes: readonly string[]): string =>
  t`If the replicas do not connect within a minute, repair the replication link between ${listedInFull(nodes)}.`;

/** Returns why a volume with these replicas has no second usable one, and what restores it. */
export function redundancyAdvice(copies: readonly ReplicaStatus[]): Pick<ProblemDraft, 'causes' | 'nextStep'> {
  const failed = copies.find(hasNoDisk);
  if (failed) return { nextStep: nextStepOf(t`Repair or replace the disk on ${failed.node}.`) };
  const synchronizing = copies.filter(({ donePercent }) => donePercent !== null);
  const target = synchronizing.find(({ disk }) => disk !== 'UpToDate') ?? synchronizing[0];
  if (target?.paused)
    return {
      causes: [t`The resynchronization is paused at ${target.donePercent} %.`],
      nextStep: nextStepOf(t`Unless it waits for another volume, run on both nodes: [[*# drbdadm resume-sync all]]`),
    };
  if (copies.some(({ connection }) => connection === 'StandAlone'))
    return {
      nextStep: nextStepOf(
        t`Choose the replica whose changes you can lose, and back up its disk. Only then reconnect the replicas, and wait until they have synchronized.`,
      ),
    };
  const nodes = [...new Set(copies.map(({ node }) => node))];
  if (nodes.length > 1 && copies.every(({ connection }) => connection === 'Connecting'))
    return { nextStep: nextStepOf(connectionAdvice(nodes)) };
  const isConnected = copies.length > 0 && copies.every(({ connection }) => connection === 'Connected');
  return {
    causes: [target && t`The resynchronization is at ${target.donePercent} %.`],
    nextStep: nextStepOf(
      target || isConnected
        ? t`Wait until the resynchronization has ended, and keep both nodes running.`
        : t`Reconnect the other replica, and wait until it has synchronized.`,
    ),
  };
}

/** Asks which of two disks to keep after a forced recovery. Either answer loses writes, so neither is the action of a step. */
function heldWarnings(input: StatusInput, { resource, name }: ReplicatedDisk): Warning[] {
  return keptDownIn(input)
    .filter(({ disk }) => disk.name === name)
    .map(({ node, holder }) =>
      warning(
        'NYX_CLUSTER_DATA_PARTED',
        phraseText('replica-held', { resource, node, holder }),
        inSteps([
          t`Both nodes have written alone, and you must give up the writes of one. Back up the data of both first. To find the disk of ${node}, run: [[${node}# drbdadm sh-ll-dev ${name}]]`,
          t`To keep the data of ${holder}, and discard the writes of ${node}, run: [[nyxctl cleanup ${resource} --node ${node}]]`,
          t`To keep the data of ${node} instead, power ${holder} off, which interrupts the service. Then run: [[${node}# nyxctl recover --confirm=${holder} --use-local-data=${resource}]]`,
        ]),
      ),
    );
}

/**
 * DRBD does not reconnect after a split brain, because that would discard the changes on one replica. A plain `connect` is
 * no harmless test: if a node was promoted since the last attempt, `after-sb-1pri` overwrites the other disk at once.
 */
function splitBrainWarnings(
  { state }: StatusInput,
  { resource, primitive, name }: ReplicatedDisk,
  copies: readonly ReplicaStatus[],
): Warning[] {
  // The agent attaches the disk before it connects, and disconnects before it detaches.
  const steady = copies.filter(({ node }) => !['starting', 'stopping'].includes(stateOf(state, primitive, node)));
  if (steady.every((copy) => copy.connection !== 'StandAlone' || hasNoDisk(copy))) return [];
  const changes = copies.map(({ node, differingKib }) => t`${node} has ${differingKib} KiB of unreplicated changes`);
  return [
    warning(
      'NYX_CLUSTER_DATA_PARTED',
      t`replication of ${resource} has stopped, possibly after a split brain: ${listedInFull(changes)}`,
      inSteps([
        t`Choose the node whose changes you discard (it must not be promoted), and back up its disk before you reconnect. Any reconnection can erase those changes, also after a reboot or a standby.`,
        t`If the backup is complete, run on that node: [[?# drbdadm disconnect ${name}; drbdadm connect --discard-my-data ${name}]].`,
        t`On the other node, run: [[?# drbdadm connect ${name}]]`,
      ]),
    ),
  ];
}

/** A verification marks the blocks that differ, and leaves both disks `UpToDate`. */
function differenceWarnings({ resource, name }: ReplicatedDisk, copies: readonly ReplicaStatus[]): DetailedWarning[] {
  const compared = copies.filter(
    ({ disk, peerDisk, donePercent }) => disk === 'UpToDate' && peerDisk === 'UpToDate' && donePercent === null,
  );
  const differingKib = Math.max(0, ...compared.map((copy) => copy.differingKib));
  if (differingKib === 0) return [];
  const differs = warning(
    'NYX_CLUSTER_DATA_DIFFERS',
    t`a verification has found ${differingKib} KiB that differ between the replicas of ${resource}`,
    copies.some(({ verifying }) => verifying)
      ? t`DRBD cannot tell which copy is right. Back up the data, and wait until the verification has ended.`
      : t`DRBD cannot tell which copy is right. Back up the data first: you discard the other copy, and a move interrupts the service. If the promoted node's copy is right, run on the other node: [[?# drbdadm invalidate ${name}]]. If the other copy is right, run on the promoted node: [[?# nyxctl move ${resource} && drbdadm invalidate ${name}]]`,
  );
  return [{ ...differs, problem: { identity: [differs.code, resource] } }];
}

function lostDiskWarnings(
  { name }: ReplicatedDisk,
  copy: ReplicaStatus,
  copies: readonly ReplicaStatus[],
): DetailedWarning[] {
  if (!hasFailedDisk(copy)) return [];
  const { resource, node } = copy;
  const lost = warning(
    'NYX_CLUSTER_DATA_DISK_LOST',
    t`${node} has lost the backing disk of ${resource} and has no local copy of the data`,
    copies.some(({ disk, outdated }) => disk === 'UpToDate' && !outdated)
      ? t`If the disk works again, run on ${node}: [[${node}# drbdadm attach ${name}]]. If you have replaced it, repeat \`nyxctl replicate DISK DIRECTORY\` there with the new disk. If you wrote DRBD's resource file yourself, enter the new disk in it instead, and run: [[${node}# drbdadm create-md ${name} && drbdadm attach ${name}]]`
      : t`Do not erase the disk, because no other replica is up to date. Repair it, then run on ${node}: [[${node}# drbdadm attach ${name}]]`,
  );
  return [{ ...lost, problem: { identity: [lost.code, resource], nodes: [node] } }];
}
