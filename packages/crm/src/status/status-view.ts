/**
 * Builds the status from the replicated state, the ring's view and the plan's reasons. This is a pure function, so
 * nodes with the same state differ only in their local observations.
 */

import { linkStatusOf, type NodeState, type NodeStatus, type StatusView, type WitnessStatus } from '@nyx/contract';
import { t } from '@nyx/foundation';
import { isRuledOutWhenReady } from '../health/readiness.ts';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { linkOutages } from '../replicated/reporting/link-outages.ts';
import { findNode, isInStandby, type NodeRecord, versionOf } from '../replicated/state/cluster-state.ts';
import { listFaults } from '../replicated/state/failures.ts';
import { isUnfit } from '../replicated/state/fitness.ts';
import { knownNodes } from '../replicated/state/instance-queries.ts';
import { effectiveOverrides } from '../replicated/state/overrides.ts';
import { usesWitness } from '../replicated/state/witness-terms.ts';
import { isoTime } from '../replicated/state/writer.ts';
import { renderPhrase } from '../reporting/phrases.ts';
import { isUncertainGap } from '../reporting/service-events.ts';
import { databaseStatuses } from './database-status.ts';
import { fencingStatus } from './fencing-status.ts';
import { replicaStatuses } from './replica-status.ts';
import { resourceStatuses, withIntendedStops } from './resource-status.ts';
import { standingByOnFail } from './standby-on-fail.ts';
import { type BareStatus, collectHealthFacts } from './verdict/health-facts.ts';
import { withVerdict } from './verdict/verdict.ts';
import type { StatusInput } from './view-input.ts';
import { describeNodeWaitWithRemedy } from './waits.ts';
import { describeSelfFenced, isUnusable, witnessStatus } from './witness-status.ts';

const MANAGER_STATES = {
  joining: 'joining',
  lastSurvivor: 'joining',
  catchingUp: 'joining',
  member: 'member',
  dc: 'dc',
  refused: 'refused',
} as const;

/** The status lists only the latest failures. */
const FAILURES_SHOWN = 100;

export function statusView(input: StatusInput): StatusView {
  const facts = collectHealthFacts(input, statusWithoutVerdict(input));
  const resources = withIntendedStops(facts.status.resources, facts.assessments);
  return withVerdict({ ...facts, status: { ...facts.status, resources } });
}

export function statusWithoutVerdict(input: StatusInput): BareStatus {
  const { state, membership } = input;
  const resources = resourceStatuses(input);
  const witness = witnessStatus(input);
  return {
    cluster: input.cluster,
    seenBy: input.self.name,
    at: isoTime(input.epochMs),
    manager: { state: MANAGER_STATES[input.localRole], reason: input.localRoleReason },
    quorum: {
      quorate: input.isRecovered || (membership?.quorum.quorate ?? false),
      votes: membership?.quorum.votes ?? 0,
      expectedVotes: membership?.quorum.expectedVotes ?? input.roster.length,
      twoNode: membership?.quorum.twoNode ?? false,
      waitingFor: [...(membership?.quorum.waitingFor ?? [])],
      reason: quorumReason(input),
      ...quorumWithWitness(input, witness),
    },
    dc: input.isCurrent ? state.dc : null,
    settled: input.isCurrent && state.settled,
    configuration: {
      version: versionOf(state),
      digest: state.committed.version?.digest ?? '',
      author: state.committed.version?.by ?? '',
    },
    requiredFeatureLevel: input.requiredFeatureLevel,
    overrides: [...(input.configuration ? effectiveOverrides(state, input.configuration) : state.committed.overrides)],
    observing: observingStatus(input),
    fencing: fencingStatus(input),
    witness,
    nodes: nodeStatuses(input),
    resources,
    replicas: replicaStatuses(input),
    databases: databaseStatuses(input),
    takeoverGaps: input.configuration?.observing ? null : takeoverGaps(input, witness),
    lastFailoverTest: lastFailoverTest(input),
    failures: listFaults(state)
      .slice(-FAILURES_SHOWN)
      .map(({ intervalMs: _, ...failure }) => failure),
    lastEvent: reportingOf(state).lastSeq,
  };
}

const observingStatus = ({ state, configuration, isCurrent }: StatusInput): StatusView['observing'] =>
  configuration?.observing
    ? { mayEnd: !isCurrent || state.proposals.some(({ kind }) => kind === 'configuration') }
    : null;

function takeoverGaps(
  { state, isCurrent, isFrozen }: StatusInput,
  witness: WitnessStatus | null,
): StatusView['takeoverGaps'] {
  // A frozen cluster must not claim that failover is ready.
  const gaps = isCurrent && !isFrozen ? state.takeoverGaps : null;
  // The DC updates the gaps a second after a change. Until then, they must not contradict the state of the witness.
  const isOutdated =
    witness?.state === 'ready'
      ? gaps?.some(isRuledOutWhenReady)
      : gaps?.length === 0 && usesWitness(state) && (witness?.state !== 'degraded' || isUnusable(witness));
  return gaps === null || isOutdated
    ? null
    : gaps.map((gap) => ({
        node: gap.node,
        resources: gap.resources,
        why: renderPhrase(gap.why),
        uncertain: isUncertainGap(gap),
      }));
}

/** The replicated state keeps the field names that are on disk; the API has its own. */
function lastFailoverTest({ state }: StatusInput): StatusView['lastFailoverTest'] {
  const test = reportingOf(state).lastFailoverTest;
  if (!test) return null;
  const { failure, ...rest } = test;
  return { ...rest, failure: failure ? renderPhrase(failure) : null };
}

function quorumReason({ membership, isRecovered }: StatusInput): string {
  if (!membership) return t`the membership layer has not reported the quorum state yet`;
  const { quorate, reason } = membership.quorum;
  return isRecovered && !quorate ? t`an operator confirmed that the other nodes are powered off` : reason;
}

/** The ring gives quorum to either of two nodes. With a witness, a lone node has it only if it may continue. */
function quorumWithWitness(input: StatusInput, witness: WitnessStatus | null): Partial<StatusView['quorum']> {
  if (!witness) return {};
  const { state, reason } = witness;
  if (state === 'alone' || state === 'blocked') return { quorate: state === 'alone', reason, waitingFor: [] };
  return state === 'changing' && input.witness?.situation === 'contending' ? { reason } : {};
}

function nodeStatuses(input: StatusInput): NodeStatus[] {
  const names = input.configuration
    ? knownNodes(input.state, input.configuration)
    : input.roster.map((node) => ({ ...node, isConfigured: true }));
  const { state, configuration, isCurrent } = input;
  const outages = configuration && isCurrent ? linkOutages({ state, configuration }) : [];
  return names.map(({ name, id, isConfigured }) => {
    const downLinks = outages
      .filter(({ nodes }) => nodes.includes(name))
      .map(({ link, nodes: [one, other] }) => ({ link, peer: one === name ? other : one }));
    const record = findNode(input.state, name);
    return {
      name,
      id,
      version: input.nyxVersions.get(name) ?? null,
      state: nodeState(input, name, record),
      standby: !isConfigured || isInStandby(input.state, name),
      unfit: isCurrent && isUnfit(record),
      dc: input.isCurrent && input.state.dc === name,
      links: input.links.filter((link) => link.peer === name).map(linkStatusOf),
      downLinks,
      pending: describeNodeWaitWithRemedy(input, name, record) ?? describeSelfFenced(input, record),
    };
  });
}

function nodeState(input: StatusInput, name: string, record: NodeRecord | undefined): NodeState {
  const absent = input.membership?.absent.find((peer) => peer.name === name);
  const isMember = input.membership?.configuration.members.some((member) => member.name === name) ?? false;
  // The node records on disk may be out of date, so use the ring's view.
  if (!record || !input.isCurrent) return isMember ? 'joining' : (absent?.state ?? 'never-seen');
  if (record.fencing?.phase === 'running') return 'fencing';
  switch (record.condition) {
    case 'online':
    case 'leaving':
      return isInStandby(input.state, name) || standingByOnFail(input).includes(name) ? 'standby' : 'online';
    case 'joining':
    case 'manager-gone':
      return 'joining';
    case 'pending':
      return 'never-seen';
    default:
      return record.condition;
  }
}
