/** Collects the status from the parts of the manager's core. */

import { placedPrimitives } from '@nyx/config';
import type { ClusterService, StatusView } from '@nyx/contract';
import { withUnknownVerdict } from '@nyx/contract/problems';
import type { ClusterModel } from '@nyx/scheduler';
import type { Freeze } from '../member/freeze.ts';
import type { LocalRole } from '../member/local-role.ts';
import type { MemberReports } from '../member/member-reports.ts';
import type { RingWatch } from '../member/ring-watch.ts';
import type { WitnessHandler } from '../member/witness/witness-handler.ts';
import type { Environment } from '../replicated/apply/context.ts';
import { requiredFeatureLevel } from '../replicated/apply/feature-level.ts';
import type { Membership, Replica } from '../replicated/replica.ts';
import { guarded } from '../replicated/reporting/guard.ts';
import { knownNodes } from '../replicated/state/instance-queries.ts';
import { emptyReporting, sealed } from '../replicated/state/reporting-data.ts';
import { statusView, statusWithoutVerdict } from './status-view.ts';
import type { StatusInput } from './view-input.ts';

export interface StatusSources {
  readonly self: Membership;
  readonly cluster: string;
  readonly environment: Environment;
  readonly epochMs: number;
  readonly clusterMs: number;
  /** May throw if the state is inconsistent. */
  readonly model: () => ClusterModel | null;
  readonly replica: Replica;
  readonly localRole: LocalRole;
  readonly ring: RingWatch;
  readonly unresponsive: StatusInput['unresponsive'];
  readonly inGracePeriod: readonly string[];
  readonly reports: MemberReports;
  readonly freeze: Freeze;
  readonly witness: WitnessHandler;
  readonly ownProblems: StatusInput['ownProblems'];
}

/** If the whole status cannot be computed, returns as much as can, and the exception becomes a problem. */
export function localStatus(sources: StatusSources): StatusView {
  const { state } = sources.replica;
  const attempt = (view: () => StatusView) => guarded(state, 'computing the status', view);
  const withoutEvents = (input: StatusInput): StatusInput => ({
    ...input,
    state: { ...state, reporting: sealed(emptyReporting()) },
  });
  const minimal = () => withoutEvents({ ...inputWithoutPlan(sources), configuration: null, isCurrent: false });
  const unjudged = (input: StatusInput) =>
    withUnknownVerdict(statusWithoutVerdict(input), 'bug', [...input.frozenBy, ...input.ownProblems]);
  return (
    attempt(() => statusView(statusInputOf(sources))) ??
    attempt(() => unjudged(withoutEvents(statusInputOf(sources)))) ??
    // The status must report a fault even if the scheduler fails on this state.
    (sources.freeze.isFrozen ? attempt(() => statusView(minimal())) : null) ??
    unjudged(minimal())
  );
}

/** Like the status, this must work on an inconsistent state, or the API would refuse the commands that repair it. */
export function namesInStatus(
  { state, configuration }: Replica,
  { roster }: Membership,
): ReturnType<ClusterService['names']> {
  const nodes = configuration && guarded(state, 'computing the status', () => knownNodes(state, configuration));
  const placed = configuration ? placedPrimitives(configuration) : [];
  return {
    nodes: (nodes ?? roster).map(({ name }) => name),
    resources: [...placed.map(({ primitive }) => primitive.id), ...new Set(placed.flatMap(({ group }) => group ?? []))],
  };
}

export function statusInputOf(sources: StatusSources): StatusInput {
  const model = sources.model();
  return { ...inputWithoutPlan(sources), plan: model && sources.environment.schedule(model) };
}

function nyxVersionsOf({ self, environment, replica }: StatusSources): StatusInput['nyxVersions'] {
  const versions = new Map([[self.name, environment.nyxVersion]]);
  for (const { name, nyxVersion } of replica.round?.summaries.values() ?? []) versions.set(name, nyxVersion);
  return versions;
}

function inputWithoutPlan(sources: StatusSources): StatusInput {
  const { self, cluster, epochMs, clusterMs, replica, localRole, ring, reports, freeze, witness } = sources;
  const { state, configuration, inSync, partitionRole, round, memberNames } = replica;
  const agreement = round?.agreement ?? null;
  return {
    self,
    cluster,
    epochMs,
    clusterMs,
    localRole: localRole.state,
    localRoleReason: localRole.reason(inSync),
    isCurrent: inSync,
    isFrozen: freeze.isFrozen,
    state,
    partitionRole: inSync ? partitionRole : 'non-primary',
    agreement,
    isRecovered: replica.isRecovered && replica.isPrimary,
    members: memberNames,
    nyxVersions: nyxVersionsOf(sources),
    requiredFeatureLevel: requiredFeatureLevel(state, sources.environment),
    configuration,
    roster: self.roster,
    membership: ring.membership,
    links: ring.links,
    unresponsive: sources.unresponsive,
    inGracePeriod: sources.inGracePeriod,
    refusedPeers: ring.refusedPeers,
    answeringPeers: ring.answeringPeers,
    plan: null,
    witness: witness.view,
    detectionSkewMs: ring.detectionSkewMs,
    ownFitness: reports.fitness,
    ownNetworkFailure: reports.conditions.networkFailure,
    ownProblems: sources.ownProblems,
    frozenBy: freeze.warnings(),
  };
}
