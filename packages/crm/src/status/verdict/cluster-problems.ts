/** The problems of the membership, the nodes and the links, and those that the warnings describe. */

import { devicesFor, isPromotable, replicatedDisks } from '@nyx/config';
import type { FencingStatus, NodeStatus } from '@nyx/contract';
import { draftOf, nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { inSteps, type NyxErrorCode, t } from '@nyx/foundation';
import { remedyOfUnusableLink } from '../../member/ring-problems.ts';
import type { Rejection } from '../rejected-peers.ts';
import type { HealthFacts } from './health-facts.ts';
import { describeRequest } from './resource-problems.ts';

/** The warnings whose problem is more than a plain warning. */
const WARNING_PROBLEMS: Readonly<Record<string, Partial<ProblemDraft>>> = {
  NYX_CLUSTER_STATE_INCONSISTENT: { kind: 'manager', severity: 'critical', state: 'no-redundancy' },
  NYX_CLUSTER_MESSAGE_INVALID: { kind: 'manager' },
  NYX_CLUSTER_MESSAGE_UNSENT: { kind: 'manager' },
  NYX_CLUSTER_WAITING_FOR_PEERS: { kind: 'quorum', severity: 'critical' },
  NYX_CLUSTER_MULTIPLY_ACTIVE: { kind: 'resource', severity: 'critical' },
  NYX_CLUSTER_STOP_BLOCKED: { kind: 'resource', severity: 'critical' },
  NYX_CLUSTER_DATA_PARTED: { kind: 'data', severity: 'critical' },
  NYX_CLUSTER_DATA_DISK_LOST: { kind: 'data' },
  NYX_CLUSTER_DIVERGED: { needsChange: true },
  NYX_CLUSTER_UNFENCED: { kind: 'unfenced' },
  NYX_CLUSTER_NO_FENCE_DEVICE: { kind: 'device' },
  NYX_CLUSTER_FENCING_FAILS: { kind: 'device' },
  NYX_CONFIG_UNSAFE_FENCE_DEVICE: { kind: 'device' },
  NYX_CLUSTER_WITNESS_UNUSABLE: { kind: 'witness' },
  NYX_CLUSTER_WITNESS_DISARMED: { kind: 'witness' },
  NYX_CLUSTER_WATCHDOG_NOT_ARMED: { kind: 'witness' },
  NYX_CLUSTER_REVOKED_CREDENTIAL_USED: { kind: 'security' },
  NYX_CLUSTER_KEY_ROTATION_DUE: { kind: 'security' },
  NYX_RING_KEY_EXPOSED: { kind: 'security' },
  NYX_RING_KEY_WRITABLE: { kind: 'security' },
  NYX_HOST_SECRET_EXPOSED: { kind: 'security' },
  NYX_HOST_SECRET_WRITABLE: { kind: 'security' },
  NYX_HOST_DIRECTORY_WRITABLE: { kind: 'security' },
  NYX_API_AUDIT_NOT_STORED: { kind: 'security' },
  NYX_API_CERTIFICATE_INVALID: { kind: 'security' },
  NYX_API_CERTIFICATE_EXPIRING: { kind: 'security' },
} satisfies Partial<Record<NyxErrorCode, Partial<ProblemDraft>>>;

export function clusterProblems(facts: HealthFacts): readonly ProblemDraft[] {
  const warned = warningProblems(facts);
  const membership = membershipProblems(facts, warned);
  const unfenced = warned.flatMap(({ kind, nodes = [] }) => (kind === 'fencing' ? nodes : []));
  // The absent nodes are the cause of lost quorum, and a failing device is the cause of failed fencing.
  const nodes = membership.length > 0 ? [] : facts.status.nodes.filter(({ name }) => !unfenced.includes(name));
  const covered: readonly unknown[] = rejectionsIn(facts).flatMap(({ covers }) => covers);
  const isRepeated = ({ kind, code, identity, nodes: targets }: ProblemDraft): boolean =>
    kind === 'quorum' ||
    (code === 'NYX_CLUSTER_DATAGRAMS_REJECTED' && identity.some((subject) => covered.includes(subject))) ||
    (code !== undefined && code === membership[0]?.code) ||
    (kind === 'device' && unfenced.some((name) => targets?.includes(name)));
  // Devices that share a management network fail with the same error as the fencing, so theirs is shown on request.
  const fencingErrors = warned.flatMap(({ kind, error }) => (kind === 'fencing' && error) || []);
  const withoutRepeatedError = (problem: ProblemDraft): ProblemDraft => {
    const { error, ...rest } = problem;
    if (!error || problem.kind !== 'device' || fencingErrors.length === 0) return problem;
    return fencingErrors.includes(error) ? rest : { ...rest, details: [t`Error: ${error}`] };
  };
  return [
    ...membership,
    ...warned
      .filter((problem) => !isRepeated(problem) && !facts.links.some((link) => isCauseOf(link, problem)))
      .map(withoutRepeatedError),
    ...nodes.flatMap((node) =>
      nodeProblems(facts, node).map((problem) => ({ ...problem, ...adviceIfHeard(facts, node, problem) })),
    ),
    ...linkProblems(facts, warned),
  ].map((problem) => withRunningPeer(facts, problem));
}

/** Replaces the step and the details of a problem about an absent node that is running, which may advise a recovery. */
function withRunningPeer(facts: HealthFacts, problem: ProblemDraft): ProblemDraft {
  const { kind, nodes = [], nextStep } = problem;
  const { status, configuration, hasPeerWon, stepsIfRunning } = facts;
  if (!nextStep || !['quorum', 'fencing', 'node'].includes(kind)) return problem;
  const absent = status.nodes.filter(({ name, state }) => nodes.includes(name) && ABSENT.includes(state));
  const [running] = absent.flatMap(({ name }) => {
    const steps = stepsIfRunning(name);
    return steps ? [{ name, steps }] : [];
  });
  if (!running || (kind === 'quorum' && rejectionsIn(facts).length > 0)) return problem;
  const { name, steps } = running;
  // The steps for a new cluster, and for a node that has lost at the witness, still apply and have no recovery.
  if (kind === 'quorum' && (status.configuration.version === 0 || hasPeerWon))
    return { ...problem, nextStep: nextStepOf(inSteps([nextStep.text, ...steps.slice(-1)])) };
  const [device] = kind === 'fencing' && configuration ? devicesFor(configuration, name) : [];
  const repair = device
    ? [
        t`If ${name} cannot rejoin, repair its fence device, so that Nyx can fence it. To test the device, run: [[nyxctl fence-device test ${device.id}]]`,
      ]
    : [];
  return { ...problem, details: [], nextStep: nextStepOf(inSteps([...steps, ...repair])) };
}

const ABSENT: readonly NodeStatus['state'][] = ['lost', 'fencing', 'fenced', 'left', 'never-seen'];

const rejectionsIn = ({ status, rejectionOf }: HealthFacts): readonly Rejection[] =>
  status.nodes.flatMap(({ name, state }) => (ABSENT.includes(state) && rejectionOf(name)) || []);

const rejectionAdvice = ({ cause, remedy }: Rejection) => ({
  causes: [cause],
  isSelfExplanatory: false,
  nextStep: nextStepOf(remedy),
});

const warningProblems = ({ warnings }: HealthFacts): readonly ProblemDraft[] =>
  warnings.map((each) => ({ ...draftOf(each), ...WARNING_PROBLEMS[each.code], ...each.problem }));

/** Whether a recovery can give up an absent node's writes. Without a witness, DRBD needs `--use-local-data` for that. */
function mayPromoteStaleData({ configuration, status }: HealthFacts): boolean {
  if (!configuration) return false;
  const guarded = new Set<string>(status.witness ? [] : replicatedDisks(configuration).map(({ resource }) => resource));
  return configuration.resources.some(({ id }) => isPromotable(configuration, id) && !guarded.has(id));
}

function membershipProblems(facts: HealthFacts, warned: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const { manager, quorum, seenBy, nodes, configuration } = facts.status;
  const wait = warned.find(({ kind }) => kind === 'quorum');
  const services = facts.services.map(({ id }) => id);
  const own = { kind: 'manager', identity: [manager.state], state: 'unknown', nodes: [seenBy], services } as const;
  if (manager.state === 'refused') {
    const refusal = warned.find(({ code }) => code === facts.refusalCode);
    const nextStep =
      refusal?.nextStep ?? nextStepOf(t`Check the log on ${seenBy}: [[${seenBy}# journalctl -u nyxd -n 20]]`);
    const summary = t`${seenBy} cannot join the cluster.`;
    return [
      {
        ...own,
        ...(refusal?.code && { code: refusal.code }),
        severity: 'critical',
        summary,
        causes: [manager.reason],
        nextStep,
      },
    ];
  }
  if (wait || !quorum.quorate) {
    const remedy = wait?.nextStep?.text ?? t`Start or reconnect the missing nodes.`;
    // A node that cannot use any link must not conclude that the others are down.
    const isCutOff = nodes.some(({ links }) => links.length > 0 && links.every(({ localProblem }) => localProblem));
    const canRecover = wait && configuration.version > 0 && !facts.hasPeerWon && !mayPromoteStaleData(facts);
    const [rejection] = rejectionsIn(facts);
    return [
      {
        kind: 'quorum',
        ...(wait?.code && { code: wait.code }),
        identity: [],
        state: facts.isCurrent ? 'no-redundancy' : 'unknown',
        severity: 'critical',
        summary: quorum.quorate
          ? t`The reachable nodes are waiting for other nodes, and start no resources.`
          : t`The reachable nodes have no quorum, and start no resources.`,
        causes: [wait?.summary ?? quorum.reason],
        // Only with a witness is there more to say than the number of votes.
        isSelfExplanatory: !quorum.quorate && !facts.status.witness && facts.isCurrent,
        details: isCutOff ? [] : (wait?.details ?? []),
        nextStep: isCutOff
          ? nextStepOf(remedyOfUnusableLink(seenBy))
          : nextStepOf(remedy, canRecover ? { type: 'recover' } : null),
        ...(rejection && {
          ...rejectionAdvice(rejection),
          // The datagrams can be forged, which must not hide the way to a recovery.
          details: [t`If ${rejection.peer} is in fact powered off, the datagrams are forged.`, remedy],
        }),
        nodes: nodes.filter(({ state }) => !['online', 'standby', 'joining'].includes(state)).map(({ name }) => name),
        services,
      },
    ];
  }
  if (facts.isCurrent && configuration.version > 0) return [];
  // After each membership change, even the DC has no current state until the members have agreed again.
  if (manager.state !== 'joining')
    return [{ ...own, severity: 'unknown', summary: t`${seenBy} is synchronizing the cluster state`, nextStep: null }];
  const summary = t`${seenBy} is joining the cluster.`;
  return [{ ...own, severity: 'unknown', summary, causes: [manager.reason], nextStep: null }];
}

/** A member is fenced for a reason that the operator does not know yet. For a lost node, the reason only explains the delay. */
function fencingProblem(
  { countdownFor, conditionOf }: HealthFacts,
  { name, pending }: NodeStatus,
  { state, reason }: FencingStatus['pending'][number],
): Pick<ProblemDraft, 'summary'> & Partial<ProblemDraft> {
  if (conditionOf(name) !== 'lost') return { summary: t`${name} must be fenced.`, causes: [reason, pending] };
  const countdown = countdownFor(name);
  const summary =
    state === 'self-fencing'
      ? t`${name} is not responding, so Nyx is waiting for its watchdog.`
      : t`${name} is not responding and must be fenced.`;
  return { summary, countdown, causes: [pending, reason], isSelfExplanatory: countdown !== null };
}

/** The top-level resources whose state cannot be checked now. */
const uncheckedResources = ({ assessments }: HealthFacts): readonly string[] =>
  [...assessments].flatMap(([id, { health }]) => (health.is === 'unknown' ? id : []));

/** The ring delivers no messages while it waits for a member, so no service can be recovered meanwhile. */
const unresponsiveProblem = (facts: HealthFacts, name: string): ProblemDraft => ({
  kind: 'node',
  identity: ['unresponsive'],
  ...(uncheckedResources(facts).length > 0 ? { state: 'unknown', severity: 'unknown' } : { state: 'no-redundancy' }),
  summary: t`${name} is not responding.`,
  causes: [t`It may only be paused, so Nyx waits as long as the timing profile allows before it counts as lost.`],
  countdown: facts.countdownFor(name),
  nextStep: null,
  services: facts.services.map(({ id }) => id),
  nodes: [name],
});

/** The services on the node cannot be checked until its manager is back, and are no problem of their own. */
function managerProblem(facts: HealthFacts, name: string): Pick<ProblemDraft, 'summary'> & Partial<ProblemDraft> {
  const unchecked = uncheckedResources(facts);
  const countdown = facts.countdownFor(name);
  return {
    summary: t`The manager on ${name} is down.`,
    countdown,
    isSelfExplanatory: countdown !== null,
    ...(unchecked.length > 0 && { state: 'unknown', severity: 'unknown', services: facts.servicesWith(unchecked) }),
  };
}

/** An absent node that can be heard is running, so its step is not to start it. */
function adviceIfHeard(facts: HealthFacts, { name, state }: NodeStatus, { nextStep }: ProblemDraft) {
  if (nextStep === null || !ABSENT.includes(state)) return {};
  const rejection = facts.rejectionOf(name);
  if (rejection) return rejectionAdvice(rejection);
  // Its links would not tell: they count as up for a while after a shutdown.
  if (!facts.isInRing(name)) return {};
  const text = t`nyxd runs on ${name}, but has not joined. To see why, run there: [[${name}# nyxctl status]]`;
  return { nextStep: nextStepOf(text) };
}

function nodeProblems(facts: HealthFacts, node: NodeStatus): readonly ProblemDraft[] {
  const { status, absenceOf, conditionOf } = facts;
  const { name, state, pending } = node;
  const about = { kind: 'node', identity: [state, absenceOf(name)], nodes: [name], causes: [pending] } as const;
  const start = nextStepOf(
    t`Make sure that ${name} is powered on and connected, and run there: [[${name}# systemctl start nyxd]]`,
  );
  const fencing = status.fencing.pending.find(({ target }) => target === name);
  if (fencing) {
    const wording = fencingProblem(facts, node, fencing);
    return [{ ...about, kind: 'fencing', severity: 'critical', nextStep: null, ...wording }];
  }
  if (facts.unresponsive.includes(name)) return [unresponsiveProblem(facts, name)];
  switch (state) {
    case 'lost':
    case 'fencing':
      return [{ ...about, severity: 'critical', summary: t`${name} is not responding.`, nextStep: start }];
    case 'fenced': {
      // With a witness, the node may only have stopped its resources.
      const summary = status.witness
        ? t`${name} counts as fenced and has not rejoined.`
        : t`${name} was fenced and has not rejoined.`;
      const powerOn = nextStepOf(
        t`If ${name} is off, fix the cause and run: [[nyxctl node power-on ${name}]]. If it has booted, check its network and run there: [[${name}# systemctl start nyxd]]`,
        { type: 'power-on', node: name },
      );
      return [{ ...about, summary, nextStep: facts.canPowerOn(name) && facts.canStoreCommands ? powerOn : start }];
    }
    case 'left':
      return [{ ...about, summary: t`${name} has left the cluster.`, nextStep: start }];
    case 'never-seen':
      return [{ ...about, summary: t`${name} has not been seen yet.`, nextStep: start }];
    case 'joining':
      if (conditionOf(name) === 'manager-gone') return [{ ...about, nextStep: null, ...managerProblem(facts, name) }];
      return [{ ...about, summary: t`${name} is joining the cluster.`, nextStep: null }];
    case 'standby':
    case 'online': {
      // A standby after a failure has its own warning.
      if (!node.standby) return pending === null ? [] : [{ ...about, summary: pending, causes: [], nextStep: null }];
      const nextStep = nextStepOf(t`When the work on it is finished, run: [[nyxctl unstandby ${name}]]`, {
        type: 'unstandby',
        node: name,
      });
      const summary = t`${name} is in standby.`;
      const request = facts.standbyRequestOf(name);
      const causes = [request && describeRequest(request), pending];
      return [{ ...about, kind: 'standby', identity: [request?.at], summary, causes, nextStep }];
    }
  }
}

/** Whether the problem says that a node cannot use its end of the link that is down. */
const isCauseOf = (outage: HealthFacts['links'][number], { code, identity, nodes = [] }: ProblemDraft): boolean =>
  code === ('NYX_CLUSTER_LINK_UNUSABLE' satisfies NyxErrorCode) &&
  identity.includes(String(outage.link)) &&
  nodes.some((node) => outage.nodes.includes(node));

const linkProblems = ({ links }: HealthFacts, warned: readonly ProblemDraft[]): readonly ProblemDraft[] =>
  links.map((outage) => {
    const { link, nodes, since } = outage;
    const causes = warned.filter((problem) => isCauseOf(outage, problem));
    const remedy = t`Check the cable, the interfaces and the firewall of link ${link} on both nodes.`;
    return {
      kind: 'link',
      identity: [link, since],
      summary: t`Link ${link} between ${nodes[0]} and ${nodes[1]} is down.`,
      causes: causes.map(({ summary }) => summary),
      nextStep: causes[0]?.nextStep ?? nextStepOf(remedy),
      nodes,
    };
  });
