/**
 * Converts a `ClusterConfiguration` back to the structure of the file. Parsing the result gives an equal configuration.
 * Default values are omitted, except for a few that readers look for first.
 */

import { formatDuration } from '@nyx/foundation';
import { conditionText } from '@nyx/scheduler/rules';
import {
  type AlertConfiguration,
  type AlertRecipient,
  type CloneConfiguration,
  type ClusterConfiguration,
  type ConstraintConfiguration,
  type FencingConfiguration,
  type InstanceRole,
  type MonitorSettings,
  type NodeConfiguration,
  type OperationSettings,
  type OrderedStage,
  type PlacementConfiguration,
  type PrimitiveConfiguration,
  type ResourceConfiguration,
  SCORE_INFINITY,
  type TimingConfiguration,
  type WatchdogConfiguration,
  type WrittenMeta,
} from '../model/cluster-configuration.ts';
import {
  ALERT_TIMEOUT_MS,
  alertEvents,
  DEFAULTS,
  FENCE_TIMEOUT_MS,
  MULTICAST_TTL,
  PLACEMENT,
  PORTS,
  PREFERENCE_SCORE,
  WATCHDOG_DEVICE,
  WATCHDOG_TIMEOUT_MS,
} from '../model/defaults.ts';
import { TIMING_KEYS } from '../model/timing-keys.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { type MetaValue, writeMetaOptions } from '../schema/meta-schema.ts';
import { witnessSections } from '../schema/witness.ts';

/** A YAML value: a mapping, list, string, number or boolean. */
export type DocumentPart =
  string | number | boolean | readonly DocumentPart[] | { readonly [key: string]: DocumentPart };
type DocumentMapping = { readonly [key: string]: DocumentPart };

/** The keys that the schema allows in any variant of a mapping. */
type KeysOf<Value> = Value extends readonly unknown[] ? never : Value extends object ? keyof Value & string : never;
type ValuesOf<Value> = Value extends object ? Value[keyof Value] : never;
type Section<Key extends keyof DocumentValue> = NonNullable<DocumentValue[Key]>;
type ResourceValue = ValuesOf<Section<'resources'>>;
type PrimitiveValue = Extract<ResourceValue, { agent: string }>;
type OperationsValue = NonNullable<PrimitiveValue['operations']>;
type MonitorOnlyKey = 'interval' | 'role' | 'check-level';

export function toDocument(configuration: ClusterConfiguration): DocumentMapping {
  const { cluster, nodes, keyFile, linkPolicy, ports, listener, timing, quorum, maintenance } = configuration;
  // Templates are expanded before the file is read.
  return entries<Exclude<keyof DocumentValue, 'templates'>>({
    cluster,
    nodes: Object.fromEntries(nodes.map((node) => [node.name, nodeEntry(node)])),
    'key-file': keyFile,
    'link-policy': unless('passive', linkPolicy),
    transport: transportEntry(configuration.multicast),
    'ring-port': unless(PORTS.ring, ports.ring),
    listener: filled(
      entries<KeysOf<Section<'listener'>>>({
        port: unless(PORTS.api, ports.api),
        addresses: unless('all', listener?.addresses ?? 'all'),
        'exclude-floating': listener?.excludesFloating || null,
      }),
    ),
    timing: timingEntry(timing),
    quorum: { 'two-node': quorum.twoNode, 'wait-for-all': quorum.waitForAll },
    watchdog: watchdogEntry(configuration.watchdog),
    witness: null,
    ...(configuration.witness && witnessSections(configuration.witness)),
    fencing: fencingEntry(configuration.fencing),
    resources: filled(
      Object.fromEntries(
        configuration.resources.map((resource) => [
          resource.id,
          { ...clientsEntry(configuration, resource.id), ...resourceEntry(resource) },
        ]),
      ),
    ),
    constraints: configuration.constraints.length === 0 ? null : configuration.constraints.map(constraintEntry),
    placement: placementEntry(configuration.placement),
    'time-zone': configuration.timeZone ?? null,
    maintenance: maintenance || null,
    observing: configuration.observing ?? null,
    options: settingsEntry(configuration, 'options'),
    defaults: settingsEntry(configuration, 'defaults'),
    alerts: filled(Object.fromEntries(configuration.alerts.map((alert) => [alert.id, alertEntry(alert)]))),
  });
}

/**
 * Drops the entries whose value is `null`. Pass the schema's keys as `Key`. A new key then does not compile until it is
 * written here, which needs a field in the configuration, which must in turn be read from the file.
 */
const entries = <Key extends string = string>(all: Readonly<Record<Key, DocumentPart | null>>): DocumentMapping =>
  Object.fromEntries(Object.entries(all).filter((entry): entry is [string, DocumentPart] => entry[1] !== null));

/** Returns `null` for an empty mapping, so that it is omitted. */
const filled = (mapping: DocumentMapping): DocumentMapping | null =>
  Object.keys(mapping).length === 0 ? null : mapping;

const unless = <Value>(standard: Value, value: Value): Value | null => (value === standard ? null : value);
const duration = (value: number): string => formatDuration(value);
const durationUnless = (standard: number | null, value: number | null): string | null =>
  value === standard || value === null ? null : duration(value);

const nodeEntry = ({ id, links, votes, attributes, capacity, maintenance }: NodeConfiguration): DocumentPart =>
  entries<KeysOf<ValuesOf<Section<'nodes'>>>>({
    id,
    links,
    votes: unless(1, votes),
    attributes: filled(attributes),
    capacity: filled(capacity),
    maintenance: maintenance || null,
  });

function transportEntry(multicast: ClusterConfiguration['multicast']): DocumentPart | null {
  if (multicast === null) return null;
  const settings = filled(entries({ ...multicast, ttl: unless(MULTICAST_TTL, multicast.ttl) }));
  return settings ? { multicast: settings } : 'multicast';
}

function timingEntry({ profile, values }: TimingConfiguration): DocumentPart {
  const single = TIMING_KEYS.flatMap(([key, name]) => {
    const value = values[name];
    return value === undefined ? [] : [[key, duration(value)] as const];
  });
  return single.length === 0 ? profile : { profile, ...Object.fromEntries(single) };
}

const watchdogEntry = (watchdog: WatchdogConfiguration | null): DocumentPart | null =>
  watchdog &&
  entries<KeysOf<Section<'watchdog'>>>({
    device: unless(WATCHDOG_DEVICE, watchdog.device),
    timeout: durationUnless(WATCHDOG_TIMEOUT_MS, watchdog.timeoutMs),
    'self-fencing': watchdog.selfFencing || null,
  });

const fencingEntry = ({ enabled, devices }: FencingConfiguration): DocumentPart =>
  enabled
    ? Object.fromEntries(
        devices.map((device) => [
          device.id,
          entries<KeysOf<ValuesOf<Section<'fencing'>>>>({
            agent: device.agent,
            targets: device.targets,
            parameters: filled(device.parameters as DocumentMapping),
            timeout: durationUnless(FENCE_TIMEOUT_MS, device.timeoutMs),
            action: unless('off', device.action),
            plugs: filled(device.plugs),
            with: device.with.length === 0 ? null : device.with,
            delay: durationUnless(0, device.delayMs),
            unfence: device.unfence || null,
          }),
        ]),
      )
    : 'unfenced';

function clientsEntry({ clients }: ClusterConfiguration, id: string): DocumentMapping {
  const { address: url, status } = clients.find(({ service }) => service === id) ?? {};
  return url === undefined ? {} : { clients: status === undefined ? url : { url, status } };
}

function resourceEntry(resource: ResourceConfiguration): DocumentMapping {
  if (resource.kind === 'primitive') return primitiveEntry(resource);
  const meta = { ...metaEntries(resource.meta), ...(resource.files && { files: resource.files }) };
  if (resource.kind === 'group') return { ...meta, group: members(resource.members) };
  const { copied, promotion } = resource;
  return {
    ...meta,
    [promotion ? 'promotable' : 'clone']: cloneEntry(resource),
    ...(copied.kind === 'group' ? { group: members(copied.members) } : { primitive: primitiveEntry(copied) }),
  };
}

const members = (primitives: readonly PrimitiveConfiguration[]): DocumentPart =>
  Object.fromEntries(primitives.map((member) => [member.id, primitiveEntry(member)]));

const cloneEntry = ({ promotion, ...clone }: CloneConfiguration): DocumentPart =>
  entries<
    | KeysOf<Extract<ResourceValue, { promotable: unknown }>['promotable']>
    | KeysOf<Extract<ResourceValue, { clone: unknown }>['clone']>
  >({
    promoted: promotion && unless(1, promotion.maximum),
    'promoted-per-node': promotion && unless(1, promotion.perNode),
    'promotion-scores': promotion && unless(true, promotion.hasScores),
    instances: clone.instances,
    'per-node': unless(1, clone.perNode),
    minimum: unless(0, clone.minimum),
    unique: unless(clone.perNode > 1, clone.unique),
    interleave: unless(true, clone.interleave),
    ordered: clone.ordered || null,
    notify: clone.notify,
  });

const primitiveEntry = (primitive: PrimitiveConfiguration): DocumentMapping =>
  entries<Exclude<keyof PrimitiveValue, keyof MetaValue | 'clients'>>({
    agent: primitive.agent,
    parameters: filled(primitive.parameters as DocumentMapping),
    'parameters-on': filled(primitive.parametersOn as DocumentMapping),
    utilization: filled(primitive.utilization),
    operations: filled(operationEntries(primitive.operations)),
    'monitor-url': primitive.monitorUrl ?? null,
    files: primitive.files ?? null,
    ...metaEntries(primitive.meta),
  });

function operationEntries({ monitors, ...single }: PrimitiveConfiguration['operations']): DocumentMapping {
  const { start, stop, promote, demote, notify, migrateTo, migrateFrom, probeTimeoutMs } = single;
  const [only, ...more] = monitors ?? [];
  return entries<keyof OperationsValue>({
    start: filled(operationEntry(start)),
    stop: filled(operationEntry(stop)),
    promote: filled(operationEntry(promote)),
    demote: filled(operationEntry(demote)),
    notify: filled(operationEntry(notify)),
    'migrate-to': filled(operationEntry(migrateTo)),
    'migrate-from': filled(operationEntry(migrateFrom)),
    probe: probeTimeoutMs === null ? null : { timeout: duration(probeTimeoutMs) },
    monitor: monitors && (only && more.length === 0 ? monitorEntry(only) : monitors.map(monitorEntry)),
  });
}

const operationEntry = ({ timeoutMs, onFail, options = {} }: OperationSettings): DocumentMapping =>
  entries<Exclude<KeysOf<ValuesOf<OperationsValue>>, MonitorOnlyKey>>({
    timeout: durationUnless(null, timeoutMs),
    'on-fail': onFail,
    'start-delay': durationUnless(null, options.startDelayMs ?? null),
    'interval-origin': durationUnless(null, options.intervalOriginMs ?? null),
    parameters: options.parameters ?? null,
  });

const monitorEntry = ({ intervalMs, role, checkLevel, ...operation }: MonitorSettings): DocumentPart => ({
  interval: duration(intervalMs),
  ...operationEntry(operation),
  ...entries({ role: unless('Started', role), 'check-level': unless(0, checkLevel) }),
});

const score = (value: number): DocumentPart => (value >= SCORE_INFINITY ? 'must' : value);

const metaEntries = (meta: WrittenMeta): DocumentMapping =>
  entries({
    ...writeMetaOptions(meta),
    when: meta.when
      ? Object.fromEntries(
          meta.when.map(({ condition, settings }) => [conditionText(condition), metaEntries(settings)] as const),
        )
      : null,
  });

/** Formats a resource reference with its optional role, such as `promoted data`. */
const named = (resource: string, role: InstanceRole | null): string =>
  role === null ? resource : `${role.toLowerCase()} ${resource}`;

function constraintEntry(constraint: ConstraintConfiguration): DocumentPart {
  switch (constraint.kind) {
    case 'location': {
      const { resource, role, nodes, score: value, scoreAttribute, discovery } = constraint;
      return entries({
        locate: named(resource, role),
        [value < 0 ? 'avoid' : 'prefer']: typeof nodes === 'string' ? nodes : conditionText(nodes),
        score: unless(PREFERENCE_SCORE, Math.abs(value)) === null ? null : score(Math.abs(value)),
        'score-attribute': scoreAttribute,
        discovery: unless('always', discovery),
      });
    }
    case 'colocation': {
      const { dependent, dependentRole, primary, primaryRole, score: value, by, influence } = constraint;
      const strength = Math.abs(value) === SCORE_INFINITY ? null : Math.abs(value);
      const [first, second] = value > 0 ? ['colocate', 'with'] : ['separate', 'from'];
      return entries({
        [first as string]: named(dependent, dependentRole),
        [second as string]: named(primary, primaryRole),
        score: strength,
        by,
        influence,
      });
    }
    case 'order': {
      const { stages, strictness, symmetrical } = constraint;
      return entries({
        order: stages.map(stageEntry),
        kind: unless('mandatory', strictness),
        symmetrical: unless(strictness !== 'serialize', symmetrical),
      });
    }
  }
}

function stageEntry({ steps, isOneEnough }: OrderedStage): DocumentPart {
  const texts = steps.map(({ action, resource }) => (action === 'start' ? resource : `${action} ${resource}`));
  if (isOneEnough) return { any: texts };
  return texts.length === 1 ? (texts[0] ?? '') : texts;
}

function placementEntry({ optIn, strategy, health }: PlacementConfiguration): DocumentPart | null {
  const { health: standard } = PLACEMENT;
  const colour = (value: number, usual: number): DocumentPart | null =>
    value === usual ? null : value <= -SCORE_INFINITY ? 'never' : value;
  const scores = entries({
    base: colour(health.base, standard.base),
    green: colour(health.green, standard.green),
    yellow: colour(health.yellow, standard.yellow),
    red: colour(health.red, standard.red),
  });
  const isPlain = health.strategy === standard.strategy && Object.keys(scores).length === 0;
  return filled(
    entries<KeysOf<Section<'placement'>>>({
      'opt-in': optIn || null,
      strategy: unless(PLACEMENT.strategy, strategy),
      health: isPlain ? null : { strategy: health.strategy, ...scores },
    }),
  );
}

/** Returns the keys of `defaults` and `options` that have a value, including those that have their built-in value. */
export function defaultsValues(defaults: ClusterConfiguration['defaults']) {
  const {
    operationTimeoutMs,
    startFailureIsFatal,
    concurrentStarts,
    fencingGracePeriodMs,
    acceptsDataLoss,
    withoutQuorum,
    ...meta
  } = defaults;
  return {
    defaults: entries<Exclude<KeysOf<Section<'defaults'>>, keyof MetaValue>>({
      ...metaEntries(meta),
      'operation-timeout': durationUnless(null, operationTimeoutMs),
    }),
    options: entries<KeysOf<Section<'options'>>>({
      'start-failure-is-fatal': startFailureIsFatal,
      'concurrent-starts': concurrentStarts,
      'fencing-grace-period': durationUnless(null, fencingGracePeriodMs),
      'accept-data-loss': acceptsDataLoss,
      'without-quorum': withoutQuorum,
    }),
  };
}

function settingsEntry({ defaults }: ClusterConfiguration, section: 'defaults' | 'options'): DocumentPart | null {
  const builtIn = defaultsValues(DEFAULTS)[section];
  return filled(
    Object.fromEntries(
      Object.entries(defaultsValues(defaults)[section]).filter(([key, value]) => builtIn[key] !== value),
    ),
  );
}

const receiverEntries = (receiver: AlertRecipient): Record<string, DocumentPart | null> => {
  if (receiver.to !== 'ocf') return receiver as Record<string, DocumentPart>;
  const { recipients, parameters, ...rest } = receiver;
  return {
    ...rest,
    recipients: recipients.length === 0 ? null : recipients,
    parameters: filled(parameters as Record<string, DocumentPart>),
  };
};

const alertEntry = (alert: AlertConfiguration): DocumentPart =>
  entries({
    ...receiverEntries(alert.receiver),
    events: alert.events.join() === alertEvents(alert.receiver.to).join() ? null : alert.events,
    language: alert.language ?? null,
    timeout: durationUnless(ALERT_TIMEOUT_MS, alert.timeoutMs),
  });
