/** Builds the scheduler's model of an imported configuration, with the state that the CIB shows. */

import { type ClusterConfiguration, readConfiguration, toDocument, writeDocument } from '@nyx/config';
import { assumedModel, MONITOR_SETTINGS_PARAMETER } from '@nyx/crm/planning';
import { type Cib, type ClusterModel, parseXml, readCib } from '@nyx/scheduler';
import { accountFor } from './account.ts';
import { type ConvertedCluster, convertCluster } from './convert-cluster.ts';
import { withoutAgentPath } from './convert-resources.ts';
import { isDrbdBan } from './drbd-bans.ts';

/** Leaves out the history of fence devices, which are no resources in Nyx. */
export function importedModel(
  cib: Cib,
  { secrets, nameOf, nodeNameOf }: ConvertedCluster,
  configuration: ClusterConfiguration,
): ClusterModel {
  const { nowMs, quorate, history, failCounts, dc } = cib;
  const model = JSON.parse(
    JSON.stringify(assumedModel(configuration, nowMs), (key, value: unknown) => {
      // The digests in Pacemaker's history do not cover these settings of a monitor.
      if (key === MONITOR_SETTINGS_PARAMETER) return undefined;
      return typeof value === 'string' && value.startsWith('secret:') ? (secrets.get(value.slice(7)) ?? value) : value;
    }),
  ) as ClusterModel;
  const nodes = cib.nodes.map((node) => {
    const name = nodeNameOf(node.name);
    const {
      attributes,
      utilization = {},
      maintenance = false,
    } = model.nodes.find((each) => each.name === name) ?? node;
    return { ...node, name, attributes, utilization, maintenance };
  });
  const renamed = <Entry extends { readonly node: string; readonly resource: string }>(entry: Entry): Entry => ({
    ...entry,
    node: nodeNameOf(entry.node),
    resource: entry.resource.replace(/^.*?(?=(:\d+)?$)/, (id) => nameOf(id)),
  });
  return {
    ...model,
    quorate,
    ...(dc === undefined ? {} : { dc: nodeNameOf(dc) }),
    nodes,
    history: history
      .filter(({ agent }) => agent?.class !== 'stonith')
      .map((entry) => renamed(entry.agent ? { ...entry, agent: withoutAgentPath(entry.agent) } : entry)),
    failCounts: failCounts.map(renamed),
  };
}

/**
 * Imports a CIB for `why` and `what-if`, with made-up node addresses. The constraints keep their IDs, DRBD's temporary bans
 * stay in effect, and fence devices are assumed to work. `model` is `null` if `errors` make the configuration invalid. Throws like `readCib`.
 */
export function importForSimulation(text: string, time: { readonly nowMs: number; readonly asSaved: boolean }) {
  const cib = readCib(text, { ...time, omitsUnsupported: true });
  const written = parseXml(text).children.find(({ name }) => name === 'configuration');
  const nodes = cib.nodes.map(({ name }, index) => ({
    line: 0,
    name,
    id: null,
    links: [`10.0.0.${index + 1}`],
    votes: 1,
  }));
  const corosync = { entries: [], nodes };
  const converted = convertCluster(cib, corosync, { written, carriesDrbdBans: true });
  const { configuration, nameOf, nodeNameOf, decisions } = converted;
  const document = writeDocument(toDocument(configuration));
  const { findings } = accountFor(written, corosync, decisions);
  const common = { document, findings, nameOf: (name: string) => nodeNameOf(nameOf(name)) };
  const read = readConfiguration(document, 'the imported configuration');
  if (!read.ok) return { ...common, model: null, errors: read.errors };
  const constraints = read.configuration.constraints.map((each, index) => ({
    ...each,
    id: configuration.constraints[index]?.id ?? each.id,
  }));
  const model = importedModel(cib, converted, { ...read.configuration, constraints });
  const bans = cib.constraints.locations.filter(isDrbdBan).map((ban) => ({ ...ban, resource: nameOf(ban.resource) }));
  const locations = [...model.constraints.locations, ...bans];
  // Without a device, nothing would start or stop, whatever the question is.
  const fenceDevices = model.fenceDevices.length > 0 ? model.fenceDevices : cib.fenceDevices;
  return { ...common, model: { ...model, fenceDevices, constraints: { ...model.constraints, locations } } };
}
