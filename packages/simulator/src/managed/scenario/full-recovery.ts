/** Decides whether a simulated cluster has fully recovered after all faults were repaired. */
import { isOnline, mayTakeOver, reportingOf } from '@nyx/crm/core';
import { hasRoleOn } from '../checkers/world-history.ts';
import type { DocumentTerms } from '../world/documents.ts';
import {
  addedResources,
  agentOf,
  DATA,
  expectedParameters,
  nameOfNode,
  nodesAllowedFor,
  SERVICE,
  SERVICE_MEMBERS,
  serviceNodes,
} from '../world/documents.ts';
import { wayOf } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { Shape } from '../world/shapes.ts';

/**
 * Returns the resources that the recovery check skips because of unmanaged resources. One unmanaged group member or
 * disk can block the whole service group, so all its members are then skipped.
 */
const untouchable = ({ unmanaged }: DocumentTerms): readonly string[] =>
  unmanaged === 'all'
    ? []
    : [...SERVICE_MEMBERS, DATA].some((member) => unmanaged.includes(member))
      ? [...unmanaged, ...SERVICE_MEMBERS]
      : unmanaged;

/** On such a host the promoted instance is neither restarted nor moved, because the member depends on it. */
const runsUnmanagedMember = ({ agents }: Pick<ManagedHost, 'agents'>, { unmanaged }: DocumentTerms): boolean =>
  SERVICE_MEMBERS.some((member) => unmanaged.includes(member) && agents?.active.has(member));

const wayIn = (terms: DocumentTerms, resource: string, node: string): string =>
  wayOf({ agent: agentOf(resource), parameters: expectedParameters(terms, resource, node) });

/**
 * Describes a resource that is running but is not configured, or is configured differently. Returns `null` if there is
 * none.
 */
function findUnexpectedResource(cluster: ManagedCluster, terms: DocumentTerms): string | null {
  for (const { name, agents } of cluster.hosts) {
    for (const resource of agents?.active ?? []) {
      if (![...terms.resources, ...addedResources(terms)].includes(resource))
        return `${resource} runs on ${name} but is not configured`;
      if (untouchable(terms).includes(resource)) continue;
      if (agents?.promoted.has(resource) && runsUnmanagedMember({ agents }, terms)) continue;
      const wanted = wayIn(terms, resource, name);
      const other = agents?.waysOf(resource).find((way) => way !== wanted);
      if (other !== undefined) return `${resource} runs on ${name} as ${other} but is configured as ${wanted}`;
    }
  }
  return null;
}

/** Finds a clone that runs fewer instances than it could. Scenarios with such clones never put a node in standby. */
function findIncompleteClone({ hosts }: ManagedCluster, terms: DocumentTerms): { id: string; words: string } | null {
  const isServiceBlocked = SERVICE_MEMBERS.some((member) => untouchable(terms).includes(member));
  const settings = (terms.settings ?? []).filter(({ dependsOnService }) => !(dependsOnService && isServiceBlocked));
  for (const resource of addedResources({ ...terms, settings })) {
    const count = hosts.filter(({ agents }) => agents?.active.has(resource)).length;
    if (count < Math.min(nodesAllowedFor(resource), terms.nodes.length))
      return { id: resource.replace(/:\d+$/, ''), words: `${resource} runs on only ${count} nodes` };
  }
  return null;
}

/** Describes a primitive of the shape that could run or be promoted but is not, or returns `null`. */
function describeIdleResource({ hosts }: ManagedCluster, { resources, mayStayDown }: Shape): string | null {
  for (const { id, members, clone } of resources.filter((each) => !mayStayDown.includes(each.id))) {
    const role = clone?.key === 'promotable' ? 'promoted' : 'active';
    const idle = members.find((member) => !hosts.some((host) => hasRoleOn(host, member, role)));
    if (idle === undefined) continue;
    return `${idle === id ? id : `${idle} of ${id}`} is not ${role} on any node`;
  }
  return null;
}

/** Describes why the cluster has not settled. Returns `null` if all nodes are members and no work is pending. */
export function describeUnsettled(cluster: ManagedCluster): string | null {
  const states = cluster.hosts.map((host) => ({ host, state: host.answers ? host.manager?.core.state : undefined }));
  const silent = states.find(({ state }) => state === undefined);
  if (silent) return `${silent.host.name} has no responding manager`;
  for (const { host, state } of states) {
    if (state?.dc === null) return `${host.name} has no DC`;
    const away = state?.nodes.find((node) => !isOnline(node));
    if (away) return `${host.name} sees ${away.name} as ${away.condition}`;
    if (!state?.settled) return `${host.name} has pending work`;
  }
  return null;
}

/** Describes how the terms, the record or the watchdogs differ from those of a healthy cluster, or returns `null`. */
export function describeUnreadyWitness({ hosts, witness: store, watchdogs }: ManagedCluster): string | null {
  for (const host of hosts) {
    const { state, configuration } = host.manager?.core ?? {};
    if (!state || !configuration) return `${host.name} has no configuration`;
    if (!state.arbitration) continue;
    const { witness } = configuration;
    const { terms, change, recorded, reports } = state.arbitration;
    const isUsed = witness?.isDisarmed === false;
    if (
      change ||
      (terms.castingVote !== null) !== (witness?.isDisarmed ?? false) ||
      (!witness?.isDisarmed && terms.witness?.url !== witness?.location.url)
    )
      return `${host.name} has outdated terms`;
    if (isUsed && (recorded.length < 2 || store.members.length < 2)) return 'the record does not name both nodes';
    if (isUsed && hosts.some(({ name }) => reports[name]?.namedIn !== state.arbitration?.generation))
      return 'a node has not read the record';
    const timeoutMs =
      isUsed && !host.watchdog.isMissing && mayTakeOver(state, configuration) ? witness.watchdog?.timeoutMs : undefined;
    if (
      watchdogs.isArmed(host) !== (timeoutMs !== undefined) ||
      [terms.watchdogs[host.name], reports[host.name]?.watchdog].some(
        (promise) => witness && promise?.timeoutMs !== timeoutMs,
      )
    )
      return `the watchdog of ${host.name} is not as configured`;
  }
  return null;
}

/**
 * Describes why the cluster has not fully recovered. Returns `null` if it has settled and every runnable resource is
 * running.
 */
export function describeIncompleteRecovery(
  cluster: ManagedCluster,
  termsOf: (document: string) => DocumentTerms | null,
): string | null {
  const unsettled = describeUnsettled(cluster);
  if (unsettled !== null) return unsettled;
  const state = cluster.hosts[0]?.manager?.core.state;
  const terms = state ? termsOf(state.committed.document) : null;
  const [hold] = state?.committed.overrides ?? [];
  if (hold) return `${hold.node ?? hold.resource ?? 'the cluster'} still has an override`;
  if (!state || !terms) return 'the current configuration was never submitted by an operator';
  if (terms.settings?.some(({ isTemporary }) => isTemporary)) return 'the configuration still has a temporary setting';
  const isStandby = Object.values(state.committed.attributes).some(({ standby }) => standby);
  if (isStandby && (terms.shape || terms.volume)) return 'a node is still in standby';
  if (terms.shape) return describeIdleResource(cluster, terms.shape);
  const unready = state.arbitration ? describeUnreadyWitness(cluster) : null;
  if (unready !== null) return unready;
  const foreign = terms.unmanaged === 'all' ? null : findUnexpectedResource(cluster, terms);
  if (foreign !== null) return foreign;
  const standby = (id: number): boolean => state.committed.attributes[nameOfNode(id)]?.standby === true;
  if (terms.unmanaged === 'all' || terms.nodes.every(standby)) return null;
  const runs = (resource: string): boolean => cluster.hosts.some(({ agents }) => agents?.active.has(resource));
  const missing = terms.resources.find((resource) => !untouchable(terms).includes(resource) && !runs(resource));
  const why = (id: string): string | undefined =>
    cluster.hosts[0]?.manager?.core.status().resources.find((resource) => resource.id === id)?.why;
  if (missing !== undefined) return `${missing} is not running: ${why(missing)}`;
  const short = findIncompleteClone(cluster, terms);
  if (short !== null) return `${short.words}: ${why(short.id)}`;
  // An unmanaged resource may still be running with outdated parameters. Its monitor uses the current parameters and
  // does not find it.
  const isFound = (resource: string): boolean =>
    cluster.hosts.some(({ name, agents }) => {
      const ways = agents?.waysOf(resource) ?? [];
      return agents?.active.has(resource) && (ways.length === 0 || ways.includes(wayIn(terms, resource, name)));
    });
  const isThere = (subject: string): boolean =>
    subject === DATA
      ? cluster.hosts.some(({ agents }) => agents?.promoted.has(DATA))
      : (subject === SERVICE ? SERVICE_MEMBERS : [subject]).every(isFound);
  const isDamaged = cluster.hosts.some(({ manager }) => manager?.toleratesDamagedReporting);
  const staleAlert = (isDamaged ? [] : reportingOf(state).incidents).find(
    ({ subject, alert }) => !subject.includes(' ') && alert !== 'unsent' && isThere(subject),
  );
  if (staleAlert) return `the last alert reported ${staleAlert.subject} as down, but it is running`;
  if (!terms.resources.includes(DATA) || terms.unmanaged.includes(DATA)) return null;
  const places = cluster.hosts.filter(({ id }) => serviceNodes(terms).includes(id) && !standby(id));
  const without = places.find(({ agents }) => !agents?.active.has(DATA));
  if (without) return `${DATA} does not run on ${without.name}: ${why(DATA)}`;
  const holders = cluster.hosts.filter((host) => places.includes(host) || runsUnmanagedMember(host, terms));
  return holders.some(({ agents }) => agents?.promoted.has(DATA))
    ? null
    : `${DATA} is not promoted on any node: ${why(DATA)}`;
}
