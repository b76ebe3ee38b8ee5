/**
 * Describes what the cluster is waiting for, per node and as a whole: how long the wait lasts, and how an operator can
 * end it.
 *
 * Every wait has either a bound, or a command that is shown with its risk. docs/internals/crm/waits.md lists them all.
 */

import { isPromotable, placedPrimitives } from '@nyx/config';
import { nextStepOf } from '@nyx/contract/problems';
import { durationInWords, joinSentences, listed, t } from '@nyx/foundation';
import { absenceTimeoutMs } from '../dc/fencing/absence-watch.ts';
import { fencingGracePeriodOf } from '../dc/fencing/delay.ts';
import { fencingObstacle } from '../health/readiness.ts';
import { pendingAbsentNodes } from '../replicated/apply/nodes/presence.ts';
import { isLeaving, isMember, isOnline } from '../replicated/machines/node-machine.ts';
import { describeAccessWait } from '../replicated/rules/access.ts';
import type { NodeRecord } from '../replicated/state/cluster-state.ts';
import {
  type FencingOperation,
  fencingOf,
  isUnderFencingOrder,
  mayFenceNow,
  pendingFencing,
} from '../replicated/state/fencing-operation.ts';
import { mayRunOn, operationsInFlight, stateOf } from '../replicated/state/instance-queries.ts';
import { mayTakeOver } from '../replicated/state/overrides.ts';
import { witnessFor } from '../replicated/state/witness-terms.ts';
import { hasCode, renderPhrase } from '../reporting/phrases.ts';
import { isOrAre } from '../reporting/template.ts';
import { warning } from '../reporting/warning.ts';
import { describeRepeatedPromotions } from './database-status.ts';
import { runningPeerAdvice } from './running-peers.ts';
import type { DetailedWarning } from './verdict/problem.ts';
import type { StatusInput } from './view-input.ts';
import { awaitsWatchdogOf, describeWitnessWait, hasPeerWon, lacksWin, witnessStatus } from './witness-status.ts';

/**
 * Describes the progress of fencing that has not failed. The reason for a delay would obscure that, so only the fencing
 * status shows it.
 */
function describeFencingProgress(input: StatusInput, { target, phase, delayMs, device }: FencingOperation): string {
  const holdup = phase === 'running' ? null : (describeUnfenceable(input, target) ?? describeQueue(input, target));
  if (holdup !== null) return holdup;
  if (phase === 'delayed' && delayMs > 0) {
    const wholeSecondsMs = Math.ceil(delayMs / 1000) * 1000;
    return t`${target} will be fenced after a delay of at most ${durationInWords(wholeSecondsMs)}`;
  }
  return device === null ? t`${target} is about to be fenced` : t`${target} is being fenced using ${device}`;
}

/** Returns `null` if a device or a watchdog is expected to fence the node. */
function describeUnfenceable({ state, configuration }: StatusInput, name: string): string | null {
  const obstacle = configuration && fencingObstacle({ state, configuration }, name);
  return obstacle ? t`${name} must be fenced, but ${renderPhrase(obstacle.why)}` : null;
}

/** Returns `null` unless the fencing of the target has to wait for an order to power off another member. */
function describeQueue({ state }: StatusInput, target: string): string | null {
  const others = state.nodes.filter((node) => isMember(node) && node.name !== target);
  if (others.some((node) => isOnline(node) && mayFenceNow(state, node.name, target))) return null;
  const ahead = others.filter(({ name }) => isUnderFencingOrder(state, name));
  if (ahead.length === 0) return null;
  return t`fencing of ${target} waits until an earlier order to power off ${namesOf(ahead)} has finished or can no longer take effect`;
}

/** Describes what happens to a node that misses its deadline. */
function describeOverdue(input: StatusInput, name: string): string {
  const { state, configuration } = input;
  if (!configuration?.fencing.enabled || !mayTakeOver(state, configuration))
    return t`${name} counts as lost if it may be running resources, but is not fenced`;
  return describeUnfenceable(input, name) ?? t`${name} is fenced if it may be running resources`;
}

/** Describes what the cluster is waiting for with regard to one node. Returns `null` if there is no wait. */
export function describeNodeWait(input: StatusInput, name: string, record: NodeRecord | undefined): string | null {
  const withWitness = record && describeWitnessWait(input, record);
  if (withWitness) return withWitness;
  const fencing = pendingFencing(input.state).find((operation) => operation.target === name);
  if (fencing?.phase === 'no-device')
    return t`failover is blocked: ${name} must be fenced, but ${renderPhrase(fencing.lastError ?? t`no device can fence it`)}`;
  if (fencing) {
    return fencing.lastError === null
      ? describeFencingProgress(input, fencing)
      : t`failover is blocked: ${name} could not be fenced (${renderPhrase(fencing.lastError)})`;
  }
  if (name === input.self.name && ['joining', 'lastSurvivor', 'refused'].includes(input.localRole))
    return input.localRoleReason;
  if (!record) return null;
  const ended = fencingOf(input.state, name);
  if (ended?.phase === 'powered-off') return t`${name} will be powered on again after the takeover`;
  if (ended?.phase === 'powering-on') return t`${name} is being powered on again`;
  if (ended?.unsettled?.action === 'off' && isMember(record))
    return t`the outcome of a canceled order to power off ${name} is unknown, so ${name} may still lose power`;
  if (record.condition === 'lost') {
    const { configuration, state } = input;
    if (configuration?.observing) return t`Nyx does not fence ${name} while it only observes`;
    if (configuration?.fencing.enabled === false)
      return input.inGracePeriod?.includes(name)
        ? t`${name} has ${durationInWords(fencingGracePeriodOf(configuration))} to return; after that, its resources are taken over without fencing`
        : null;
    return configuration === null || mayTakeOver(state, configuration)
      ? t`failover is blocked until ${name} is fenced`
      : t`${name} is not fenced automatically while all resources are unmanaged or in maintenance mode. To fence it, run: [[nyxctl node fence ${name} --confirm=${name}]]`;
  }
  if (record.condition === 'manager-gone') {
    const wholeSecondsMs = 1000 * Math.floor(absenceTimeoutMs('manager-gone', input.configuration) / 1000);
    return t`the cluster manager on ${name} has ${durationInWords(wholeSecondsMs)} to come back; after that, ${describeOverdue(input, name)}`;
  }
  const left = record.condition === 'left' && !input.configuration?.observing ? mayRunOn(input.state, name) : [];
  if (left.length > 0)
    return t`${name} left the cluster and may still be running ${listed(left)}, which blocks a start on any other node`;
  if (record.condition === 'pending')
    return t`${name} has ${durationInWords(absenceTimeoutMs('pending', input.configuration))} to join; after that, ${describeOverdue(input, name)}`;
  if (record.condition === 'joining') return t`${name} is synchronizing the cluster state`;
  if (isLeaving(record)) return t`${name} leaves the cluster once its resources have moved away`;
  if (record.condition !== 'online') return null;
  return input.configuration && describeAccessWait(input.state, input.configuration, name);
}

/** Like `describeNodeWait`, but says how the wait for a node that has left ends. Failed fencing has a problem with its steps. */
export function describeNodeWaitWithRemedy(
  input: StatusInput,
  name: string,
  record: NodeRecord | undefined,
): string | null {
  const awaited = describeNodeWait(input, name, record);
  if (runningPeerAdvice(input, [name]) !== null) return awaited;
  if (awaitsWatchdogOf(input, name) || lacksWin(input) || hasPeerWon(input)) return awaited;
  if (awaited !== null && record?.condition === 'left' && mayRunOn(input.state, name).length > 0)
    return t`${awaited}. Outside maintenance mode, the wait ends when a fence device reports that ${name} is powered off. If it is off and no device reports that, run: [[nyxctl recover]]`;
  return awaited;
}

/**
 * Returns the resources that an absent node may be running. If it may have run the cluster, that is every resource.
 */
export const resourcesAtRiskOn = (
  { configuration, state, partitionRole }: Pick<StatusInput, 'configuration' | 'state' | 'partitionRole'>,
  name: string,
): readonly string[] =>
  (configuration ? placedPrimitives(configuration) : [])
    .map(({ primitive }) => primitive.id as string)
    .filter(
      (id) =>
        partitionRole === 'non-primary' ||
        lacksWin({ state, partitionRole }) ||
        stateOf(state, id, name) !== 'stopped' ||
        operationsInFlight(state).some((operation) => operation.resource === id && operation.node === name),
    );

const namesOf = (nodes: readonly NodeRecord[]): string => listed(nodes.map((node) => node.name));

/** Describes the risk if an operator confirms that these absent nodes are off, but they are not. */
export function describeRecoveryRisk(input: StatusInput, absent: readonly NodeRecord[]): string {
  const names = namesOf(absent);
  const isSingle = absent.length === 1;
  const twice = describeMultipleActive(input, absent);
  const risk = isSingle
    ? t`If ${names} is still running, ${twice}.`
    : t`If one of ${names} is still running, ${twice}.`;
  if (input.partitionRole !== 'non-primary' && !lacksWin(input)) return risk;
  const { configuration } = input;
  const replicated = configuration?.resources.flatMap(({ id }) => (isPromotable(configuration, id) ? id : [])) ?? [];
  return [
    ...(hasPeerWon(input) ? [t`${names} has continued alone and is probably running the services.`] : []),
    t`${names} may have run the cluster without ${input.self.name}; any configuration changes made there will be overridden.`,
    ...(replicated.length > 0 ? [t`Data that ${listed(replicated)} stored only there can be lost for good.`] : []),
    ...describeRepeatedPromotions(
      input,
      absent.map(({ name }) => name),
    ),
    isSingle ? risk : t`If one of them is still running, ${twice}.`,
    ...(lacksWin(input) ? [t`Afterwards, keep ${names} off until the witness has recorded the recovery.`] : []),
  ].join(' ');
}

/** Names the services that would run on two nodes at once. A group is named instead of its members. */
function describeMultipleActive(input: StatusInput, absent: readonly NodeRecord[]): string {
  const resources = new Set(absent.flatMap(({ name }) => resourcesAtRiskOn(input, name)));
  const placed = input.configuration ? placedPrimitives(input.configuration) : [];
  const services = [
    ...new Set(
      placed
        // A plain clone is meant to run on several nodes.
        .filter(({ primitive, clone }) => resources.has(primitive.id) && (!clone || clone.promotion))
        .map(({ group, primitive }) => group ?? primitive.id),
    ),
  ];
  const its = services.length === 1 ? 'its' : 'their';
  return services.length === 0
    ? t`two nodes may each run the cluster on their own (split brain)`
    : t`${listed(services)} will run on two nodes at once, which can destroy ${its} data`;
}

/** Describes how an operator can end the wait for absent nodes, and the risk of doing so. */
const recoveryRemedy = (input: StatusInput, absent: readonly NodeRecord[]): string =>
  t`If you have verified that ${namesOf(absent)} ${isOrAre(absent)} powered off, run: [[nyxctl recover]]. ${describeRecoveryRisk(input, absent)}`;

/** The command shows the evidence and the risk, and asks for a confirmation. */
const recoveryStep = (absent: readonly NodeRecord[]): string =>
  absent.length === 1
    ? t`To continue without it, which can lose its latest changes, run: [[nyxctl recover]]`
    : t`To continue without them, which can lose their latest changes, run: [[nyxctl recover]]`;

/** Describes in one sentence what blocks the members. Returns `null` if they are not blocked. */
export function describeClusterWait(input: StatusInput): string | null {
  const { self, members, state, partitionRole, configuration } = input;
  if (lacksWin(input) && input.witness?.situation === 'contending') return witnessStatus(input)?.reason ?? null;
  if (!input.isCurrent) return t`${self.name} is waiting: ${input.localRoleReason}`;
  if (partitionRole === 'non-primary') {
    const all = configuration?.nodes.length ?? state.nodes.length;
    return t`no quorum: of ${all} nodes, only ${listed(members)} ${isOrAre(members)} online, so no resources are started`;
  }
  const reasons = pendingAbsentNodes(input).flatMap((node) => {
    const awaited = describeNodeWait(input, node.name, node);
    return awaited === null ? [] : [t`${self.name} is waiting for ${node.name}; ${awaited}`];
  });
  return reasons.length === 0 ? null : reasons.join('; ');
}

/** Returns warnings about what the members need before they can run the cluster again, each with its remedy. */
export function waitWarnings(input: StatusInput): DetailedWarning[] {
  const { agreement, state, self, members } = input;
  const what = describeClusterWait(input);
  if (what === null || agreement === null || input.localRole === 'refused') return [];
  if (agreement.kind === 'waiting' && agreement.heldBy)
    return agreement.heldBy === 'listening' ? [] : [warning('NYX_CLUSTER_FORMER_NODE', what)];
  if (input.localRole === 'lastSurvivor' && !('unobservedPeer' in agreement)) return [];
  /** `step` is the short form of the remedy. */
  const awaited = (remedy: string, step?: string): DetailedWarning[] => [
    {
      ...warning('NYX_CLUSTER_WAITING_FOR_PEERS', what, remedy),
      ...(step && { problem: { nextStep: nextStepOf(step), details: [remedy] } }),
    },
  ];
  if (agreement.kind === 'waiting' && state.committed.bootstrap === null) {
    return awaited(
      t`Start the missing nodes: [[?# systemctl start nyxd]]. If a node will never join, remove it from the configuration file on the other nodes and restart Nyx there.`,
      t`On each missing node, run \`nyxctl join ADDRESS\` if it has an invitation, \`nyxctl restore FILE\` during a restore, and otherwise: [[?# systemctl start nyxd]]`,
    );
  }
  const absent = pendingAbsentNodes(input);
  if (lacksWin(input) && input.witness?.situation === 'contending') {
    if (hasCode(input.witness.defeat, ['installation-replaced']))
      return awaited(t`Stop nyxd on this host. Before you reuse the host, erase /etc/nyx and /var/lib/nyx.`);
    if (hasPeerWon(input)) {
      const peer = namesOf(absent);
      return awaited(
        t`Check the services on ${peer}, and repair the links to it. If ${peer} is off, start it. If it is destroyed, see "Recover a node that cannot win" in the witness guide.`,
        t`Check the services on ${peer}, and repair the links to it. If Nyx is not running there, start it.`,
      );
    }
    const { defeat, health } = input.witness;
    const first =
      health?.problem && witnessFor(state, self.name)
        ? t`Start or reconnect ${namesOf(absent)}, or repair the witness.`
        : t`Start or reconnect ${namesOf(absent)}.`;
    return defeat
      ? awaited(`${first} ${recoveryRemedy(input, absent)}`, joinSentences([first, recoveryStep(absent)]))
      : [];
  }
  if (input.partitionRole !== 'non-primary') return [];
  if (agreement.kind === 'agreed' && agreement.behind.includes(self.name) && !input.isCurrent) return [];
  if (agreement.kind === 'agreed' && !input.isCurrent) {
    const others = listed(members.filter((name) => name !== self.name));
    return awaited(
      t`Start or reconnect the missing nodes. A recovery can lose their latest changes. If they are powered off, run \`systemctl restart nyxd\` on ${others}, then run on this node: [[nyxctl recover]].`,
    );
  }
  const start = t`Start or reconnect ${namesOf(absent)}.`;
  return awaited(joinSentences([start, recoveryRemedy(input, absent)]), joinSentences([start, recoveryStep(absent)]));
}
