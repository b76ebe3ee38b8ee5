/** The problems of the membership, the nodes and the links, and those that the warnings describe. */

import { isPromotable, replicatedDisks } from '@nyx/config';
import type { FencingStatus, NodeStatus } from '@nyx/contract';
import { draftOf, nextStepOf } from '@nyx/contract/problems';
import { type NyxErrorCode, t } from '@nyx/foundation';
import { remedyOfUnusableLink } from '../../member/ring-problems.ts';
import { describeRequest } from '../../reporting/template.ts';
import type { Rejection } from '../rejected-peers.ts';
import type { HealthFacts } from './health-facts.ts';
import { isOn, type Problem } from './problem.ts';
import { isMissingSecret } from './secret-problems.ts';

type Wording = Pick<Problem, 'summary'> & Partial<Problem>;

/** The warnings whose problem is more than a plain warning. */
const WARNING_PROBLEMS: Readonly<Record<string, Partial<Problem>>> = {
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
} satisfies Partial<Record<NyxErrorCode, Partial<Problem>>>;

/** `warned` are the problems of all warnings. Those that another problem quotes are left out. */
export function clusterProblems(facts: HealthFacts, warned: readonly Problem[]): readonly Problem[] {
  const membership = membershipProblems(facts, warned);
  const covered = rejectionsIn(facts).flatMap(({ covers }) => covers);
  const isQuoted = (problem: Problem): boolean =>
    problem.kind === 'quorum' ||
    problem.code === membership[0]?.code ||
    (problem.subject.type === 'sender' && covered.includes(problem.subject.nameOrAddress)) ||
    facts.links.some((link) => isEndOf(link, problem));
  return [
    ...membership,
    ...warned.filter((problem) => !isQuoted(problem) && !isMissingSecret(problem)),
    ...facts.status.nodes.flatMap((node) => nodeProblems(facts, node)),
    ...linkProblems(facts, warned),
  ];
}

export const ABSENT: readonly NodeStatus['state'][] = ['lost', 'fencing', 'fenced', 'left', 'never-seen'];

export const rejectionsIn = ({ status, rejectionOf }: HealthFacts): readonly Rejection[] =>
  status.nodes.flatMap(({ name, state }) => (ABSENT.includes(state) && rejectionOf(name)) || []);

const rejectionAdvice = ({ cause, remedy }: Rejection) => ({
  causes: [cause],
  isSelfExplanatory: false,
  nextStep: nextStepOf(remedy),
});

export const warningProblems = ({ warnings, servicesWith }: HealthFacts): readonly Problem[] =>
  warnings.map((each) => {
    const [node] = each.problem?.nodes ?? [];
    const subject = node === undefined ? ({ type: 'cluster' } as const) : ({ type: 'host', node } as const);
    const problem: Problem = { ...draftOf(each), subject, ...WARNING_PROBLEMS[each.code], ...each.problem };
    return problem.subject.type === 'check'
      ? { ...problem, services: servicesWith([problem.subject.resource]) }
      : problem;
  });

/** Whether a recovery can give up an absent node's writes. Without a witness, DRBD needs `--use-local-data` for that. */
function mayPromoteStaleData({ configuration, status }: HealthFacts): boolean {
  if (!configuration) return false;
  const guarded = new Set<string>(status.witness ? [] : replicatedDisks(configuration).map(({ resource }) => resource));
  return configuration.resources.some(({ id }) => isPromotable(configuration, id) && !guarded.has(id));
}

function membershipProblems(facts: HealthFacts, warned: readonly Problem[]): readonly Problem[] {
  const { manager, quorum, seenBy, nodes, configuration } = facts.status;
  const wait = warned.find(({ kind }) => kind === 'quorum');
  const services = facts.services.map(({ id }) => id);
  const shared = { subject: { type: 'membership' }, services } as const;
  const own = { ...shared, kind: 'manager', identity: [manager.state], state: 'unknown', nodes: [seenBy] } as const;
  if (manager.state === 'refused') {
    const { code, nextStep: remedy } = warned.find((each) => each.code === facts.refusalCode) ?? {};
    const nextStep = remedy ?? nextStepOf(t`Check the log on ${seenBy}: [[${seenBy}# journalctl -u nyxd -n 20]]`);
    const summary = t`${seenBy} cannot join the cluster.`;
    return [{ ...own, ...(code && { code }), severity: 'critical', summary, causes: [manager.reason], nextStep }];
  }
  if (wait || !quorum.quorate) {
    const remedy = wait?.nextStep?.text ?? t`Start or reconnect the missing nodes.`;
    // A node that cannot use any link must not conclude that the others are down.
    const isCutOff = nodes.some(({ links }) => links.length > 0 && links.every(({ localProblem }) => localProblem));
    const canRecover = wait && configuration.version > 0 && !facts.hasPeerWon && !mayPromoteStaleData(facts);
    const [rejection] = rejectionsIn(facts);
    return [
      {
        ...shared,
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
      },
    ];
  }
  if (facts.isCurrent && configuration.version > 0) return [];
  // After each membership change, even the DC has no current state until the members have agreed again.
  const waiting = { ...own, severity: 'unknown', nextStep: null } as const;
  if (manager.state !== 'joining') return [{ ...waiting, summary: t`${seenBy} is synchronizing the cluster state` }];
  return [{ ...waiting, summary: t`${seenBy} is joining the cluster.`, causes: [manager.reason] }];
}

/** A member is fenced for a reason that the operator does not know yet. For a lost node, the reason only explains the delay. */
function fencingProblem(
  { countdownFor, conditionOf }: HealthFacts,
  { name, pending }: NodeStatus,
  { state, reason }: FencingStatus['pending'][number],
): Wording {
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
const unresponsiveProblem = (facts: HealthFacts, name: string): Wording => ({
  identity: ['unresponsive'],
  ...(uncheckedResources(facts).length > 0 ? { state: 'unknown', severity: 'unknown' } : { state: 'no-redundancy' }),
  summary: t`${name} is not responding.`,
  causes: [t`It may only be paused, so Nyx waits as long as the timing profile allows before it counts as lost.`],
  countdown: facts.countdownFor(name),
  services: facts.services.map(({ id }) => id),
});

/** The services on the node cannot be checked until its manager is back, and are no problem of their own. */
function managerProblem(facts: HealthFacts, name: string): Wording {
  const unchecked = uncheckedResources(facts);
  const countdown = facts.countdownFor(name);
  return {
    summary: t`The manager on ${name} is down.`,
    countdown,
    isSelfExplanatory: countdown !== null,
    ...(unchecked.length > 0 && { state: 'unknown', severity: 'unknown', services: facts.servicesWith(unchecked) }),
  };
}

/** Says how to bring an absent node back. A node that can be heard is running, so its step is not to start it. */
function returnAdvice(facts: HealthFacts, { name, state }: NodeStatus): Pick<Problem, 'nextStep'> {
  const rejection = facts.rejectionOf(name);
  if (rejection) return rejectionAdvice(rejection);
  // Its links would not tell: they count as up for a while after a shutdown.
  if (facts.isInRing(name)) {
    const text = t`nyxd runs on ${name}, but has not joined. To see why, run there: [[${name}# nyxctl status]]`;
    return { nextStep: nextStepOf(text) };
  }
  if (state === 'fenced' && facts.canPowerOn(name) && facts.canStoreCommands) {
    const text = t`If ${name} is off, fix the cause and run: [[nyxctl node power-on ${name}]]. If it has booted, check its network and run there: [[${name}# systemctl start nyxd]]`;
    return { nextStep: nextStepOf(text, { type: 'power-on', node: name }) };
  }
  const text = t`Make sure that ${name} is powered on and connected, and run there: [[${name}# systemctl start nyxd]]`;
  return { nextStep: nextStepOf(text) };
}

function standbyProblem(node: string): Wording {
  const text = t`When the work on it is finished, run: [[nyxctl unstandby ${node}]]`;
  return {
    kind: 'standby',
    summary: t`${node} is in standby.`,
    nextStep: nextStepOf(text, { type: 'unstandby', node }),
  };
}

function nodeProblems(facts: HealthFacts, node: NodeStatus): readonly Problem[] {
  const { status, absenceOf, conditionOf } = facts;
  const { name, state, pending } = node;
  const member = { kind: 'node', subject: { type: 'member', node: name }, nodes: [name], nextStep: null } as const;
  const about = { ...member, identity: [state, absenceOf(name)], causes: [pending] };
  const request = node.standby ? facts.standbyRequestOf(name) : undefined;
  const asked = request && describeRequest(request);
  const standby: Problem = { ...about, ...standbyProblem(name), identity: [request?.at], causes: [asked] };
  // The standby stays a problem during a reboot, so that its reason is shown and its acknowledgment lasts.
  const passing = (wording: Wording): Problem[] => [...(asked ? [standby] : []), { ...about, ...wording }];
  const causes = asked ? [pending, standby.summary, asked] : [pending];
  const absent = (summary: string): Problem => ({ ...about, summary, causes, ...returnAdvice(facts, node) });
  const fencing = status.fencing.pending.find(({ target }) => target === name);
  if (fencing) return [{ ...about, kind: 'fencing', severity: 'critical', ...fencingProblem(facts, node, fencing) }];
  if (facts.unresponsive.includes(name)) return [{ ...about, ...unresponsiveProblem(facts, name) }];
  const expected = facts.expectedReturnOf(name);
  if (expected) return passing(expected);
  switch (state) {
    case 'lost':
    case 'fencing': {
      // This node may be waiting for its turn at the witness, which ends without an operator.
      const countdown = status.witness?.state === 'changing' ? facts.countdownFor(name) : null;
      const wait = countdown && { countdown, nextStep: null };
      return [{ ...absent(t`${name} is not responding.`), severity: 'critical', ...wait }];
    }
    case 'fenced':
      // With a witness, the node may only have stopped its resources.
      if (status.witness) return [absent(t`${name} counts as fenced and has not rejoined.`)];
      return [absent(t`${name} was fenced and has not rejoined.`)];
    case 'left':
      return [absent(t`${name} has left the cluster.`)];
    case 'never-seen':
      return [absent(t`${name} has not been seen yet.`)];
    case 'joining':
      if (conditionOf(name) === 'manager-gone') return passing(managerProblem(facts, name));
      return passing({ summary: t`${name} is joining the cluster.` });
    case 'standby':
    case 'online':
      if (node.standby) return [{ ...standby, causes: [asked, pending] }];
      // A standby after a failure has its own warning.
      return pending === null ? [] : passing({ summary: pending, causes: [] });
  }
}

/** Whether the problem says that a node cannot use its end of the link that is down. */
const isEndOf = ({ link, nodes }: HealthFacts['links'][number], problem: Problem): boolean =>
  problem.subject.type === 'link' && problem.subject.link === link && nodes.some((node) => isOn(problem, node));

const linkProblems = ({ links }: HealthFacts, warned: readonly Problem[]): readonly Problem[] =>
  links.map((outage) => {
    const { link, nodes, since } = outage;
    const causes = warned.filter((problem) => isEndOf(outage, problem));
    const remedy = t`Check the cable, the interfaces and the firewall of link ${link} on both nodes.`;
    return {
      kind: 'link',
      subject: { type: 'link', link },
      identity: [link, since],
      summary: t`Link ${link} between ${nodes[0]} and ${nodes[1]} is down.`,
      causes: causes.map(({ summary }) => summary),
      nextStep: causes[0]?.nextStep ?? nextStepOf(remedy),
      nodes,
    };
  });
