/** Converts Pacemaker resources to Nyx resources. */
import { basename } from 'node:path';
import {
  type CloneConfiguration,
  type ConfiguredParameters,
  drbdHandlerRemedy,
  PACEMAKER_DRBD_HANDLERS,
  type PrimitiveConfiguration,
  type ResourceConfiguration,
  type WrittenMeta,
  withoutNumber,
} from '@nyx/config';
import { marked, resourceId } from '@nyx/foundation';
import {
  type Cib,
  type CloneModel,
  type ClusterModel,
  type ConditionalSettings,
  conditionText,
  inherit,
  type PrimitiveModel,
  primitivesIn,
  RESOURCE_DEFAULTS,
  type ResourceAgent,
  type ResourceModel,
  readFlag,
  resourceActivity,
  type Settings,
  setsPromotionScores,
} from '@nyx/scheduler';
import { nodeIn, writable } from './convert-constraints.ts';
import { bounded, convertOperations, DAY, type Instances } from './convert-operations.ts';
import { blocking, changed, type Decisions, type Judgement, toDecide } from './findings.ts';
import { unsupportedCallOf } from './unsupported-agents.ts';

export interface ResourceConversion {
  readonly model: Cib;
  readonly nameOf: (id: string) => string;
  readonly nodeNameOf: (name: string) => string;
  readonly decisions: Decisions;
  /** Converts a parameter value. Passwords and similar values become secret references. */
  readonly parameter: (resource: string, name: string, value: string) => ConfiguredParameters[string];
}

const DRBD_HANDLERS = changed(
  marked`DRBD's handlers ${PACEMAKER_DRBD_HANDLERS.join(', ')} call Pacemaker and must be replaced. ${drbdHandlerRemedy()} \`nyxctl doctor\` finds them`,
);

const SECOND = 1000;

export const flagOf = (text: string | undefined, fallback: boolean): boolean => readFlag(text) ?? fallback;

/** Converts a resource. If Nyx cannot run it, records the reason in `decisions` and returns `null`. */
export function convertResource(conversion: ResourceConversion, model: ResourceModel): ResourceConfiguration | null {
  switch (model.kind) {
    case 'primitive':
      return convertPrimitive(conversion, model, null);
    case 'group':
      return convertGroup(conversion, model, null, conversion.model.resourceDefaults ?? {});
    case 'clone':
      return convertClone(conversion, model);
  }
}

function convertClone(conversion: ResourceConversion, model: CloneModel): CloneConfiguration | null {
  const { child } = model;
  const options = inherit(conversion.model.resourceDefaults ?? {}, [model.settings]);
  const { promotable: isPromotable = false, interleave = false, ordered = false, notify = false } = options;
  const copied =
    child.kind === 'group'
      ? convertGroup(conversion, child, { isPromotable }, options)
      : convertPrimitive(conversion, child, { isPromotable });
  if (!copied) return null;
  const count = (name: string, value = 1): number => {
    if (value === 0) conversion.decisions.set(model.id, withoutInstances(name));
    return bounded(value, 1, 1000);
  };
  // Only an OCF agent can tell its instances apart, so Pacemaker makes any other clone anonymous.
  const isOcf = (child.kind === 'group' ? child.members : [child]).every(({ agent }) => agent.class === 'ocf');
  const unique = isOcf && options.unique === true;
  const perNode = unique ? count('clone-node-max', options.perNode) : 1;
  const instances = typeof options.instances === 'number' ? count('clone-max', options.instances) : null;
  const most = instances ?? 1000;
  const hasScores = !isPromotable || !isPromotedWithoutScores(conversion.model, model);
  if (!hasScores) conversion.decisions.set(model.id, WITHOUT_SCORES);
  return {
    kind: 'clone',
    id: copied.id,
    copied: { ...copied, meta: {} },
    instances,
    perNode,
    minimum: Math.min(most, options.minimum ?? 0),
    unique,
    interleave,
    ordered,
    notify,
    promotion: isPromotable
      ? {
          maximum: Math.min(most, count('promoted-max', options.promoted)),
          perNode: Math.min(perNode, count('promoted-node-max', options.promotedPerNode)),
          hasScores,
        }
      : null,
    // The meta attributes of the wrapped resource take precedence over those of the clone.
    meta: {
      ...convertMeta(model.settings),
      ...convertWhen(conversion, model.id, model.conditionalSettings),
      ...copied.meta,
    },
  };
}

const WITHOUT_SCORES = toDecide(
  'an instance is promoted although no node has a promotion score, so the clone gets "promotion-scores: false", and its location constraints choose the primary. If the agent does set scores, remove that setting: a replica with outdated data could be promoted',
);

/** A running primary without any score shows that the agent sets none. A stopped clone shows nothing. */
function isPromotedWithoutScores(cluster: ClusterModel, clone: CloneModel): boolean {
  if (setsPromotionScores(clone)) return false;
  const ids = new Set(primitivesIn(clone).map(({ id }) => id));
  const names = new Set([...ids].map((id) => `master-${id}`));
  const isScored = cluster.nodes.some(({ attributes, transientAttributes }) =>
    Object.keys({ ...attributes, ...transientAttributes }).some((name) => names.has(withoutNumber(name))),
  );
  return (
    !isScored &&
    resourceActivity(cluster).some(({ resource, role }) => role === 'Promoted' && ids.has(withoutNumber(resource)))
  );
}

/** Any count that Nyx accepts would start or promote an instance that Pacemaker holds back. */
const withoutInstances = (option: string): Judgement =>
  blocking(
    `Nyx does not support ${option}=0. Set target-role=${option.startsWith('promoted') ? 'Unpromoted' : 'Stopped'} on the clone, and then remove that option`,
  );

function convertGroup(
  conversion: ResourceConversion,
  model: Extract<ResourceModel, { kind: 'group' }>,
  clone: Instances | null,
  inherited: Settings,
) {
  const members = model.members.flatMap((member) => convertPrimitive(conversion, member, clone) ?? []);
  if (members.length === 0) return null;
  if (inherit(inherited, [model.settings]).ordered === false)
    conversion.decisions.set(model.id, toDecide('Nyx always orders group members, so "ordered=false" is ignored'));
  return {
    kind: 'group' as const,
    id: resourceId(conversion.nameOf(model.id)),
    members,
    meta: { ...convertMeta(model.settings), ...convertWhen(conversion, model.id, model.conditionalSettings) },
  };
}

function convertPrimitive(
  conversion: ResourceConversion,
  model: PrimitiveModel,
  clone: Instances | null,
): PrimitiveConfiguration | null {
  const { agent, settings } = model;
  const obstacle = obstacleOf(model);
  if (obstacle !== null) {
    conversion.decisions.set(model.id, blocking(obstacle));
    return null;
  }
  if (withoutAgentPath(agent) !== agent) conversion.decisions.set(model.id, toDecide(elsewhere(agent)));
  if (withoutAgentPath(agent).type === 'drbd') conversion.decisions.set(model.id, DRBD_HANDLERS);
  const parameters = (values: Readonly<Record<string, string>>): ConfiguredParameters =>
    Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, conversion.parameter(model.id, name, value)]),
    );
  const parametersOn: Record<string, ConfiguredParameters> = {};
  // In Pacemaker the first matching block wins, and in Nyx the last, so reverse the order.
  for (const block of (model.conditionalParameters ?? []).toReversed()) {
    const condition = writable(block.condition, conversion.nodeNameOf);
    if (condition === null) {
      conversion.decisions.set(
        model.id,
        blocking("a rule on the resource's parameters cannot be expressed as a Nyx condition"),
      );
      continue;
    }
    const name = nodeIn(condition) ?? conditionText(condition);
    const { [name]: weaker } = parametersOn;
    delete parametersOn[name];
    parametersOn[name] = { ...weaker, ...parameters(block.parameters) };
  }
  return {
    kind: 'primitive',
    id: resourceId(conversion.nameOf(model.id)),
    agent: agentName(agent),
    parameters: parameters(model.parameters),
    parametersOn,
    utilization: Object.fromEntries(
      Object.entries(model.utilization ?? {}).map(([name, value]) => [name, Math.max(0, value)]),
    ),
    operations: convertOperations(conversion, model, clone),
    meta: {
      ...(clone === null ? withoutRoles(convertMeta(settings)) : convertMeta(settings)),
      ...convertWhen(conversion, model.id, model.conditionalSettings),
    },
  };
}

const agentName = (agent: ResourceAgent): string => {
  const { class: agentClass, provider, type } = withoutAgentPath(agent);
  return [agentClass, provider, type].filter((part) => part !== undefined).join(':');
};

/** If the agent type is a path, as Pacemaker allows, reduces it to the file name. */
export const withoutAgentPath = (agent: ResourceAgent): ResourceAgent =>
  agent.type.startsWith('/') ? { ...agent, type: basename(agent.type) } : agent;

const elsewhere = ({ class: agentClass, provider = '', type }: ResourceAgent): string =>
  `Nyx loads agents only from the standard directory. Create a link to ${type} in ${agentClass === 'ocf' ? `/usr/lib/ocf/resource.d/${provider}` : '/etc/init.d'}`;

/** For a resource that is not promotable, the target role `Unpromoted` is the same as `Started`. */
const withoutRoles = (meta: WrittenMeta): WrittenMeta =>
  meta.targetRole === 'Unpromoted' ? { ...meta, targetRole: 'Started' } : meta;

function obstacleOf(model: PrimitiveModel): string | null {
  const { agent, otherMeta: meta = {} } = model;
  if (agent.class === 'ocf' && agent.provider === 'pacemaker' && agent.type === 'remote')
    return 'Nyx does not support remote nodes yet. Install Nyx on that host and add it as a node';
  if (meta['remote-node'] !== undefined)
    return 'Nyx does not support guest nodes yet. Install Nyx in the guest and add it as a node';
  if (meta.container !== undefined) return 'Nyx does not support the `container` meta attribute yet';
  return unsupportedCallOf(withoutAgentPath(agent)) ?? corosyncDependency(model);
}

/** Converts time-dependent meta attributes. `id` is the CIB element that they belong to. */
export function convertWhen(
  { decisions, nodeNameOf }: Pick<ResourceConversion, 'decisions' | 'nodeNameOf'>,
  id: string,
  conditional: readonly ConditionalSettings[] = [],
): Pick<WrittenMeta, 'when'> {
  const when = conditional.toReversed().flatMap(({ settings: timed, condition }) => {
    const settings = convertMeta(timed);
    const written = writable(condition, nodeNameOf);
    if (written === null)
      decisions.set(
        id,
        changed('a rule on meta attributes cannot be expressed as a Nyx condition, so those attributes are omitted'),
      );
    return written === null || Object.keys(settings).length === 0 ? [] : [{ condition: written, settings }];
  });
  return when.length === 0 ? {} : { when };
}

/** Converts the common settings, within the limits of a configuration. The options of a clone are handled elsewhere. */
export function convertMeta(settings: Settings): WrittenMeta {
  const { stickiness, failureTimeoutMs: timeoutMs } = settings;
  return {
    ...Object.fromEntries(Object.entries(settings).filter(([name]) => name in RESOURCE_DEFAULTS)),
    ...(stickiness !== undefined && { stickiness: Math.max(0, stickiness) }),
    ...(timeoutMs && { failureTimeoutMs: bounded(timeoutMs, SECOND, 49 * DAY) }),
  };
}

/** Agents, units and init scripts that run the distributed lock manager or use it. */
const LOCK_MANAGER_AGENT =
  /^(controld|dlm([-_]controld)?|(lvm2-)?(lvmlockd|lvmlocks|lvmlocking|clvmd?|cmirrord)|lvm2-cluster-activation|o2cb|ocfs2|gfs2?|evmsd|evmsscc)$/i;
const COROSYNC_SERVICE = /^(sbd|cman|pacemaker|corosync(-qdevice|-notifyd)?)$/i;

/** Parameter values that make a general-purpose agent depend on the lock manager. */
const LOCK_MANAGER_PARAMETERS: readonly (readonly [name: string, value: RegExp])[] = [
  ['fstype', /^(gfs2?|ocfs2)$/i],
  ['vg_access_mode', /^(lvmlockd|clvmd)$/i],
];

/**
 * Returns why the resource needs Corosync, which the last step of a migration stops, or `null` if it does not. The
 * agent's class and provider are ignored.
 */
function corosyncDependency({ agent, parameters, conditionalParameters = [] }: PrimitiveModel): string | null {
  const type = basename(agent.type).replace(/(@.*)?\.service$|\.pcmk$/, '');
  if (COROSYNC_SERVICE.test(type)) return `${type} runs only with Corosync, which Nyx replaces. Remove the resource`;
  const used = [parameters, ...conditionalParameters.map((block) => block.parameters)].flatMap((values) =>
    LOCK_MANAGER_PARAMETERS.flatMap(([name, value]) => value.exec(values[name] ?? '')?.[0] ?? []),
  );
  const user = LOCK_MANAGER_AGENT.test(type) ? type : used[0];
  return user === undefined
    ? null
    : `${user} depends on cluster locking (DLM) and therefore on Corosync, which Nyx replaces. Use storage that one node activates at a time, or stay with Pacemaker`;
}
