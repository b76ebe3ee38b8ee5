/** The status of replicated databases: the state of each copy, its problems, and the way out if none can be promoted. */

import { databasePeer, type ReplicatedDatabase, replicatedDatabases } from '@nyx/config';
import type { DatabaseCopyStatus, DatabaseStatus } from '@nyx/contract';
import { inSteps, joinSentences, quoted, t } from '@nyx/foundation';
import { copyFlaw, firstPrimary, keepsDatabaseRecords } from '../replicated/rules/database-copies.ts';
import { type ClusterState, type ConfiguredState, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { recordOf, reportOf } from '../replicated/state/databases.ts';
import { stateOf } from '../replicated/state/instance-queries.ts';
import { warning } from '../reporting/warning.ts';
import type { DetailedWarning } from './verdict/problem.ts';
import type { StatusInput } from './view-input.ts';

const isServing = (state: ClusterState, { primitive }: ReplicatedDatabase, node: string): boolean =>
  isNodeOnline(state, node) && reportOf(state, primitive, node)?.role === 'primary';

function copyState(state: ClusterState, database: ReplicatedDatabase, node: string): DatabaseCopyStatus['state'] {
  const [record, report] = [recordOf(state, database.primitive), reportOf(state, database.primitive, node)];
  if (!record) return 'unknown';
  const flaw = copyFlaw(state, database, node);
  if (record.primary.node === node) return flaw === 'replaced' ? 'outdated' : 'primary';
  if (record.isRebuilding) return 'rebuilding';
  if (flaw === 'held') return 'held';
  if (!isNodeOnline(state, node) || !report || report.role === 'stopped') return 'stopped';
  if (flaw === null) return report.role === 'primary' ? 'primary' : 'current';
  if (flaw === 'lagging') return 'catching-up';
  const hasSource = isServing(state, database, record.primary.node);
  if (report.fault !== null && (hasSource || report.fault.kind !== 'link')) return 'broken';
  return hasSource ? 'catching-up' : 'outdated';
}

function statusOf(state: ClusterState, database: ReplicatedDatabase): DatabaseStatus {
  const { resource, primitive, nodes } = database;
  const liveReportOf = (node: string) => (isNodeOnline(state, node) ? reportOf(state, primitive, node) : undefined);
  const copies = nodes.map((node): DatabaseCopyStatus => {
    const [last, live] = [reportOf(state, primitive, node), liveReportOf(node)];
    return {
      node,
      state: copyState(state, database, node),
      dataPresent: last ? last.data !== null : null,
      empty: live?.isEmpty ?? false,
      description: last?.description ?? null,
      lagMs: live?.role === 'replica' && live.link !== 'none' ? Math.round(live.lagSeconds * 1000) : null,
      error: live?.fault?.message ?? null,
      rebuild: live?.rebuild ?? null,
    };
  });
  const commitsWait = nodes.some((node) => liveReportOf(node)?.commitsWait);
  return { resource, primary: recordOf(state, primitive)?.primary.node ?? null, commitsWait, copies };
}

/** A state that was read from disk has the copies as they were before the node went down. */
const databasesOf = ({ state, configuration, isCurrent }: StatusInput): readonly ReplicatedDatabase[] =>
  configuration && isCurrent && keepsDatabaseRecords(state) ? replicatedDatabases(configuration) : [];

export const databaseStatuses = (input: StatusInput): DatabaseStatus[] =>
  databasesOf(input).map((database) => statusOf(input.state, database));

export const databaseWarnings = (input: StatusInput): DetailedWarning[] =>
  databasesOf(input).flatMap((database) => {
    const { copies, primary } = statusOf(input.state, database);
    // Without a primary, the outage has the advice.
    if (primary === null || !copies.some(({ node }) => isServing(input.state, database, node))) return [];
    return copies.flatMap((copy) => {
      const found = isNodeOnline(input.state, copy.node) ? copyWarning(input.state, database, copy) : null;
      if (found === null) return [];
      const problem = { kind: 'data', state: 'no-redundancy', nodes: [copy.node], ...found.problem } as const;
      return { ...found, problem: { ...problem, identity: [found.code, database.resource, copy.node] } };
    });
  });

export const rebuildCommand = (resource: string, node: string): string => `nyxctl database rebuild ${resource} ${node}`;

function copyWarning(
  state: ClusterState,
  database: ReplicatedDatabase,
  copy: DatabaseCopyStatus,
): DetailedWarning | null {
  const { resource, primitive } = database;
  const { node, rebuild } = copy;
  const command = rebuildCommand(resource, node);
  const failure = rebuild?.error ? { causes: [t`The last rebuild has failed: ${rebuild.error}`] } : {};
  const inProgress = (message: string) => ({
    ...warning('NYX_CLUSTER_REPLICA_BEHIND', message),
    problem: { nextStep: null },
  });
  if (copy.state === 'held' || (copy.state === 'outdated' && isServing(state, database, node))) {
    const message = t`the copy of ${resource} on ${node} may have writes that the cluster's primary lacks`;
    const remedy = inSteps([
      t`Save what you need from that copy.`,
      t`To replace it with the primary's data, and keep its files in another directory, run: [[${command}]].`,
      t`To continue with that copy instead, and give up the writes that only the other one has, run: [[nyxctl database promote ${resource} ${node}]]`,
    ]);
    return { ...warning('NYX_CLUSTER_REPLICA_HELD', message, remedy), problem: failure };
  }
  if (copy.state === 'rebuilding') {
    const percent = rebuild?.running
      ? Math.min(99, Math.floor((100 * rebuild.copiedBytes) / (rebuild.totalBytes || 1)))
      : 0;
    return inProgress(t`the replica of ${resource} on ${node} is being rebuilt (${percent} %)`);
  }
  if (copy.state === 'catching-up')
    return inProgress(
      copy.lagMs
        ? t`the replica of ${resource} on ${node} is catching up, with a lag of ${copy.lagMs / 1000} s`
        : t`the replica of ${resource} on ${node} is catching up`,
    );
  if (copy.state !== 'broken') return null;
  const remedy = {
    link: t`Check that the server on ${node} runs, and can connect to the primary. The replica then catches up by itself.`,
    apply: t`Repair that error on ${node}, and resume the replication. To replace the copy instead, run: [[${command}]]`,
    history: t`To replace the copy with the primary's data, and keep its files in another directory, run: [[${command}]]`,
  }[reportOf(state, primitive, node)?.fault?.kind ?? 'link'];
  const message = t`the replica of ${resource} on ${node} does not replicate: ${quoted(copy.error ?? '')}`;
  return { ...warning('NYX_CLUSTER_REPLICA_BROKEN', message, remedy), problem: failure };
}

/** Returns the databases that wait for an operator's choice or for an absent node, with the advice. */
export function strandedDatabases({ state, configuration }: ConfiguredState) {
  if (!keepsDatabaseRecords(state)) return [];
  return replicatedDatabases(configuration).flatMap((database) => {
    const { primitive, nodes } = database;
    const online = nodes.filter((node) => isNodeOnline(state, node));
    const flaws = online.map((node) => copyFlaw(state, database, node));
    const endsByItself = flaws.some((flaw) => [null, 'stopped', 'lagging', 'peer-connected'].includes(flaw));
    const candidates = online.filter((node) => stateOf(state, primitive, node) === 'started');
    const isChosen = !recordOf(state, primitive) && firstPrimary(state, database) !== null;
    if (endsByItself || isChosen || candidates.length === 0) return [];
    return { primitive, advice: choiceAdvice(state, database, candidates) };
  });
}

function choiceAdvice(state: ClusterState, database: ReplicatedDatabase, candidates: readonly string[]): string {
  const { resource, nodes } = database;
  const absent = nodes.find((node) => !isNodeOnline(state, node));
  if (absent !== undefined)
    return t`Start ${absent}, which may have newer data. As a last resort, if it is permanently lost, give up those writes with \`nyxctl database promote ${resource} ${candidates[0] ?? ''}\`.`;
  const descriptions = statusOf(state, database).copies.map(({ node, description, dataPresent }) => {
    if (description !== null) return t`${node} has ${quoted(description)}.`;
    return dataPresent === false ? t`${node} has no data.` : t`${node} has not described its data, which may be newer.`;
  });
  return inSteps([
    joinSentences([t`Compare the data of the nodes.`, ...descriptions]),
    t`Writes that only the other node has will be lost. With the chosen primary as NODE, run: [[nyxctl database promote ${resource} NODE]]`,
  ]);
}

/** Names each database that a confirmation would promote again, although its absent peer may have taken over. */
export const describeRepeatedPromotions = ({ state, configuration, self }: StatusInput, absent: readonly string[]) =>
  (configuration ? replicatedDatabases(configuration) : []).flatMap((database) => {
    const peer = databasePeer(database, self.name);
    if (peer === null || !absent.includes(peer) || recordOf(state, database.primitive)?.primary.node !== self.name)
      return [];
    return t`${database.resource} will be promoted on ${self.name}, even if ${peer} has taken over meanwhile. If you can, start ${peer} instead.`;
  });
