/** Writes the CIB XML for the benchmark clusters. The output is deterministic. */
import { digestOf } from '../../src/settings/digests.ts';

export interface CibParts {
  readonly nodes: readonly string[];
  /** Cluster options, written to `crm_config`. */
  readonly options: Readonly<Record<string, string>>;
  readonly defaults: Readonly<Record<string, string>>;
  readonly resources: readonly string[];
  readonly constraints: readonly string[];
  /** The status of each node, by name: membership, transient attributes and resource history. */
  readonly status: ReadonlyMap<string, NodeStatus>;
}

export interface NodeStatus {
  readonly present: boolean;
  readonly attributes?: Readonly<Record<string, string>>;
  readonly history: readonly ResourceRecord[];
}

/** The state of one resource on one node: probed as stopped, or running and monitored. */
export interface ResourceRecord {
  readonly resource: string;
  readonly agent: Agent;
  readonly parameters: Readonly<Record<string, string>>;
  readonly state: 'stopped' | 'started' | 'unpromoted' | 'promoted';
  /** The monitor interval while the resource is running. */
  readonly monitorSeconds: number;
}

/** A resource agent name: `class:provider:type`, or `class:type`. */
export type Agent = `${string}:${string}`;

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

export function agentAttributes(agent: Agent): string {
  const [agentClass, providerOrType, type] = agent.split(':');
  return type === undefined
    ? `class="${agentClass}" type="${providerOrType}"`
    : `class="${agentClass}" provider="${providerOrType}" type="${type}"`;
}

/** Returns an `element` that contains `values` as nvpairs, or an empty string if there are no values. */
export function pairs(element: string, id: string, values: Readonly<Record<string, string>>): string {
  const entries = Object.entries(values);
  if (entries.length === 0) return '';
  const written = entries.map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${escaped(value)}"/>`,
  );
  return `<${element} id="${id}">${written.join('')}</${element}>`;
}

export interface Operation {
  readonly name: string;
  readonly seconds: number;
  readonly role?: string;
}

export function primitive(
  id: string,
  agent: Agent,
  operations: readonly Operation[],
  parameters: Readonly<Record<string, string>> = {},
): string {
  const written = operations.map(({ name, seconds, role }) => {
    const inRole = role === undefined ? '' : ` role="${role}"`;
    return `<op id="${id}-${name}-${seconds}s" name="${name}" interval="${seconds}s" timeout="20s"${inRole}/>`;
  });
  const attributes = pairs('instance_attributes', `${id}-parameters`, parameters);
  return `<primitive id="${id}" ${agentAttributes(agent)}>${attributes}<operations>${written.join('')}</operations></primitive>`;
}

const UUID = '5b9d3c1e-0000-4000-8000-000000000001';
const CHANGED_AT = 1_700_000_000;

/** Writes operation history entries, with call ids that increase across the whole CIB. */
class HistoryWriter {
  private calls = 0;

  entry(node: string, record: ResourceRecord): string {
    const operations = this.operationsOf(node, record).join('');
    return `<lrm_resource id="${record.resource}" ${agentAttributes(record.agent)}>${operations}</lrm_resource>`;
  }

  private operationsOf(node: string, record: ResourceRecord): readonly string[] {
    if (record.state === 'stopped') return [this.operation(node, record, 'last', 'monitor', 0, 7)];
    const promoted = record.state === 'promoted';
    const begun = this.operation(node, record, 'last', promoted ? 'promote' : 'start', 0, 0);
    const seconds = record.monitorSeconds;
    return seconds === 0
      ? [begun]
      : [begun, this.operation(node, record, 'monitor', 'monitor', seconds, promoted ? 8 : 0)];
  }

  private operation(
    node: string,
    { resource, parameters }: ResourceRecord,
    name: string,
    operation: string,
    seconds: number,
    exitCode: number,
  ): string {
    this.calls += 1;
    const interval = seconds * 1000;
    const key = `${this.calls}:1:${exitCode}:${UUID}`;
    const digest = digestOf(interval > 0 ? { ...parameters, CRM_meta_timeout: '20000' } : parameters);
    return (
      `<lrm_rsc_op id="${resource}_${name}_${interval}" operation_key="${resource}_${operation}_${interval}" ` +
      `operation="${operation}" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.2" transition-key="${key}" ` +
      `transition-magic="0:${exitCode};${key}" call-id="${this.calls}" rc-code="${exitCode}" op-status="0" ` +
      `interval="${interval}" last-rc-change="${CHANGED_AT}" exec-time="12" queue-time="0" op-digest="${digest}" on_node="${node}"/>`
    );
  }
}

/** Returns the CIB as XML, with each node, resource, constraint and history entry on its own line. */
export function writeCib({ nodes, options, defaults, resources, constraints, status }: CibParts): string {
  const history = new HistoryWriter();
  const lines = [
    '<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="2">',
    `<configuration><crm_config>${pairs('cluster_property_set', 'options', options)}</crm_config>`,
    '<nodes>',
    ...nodes.map((name, index) => `<node id="${index + 1}" uname="${name}"/>`),
    '</nodes><resources>',
    ...resources,
    '</resources><constraints>',
    ...constraints,
    '</constraints>',
    `<rsc_defaults>${pairs('meta_attributes', 'defaults', defaults)}</rsc_defaults></configuration><status>`,
  ];
  nodes.forEach((name, index) => {
    const { present, attributes = {}, history: entries } = status.get(name) ?? { present: true, history: [] };
    const state = present
      ? 'in_ccm="true" crmd="online" join="member" expected="member"'
      : 'in_ccm="false" crmd="offline" join="down" expected="member"';
    const id = index + 1;
    lines.push(`<node_state id="${id}" uname="${name}" ${state}>`);
    const transient = pairs('instance_attributes', `status-${id}`, attributes);
    if (transient !== '') lines.push(`<transient_attributes id="${id}">${transient}</transient_attributes>`);
    if (entries.length > 0) {
      lines.push(`<lrm id="${id}"><lrm_resources>`, ...entries.map((entry) => history.entry(name, entry)));
      lines.push('</lrm_resources></lrm>');
    }
    lines.push('</node_state>');
  });
  lines.push('</status></cib>');
  return `${lines.join('\n')}\n`;
}
