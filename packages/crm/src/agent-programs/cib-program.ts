/**
 * `cibadmin --query`: a read-only view of the cluster in the format of Pacemaker's CIB. It contains the parts that
 * agents read: nodes with their attributes, resources, and operation results.
 */

import type { ClusterModel, OperationRecord, ResourceModel } from '@nyx/scheduler';
import { metaAttributes } from '@nyx/scheduler';
import type { AttributeTable } from '../replicated/state/agent-attributes.ts';
import { elementsAt } from './element-path.ts';
import { PROGRAM_EXIT } from './exit-codes.ts';
import { baseName, primitivesIn } from './known-names.ts';
import { parseProgramOptions, unsupported, unsupportedCall } from './option-words.ts';
import { PACEMAKER_FEATURE_SET } from './pacemaker-version.ts';
import { type AgentProgram, type KnownCluster, ProgramFailure } from './program-call.ts';
import { element, type XmlElementText, xmlText } from './xml-text.ts';

export const cibQuery: AgentProgram = async ({ words }, cluster) => {
  const options = parseProgramOptions(words, {
    flags: { query: 'Q query', local: 'l local', verbose: 'V verbose', sync: 's sync-call' },
    values: { xpath: 'A xpath', scope: 'o scope', timeout: 't timeout' },
  });
  if (!options.has('query'))
    throw unsupportedCall('Nyx does not support cibadmin without --query (use nyxctl to make changes)');
  const cib = cibOf(await cluster.known(), cluster.name);
  const [xpath, scope] = [options.get('xpath'), options.get('scope')];
  if (xpath !== undefined) return search(cib, xpath);
  if (scope === undefined) return xmlText(cib);
  const section = [cib, ...cib.children, ...cib.children.flatMap(({ children }) => children)].find(
    ({ name }) => name === scope,
  );
  if (!section) throw new ProgramFailure(PROGRAM_EXIT.noSuch, `the CIB has no section ${scope}`);
  return xmlText(section);
};

function search(cib: XmlElementText, path: string): string {
  const found = elementsAt(cib, path);
  if (found === null) throw unsupported(`--xpath ${path}`);
  if (found.length === 0) throw new ProgramFailure(PROGRAM_EXIT.noSuch, `nothing matches ${path}`);
  const [only] = found;
  return xmlText(found.length === 1 && only ? only : element('xpath-query', {}, found));
}

function cibOf({ model, attributes }: KnownCluster, name: string): XmlElementText {
  const dc = model.nodes.find((node) => node.name === model.dc);
  return element(
    'cib',
    {
      crm_feature_set: PACEMAKER_FEATURE_SET,
      'validate-with': 'pacemaker-4.0',
      'have-quorum': model.quorate ? 1 : 0,
      ...(dc ? { 'dc-uuid': dc.id } : {}),
    },
    [
      element('configuration', {}, [
        element('crm_config', {}, optionSets(model, attributes, name)),
        element('nodes', {}, model.nodes.map(nodeElement)),
        element('resources', {}, model.resources.map(resourceElement)),
        element('constraints', {}, constraintElements(model)),
      ]),
      element(
        'status',
        {},
        model.nodes.map((node) => stateElement(model, node)),
      ),
    ],
  );
}

const pairs = (
  prefix: string,
  values: Readonly<Record<string, string | number | boolean>>,
): readonly XmlElementText[] =>
  Object.entries(values).map(([name, value]) => element('nvpair', { id: `${prefix}-${name}`, name, value }));

const block = (
  name: string,
  id: string,
  values: Readonly<Record<string, string | number>>,
): readonly XmlElementText[] => (Object.keys(values).length === 0 ? [] : [element(name, { id }, pairs(id, values))]);

function optionSets(model: ClusterModel, attributes: AttributeTable, name: string): readonly XmlElementText[] {
  const sets = new Map<string, Record<string, string | boolean>>([
    ['cib-bootstrap-options', { 'cluster-name': name, 'stonith-enabled': model.options.fencingEnabled }],
  ]);
  for (const { scope, owner, name: key, value } of attributes) {
    if (scope === 'cluster' && value !== null) sets.set(owner, { ...sets.get(owner), [key]: value });
  }
  return [...sets].map(([id, values]) => element('cluster_property_set', { id }, pairs(id, values)));
}

const nodeElement = ({ id, name, attributes, utilization = {} }: ClusterModel['nodes'][number]): XmlElementText =>
  element('node', { id, uname: name }, [
    ...block('instance_attributes', `nodes-${id}`, attributes),
    ...block('utilization', `nodes-${id}-utilization`, utilization),
  ]);

function resourceElement(resource: ResourceModel): XmlElementText {
  const { id, kind, settings } = resource;
  const metaBlock = block('meta_attributes', `${id}-meta_attributes`, metaAttributes(settings));
  switch (kind) {
    case 'primitive': {
      const { agent, utilization = {} } = resource;
      const { class: agentClass, provider, type } = agent;
      // The generated CIB omits resource parameters because they may be secrets. An agent gets its own parameters in
      // its environment.
      const words = { id, class: agentClass, ...(provider === undefined ? {} : { provider }), type };
      return element('primitive', words, [...metaBlock, ...block('utilization', `${id}-utilization`, utilization)]);
    }
    case 'group':
      return element('group', { id }, [...metaBlock, ...resource.members.map(resourceElement)]);
    case 'clone':
      return element('clone', { id }, [...metaBlock, resourceElement(resource.child)]);
  }
}

const constraintElements = ({ constraints }: ClusterModel): readonly XmlElementText[] =>
  constraints.locations.flatMap(({ id, resource, node, score, role }) =>
    node === undefined || score === undefined
      ? []
      : [element('rsc_location', { id, rsc: resource, node, score, ...(role === undefined ? {} : { role }) })],
  );

function stateElement(model: ClusterModel, node: ClusterModel['nodes'][number]): XmlElementText {
  const { id, name, presence, transientAttributes } = node;
  const isThere = presence === 'member';
  const histories = model.history.filter((entry) => entry.node === name);
  const pending = model.inFlight.filter((action) => action.node === name && action.resource !== undefined);
  const ids = [
    ...new Set([...histories.map(({ resource }) => resource), ...pending.map(({ resource = '' }) => resource)]),
  ];
  const agents = new Map(model.resources.flatMap(primitivesIn).map((primitive) => [primitive.id, primitive.agent]));
  return element(
    'node_state',
    {
      id,
      uname: name,
      in_ccm: isThere || presence === 'joining',
      crmd: isThere ? 'online' : 'offline',
      join: isThere ? 'member' : 'down',
      expected: presence === 'left' ? 'down' : 'member',
    },
    [
      element('transient_attributes', { id }, block('instance_attributes', `status-${id}`, transientAttributes)),
      element('lrm', { id }, [
        element(
          'lrm_resources',
          {},
          ids.map((resource) => {
            const { class: agentClass = 'ocf', provider = '', type = '' } = agents.get(baseName(resource)) ?? {};
            return element('lrm_resource', { id: resource, class: agentClass, provider, type }, [
              ...histories
                .filter((entry) => entry.resource === resource)
                .flatMap(({ operations }) => operations.map(recordElement)),
              ...pending
                .filter((action) => action.resource === resource)
                .map(({ kind, intervalMs = 0 }) =>
                  element('lrm_rsc_op', {
                    id: `${resource}_${kind}_${intervalMs}`,
                    operation: kind === 'probe' ? 'monitor' : kind,
                    interval: intervalMs,
                    'call-id': -1,
                    'rc-code': 193,
                    'op-status': -1,
                  }),
                ),
            ]);
          }),
        ),
      ]),
    ],
  );
}

const STATUS_NUMBERS: Partial<Record<OperationRecord['status'], number>> = {
  pending: -1,
  done: 0,
  cancelled: 1,
  'timed-out': 2,
  'not-installed': 7,
};

const recordElement = ({ id, operation, intervalMs, callId, status, exitCode }: OperationRecord): XmlElementText =>
  element('lrm_rsc_op', {
    id,
    operation,
    interval: intervalMs,
    'call-id': callId,
    'rc-code': exitCode,
    'op-status': STATUS_NUMBERS[status] ?? 4,
  });
