/**
 * Whether what runs can be handed over between Pacemaker and Nyx without a service noticing: both must see the same, and whoever is to manage must
 * have nothing to change about it.
 */
import { type ClusterModel, readCib, type SummaryEntry, schedule } from '@nyx/scheduler';
import { managesSomething, readConfiguration } from '../configuration/index.ts';
import type { StatusView } from '../contract/index.ts';
import { assumedModel } from '../controller/planning/assumed-model.ts';
import { convertCluster } from './convert-cluster.ts';
import { readCorosyncConf } from './corosync-conf.ts';
import { bothModels, importCluster } from './import-cluster.ts';

export interface HandOverInput {
  /** Who is to manage from now on. */
  readonly to: 'Nyx' | 'Pacemaker';
  /** Pacemaker's document with its status. */
  readonly cib: string;
  /** The configuration with which Nyx manages. */
  readonly document: string;
  /** What Nyx sees. */
  readonly status: Pick<StatusView, 'nodes' | 'resources'>;
  readonly nowMs: number;
}

/** What speaks against it, a sentence each; nothing where it can be done. Throws `NYX_SCHEDULER_INVALID_CIB`. */
export function handOverObstacles({ to, cib, document, status, nowMs }: HandOverInput): readonly string[] {
  const written = readCib(cib, { nowMs });
  const read = readConfiguration(document, 'the configuration in force');
  if (!read.ok) return read.errors.map(({ message }) => message);
  if (!managesSomething(read.configuration)) return ['The configuration has Nyx leave everything alone'];
  const converted = convertCluster(written, readCorosyncConf(''));
  const [before, after] = bothModels(written, converted, assumedModel(read.configuration, nowMs));
  const differences = [
    ...nodeDifferences(written, converted.nodeNameOf, status),
    ...placeDifferences(before, converted.nameOf, status),
  ];
  if (differences.length > 0) return differences;
  const model =
    to === 'Nyx'
      ? asFound(after, converted.nameOf)
      : { ...written, options: { ...written.options, maintenanceMode: false } };
  // To start what is down disturbs nobody.
  return schedule(model).summary.flatMap((entry) => (entry.verb === 'Start' ? [] : [`${to} would ${deedOf(entry)}`]));
}

/**
 * What blocks the import of the running cluster, one sentence for each reason. Nyx must not adopt a cluster with any of these: the
 * configuration that it runs with would lack them. Throws `NYX_SCHEDULER_INVALID_CIB`.
 */
export function importObstacles(cib: string, corosync: string, nowMs: number): readonly string[] {
  const { findings } = importCluster({ cib, corosync, beside: true, nowMs }).account;
  const blockers = findings.filter(({ verdict }) => verdict === 'blocking');
  return [...Map.groupBy(blockers, ({ reason }) => reason)].map(
    ([reason, all]) => `The import is blocked by ${all.map(({ what }) => what).join(', ')}: ${reason}`,
  );
}

/** Whether Pacemaker starts and stops nothing, by its document. */
export const isInMaintenance = (cib: string, nowMs: number): boolean => readCib(cib, { nowMs }).options.maintenanceMode;

function nodeDifferences(
  { nodes }: ClusterModel,
  nameOf: (name: string) => string,
  status: HandOverInput['status'],
): readonly string[] {
  const members = nodes.filter(({ kind }) => kind === 'member');
  const names = new Set(members.map(({ name }) => nameOf(name)));
  return [
    ...members.flatMap(({ name, presence, standby }) => {
      const seen = status.nodes.find((node) => node.name === nameOf(name));
      if (!seen) return [`${name} is a node of Pacemaker and none of Nyx`];
      if (presence !== 'member') return [`Pacemaker does not run on ${name}`];
      if (seen.state !== 'online' && seen.state !== 'standby') return [`Nyx is not ready on ${seen.name}`];
      if (standby === seen.standby) return [];
      return [`${name} is in standby for ${standby ? 'Pacemaker, and not for Nyx' : 'Nyx, and not for Pacemaker'}`];
    }),
    ...status.nodes.flatMap(({ name }) => (names.has(name) ? [] : [`${name} is a node of Nyx and none of Pacemaker`])),
  ];
}

const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');
const listed = (nodes: readonly string[]): string => nodes.join(' and ') || 'nowhere';

function placeDifferences(
  model: ClusterModel,
  nameOf: (id: string) => string,
  { resources }: HandOverInput['status'],
): readonly string[] {
  const instances = Map.groupBy(schedule(model).assignment.resources, ({ resource }) => withoutInstance(resource));
  return [...instances].flatMap(([id, all]) => {
    const running = listed(all.flatMap(({ currentNodes }) => currentNodes).sort());
    const seen = resources.filter((resource) => withoutInstance(resource.id) === nameOf(id));
    if (seen.length === 0) {
      return running === 'nowhere' ? [] : [`Pacemaker runs ${id} on ${running}, and Nyx has no such resource`];
    }
    const other = listed(seen.flatMap(({ activeOn }) => activeOn).sort());
    return running === other ? [] : [`${id} runs ${placed(running)} for Pacemaker, and ${placed(other)} for Nyx`];
  });
}

const placed = (nodes: string): string => (nodes === 'nowhere' ? nodes : `on ${nodes}`);

/** The cluster as Nyx finds it, under its own names: without failures, and what runs counts as started with what the configuration says. */
function asFound(model: ClusterModel, nameOf: (id: string) => string): ClusterModel {
  const history = model.history.map(({ operations, resource, ...each }) => {
    const own = withoutInstance(resource);
    return {
      ...each,
      resource: `${nameOf(own)}${resource.slice(own.length)}`,
      operations: operations.map(({ digests: _, ...operation }) => operation),
    };
  });
  return { ...model, history, failCounts: [] };
}

function deedOf({ verb, resource, node, fromNode, toNode, reason }: SummaryEntry): string {
  const from = fromNode ?? node;
  const where =
    from === null ? '' : verb === 'Move' || verb === 'Migrate' ? ` from ${from} to ${toNode}` : ` on ${from}`;
  return `${verb.toLowerCase()} ${resource ?? ''}${where}${reason === null ? '' : ` (${reason})`}`;
}
