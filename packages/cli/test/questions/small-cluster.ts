/**
 * Builds a small Pacemaker CIB from a short description. A scenario states only what matters to it; the rest gets
 * defaults.
 */

/** 2026-01-01T12:00:00Z in Unix seconds: the `execution-date` of every CIB. */
const SAVED_AT = 1_767_268_800;

/**
 * The parameter digests that Pacemaker records for a non-recurring and for a recurring operation without parameters.
 */
const PLAIN = 'f2317cad3d54cec5d7d7aa7d0bf35cf8';
const WATCHED = '4811cef7f7f94e3a35a70be7916cb2fd';

interface SmallNode {
  /** Transient node attributes. */
  readonly attributes?: Readonly<Record<string, string>>;
  /** Permanent node attributes, including `standby` and `maintenance`. */
  readonly permanent?: Readonly<Record<string, string>>;
  readonly capacity?: Readonly<Record<string, number>>;
  readonly state?: 'member' | 'left' | 'lost';
}

interface SmallFailure {
  readonly resource: string;
  readonly node: string;
  readonly operation?: 'monitor' | 'start' | 'stop';
  readonly code?: number;
  readonly reason?: string;
  readonly count?: number | 'INFINITY';
  readonly secondsAgo?: number;
  /** True if the resource has been restarted since the failure. */
  readonly isRecovered?: boolean;
}

export interface SmallCluster {
  readonly nodes: Readonly<Record<string, SmallNode>>;
  readonly options?: Readonly<Record<string, string>>;
  readonly defaults?: Readonly<Record<string, string>>;
  readonly resources: string;
  readonly constraints?: string;
  /** The nodes on which each primitive is running. On all other nodes it was probed as stopped. */
  readonly runs?: Readonly<Record<string, readonly string[]>>;
  readonly promoted?: Readonly<Record<string, string>>;
  readonly failures?: readonly SmallFailure[];
  readonly quorate?: boolean;
}

const pairs = (stem: string, values: Readonly<Record<string, string | number>>): string =>
  Object.entries(values)
    .map(([name, value]) => `<nvpair id="${stem}-${name}" name="${name}" value="${value}"/>`)
    .join('');

export const meta = (id: string, values: Readonly<Record<string, string | number>>): string =>
  `<meta_attributes id="${id}-meta">${pairs(`${id}-meta`, values)}</meta_attributes>`;

/** Returns a primitive with a monitor operation. `inside` holds additional child elements. */
export const primitive = (id: string, inside = '', type = 'Dummy', monitor = ''): string =>
  `<primitive id="${id}" class="ocf" provider="${type === 'ping' ? 'pacemaker' : 'heartbeat'}" type="${type}">${inside}
    <operations><op id="${id}-monitor" name="monitor" interval="10s" ${monitor}/></operations></primitive>`;

interface Outcome {
  readonly operation: string;
  readonly code: number;
  readonly expected?: number;
  readonly intervalMs?: number;
  readonly secondsAgo?: number;
  readonly reason?: string;
}

/**
 * Returns the XML attributes that name a resource's agent. An ID that is not in `resources` is taken to be the fence
 * device.
 */
const agentOf = ({ resources }: SmallCluster, id: string): string =>
  new RegExp(`<primitive id="${id}" ([^>]*)>`).exec(resources)?.[1] ?? 'class="stonith" type="fence_dummy"';

function records(id: string, agent: string, done: readonly Outcome[]): string {
  const lines = done.map(({ operation, code, expected = 0, intervalMs = 0, secondsAgo = 3600, reason = '' }, index) => {
    const key = `${index + 1}:1:${expected}:00000000-0000-4000-8000-000000000000`;
    // The digests are those of no parameters. A failure under other parameters than the configured ones would not count.
    const digest = code === expected ? `op-digest="${intervalMs > 0 ? WATCHED : PLAIN}"` : '';
    return `<lrm_rsc_op id="${id}-${index}" operation="${operation}" interval="${intervalMs}" call-id="${index + 1}"
      rc-code="${code}" op-status="0" transition-key="${key}" exit-reason="${reason}"
      ${digest} last-rc-change="${SAVED_AT - secondsAgo}"/>`;
  });
  return `<lrm_resource id="${id}" ${agent}>${lines.join('')}</lrm_resource>`;
}

function history(cluster: SmallCluster, id: string, node: string): string {
  const isActive = cluster.runs?.[id]?.includes(node) ?? false;
  const failed = cluster.failures?.find((failure) => failure.resource === id && failure.node === node);
  const done: Outcome[] = [{ operation: 'monitor', code: 7, expected: 7 }];
  if (isActive) done.push({ operation: 'start', code: 0 });
  if (cluster.promoted?.[id] === node) done.push({ operation: 'promote', code: 0 });
  if (failed) {
    const { operation = 'monitor', code = operation === 'monitor' ? 7 : 1, reason, secondsAgo = 60 } = failed;
    if (!isActive && operation === 'monitor') done.push({ operation: 'start', code: 0 });
    const intervalMs = operation === 'monitor' ? 10_000 : 0;
    done.push({ operation, code, intervalMs, secondsAgo, ...(reason === undefined ? {} : { reason }) });
    if (!isActive) done.push({ operation: 'stop', code: 0 });
    if (failed.isRecovered) done.push({ operation: 'start', code: 0, secondsAgo: 30 });
  }
  return records(id, agentOf(cluster, id), done);
}

function counts(cluster: SmallCluster, node: string): Readonly<Record<string, string | number>> {
  const own = (cluster.failures ?? []).filter((failure) => failure.node === node && failure.count !== 0);
  return Object.fromEntries(
    own.flatMap(
      ({ resource, operation = 'monitor', count = operation === 'monitor' ? 1 : 'INFINITY', secondsAgo = 60 }) => {
        const what = `${resource}#${operation}_${operation === 'monitor' ? 10_000 : 0}`;
        return [
          [`fail-count-${what}`, count],
          [`last-failure-${what}`, SAVED_AT - secondsAgo],
        ];
      },
    ),
  );
}

const PRESENCE = {
  member: 'in_ccm="true" crmd="online" join="member" expected="member"',
  left: 'in_ccm="false" crmd="offline" join="down" expected="down"',
  lost: 'in_ccm="false" crmd="offline" join="member" expected="member"',
} as const;

/** Returns the CIB. A fence device for all nodes runs on the last node. */
export function smallCluster(cluster: SmallCluster): string {
  const names = Object.keys(cluster.nodes);
  const primitives = [...cluster.resources.matchAll(/<primitive id="([^"]+)"/g)].map(([, id = '']) => id);
  const runs = { power: names.slice(-1), ...cluster.runs };
  const nodes = Object.entries(cluster.nodes).map(
    ([name, { permanent = {}, capacity = {} }], index) =>
      `<node id="${index + 1}" uname="${name}"><instance_attributes id="n${index}">${pairs(`n${index}`, permanent)}</instance_attributes>
       <utilization id="u${index}">${pairs(`u${index}`, capacity)}</utilization></node>`,
  );
  const states = Object.entries(cluster.nodes).map(([name, { attributes = {}, state = 'member' }], index) => {
    const known = state === 'left' ? [] : ['power', ...primitives].map((id) => history({ ...cluster, runs }, id, name));
    return `<node_state id="${index + 1}" uname="${name}" ${PRESENCE[state]}>
      <transient_attributes id="${index + 1}"><instance_attributes id="t${index}">${pairs(`t${index}`, { ...attributes, ...counts(cluster, name) })}</instance_attributes></transient_attributes>
      <lrm id="${index + 1}"><lrm_resources>${known.join('')}</lrm_resources></lrm></node_state>`;
  });
  return `<cib validate-with="pacemaker-3.9" have-quorum="${cluster.quorate === false ? 0 : 1}" dc-uuid="1" execution-date="${SAVED_AT}">
  <configuration><crm_config><cluster_property_set id="options">${pairs('option', cluster.options ?? {})}</cluster_property_set></crm_config>
    <nodes>${nodes.join('')}</nodes>
    <resources><primitive id="power" class="stonith" type="fence_dummy"/>${cluster.resources}</resources>
    <constraints>${cluster.constraints ?? ''}</constraints>
    <rsc_defaults><meta_attributes id="defaults">${pairs('default', cluster.defaults ?? {})}</meta_attributes></rsc_defaults>
  </configuration>
  <status>${states.join('')}</status>
</cib>`;
}
