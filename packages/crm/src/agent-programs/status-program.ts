/**
 * `crm_mon`: the cluster status as XML, for agents. The order of XML attributes matters, because agents match each line
 * as text from left to right.
 */
import {
  type ClusterModel,
  INFINITY,
  type ResourceActivity,
  type ResourceModel,
  resourceActivity,
  uncleanNodes,
} from '@nyx/scheduler';
import { baseName, primitivesIn } from './known-names.ts';
import { parseProgramOptions, unsupported, unsupportedCall } from './option-words.ts';
import { PACEMAKER_VERSION } from './pacemaker-version.ts';
import type { AgentProgram } from './program-call.ts';
import { documentText, element, programResult, type XmlElementText } from './xml-text.ts';

export const crmStatus: AgentProgram = async ({ program, words }, cluster) => {
  const options = parseProgramOptions(words, {
    flags: {
      once: '1 one-shot',
      xml: 'X as-xml',
      inactive: 'r inactive',
      verbose: 'V verbose',
      group: 'n group-by-node',
    },
    values: { format: 'output-as', include: 'include', exclude: 'exclude' },
  });
  const format = options.get('format');
  if (format !== undefined && format !== 'xml') throw unsupported(`--output-as=${format}`);
  if (format === undefined && !options.has('xml'))
    throw unsupportedCall('Nyx does not support crm_mon without XML output (use nyxctl status for readable output)');
  const { model } = await cluster.known();
  const parts = statusParts(model, cluster.name);
  return format === 'xml'
    ? programResult(program, words, parts)
    : documentText(element('crm_mon', { version: PACEMAKER_VERSION }, parts));
};

function statusParts(model: ClusterModel, name: string): readonly XmlElementText[] {
  const activity = new Map(resourceActivity(model).map((each) => [each.resource, each]));
  return [
    summary(model, name),
    element('nodes', {}, nodeElements(model, [...activity.values()])),
    element(
      'resources',
      {},
      model.resources.map((resource) => resourceElement(model, resource, activity)),
    ),
    element('node_attributes', {}, attributeElements(model)),
    element('bans', {}, banElements(model)),
  ];
}

function summary(model: ClusterModel, name: string): XmlElementText {
  const dc = model.nodes.find((node) => node.name === model.dc);
  const present = { present: dc !== undefined };
  const resources = model.resources.flatMap(primitivesIn).length;
  return element('summary', {}, [
    element('stack', { type: 'nyx' }),
    element(
      'current_dc',
      dc ? { ...present, version: PACEMAKER_VERSION, name: dc.name, id: dc.id, with_quorum: model.quorate } : present,
    ),
    element('nodes_configured', { number: model.nodes.length }),
    element('resources_configured', { number: resources, disabled: 0, blocked: 0 }),
    element('cluster_options', {
      'stonith-enabled': model.options.fencingEnabled,
      'symmetric-cluster': model.options.symmetricCluster,
      'no-quorum-policy': model.options.noQuorumPolicy,
      'maintenance-mode': model.options.maintenanceMode,
      'cluster-name': name,
    }),
  ]);
}

function nodeElements(model: ClusterModel, activity: readonly ResourceActivity[]): readonly XmlElementText[] {
  const unclean = uncleanNodes(model);
  return model.nodes.map(({ id, name, presence, standby = false, maintenance = false, shutdownRequested = false }) =>
    element('node', {
      name,
      id,
      online: presence === 'member',
      standby,
      standby_onfail: false,
      maintenance,
      pending: presence === 'joining',
      unclean: unclean.includes(name),
      shutdown: shutdownRequested,
      expected_up: presence !== 'left',
      is_dc: name === model.dc,
      resources_running: activity.filter(({ activeOn }) => activeOn.includes(name)).length,
      type: 'member',
    }),
  );
}

type Activity = ReadonlyMap<string, ResourceActivity>;

function resourceElement(model: ClusterModel, resource: ResourceModel, activity: Activity): XmlElementText {
  const { id } = resource;
  const managed = resource.settings.isManaged ?? true;
  switch (resource.kind) {
    case 'primitive':
      return instanceElement(model, resource, activity.get(id), id);
    case 'group': {
      const members = resource.members.map((member) => resourceElement(model, member, activity));
      return element('group', { id, number_resources: members.length, managed, disabled: false }, members);
    }
    case 'clone': {
      const isUnique = resource.settings.unique === true;
      const inner = primitivesIn(resource);
      const instances = [...activity.values()].flatMap((each) => {
        const primitive = inner.find((candidate) => candidate.id === baseName(each.resource));
        // Add the instance number to the ID only for a globally unique clone, because agents search this output for the
        // name that they know themselves by.
        return primitive ? [instanceElement(model, primitive, each, isUnique ? each.resource : primitive.id)] : [];
      });
      const facts = { id, multi_state: resource.settings.promotable === true, unique: isUnique, managed };
      return element(resource.kind, { ...facts, disabled: false, failed: false, failure_ignored: false }, instances);
    }
  }
}

function instanceElement(
  { nodes }: ClusterModel,
  { agent }: Extract<ResourceModel, { kind: 'primitive' }>,
  activity: ResourceActivity | undefined,
  id: string,
): XmlElementText {
  const { role = 'Stopped', activeOn = [], blocked = false, managed = true, failure = null } = activity ?? {};
  const agentName = [agent.class, ...(agent.provider ? ['', agent.provider] : []), agent.type].join(':');
  return element(
    'resource',
    {
      id,
      resource_agent: agentName,
      role,
      active: activeOn.length > 0,
      orphaned: false,
      blocked,
      managed,
      failed: failure !== null && !failure.ignored,
      failure_ignored: failure?.ignored ?? false,
      nodes_running_on: activeOn.length,
    },
    activeOn.map((name) =>
      element('node', { name, id: nodes.find((node) => node.name === name)?.id ?? '', cached: true }),
    ),
  );
}

const attributeElements = (model: ClusterModel): readonly XmlElementText[] =>
  model.nodes.map(({ name, attributes, transientAttributes }) =>
    element(
      'node',
      { name },
      Object.entries({ ...attributes, ...transientAttributes }).map(([key, value]) =>
        element('attribute', { name: key, value }),
      ),
    ),
  );

const banElements = ({ constraints }: ClusterModel): readonly XmlElementText[] =>
  constraints.locations.flatMap(({ id, resource, node, role, score }) =>
    node !== undefined && score !== undefined && score <= -INFINITY
      ? [element('ban', { id, resource, node, weight: score, 'promoted-only': role === 'Promoted' })]
      : [],
  );
