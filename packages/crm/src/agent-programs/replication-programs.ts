/**
 * Nyx's DRBD handlers, `drbd-fence-peer` and `drbd-unfence-peer`.
 *
 * DRBD calls `drbd-fence-peer` when a primary loses its peer, and before it promotes a node that cannot reach its peer.
 * After the handler returns, no other node can be promoted, so outdated data never replaces newer data. The manager
 * lifts that restriction once the peer has resynchronized. `drbd-unfence-peer` lifts it immediately, and changes no disk.
 */
import type { ResourceModel } from '@nyx/scheduler';
import { promotionRestrictionId } from '../replicated/model/constraint-models.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { primitivesIn } from './known-names.ts';
import { type AgentProgram, type KnownCluster, type ProgramCall, ProgramFailure } from './program-call.ts';

/** The exit code that DRBD reads as "the peer is outdated" (see `fence-peer` in drbd.conf(5)). */
const PEER_OUTDATED = 4;

export const claimLatestData: AgentProgram = async (call, cluster) => {
  const resource = replicatedBy(call, await cluster.known());
  const { name } = cluster.self;
  await cluster.submitWithRetry({ type: 'claim-promotion', resource, node: name });
  throw new ProgramFailure(
    PEER_OUTDATED,
    `${resource} can be promoted only on ${name} until its peer has resynchronized`,
  );
};

export const releaseLatestData: AgentProgram = async (call, cluster) => {
  const known = await cluster.known();
  const resource = replicatedBy(call, known);
  const isClaimed = known.model.constraints.locations.some(({ id }) => id === promotionRestrictionId(resource));
  if (isClaimed) await cluster.submitWithRetry({ type: 'release-promotion', resource });
  return '';
};

/** Returns the clone that manages the DRBD resource named in the call. The clone's own ID is accepted too. */
function replicatedBy({ words }: ProgramCall, { model }: KnownCluster): string {
  const [device, ...others] = words;
  if (device === undefined || others.length > 0) {
    throw new ProgramFailure(PROGRAM_EXIT.usage, 'expected exactly one DRBD resource name');
  }
  const replicates = (each: ResourceModel): boolean =>
    each.id === device || primitivesIn(each).some(({ parameters }) => parameters.drbd_resource === device);
  const resource = model.resources.find((each) => each.kind === 'clone' && replicates(each));
  if (resource) return resource.id;
  throw new ProgramFailure(PROGRAM_EXIT.noSuch, `no cluster resource has the parameter drbd_resource: ${device}`);
}
