/** Converts a validated configuration file to a `ClusterConfiguration`, parsing values and filling in defaults. */

import { assert, memoized, nodeId, nodeName, resourceId } from '@nyx/foundation';
import { readCondition } from '@nyx/scheduler/rules';
import {
  type AlertConfiguration,
  type AlertRecipient,
  type CloneConfiguration,
  type ClusterConfiguration,
  type ConfigurationDefaults,
  type FenceDevice,
  type FencingConfiguration,
  type MonitorSettings,
  type OperationOptions,
  type OperationSettings,
  type PlacementConfiguration,
  type PrimitiveConfiguration,
  type QuorumConfiguration,
  type ResourceConfiguration,
  type ResourceGroup,
  type ResourceOperations,
  SCORE_INFINITY,
  type TimingConfiguration,
  type WatchdogConfiguration,
  type WrittenMeta,
} from '../model/cluster-configuration.ts';
import {
  ALERT_TIMEOUT_MS,
  alertEvents,
  DEFAULT_KEY_FILE,
  DEFAULTS,
  FENCE_TIMEOUT_MS,
  isTwoEqualNodes,
  META_DEFAULTS,
  MULTICAST_TTL,
  PLACEMENT,
  PORTS,
  WATCHDOG_DEVICE,
  WATCHDOG_TIMEOUT_MS,
} from '../model/defaults.ts';
import { TIMING_KEYS } from '../model/timing-keys.ts';
import type { DocumentValue, PartialDocument } from '../schema/document-schema.ts';
import { type MetaValue, readMetaOptions } from '../schema/meta-schema.ts';
import { milliseconds } from '../schema/schema-vocabulary.ts';
import { toWitness } from '../schema/witness.ts';
import { toConstraints } from './to-constraints.ts';

type ResourceValue = NonNullable<DocumentValue['resources']>[string];
type PrimitiveValue = Extract<ResourceValue, { agent: string }>;
type GroupValue = Extract<ResourceValue, { group: unknown; clone?: never; promotable?: never }>['group'];
type CloneValue = Extract<ResourceValue, { clone: unknown } | { promotable: unknown }>;
type OperationsValue = NonNullable<PrimitiveValue['operations']>;

/** Converts `document`, which must have passed validation. Several checks need the result, so it is shared. */
export const toConfiguration: (document: DocumentValue) => ClusterConfiguration = memoized(convert);

function convert(document: DocumentValue): ClusterConfiguration {
  const { addresses = 'all', 'exclude-floating': excludesFloating = false } = document.listener ?? {};
  return {
    cluster: document.cluster,
    nodes: Object.entries(document.nodes).map(([name, { id, links, votes, attributes, capacity, maintenance }]) => ({
      name: nodeName(name),
      id: nodeId(id),
      links,
      votes: votes ?? 1,
      attributes: attributes ?? {},
      capacity: capacity ?? {},
      maintenance: maintenance ?? false,
    })),
    keyFile: document['key-file'] ?? DEFAULT_KEY_FILE,
    linkPolicy: document['link-policy'] ?? 'passive',
    multicast: multicast(document.transport),
    ports: { ring: document['ring-port'] ?? PORTS.ring, api: document.listener?.port ?? PORTS.api },
    ...((addresses !== 'all' || excludesFloating) && { listener: { addresses, excludesFloating } }),
    timing: timing(document.timing ?? 'default'),
    quorum: quorum(document),
    watchdog: ringWatchdog(document),
    ...(document.witness && {
      witness: toWitness(document.witness, isWitnessWatchdog(document) ? document.watchdog : undefined),
    }),
    fencing: fencing(document.fencing ?? {}),
    resources: Object.entries(document.resources ?? {}).map(([id, resource]) => toResource(id, resource)),
    constraints: (document.constraints ?? []).flatMap(toConstraints),
    placement: placement(document.placement ?? {}),
    ...(document['time-zone'] !== undefined && { timeZone: document['time-zone'] }),
    maintenance: document.maintenance ?? false,
    ...(document.observing && { observing: { ...document.observing } }),
    defaults: defaults(document),
    alerts: Object.entries(document.alerts ?? {}).map(([id, alert]) => toAlert(id, alert)),
    clients: Object.entries(document.resources ?? {}).flatMap(([service, { clients }]) => {
      if (clients === undefined) return [];
      const { url, ...expected } = typeof clients === 'string' ? { url: clients } : clients;
      return [{ service, address: url, ...expected }];
    }),
  };
}

const orNull = (text: string | undefined): number | null => (text === undefined ? null : milliseconds(text));

/** Converts the `timing` section. Also accepts a partly valid section, whose invalid values stay unset. */
export function timing(value: NonNullable<PartialDocument['timing']>): TimingConfiguration {
  if (typeof value === 'string') return { profile: value, values: {} };
  const values = Object.fromEntries(
    TIMING_KEYS.flatMap(([key, name]) => {
      const text = value[key];
      return text === undefined ? [] : [[name, milliseconds(text)] as const];
    }),
  );
  return { profile: value.profile ?? 'default', values };
}

function quorum(document: DocumentValue): QuorumConfiguration {
  const twoNode = document.quorum?.['two-node'] ?? isTwoEqualNodes(document.nodes);
  return { twoNode, waitForAll: document.quorum?.['wait-for-all'] ?? twoNode };
}

/** With a witness, the manager arms the watchdog for self-fencing, and changes it without a restart. */
const isWitnessWatchdog = ({ witness, watchdog }: PartialDocument): boolean =>
  witness !== undefined && watchdog?.['self-fencing'] === true;

/** Returns the watchdog that the ring feeds from its start. */
export function ringWatchdog(document: PartialDocument): WatchdogConfiguration | null {
  const value = document.watchdog;
  if (value === undefined || isWitnessWatchdog(document)) return null;
  return {
    device: value.device ?? WATCHDOG_DEVICE,
    timeoutMs: orNull(value.timeout) ?? WATCHDOG_TIMEOUT_MS,
    selfFencing: value['self-fencing'] ?? false,
  };
}

export function fencing(value: NonNullable<DocumentValue['fencing']>): FencingConfiguration {
  if (value === 'unfenced') return { enabled: false, devices: [] };
  const devices = Object.entries(value).map(
    ([id, device]): FenceDevice => ({
      id,
      agent: device.agent,
      targets: (device.targets ?? []).map(nodeName),
      parameters: device.parameters ?? {},
      timeoutMs: orNull(device.timeout) ?? FENCE_TIMEOUT_MS,
      action: device.action ?? 'off',
      plugs: device.plugs ?? {},
      with: device.with ?? [],
      delayMs: orNull(device.delay) ?? 0,
      unfence: device.unfence ?? false,
    }),
  );
  return { enabled: true, devices };
}

function toResource(id: string, value: ResourceValue): ResourceConfiguration {
  if ('clone' in value || 'promotable' in value) return { ...clone(id, value), ...files(value) };
  return 'group' in value ? { ...group(id, value.group, meta(value)), ...files(value) } : primitive(id, value);
}

const files = ({ files: paths }: Pick<PrimitiveValue, 'files'>) =>
  paths === undefined ? {} : { files: [paths].flat() };

const group = (id: string, members: GroupValue, written: WrittenMeta): ResourceGroup => ({
  kind: 'group',
  id: resourceId(id),
  members: Object.entries(members).map(([member, content]) => primitive(member, content)),
  meta: written,
});

function clone(id: string, value: CloneValue): CloneConfiguration {
  const settings = 'promotable' in value ? value.promotable : value.clone;
  const perNode = settings['per-node'] ?? 1;
  return {
    kind: 'clone',
    id: resourceId(id),
    copied: copied(id, value),
    instances: settings.instances ?? null,
    perNode,
    minimum: settings.minimum ?? 0,
    // Two anonymous instances on the same node would conflict.
    unique: settings.unique ?? perNode > 1,
    interleave: settings.interleave ?? true,
    ordered: settings.ordered ?? false,
    notify: settings.notify ?? null,
    promotion:
      'promotable' in value
        ? {
            maximum: value.promotable.promoted ?? 1,
            perNode: value.promotable['promoted-per-node'] ?? 1,
            hasScores: value.promotable['promotion-scores'] ?? true,
          }
        : null,
    meta: meta(value),
  };
}

function copied(id: string, value: CloneValue): CloneConfiguration['copied'] {
  if (value.group !== undefined) return group(id, value.group, {});
  assert(value.primitive !== undefined, 'a clone that passed validation must have a primitive or a group');
  return primitive(id, value.primitive);
}

const primitive = (id: string, value: PrimitiveValue): PrimitiveConfiguration => ({
  kind: 'primitive',
  id: resourceId(id),
  agent: value.agent,
  parameters: value.parameters ?? {},
  parametersOn: value['parameters-on'] ?? {},
  utilization: value.utilization ?? {},
  operations: operations(value.operations ?? {}),
  ...(value['monitor-url'] !== undefined && { monitorUrl: value['monitor-url'] }),
  ...files(value),
  meta: meta(value),
});

function operations(value: OperationsValue): ResourceOperations {
  const { monitor } = value;
  const monitors = monitor === undefined || Array.isArray(monitor) ? (monitor ?? null) : [monitor];
  return {
    start: operation(value.start ?? {}),
    stop: operation(value.stop ?? {}),
    promote: operation(value.promote ?? {}),
    demote: operation(value.demote ?? {}),
    notify: operation(value.notify ?? {}),
    migrateTo: operation(value['migrate-to'] ?? {}),
    migrateFrom: operation(value['migrate-from'] ?? {}),
    probeTimeoutMs: orNull(value.probe?.timeout),
    monitors:
      monitors?.map(
        (written): MonitorSettings => ({
          ...operation(written),
          intervalMs: milliseconds(written.interval),
          role: written.role ?? 'Started',
          checkLevel: written['check-level'] ?? 0,
        }),
      ) ?? null,
  };
}

type OperationValue = NonNullable<OperationsValue['start']> & { readonly 'interval-origin'?: string };

function operation(value: OperationValue): OperationSettings {
  const { parameters, 'start-delay': delay, 'interval-origin': origin } = value;
  const all = {
    parameters: parameters ?? null,
    startDelayMs: orNull(delay),
    intervalOriginMs: orNull(origin),
  } satisfies {
    [Name in keyof Required<OperationOptions>]: OperationOptions[Name] | null;
  };
  const options: OperationOptions = Object.fromEntries(Object.entries(all).filter(([, each]) => each !== null));
  const settings = { timeoutMs: orNull(value.timeout), onFail: value['on-fail'] ?? null };
  return Object.keys(options).length === 0 ? settings : { ...settings, options };
}

const meta = (value: MetaValue): WrittenMeta => ({ ...readMetaOptions(value), ...settingsWhile(value.when ?? {}) });

function settingsWhile(value: NonNullable<MetaValue['when']>): Pick<WrittenMeta, 'when'> {
  const when = Object.entries(value).map(([text, settings]) => {
    const read = readCondition(text);
    assert(read.ok, 'a condition that passed validation must be parsable');
    return { condition: read.condition, settings: meta(settings) };
  });
  return when.length === 0 ? {} : { when };
}

const defaults = ({ defaults: value = {}, options = {} }: DocumentValue): ConfigurationDefaults => ({
  ...META_DEFAULTS,
  ...meta(value),
  operationTimeoutMs: orNull(value['operation-timeout']),
  startFailureIsFatal: options['start-failure-is-fatal'] ?? DEFAULTS.startFailureIsFatal,
  concurrentStarts: options['concurrent-starts'] ?? DEFAULTS.concurrentStarts,
  fencingGracePeriodMs: orNull(options['fencing-grace-period']),
  acceptsDataLoss: options['accept-data-loss'] ?? DEFAULTS.acceptsDataLoss,
  withoutQuorum: options['without-quorum'] ?? DEFAULTS.withoutQuorum,
});

function placement(value: NonNullable<DocumentValue['placement']>): PlacementConfiguration {
  const { health } = PLACEMENT;
  const scores: Partial<NonNullable<typeof value.health>> = value.health ?? {};
  const score = (written: number | 'never' | undefined, standard: number): number =>
    written === 'never' ? -SCORE_INFINITY : (written ?? standard);
  return {
    optIn: value['opt-in'] ?? PLACEMENT.optIn,
    strategy: value.strategy ?? PLACEMENT.strategy,
    health: {
      strategy: scores.strategy ?? health.strategy,
      base: score(scores.base, health.base),
      green: score(scores.green, health.green),
      yellow: score(scores.yellow, health.yellow),
      red: score(scores.red, health.red),
    },
  };
}

const toAlert = (id: string, value: NonNullable<DocumentValue['alerts']>[string]): AlertConfiguration => ({
  id,
  receiver: toReceiver(value),
  events: value.events ?? alertEvents(value.to),
  ...(value.language && value.language !== 'en' ? { language: value.language } : {}),
  timeoutMs: orNull(value.timeout) ?? ALERT_TIMEOUT_MS,
});

/** `checks/alerts.ts` has verified that the keys required for the recipient type are present. */
function toReceiver(value: NonNullable<DocumentValue['alerts']>[string]): AlertRecipient {
  const { to, webhook = '', proxy, program = '', recipients = [], parameters = {}, user = null } = value;
  if (to === 'ocf') return { to, program, recipients, parameters, user };
  return to === 'mail' ? { to, recipients } : { to, webhook, ...(proxy !== undefined && { proxy }) };
}

function multicast(transport: DocumentValue['transport'] = 'unicast'): ClusterConfiguration['multicast'] {
  if (transport === 'unicast') return null;
  const { group = null, port = null, ttl = MULTICAST_TTL } = transport === 'multicast' ? {} : transport.multicast;
  return { group, port, ttl };
}
