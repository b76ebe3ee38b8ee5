/**
 * The import verdict for each CIB element and attribute. An element or attribute that is not listed here blocks the
 * import, so that nothing is dropped by oversight.
 */

import { marked } from '@nyx/foundation';
import { metaAttributes, RESOURCE_DEFAULTS, readFlag } from '@nyx/scheduler';
import { NO_ATTRIBUTES } from './convert-alerts.ts';
import { blocking, changed, type Judgement, TAKEN, toDecide } from './findings.ts';

type Judge = Judgement | ((value: string) => Judgement);
type Table = Readonly<Record<string, Judge>>;

const COMMENT = changed('descriptions are not imported. Add them as YAML comments');
const WRITTEN_OUT = changed('the import replaces this reference with a copy of the settings that it refers to');
const MATCHED_ONCE = changed(
  'the import evaluates this selector once, and writes the settings for each resource, operation or node that matches',
);
const BY_PACEMAKER = changed("the setting is omitted because it is Pacemaker's internal bookkeeping");
const PLANNED_WHEN_DUE = changed(
  'the option is not needed, because Nyx runs the scheduler on every event and whenever a timer is due',
);
const NO_NETWORK_DELAY = changed('Nyx has no setting for how long the DC waits for a result after an action timeout');
const NO_TRANSITION_DELAY = changed('Nyx has no setting that delays the start of a transition');
const NO_DC_TIMEOUTS = changed('Nyx has no timeout settings for electing the DC or for nodes joining the DC');
const START_LIMIT = changed(
  'the lowest of batch-limit, node-action-limit and (with live migration) migration-limit becomes `concurrent-starts`. It limits the starts, promotions and live migrations on each node, but not stops, probes or monitors',
);
const WATCHDOG_UNUSED = changed('watchdog fencing is disabled, so the option is left out');
const BY_AGENTS = changed(
  'the cluster option is omitted because the import does not recognize it. If an agent set it, the agent will set it again',
);

const ALWAYS_PENDING = changed('the setting is not needed, because Nyx always shows pending operations');
const ORIGIN = changed('the origin becomes an offset from midnight UTC. A time without a time zone is read as UTC');
const NOT_A_CHECK_LEVEL = changed(
  'this setting does not select the depth of a monitor: only the operation parameter OCF_CHECK_LEVEL does. For a deeper check, set `check-level`',
);
const WITHOUT_GUEST = changed(
  'the meta attribute is omitted because it has an effect only in a bundle or a guest node',
);
const UNKNOWN_META = changed('the meta attribute is omitted because the import does not recognize it');
const META_AS_PARAMETER = changed(
  'this meta attribute is written as a parameter, so Pacemaker and Nyx only pass it to the agent. Remove it, or set the option that was meant',
);

const startsWithoutFencing = (value: string): Judgement =>
  toDecide(
    `a resource with requires=${value} starts before a lost node is fenced, so it can run twice. In a cluster that fences, Nyx refuses this value on a writable local Filesystem or a promotable resource, and with two-node, requires=quorum still waits for fencing`,
  );

/**
 * Returns a check for a boolean Pacemaker option that Nyx cannot configure. The option is imported if its value is
 * `expected`, which is how Nyx always behaves; otherwise it gets the verdict `other`.
 */
const only =
  (expected: boolean, other: Judgement): Judge =>
  (value) =>
    (readFlag(value) ?? false) === expected ? TAKEN : other;

/** The verdicts for each element's attributes. `id` is allowed on every element. */
const ELEMENTS: Readonly<Record<string, Table>> = {
  configuration: {},
  crm_config: {},
  cluster_property_set: { score: TAKEN },
  nodes: {},
  node: {
    uname: TAKEN,
    type: (value) =>
      value === 'remote'
        ? changed('the entry of a remote node is left out, so it does not count toward the default clone-max')
        : TAKEN,
    description: COMMENT,
    score: (value) =>
      value === '0' ? TAKEN : blocking('Nyx does not support a node score that applies to all resources'),
  },
  resources: {},
  primitive: { class: TAKEN, provider: TAKEN, type: TAKEN, template: WRITTEN_OUT, description: COMMENT },
  template: { class: TAKEN, provider: TAKEN, type: TAKEN, description: COMMENT },
  group: { description: COMMENT },
  clone: { description: COMMENT },
  master: { description: COMMENT },
  instance_attributes: { score: TAKEN },
  meta_attributes: { score: TAKEN },
  utilization: { score: TAKEN },
  attributes: {},
  nvpair: { name: TAKEN, value: TAKEN },
  operations: {},
  op: {
    name: (value) =>
      ['start', 'stop', 'promote', 'demote', 'monitor', 'notify', 'migrate_to', 'migrate_from'].includes(value)
        ? TAKEN
        : changed(
            value.startsWith('reload')
              ? 'the operation is left out, because Nyx restarts a resource whose parameters have changed'
              : `the settings of the operation ${value} are left out`,
          ),
    interval: TAKEN,
    timeout: TAKEN,
    'on-fail': TAKEN,
    on_fail: TAKEN,
    role: TAKEN,
    enabled: TAKEN,
    description: COMMENT,
    requires: changed('in Nyx, `requires` is set on the resource, not on an operation'),
    'start-delay': TAKEN,
    'interval-origin': ORIGIN,
    depth: NOT_A_CHECK_LEVEL,
    OCF_CHECK_LEVEL: NOT_A_CHECK_LEVEL,
    'record-pending': ALWAYS_PENDING,
    prereq: changed('in Nyx, `requires` is set on the resource, not on an operation'),
  },
  constraints: {},
  rsc_location: {
    rsc: TAKEN,
    node: TAKEN,
    score: TAKEN,
    role: TAKEN,
    'rsc-pattern': MATCHED_ONCE,
    'resource-discovery': TAKEN,
  },
  rule: { score: TAKEN, role: TAKEN, 'boolean-op': TAKEN, 'score-attribute': TAKEN },
  expression: { attribute: TAKEN, operation: TAKEN, value: TAKEN, type: TAKEN, 'value-source': TAKEN },
  date_expression: { operation: TAKEN, start: TAKEN, end: TAKEN },
  date_spec: dateFields(),
  duration: dateFields(),
  rsc_expression: { class: MATCHED_ONCE, provider: MATCHED_ONCE, type: MATCHED_ONCE },
  op_expression: { name: MATCHED_ONCE, interval: MATCHED_ONCE },
  rsc_colocation: {
    rsc: TAKEN,
    'with-rsc': TAKEN,
    score: TAKEN,
    'rsc-role': TAKEN,
    'with-rsc-role': TAKEN,
    'node-attribute': TAKEN,
    influence: TAKEN,
  },
  rsc_order: {
    first: TAKEN,
    then: TAKEN,
    kind: TAKEN,
    score: TAKEN,
    symmetrical: TAKEN,
    'require-all': TAKEN,
    'first-action': TAKEN,
    'then-action': TAKEN,
  },
  resource_set: {
    sequential: TAKEN,
    'require-all': TAKEN,
    action: TAKEN,
    role: TAKEN,
    score: TAKEN,
    ordering: TAKEN,
    kind: TAKEN,
  },
  resource_ref: {},
  obj_ref: {},
  tags: {},
  tag: {},
  alerts: {},
  alert: { path: TAKEN, description: COMMENT },
  recipient: { value: TAKEN, description: COMMENT },
  select: {},
  select_fencing: {},
  select_nodes: {},
  select_resources: {},
  rsc_defaults: {},
  op_defaults: {},
  'fencing-topology': {},
  'fencing-level': {
    index: TAKEN,
    target: TAKEN,
    devices: TAKEN,
    'target-pattern': MATCHED_ONCE,
    'target-attribute': MATCHED_ONCE,
    'target-value': MATCHED_ONCE,
  },
};

function dateFields(): Table {
  const names = 'seconds minutes hours monthdays weekdays yeardays months weeks years weekyears days';
  return Object.fromEntries(names.split(' ').map((name) => [name, TAKEN]));
}

/** CIB elements whose import verdict also applies to everything inside them. */
const WHOLE: Readonly<Record<string, Judgement>> = {
  acls: changed(marked`Nyx controls access with tokens: [[nyxctl token create NAME]]`),
  bundle: blocking('Nyx does not support bundles yet'),
  select_attributes: blocking(NO_ATTRIBUTES),
  lifetime: changed('the import evaluates the lifetime once, and keeps the constraint only if it is in effect now'),
};

/** The verdicts for cluster options, including their older names. */
const OPTIONS: Table = {
  'stonith-enabled': TAKEN,
  'fencing-enabled': TAKEN,
  'no-quorum-policy': (value) =>
    ['suicide', 'fence'].includes(value)
      ? changed('in Nyx, nodes without quorum stop their resources instead of being fenced')
      : TAKEN,
  'symmetric-cluster': TAKEN,
  'maintenance-mode': TAKEN,
  'stop-all-resources': TAKEN,
  'placement-strategy': TAKEN,
  'node-health-strategy': TAKEN,
  'node-health-base': TAKEN,
  'node-health-green': TAKEN,
  'node-health-yellow': TAKEN,
  'node-health-red': TAKEN,
  'start-failure-is-fatal': TAKEN,
  'default-resource-stickiness': TAKEN,
  'default-action-timeout': TAKEN,
  'is-managed-default': TAKEN,
  'cluster-name': TAKEN,
  'stonith-action': changed('in Nyx, the fencing action is set on each fence device'),
  'fencing-action': changed('in Nyx, the fencing action is set on each fence device'),
  'stonith-timeout': changed('in Nyx, the fencing timeout is set on each fence device'),
  'fencing-timeout': changed('in Nyx, the fencing timeout is set on each fence device'),
  'stonith-max-attempts': changed('Nyx retries fencing with increasing delays until the node is fenced'),
  'fencing-max-attempts': changed('Nyx retries fencing with increasing delays until the node is fenced'),
  'concurrent-fencing': changed('Nyx always fences several nodes concurrently'),
  'priority-fencing-delay': changed(
    'in a two-node fence race, Nyx favors the active node unless its networks have failed',
  ),
  'startup-fencing': changed(
    'Nyx has no startup-fencing option. After all nodes restart, it treats a node that does not join in time as lost',
  ),
  'stonith-watchdog-timeout': WATCHDOG_UNUSED,
  'fencing-watchdog-timeout': WATCHDOG_UNUSED,
  'have-watchdog': BY_PACEMAKER,
  'cluster-infrastructure': BY_PACEMAKER,
  'dc-version': BY_PACEMAKER,
  'last-lrm-refresh': BY_PACEMAKER,
  'cluster-recheck-interval': PLANNED_WHEN_DUE,
  'cluster-delay': NO_NETWORK_DELAY,
  'transition-delay': NO_TRANSITION_DELAY,
  'crmd-transition-delay': NO_TRANSITION_DELAY,
  'transition-idle-timeout': NO_NETWORK_DELAY,
  'batch-limit': START_LIMIT,
  'migration-limit': START_LIMIT,
  'load-threshold': changed('Nyx does not slow down under system load. Lower `concurrent-starts` instead'),
  'node-action-limit': START_LIMIT,
  'dc-deadtime': NO_DC_TIMEOUTS,
  'election-timeout': NO_DC_TIMEOUTS,
  'join-finalization-timeout': NO_DC_TIMEOUTS,
  'join-integration-timeout': NO_DC_TIMEOUTS,
  'shutdown-escalation': changed('a Nyx node shuts down once all of its resources have stopped'),
  'pe-input-series-max': changed('Nyx records its decisions and their reasons in the event log'),
  'pe-warn-series-max': changed('Nyx records its decisions and their reasons in the event log'),
  'pe-error-series-max': changed('Nyx records its decisions and their reasons in the event log'),
  'enable-acl': changed(marked`Nyx controls access with tokens: [[nyxctl token create NAME]]`),
  'enable-startup-probes': only(true, changed('Nyx always probes resources before it starts them')),
  'stop-orphan-resources': only(true, changed('Nyx always stops resources that are removed from the configuration')),
  'stop-removed-resources': only(true, changed('Nyx always stops resources that are removed from the configuration')),
  'stop-orphan-actions': only(true, changed('Nyx always cancels monitors that are removed from the configuration')),
  'cancel-removed-actions': only(true, changed('Nyx always cancels monitors that are removed from the configuration')),
  'remove-after-stop': only(false, changed('Nyx keeps the operation history of stopped resources')),
  'shutdown-lock': only(
    false,
    blocking('Nyx does not support shutdown locks. It always moves resources off a node that shuts down'),
  ),
  'shutdown-lock-limit': changed('shutdown-lock-limit is omitted because it has an effect only with shutdown-lock'),
  'node-pending-timeout': changed('Nyx always treats a node as lost if its cluster manager does not join in time'),
};

/** Meta attributes of resources. */
const META: Table = {
  ...Object.fromEntries(
    [
      ...Object.keys(metaAttributes(RESOURCE_DEFAULTS)),
      ...['resource_stickiness', 'target_role', 'is_managed'],
      ...['clone-max', 'clone-node-max', 'clone-min', 'promoted-max', 'master-max'],
      ...['promoted-node-max', 'master-node-max', 'promotable', 'globally-unique', 'interleave', 'notify'],
      ...['timeout', 'interval', 'on-fail', 'role', 'enabled', 'ordered'],
    ].map((name) => [name, TAKEN]),
  ),
  collocated: only(true, toDecide('Nyx always colocates group members, so "collocated=false" is ignored')),
  'remote-node': blocking('Nyx does not support guest nodes yet'),
  container: blocking('Nyx does not support the `container` meta attribute yet'),
  'container-attribute-target': WITHOUT_GUEST,
  'start-delay': TAKEN,
  'interval-origin': ORIGIN,
  depth: NOT_A_CHECK_LEVEL,
  OCF_CHECK_LEVEL: NOT_A_CHECK_LEVEL,
  'migration-threshold': (value) =>
    value === '0' ? changed('the threshold becomes `never`, but a failed start still bans its node') : TAKEN,
  'remote-port': WITHOUT_GUEST,
  'remote-addr': WITHOUT_GUEST,
  'remote-connect-timeout': WITHOUT_GUEST,
  'record-pending': ALWAYS_PENDING,
  provides: (value) =>
    value === 'unfencing'
      ? TAKEN
      : changed('the meta attribute is omitted because only provides=unfencing has an effect'),
  requires: (value) => (['quorum', 'nothing'].includes(value.toLowerCase()) ? startsWithoutFencing(value) : TAKEN),
};

const OWN_FENCER = changed('Nyx has no equivalent of this Pacemaker fencing setting, so the parameter is left out');

/** Parameters of fence devices that Pacemaker interprets itself. */
const FENCER_PARAMETERS: Table = {
  ...Object.fromEntries(
    ['host_list', 'host_map', 'host_check', 'host_argument', 'off_timeout', 'reboot_timeout'].map((name) => [
      `pcmk_${name}`,
      TAKEN,
    ]),
  ),
  pcmk_delay_base: (value) => (value.includes(':') ? OWN_FENCER : TAKEN),
  pcmk_reboot_action: (value) => (['off', 'reboot'].includes(value) ? TAKEN : OWN_FENCER),
};

/** Meta attributes of alerts and of their recipients. */
const ALERT_META: Table = {
  timeout: TAKEN,
  enabled: TAKEN,
  'timestamp-format': changed('Nyx always passes the event time in the format 18:00:01.250, and also as Unix time'),
};

/** The kind of attribute set that contains a name-value pair. */
export type PairPlace = 'option' | 'meta' | 'parameter' | 'timed-meta' | 'operation' | 'node' | 'alert';

const BY_CONSTRAINT = blocking(
  'this attribute cannot vary with time in Nyx, so its current value would become permanent. Use a constraint such as `{ locate: web, avoid: hours 8-17, score: must }`',
);
const USE_MAINTENANCE_COMMAND = blocking(
  marked`this attribute cannot vary with time in Nyx, so its current value would become permanent. When needed, run: [[nyxctl maintenance on]]`,
);
/** Meta attributes that cannot vary with time in Nyx. */
const FIXED: Readonly<Record<string, Judgement>> = {
  'target-role': BY_CONSTRAINT,
  target_role: BY_CONSTRAINT,
  'is-managed': USE_MAINTENANCE_COMMAND,
  is_managed: USE_MAINTENANCE_COMMAND,
  maintenance: USE_MAINTENANCE_COMMAND,
};
/** The same by the key of the setting. */
export const isFixedByImport = (name: string): boolean => ['targetRole', 'isManaged', 'maintenance'].includes(name);

/** The verdict for a time-based rule that cannot be imported. Only the values in effect now are kept. */
const FIXED_BY_IMPORT = blocking(
  'these settings cannot vary with time in Nyx, so their current values would become permanent',
);

/**
 * True for a time-based rule that Nyx cannot express: one that selects agents or operations, or that applies to cluster
 * options, operations or nodes.
 */
function isFixedRule(place: PairPlace, kinds: readonly string[]): boolean {
  const isAboutAgents = kinds.includes('rsc_expression') || kinds.includes('op_expression');
  return kinds.includes('date_expression') && (isAboutAgents || ['option', 'operation', 'node'].includes(place));
}

/** Returns the verdict for an element. `kinds` lists the tag names of the element and its descendants. */
export function judgeElement(
  name: string,
  place: PairPlace,
  kinds: () => readonly string[],
): { readonly judgement: Judgement; readonly isWhole: boolean } {
  if (name === 'rule' && isFixedRule(place, kinds())) return { judgement: FIXED_BY_IMPORT, isWhole: true };
  if (name === 'rule' && place === 'operation')
    return { judgement: blocking('the parameters of an operation cannot depend on a rule in Nyx'), isWhole: true };
  const whole = WHOLE[name];
  if (whole) return { judgement: whole, isWhole: true };
  const isKnown = Object.hasOwn(ELEMENTS, name);
  return { judgement: isKnown ? TAKEN : blocking(`the import does not know <${name}>`), isWhole: !isKnown };
}

export function judgeAttribute(element: string, name: string, value: string): Judgement {
  if (name === 'id') return TAKEN;
  if (name === 'id-ref') return WRITTEN_OUT;
  // Every attribute of an operation is a meta attribute.
  const judge = ELEMENTS[element]?.[name] ?? (element === 'op' ? UNKNOWN_META : undefined);
  if (judge === undefined) return blocking(`the import does not know the attribute "${name}" of <${element}>`);
  return typeof judge === 'function' ? judge(value) : judge;
}

/** Returns the verdict for a name-value pair, such as a cluster option. */
export function judgePair(place: PairPlace, name: string, value: string): Judgement {
  const apply = (judge: Judge | undefined, otherwise: Judgement): Judgement =>
    typeof judge === 'function' ? judge(value) : (judge ?? otherwise);
  switch (place) {
    case 'option':
      return apply(OPTIONS[name], BY_AGENTS);
    case 'timed-meta':
      return FIXED[name] ?? judgePair('meta', name, value);
    case 'meta':
      return apply(META[name], UNKNOWN_META);
    case 'alert':
      return apply(
        ALERT_META[name],
        changed('the alert meta attribute is omitted because the import does not recognize it'),
      );
    case 'operation':
      return name === 'depth' ? NOT_A_CHECK_LEVEL : TAKEN;
    case 'node':
      return name === 'standby'
        ? changed(
            marked`standby is not part of the configuration. On the running cluster, use: [[nyxctl standby NODE]]`,
          )
        : TAKEN;
    case 'parameter':
      // Agents have parameters of their own with short names such as `timeout`.
      if (Object.hasOwn(META, name) && /-|^(notify|interleave|promotable)$/.test(name)) return META_AS_PARAMETER;
      return name.startsWith('pcmk_') ? apply(FENCER_PARAMETERS[name], OWN_FENCER) : TAKEN;
  }
}
