/**
 * Remembers the DRBD disks that have acknowledged writes of which a forced recovery knew nothing.
 *
 * If another node has been promoted since, each disk has writes that the other lacks, and DRBD erases those of the secondary
 * as soon as they connect. So that replica is *held*: it stays down until an operator gives up one of the two disks' writes.
 */
import { type ReplicatedDisk, replicatedDisks } from '@nyx/config';
import type { ClusterState, ConfiguredState, LoneWrites } from './cluster-state.ts';
import { claimantOf } from './overrides.ts';

/** The feature level that introduced these records. */
export const LONE_WRITES_LEVEL = 2;

type Key = Pick<LoneWrites, 'volume' | 'node'>;

const isFor = ({ volume, node }: Key, other: Key): boolean => volume === other.volume && node === other.node;

export const loneWritesOf = ({ loneWrites }: ClusterState, key: Key): LoneWrites | undefined =>
  loneWrites?.find((each) => isFor(each, key));

/** Adds the record, or replaces the one for its volume and node. */
export function recordLoneWrites(state: ClusterState, record: LoneWrites): void {
  state.loneWrites = [...(state.loneWrites ?? []).filter((each) => !isFor(each, record)), record];
}

/** An empty list is removed, so that the previous release can read the state again. */
export function forgetLoneWrites(state: ClusterState, hasEnded: (record: LoneWrites) => boolean): void {
  if (!state.loneWrites?.some(hasEnded)) return;
  state.loneWrites = state.loneWrites.filter((each) => !hasEnded(each));
  if (state.loneWrites.length === 0) delete state.loneWrites;
}

/** Ends the records of removed volumes and nodes, and those whose writes the node's own claim protects by now. */
export function followLoneWrites({ state, configuration }: ConfiguredState): void {
  forgetLoneWrites(state, ({ volume, node, givenUpBoot }) => {
    const disk = replicatedDisks(configuration).find(({ name }) => name === volume);
    if (!disk || !configuration.nodes.some(({ name }) => name === node)) return true;
    // The claim of a node whose writes are given up lasts until that change is committed.
    return givenUpBoot === undefined && claimantOf(state, disk.resource) === node;
  });
}

export interface HeldReplica {
  readonly disk: ReplicatedDisk;
  readonly node: string;
  /** The node that has the promotion claim, and whose data would replace that of `node`. */
  readonly holder: string;
}

export const heldReplicas = ({ state, configuration }: ConfiguredState): readonly HeldReplica[] =>
  (state.loneWrites ?? []).flatMap(({ volume, node, givenUpBoot }) => {
    const disk = replicatedDisks(configuration).find(({ name }) => name === volume);
    const holder = disk ? claimantOf(state, disk.resource) : null;
    return disk && holder !== null && holder !== node && givenUpBoot === undefined ? { disk, node, holder } : [];
  });
