/** Finds a third DRBD host and DRBD's own quorum on this host. No decision of the cluster depends on the result. */
import {
  describeUnsupportedDrbd,
  UNSUPPORTED_DRBD_FEATURES,
  type UnsupportedDrbd,
  type UnsupportedDrbdFeature,
} from '@nyx/config';
import type { NodeProblem } from '@nyx/contract';
import { type DrbdFiles, unsupportedInFiles } from '../handover/drbd-edits.ts';
import { drbdObjects } from './drbd-state.ts';

/** The kernel's state shows a quorum only while it is lost. */
function unsupportedInKernel(state: string, name: string): UnsupportedDrbdFeature[] {
  const objects = drbdObjects(state).filter(({ words }) => words.get('name') === name);
  const peerCount = objects.filter(({ kind }) => kind === 'connection').length;
  const lacksQuorum = objects.some(({ words }) => words.get('quorum') === 'no');
  const isUsed = { 'third-host': peerCount > 1, quorum: peerCount > 0 && lacksQuorum };
  return UNSUPPORTED_DRBD_FEATURES.filter((feature) => isUsed[feature]);
}

/**
 * Returns the unsupported features of the DRBD resources `volumes`. `state` is the output of `drbdsetup events2 --now`. It
 * counts too, because an edited file takes effect only with `drbdadm adjust`.
 */
export const unsupportedDrbd = (files: DrbdFiles, state: string, volumes: readonly string[]): UnsupportedDrbd[] =>
  volumes.flatMap((name) =>
    [...new Set([...unsupportedInFiles(files, name), ...unsupportedInKernel(state, name)])].map((feature) => ({
      name,
      feature,
    })),
  );

/** The problem belongs to no node, so the status shows it once although both hosts report it. */
export const unsupportedDrbdProblem = (found: UnsupportedDrbd): NodeProblem => ({
  code: 'NYX_CLUSTER_DRBD_UNSUPPORTED',
  ...describeUnsupportedDrbd(found),
  nodes: [],
  subject: `${found.name} ${found.feature}`,
});
