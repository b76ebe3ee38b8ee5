/** Runs the scheduler on a CIB and on its imported Nyx configuration, with the same nodes and history. */

import { readConfiguration, toDocument, writeDocument } from '@nyx/config';
import { type ClusterModel, readCib, type Schedule, schedule } from '@nyx/scheduler';
import { withSharedNames } from '../../scheduler/test/shared-names.ts';
import { type ConvertedCluster, convertCluster } from '../src/convert-cluster.ts';
import { withoutFenceDevices } from '../src/convert-fencing.ts';
import type { CorosyncConf } from '../src/corosync-conf.ts';
import { importedModel } from '../src/imported-model.ts';

export interface BothPlans {
  readonly converted: ConvertedCluster;
  readonly document: string;
  /** The two plans, or the reason why the imported configuration is invalid. */
  readonly outcome: string | { readonly before: Schedule; readonly after: Schedule };
}

/** Builds a plausible corosync.conf for the CIB's nodes. */
export const corosyncOf = (model: ClusterModel): CorosyncConf => ({
  entries: [],
  nodes: model.nodes.map(({ name }, index) => ({
    line: 0,
    name,
    id: index + 1,
    links: [`10.0.${Math.floor(index / 250)}.${(index % 250) + 1}`],
    votes: 1,
  })),
});

export function planBoth(cib: string, nowMs: number): BothPlans {
  const written = readCib(cib, { nowMs, omitsUnsupported: true });
  const converted = convertCluster(written, corosyncOf(written));
  const document = writeDocument(toDocument(converted.configuration));
  const read = readConfiguration(document, 'imported.yaml', {});
  if (!read.ok) {
    const errors = read.errors.filter(({ severity }) => severity === 'error');
    return { converted, document, outcome: errors.map(({ message }) => message).join('; ') };
  }
  const after = importedModel(written, converted, read.configuration);
  const shared = withSharedNames(written);
  const before = {
    ...shared,
    resources: withoutFenceDevices(shared.resources),
    fenceDevices: after.fenceDevices,
    history: written.history.filter(({ agent }) => agent?.class !== 'stonith'),
  };
  const outcome = { before: schedule(before), after: schedule(after) };
  return { converted, document, outcome };
}

/** Returns a plan's actions in an order that does not depend on constraint IDs. */
export function plannedActions({ graph, summary }: Schedule): string {
  const names = new Map(graph.actions.map((action) => [action.id, nameOf(action)]));
  const edges = graph.edges.map(({ first, then }) => `${names.get(first)} < ${names.get(then)}`);
  const changes = summary.map(({ verb, resource, node, fromNode, toNode, toRole }) =>
    [verb, resource, node, fromNode, toNode, toRole].join(' '),
  );
  return JSON.stringify([changes.sort(), [...names.values()].sort(), edges.sort()], null, 1);
}

/** Ignores the fencing action type, because Nyx sets it per device. */
const nameOf = ({ id }: Schedule['graph']['actions'][number]): string =>
  id.replace(/^((clone-)?one-or-more):.*/, '$1').replace(/^fence_(off|reboot)/, 'fence');
