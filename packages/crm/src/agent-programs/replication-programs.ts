/**
 * `drbd-fence-peer` and `drbd-unfence-peer`: Nyx's own, for replicated disks.
 *
 * DRBD calls the first when a promoted copy goes on without its peer, and before a copy is promoted that cannot ask its peer. From its return
 * on no other node can be promoted, so that older data never replace later ones. The manager ends that once the peer has caught up; the second
 * ends it at once.
 */
import type { ResourceModel } from '@nyx/scheduler';
import { claimOf } from '../controller/planning/constraint-models.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { primitivesIn } from './known-names.ts';
import { type AgentProgram, type KnownCluster, type ProgramCall, ProgramFailure } from './program-call.ts';

/** What DRBD takes for "the peer's copy counts as outdated" (drbd.conf(5), `fence-peer`). */
const PEER_OUTDATED = 4;

export const claimLatestData: AgentProgram = async (call, cluster) => {
  const resource = replicatedBy(call, await cluster.known());
  const { name } = cluster.self;
  await cluster.submitPatiently({ type: 'claim-promotion', resource, node: name });
  throw new ProgramFailure(PEER_OUTDATED, `${resource} is promoted on ${name} alone until its peer has caught up`);
};

export const releaseLatestData: AgentProgram = async (call, cluster) => {
  const known = await cluster.known();
  const resource = replicatedBy(call, known);
  const isClaimed = known.model.constraints.locations.some(({ id }) => id === claimOf(resource));
  if (isClaimed) await cluster.submitPatiently({ type: 'release-promotion', resource });
  return '';
};

/** The promotable resource whose agent has the device that DRBD names; people may name the resource itself. */
function replicatedBy({ words }: ProgramCall, { model }: KnownCluster): string {
  const [device, ...others] = words;
  if (device === undefined || others.length > 0) {
    throw new ProgramFailure(PROGRAM_EXIT.usage, 'it takes the name of one resource of DRBD');
  }
  const replicates = (each: ResourceModel): boolean =>
    each.id === device || primitivesIn(each).some(({ parameters }) => parameters.drbd_resource === device);
  const resource = model.resources.find((each) => each.kind === 'clone' && replicates(each));
  if (resource) return resource.id;
  throw new ProgramFailure(
    PROGRAM_EXIT.noSuch,
    `no resource of the cluster has the parameter drbd_resource: ${device}`,
  );
}
