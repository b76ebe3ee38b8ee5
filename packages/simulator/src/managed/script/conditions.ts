/** The conditions that a cluster script can test. */
import { messageOf } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { type OperatorRequest, refusalOf } from '../checkers/checker.ts';
import { describeUnreadyWitness } from '../scenario/full-recovery.ts';
import { nameOfNode } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';

/** Evaluates the condition in `words`. Returns `null` if it holds, and otherwise a description of the actual state. */
export function conditionOf(cluster: ManagedCluster, latest: OperatorRequest | null, words: string): string | null {
  const [first = '', second = '', ...others] = words.split(' ');
  switch (first) {
    case 'settled':
      return unsettled(cluster);
    case 'power':
      return power(cluster, [second, ...others]);
    case 'accepted':
    case 'refused':
      return answer(latest, first);
    case 'outcome':
      return latest && refusalOf(latest) === 'NYX_CLUSTER_OUTCOME_UNKNOWN' ? null : 'the request has no such reply';
    case 'standby':
      return standby(
        cluster,
        [second, ...others].map((id) => nameOfNode(Number(id))),
      );
    case 'no':
      return standby(cluster, []);
    case 'witness':
      return describeUnreadyWitness(cluster);
    case 'proposed':
      return cluster.hosts.some(({ manager }) => manager?.core.state.arbitration?.change)
        ? null
        : 'no terms are proposed';
    case 'record':
      return cluster.witness.members.join() ===
        (second === 'none' ? [] : [second, ...others]).map((id) => nameOfNode(Number(id))).join()
        ? null
        : `the record names: ${cluster.witness.members.join(' ')}`;
    case 'armed':
    case 'disarmed':
      return cluster.watchdogs.isArmed(cluster.host(nameOfNode(Number(second)))) === (first === 'armed')
        ? null
        : `the watchdog is not ${first}`;
    case 'access':
      return cluster.canWrite(cluster.host(nameOfNode(Number(second))))
        ? null
        : 'the node has no access to the shared disk';
    case 'one':
      return oneDc(cluster);
    case 'gathers':
      return gathersBelow(cluster, Number(others[0]));
    case 'none':
      return findLogEntry(cluster, 'node-lost');
    case 'unlogged':
      return findLogEntry(cluster, second);
    case 'logged':
      return findLogEntry(cluster, second) === null ? 'no event log has such an entry' : null;
    case 'warning':
      return warning(cluster, Number(second), others[0]);
    case 'status':
      return status(cluster, Number(second), others);
    default:
      return place(cluster, first, second, others[0]);
  }
}

/**
 * Returns `null` if every powered host has a manager that is a member and has no pending work, and otherwise the
 * reason.
 */
function unsettled({ hosts }: ManagedCluster): string | null {
  for (const host of hosts) {
    if (!host.isPowered || host.hasLeft) continue;
    if (!host.manager) return `${host.name} has no manager`;
    const { manager, settled } = host.manager.core.status();
    if (manager.state !== 'member' && manager.state !== 'dc')
      return `${host.name} is ${manager.state}: ${manager.reason}`;
    if (!settled) return `${host.name} has pending work`;
  }
  return null;
}

function power({ hosts }: ManagedCluster, expected: readonly string[]): string | null {
  const powered = hosts.filter(({ isPowered }) => isPowered).map(({ id }) => String(id));
  return powered.join() === expected.filter((word) => word !== '').join()
    ? null
    : `the powered hosts are: ${powered.join(' ') || 'none'}`;
}

function answer(latest: OperatorRequest | null, expected: 'accepted' | 'refused'): string | null {
  assert(latest, 'a script sends a request before it expects a reply');
  if (latest.answer === null) return 'the request has no reply yet';
  const isAccepted = 'acceptance' in latest.answer;
  if (isAccepted === (expected === 'accepted')) return null;
  return 'refusal' in latest.answer
    ? `the request was refused: ${latest.answer.refusal.message}`
    : 'the request was accepted';
}

function standby({ hosts }: ManagedCluster, expected: readonly string[]): string | null {
  for (const { name, manager } of hosts) {
    if (!manager) continue;
    const { attributes } = manager.core.state.committed;
    const inStandby = Object.keys(attributes).filter((node) => attributes[node]?.standby);
    if (inStandby.join() !== expected.join())
      return `${name} sees these nodes in standby: ${inStandby.join(' ') || 'none'}`;
  }
  return null;
}

function gathersBelow({ hosts }: ManagedCluster, limit: number): string | null {
  const restless = hosts.find(({ ring }) => (ring.body?.membership.statistics().gathers ?? 0) >= limit);
  return restless ? `${restless.name} has begun to form a ring ${limit} times or more` : null;
}

function oneDc({ hosts }: ManagedCluster): string | null {
  const dcs = hosts.filter(({ manager }) => manager?.core.status().manager.state === 'dc');
  return dcs.length === 1 ? null : `the DCs are: ${dcs.map(({ name }) => name).join(' ') || 'none'}`;
}

function findLogEntry({ hosts }: ManagedCluster, what: string): string | null {
  const entries = hosts.flatMap(({ manager }) => manager?.reporting.journal ?? []);
  const entry = entries.find(({ kind }) => kind === what);
  return entry ? messageOf(entry) : null;
}

function status({ hosts }: ManagedCluster, id: number, [resource, ...expected]: readonly string[]): string | null {
  const view = hosts.find((host) => host.id === id)?.manager?.core.status();
  const state = view?.resources.find((each) => each.id === resource)?.state ?? 'not known';
  const isDenied = expected[0] === 'not';
  return (state === expected.at(-1)) !== isDenied ? null : `the status shows ${resource} as ${state}`;
}

function place({ hosts }: ManagedCluster, resource: string, word: string, id: string | undefined): string | null {
  const isPromotion = word === 'promoted';
  const places = hosts
    .filter(({ agents }) => (isPromotion ? agents?.promoted : agents?.active)?.has(resource))
    .map((host) => String(host.id));
  const isSo = word === 'anywhere' ? places.length > 0 : places.join() === (word === 'nowhere' ? '' : id);
  return isSo
    ? null
    : `${resource} ${isPromotion ? 'is promoted' : 'runs'} ${places.length > 0 ? `on ${places.join(' ')}` : 'nowhere'}`;
}

function warning(cluster: ManagedCluster, node: number, code: string | undefined): string | null {
  const { problems = [] } = cluster.host(nameOfNode(node)).manager?.core.status().verdict ?? {};
  const codes = problems.flatMap((each) => each.code ?? []);
  return codes.some((each) => each === code) ? null : `the warnings are: ${codes.join(' ') || 'none'}`;
}
