/**
 * Checks whether running resources can be handed over between Pacemaker and Nyx without interruption. Both must see the
 * same state, and the new manager must not want to stop or move anything.
 */

import { managesSomething, readConfiguration } from '@nyx/config';
import type { StatusView } from '@nyx/contract';
import { marked } from '@nyx/foundation';
import {
  type Cib,
  type ClusterModel,
  readCib,
  readFlag,
  reasonWords,
  resourceActivity,
  type SummaryEntry,
  schedule,
} from '@nyx/scheduler';
import { convertCluster } from './convert-cluster.ts';
import { withoutFenceDevices } from './convert-fencing.ts';
import { readCorosyncConf } from './corosync-conf.ts';
import type { ImportedCluster } from './import-cluster.ts';
import { importedModel } from './imported-model.ts';

export interface HandOverInput {
  /** The cluster manager that takes over. */
  readonly to: 'Nyx' | 'Pacemaker';
  /** The CIB, including its status section. */
  readonly cib: string;
  /** The Nyx configuration in its managing (not observing) form. */
  readonly document: string;
  /** The cluster status according to Nyx. */
  readonly status: Pick<StatusView, 'nodes' | 'resources'>;
  readonly nowMs: number;
}

/** Returns one sentence per obstacle, or none if the handover is safe. Throws like `readCib`. */
export function handOverObstacles({ to, cib, document, status, nowMs }: HandOverInput): readonly string[] {
  const read = readConfiguration(document, 'the current configuration');
  if (!read.ok) return read.errors.map(({ message }) => message);
  const written = readCib(cib, { nowMs, timeZone: read.configuration.timeZone });
  if (!managesSomething(read.configuration)) return ['The Nyx configuration leaves all resources unmanaged'];
  const converted = convertCluster(written, readCorosyncConf(''));
  const differences = [
    ...nodeDifferences(written, converted.nodeNameOf, status),
    ...placeDifferences(written, converted.nameOf, status),
  ];
  if (differences.length > 0) return differences;
  const model = to === 'Nyx' ? asFound(importedModel(written, converted, read.configuration)) : asResumed(written);
  // A start or a promotion interrupts no service. Both are due if a host has rebooted during an interrupted handover.
  return schedule(model).summary.flatMap((entry) =>
    entry.verb === 'Start' || entry.verb === 'Promote' ? [] : [`${to} would ${describeAction(entry)}`],
  );
}

/**
 * Returns one sentence for each reason that blocks the import of the running cluster. Nyx must not adopt such a
 * cluster, because its own configuration would lack those settings.
 */
export function importObstacles({ account: { findings } }: ImportedCluster): readonly string[] {
  const blockers = findings.filter(({ verdict }) => verdict === 'blocking');
  return [...Map.groupBy(blockers, ({ reason }) => reason)].map(
    ([reason, all]) => `The import is blocked by ${all.map(({ what }) => what).join(', ')}: ${reason}`,
  );
}

/** True if the CIB has `maintenance-mode` enabled. */
export const isInMaintenance = (cib: string, nowMs: number): boolean =>
  readCib(cib, { nowMs, omitsUnsupported: true }).options.maintenanceMode;

/** Returns the nodes on which Pacemaker has not joined its cluster. */
export const missingPacemakerNodes = (cib: string): readonly string[] =>
  readCib(cib, { nowMs: 0, omitsUnsupported: true }).nodes.flatMap(({ name, presence }) =>
    presence !== 'member' ? name : [],
  );

function nodeDifferences(
  { nodes }: ClusterModel,
  nameOf: (name: string) => string,
  status: HandOverInput['status'],
): readonly string[] {
  const names = new Set(nodes.map(({ name }) => nameOf(name)));
  return [
    ...nodes.flatMap(({ name, presence, standby }) => {
      const seen = status.nodes.find((node) => node.name === nameOf(name));
      if (!seen) return [`${name} is a Pacemaker node but not a Nyx node`];
      if (presence !== 'member') return [`Pacemaker is not running on ${name}`];
      if (seen.state !== 'online' && seen.state !== 'standby') return [`Nyx is not ready on ${seen.name}`];
      if (standby === seen.standby) return [];
      const [where, command] = standby
        ? ['Pacemaker but not in Nyx', 'standby']
        : ['Nyx but not in Pacemaker', 'unstandby'];
      return [marked`${name} is in standby in ${where} (to follow Pacemaker, run \`nyxctl ${command} ${seen.name}\`)`];
    }),
    ...status.nodes.flatMap(({ name }) => (names.has(name) ? [] : [`${name} is a Nyx node but not a Pacemaker node`])),
  ];
}

const withoutInstance = (id: string): string => id.replace(/:\d+$/, '');
const listed = (nodes: readonly string[]): string => nodes.join(' and ') || 'nowhere';

function placeDifferences(
  model: ClusterModel,
  nameOf: (id: string) => string,
  { resources }: HandOverInput['status'],
): readonly string[] {
  const history = model.history.filter(({ agent }) => agent?.class !== 'stonith');
  const activity = resourceActivity({ ...model, resources: withoutFenceDevices(model.resources), history });
  const instances = Map.groupBy(activity, ({ resource }) => withoutInstance(resource));
  return [...instances].flatMap(([id, all]) => {
    const running = listed(all.flatMap(({ activeOn }) => activeOn).sort());
    const seen = resources.filter((resource) => withoutInstance(resource.id) === nameOf(id));
    if (seen.length === 0) {
      return running === 'nowhere' ? [] : [`Pacemaker runs ${id} on ${running}, but Nyx has no such resource`];
    }
    const other = listed(seen.flatMap(({ activeOn }) => activeOn).sort());
    if (running === other) return [];
    return [
      `${id} runs ${placed(running)} according to Pacemaker, but ${placed(other)} according to Nyx`,
      ...initScriptAdvice(seen[0]?.agent ?? ''),
    ];
  });
}

/** Under Pacemaker, systemd answers for a Debian init script, so a wrong `status` has gone unnoticed (decision 0128). */
function initScriptAdvice(agent: string): readonly string[] {
  const script = /^lsb:(.+)/.exec(agent)?.[1];
  if (script === undefined) return [];
  return [
    `If "SYSTEMCTL_SKIP_REDIRECT=1 /etc/init.d/${script} status" does not exit with 0 exactly where the service runs, fix the script or use systemd:${script}`,
  ];
}

const placed = (nodes: string): string => (nodes === 'nowhere' ? nodes : `on ${nodes}`);

/**
 * Converts Pacemaker's state to what Nyx would see after probing: no failures, and no parameter digests, so that the
 * scheduler does not restart running resources for changed parameters.
 */
function asFound(model: ClusterModel): ClusterModel {
  const history = model.history.map((each) => ({
    ...each,
    operations: each.operations.map(({ digests: _, ...operation }) => operation),
  }));
  return { ...model, history, failCounts: [] };
}

/** Returns Pacemaker's cluster after its maintenance mode. `stop-all-resources` acts like a standby of every node. */
const asResumed = (model: Cib): ClusterModel => ({
  ...model,
  options: { ...model.options, maintenanceMode: false },
  nodes: readFlag(model.writtenOptions['stop-all-resources'])
    ? model.nodes.map((node) => ({ ...node, standby: true }))
    : model.nodes,
});

function describeAction({ verb, resource, node, fromNode, toNode, reason }: SummaryEntry): string {
  const from = fromNode ?? node;
  const where =
    from === null ? '' : verb === 'Move' || verb === 'Migrate' ? ` from ${from} to ${toNode}` : ` on ${from}`;
  return `${verb.toLowerCase()} ${resource ?? ''}${where}${reason === null ? '' : ` (${reasonWords(reason)})`}`;
}
