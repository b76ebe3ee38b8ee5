/**
 * Computes the first line of the status: the most important fact about the cluster, and its severity.
 *
 * Conditions that stop services rank first, then conditions that put services at risk, then changes in progress.
 */

import type { ResourceState, StatusView } from '@nyx/crm/contract';
import { listed } from '@nyx/foundation';
import { isStarting } from '../ring-fallback.ts';
import { isActiveTwice } from './places.ts';
import { counted } from './text.ts';

export interface Verdict {
  readonly level: 'good' | 'warn' | 'bad';
  readonly text: string;
}

const bad = (text: string): Verdict => ({ level: 'bad', text });
const warn = (text: string): Verdict => ({ level: 'warn', text });

const isAre = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');

/**
 * Returns the name of a single resource, or the count of several. The resource list below the verdict names them all.
 */
const nameOrCount = (names: readonly string[]): string =>
  names.length === 1 ? (names[0] ?? '') : counted(names.length, 'resource');

function membershipVerdict(status: StatusView): Verdict | null {
  if (isStarting(status)) return warn('the manager is starting');
  if (status.manager.state === 'down') return bad('the manager is down');
  if (status.manager.state === 'refused') return bad('this node cannot join the cluster');
  if (!status.quorum.quorate) return bad('not quorate: this node starts no resources');
  const twice = status.resources.filter(isActiveTwice).map((resource) => resource.id);
  if (twice.length > 0) return bad(`${listed(twice)} ${isAre(twice)} active on more than one node`);
  const frozen = status.replicas.find((copy) => copy.frozen);
  if (frozen) return bad(`I/O on ${frozen.resource} is frozen`);
  return null;
}

function fencingVerdict(status: StatusView): Verdict | null {
  const expiring = status.fencing.pending.find((one) => one.state === 'self-fencing');
  if (expiring) return bad(`waiting for the watchdog of ${expiring.target}`);
  const helpless = status.fencing.pending.filter((one) => one.state === 'no-device').map((one) => one.target);
  if (helpless.length > 0) return bad(`${listed(helpless)} ${isAre(helpless)} lost and cannot be fenced`);
  const vain = status.fencing.pending.filter((one) => one.lastError !== null).map((one) => one.target);
  if (vain.length > 0) return bad(`${listed(vain)} could not be fenced`);
  const pending = status.fencing.pending.map((one) => one.target);
  if (pending.length > 0) return bad(`${listed(pending)} ${isAre(pending)} being fenced`);
  const lost = status.nodes.filter((node) => node.state === 'lost').map((node) => node.name);
  if (lost.length > 0) return bad(`${listed(lost)} ${isAre(lost)} lost`);
  return null;
}

/**
 * Describes the impact on services. A group counts as one service. Services that are stopped or in maintenance mode are
 * not reported as running.
 */
function serviceWords({ resources }: StatusView): string | null {
  const services = [...Map.groupBy(resources, ({ id, group }) => group ?? id)];
  const having = (...states: readonly ResourceState[]): readonly string[] =>
    services.filter(([, members]) => members.some(({ state }) => states.includes(state))).map(([name]) => name);
  const named = (names: readonly string[]): string =>
    names.length > 2 ? counted(names.length, 'service') : listed(names);
  // If a promotable clone has only unpromoted instances, its promoted instance may be on the lost node, so the state of
  // the service is uncertain.
  const unled = resources.filter(
    ({ instances }) => instances?.length && instances.every(({ role }) => role === 'Unpromoted'),
  );
  const doubtful = [
    ...new Set([
      ...having('unknown', 'blocked', 'failed', 'starting', 'stopping'),
      ...unled.map(({ id, group }) => group ?? id),
    ]),
  ];
  if (doubtful.length > 0) return `${named(doubtful)} may be down`;
  const resting = having('stopped', 'maintenance');
  const running = having('started').filter((name) => !resting.includes(name));
  return running.length === 0 ? null : `${named(running)} ${isAre(running)} still running`;
}

/** Returns the verdict for a lost or unfenced node, preceded by the impact on services. */
function nodeVerdict(status: StatusView): Verdict | null {
  const problem = fencingVerdict(status);
  const services = problem && serviceWords(status);
  return problem && services ? bad(`${services}; ${problem.text}`) : problem;
}

function resourceVerdict(status: StatusView): Verdict | null {
  for (const state of ['failed', 'blocked'] as const) {
    const names = status.resources.filter((resource) => resource.state === state).map((resource) => resource.id);
    const [is, has] = names.length === 1 ? ['is', 'has'] : ['are', 'have'];
    if (names.length > 0) return bad(`${nameOrCount(names)} ${state === 'failed' ? `${has} failed` : `${is} blocked`}`);
  }
  return null;
}

function warningVerdict(status: StatusView): Verdict | null {
  if (!status.fencing.enabled && status.nodes.length > 1) return warn('fencing is disabled');
  if (!status.settled) return warn('changes are in progress');
  const starting = status.resources.filter((resource) => resource.state === 'starting').map((resource) => resource.id);
  if (starting.length > 0) return warn(`${nameOrCount(starting)} ${isAre(starting)} starting`);
  const unknown = status.resources.filter((resource) => resource.state === 'unknown').map((resource) => resource.id);
  if (unknown.length > 0) return warn(`location of ${nameOrCount(unknown)} is not known yet`);
  const unmanaged = status.resources.filter((resource) => !resource.managed).map((resource) => resource.id);
  if (unmanaged.length > 0)
    return warn(`${nameOrCount(unmanaged)} ${isAre(unmanaged)} unmanaged and will not be recovered`);
  const absent = status.nodes.filter((node) => ['fenced', 'left', 'never-seen', 'joining'].includes(node.state));
  const [first] = absent;
  // With a witness, the node may only have stopped its resources.
  if (status.witness && absent.length === 1 && first?.state === 'fenced')
    return warn(`${first.name} counts as fenced and has not rejoined`);
  if (absent.length === 1 && first) return warn(ABSENCE[first.state]?.(first.name) ?? `${first.name} is absent`);
  if (absent.length > 1) return warn(`${counted(absent.length, 'node')} absent`);
  const claim = status.overrides.find(({ kind }) => kind === 'promotion');
  if (claim) return warn(`only ${claim.node} has up-to-date data for ${claim.resource}`);
  const down = status.nodes.flatMap((node) => node.links).filter((link) => link.state === 'down');
  const [link] = down;
  if (down.length === 1 && link) return warn(`link ${link.link} to ${link.peer} is down`);
  if (down.length > 1) return warn(`${down.length} links are down`);
  if (status.witness && status.witness.state !== 'ready')
    return warn(WITNESS_VERDICTS[status.witness.state] ?? 'the witness is not ready');
  if (status.warnings.length > 0) return warn(counted(status.warnings.length, 'warning'));
  if (status.failures.length > 0) return warn(`${counted(status.failures.length, 'failure')} recorded`);
  if (status.nodes.length === 1) return warn('no redundancy; add a node: nyxctl invite');
  if (status.takeoverGaps?.length) return warn('no other node can take over');
  const standby = status.nodes.filter((node) => node.state === 'standby').map((node) => node.name);
  if (standby.length > 0) return warn(`${listed(standby)} ${isAre(standby)} in standby`);
  return null;
}

const WITNESS_VERDICTS: Readonly<Record<string, string>> = {
  unusable: 'the witness is unusable',
  disarmed: 'the witness is disarmed',
  degraded: 'a node has no armed watchdog',
};

const ABSENCE: Readonly<Record<string, (node: string) => string>> = {
  fenced: (node) => `${node} was fenced and has not rejoined`,
  left: (node) => `${node} has left`,
  'never-seen': (node) => `${node} has not been seen yet`,
  joining: (node) => `${node} is joining`,
};

/**
 * Returns the verdict text for a healthy cluster. Resources that were stopped on purpose are not a problem, but are
 * still mentioned.
 */
function wellText(status: StatusView): string {
  const resting = status.resources.filter((resource) => resource.state === 'stopped').length;
  return resting === 0 ? 'all is well' : `all is well, ${counted(resting, 'resource')} stopped`;
}

/**
 * Describes what is in maintenance mode. This is always part of the verdict, because the cluster recovers nothing while
 * a forgotten maintenance mode is on.
 */
function maintenanceWords({ overrides }: StatusView): string | null {
  const names = overrides.filter(({ kind }) => kind === 'maintenance').map(({ node, resource }) => node ?? resource);
  if (names.length === 0) return null;
  const named = names.filter((name) => name !== null);
  return named.length < names.length ? 'in maintenance mode' : `${listed(named)} ${isAre(named)} in maintenance mode`;
}

/** Returns the most important fact about the cluster's current state. */
export function clusterVerdict(status: StatusView): Verdict {
  const problem = membershipVerdict(status) ?? nodeVerdict(status) ?? resourceVerdict(status);
  const maintenance = maintenanceWords(status);
  if (maintenance === null) return problem ?? warningVerdict(status) ?? { level: 'good', text: wellText(status) };
  return problem === null ? warn(maintenance) : bad(`${problem.text}; ${maintenance}`);
}
