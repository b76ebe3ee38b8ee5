/**
 * Builds replicated states for the table tests of the safety code. A row names only what differs from a healthy cluster,
 * in which every node is online and every resource is confirmed stopped.
 */

import type { ClusterConfiguration } from '@nyx/config';
import { assert } from '@nyx/foundation';
import type { GraphAction, Schedule } from '@nyx/scheduler';
import { cachingEnvironment } from '../../src/environment.ts';
import type { PartitionRole } from '../../src/replicated/agreement/primary-component.ts';
import type { ApplyContext } from '../../src/replicated/apply/context.ts';
import { nodeRecord } from '../../src/replicated/apply/nodes/presence.ts';
import { type AccessRecord, NO_ACCESS } from '../../src/replicated/machines/access-region.ts';
import type { InstanceState } from '../../src/replicated/machines/instance-machine.ts';
import type { NodeCondition } from '../../src/replicated/machines/node-machine.ts';
import type { ArmedWatchdog, NodeReport, Terms } from '../../src/replicated/messages/witness-messages.ts';
import { reportingOf } from '../../src/replicated/reporting/journal.ts';
import {
  type ClusterState,
  type DeviceRecord,
  emptyState,
  type NodeRecord,
} from '../../src/replicated/state/cluster-state.ts';
import type { FencingOperation } from '../../src/replicated/state/fencing-operation.ts';
import {
  type Instance,
  instanceRecord,
  type OperationInFlight,
  type StartParameters,
} from '../../src/replicated/state/instance.ts';
import { instanceNames } from '../../src/replicated/state/instance-queries.ts';
import { emptyReporting, sealed } from '../../src/replicated/state/reporting-data.ts';
import { type Arbitration, FENCING_TERMS } from '../../src/replicated/state/witness-terms.ts';

export const environment = cachingEnvironment();

const NAMES = ['alpha', 'beta', 'gamma'] as const;
export const DUMMY = 'agent: "ocf:heartbeat:Dummy"';
export const WEB = `web: { ${DUMMY} }`;
export const DATA = `data: { promotable: {}, primitive: { ${DUMMY} } }`;
export const CACHE = `cache: { clone: {}, primitive: { ${DUMMY} } }`;
export const SHARED_DISK = '{ disk: { agent: fence_disk, targets: [alpha, beta], unfence: true } }';
export const witnessWith = (keys = ''): string =>
  `witness: { backend: etcd, url: "https://10.2.0.1:2379", timeout: 1500ms${keys} }\nwatchdog: { self-fencing: true, timeout: 3s }`;

/** The sections of a configuration. By default it has two nodes, the device `power-NODE` for each, and the resource `web`. */
export interface Settings {
  readonly nodeCount?: 2 | 3;
  /** `null` omits the section. */
  readonly fencing?: string | null;
  readonly resources?: string;
  readonly more?: string;
}

const configurations = new Map<string, ClusterConfiguration>();

export function configurationOf({
  nodeCount = 2,
  fencing,
  resources = WEB,
  more = '',
}: Settings): ClusterConfiguration {
  const names = NAMES.slice(0, nodeCount);
  const devices = names.map((name) => `power-${name}: { agent: fence_lab, targets: [${name}] }`);
  const text = `cluster: nyx
nodes: { ${names.map((name, index) => `${name}: { id: ${index + 1}, links: [10.1.0.${index + 1}] }`).join(', ')} }
key-file: /etc/nyx/cluster.key
${fencing === null ? '' : `fencing: ${fencing ?? `{ ${devices.join(', ')} }`}`}
resources: { ${resources} }
${more}`;
  const known = configurations.get(text);
  if (known) return known;
  const reading = environment.readDocument(text, 'test');
  assert(reading.ok, JSON.stringify(reading));
  configurations.set(text, reading.configuration);
  return reading.configuration;
}

export interface Situation
  extends Settings,
    Partial<Record<(typeof NAMES)[number], NodeCondition | Partial<NodeRecord>>> {
  readonly role?: PartitionRole;
  /** The instances, by `RESOURCE@NODE`. `null` removes the record. */
  readonly on?: Readonly<Record<string, InstanceState | Partial<Instance> | null>>;
  readonly devices?: Readonly<Record<string, Partial<DeviceRecord>>>;
  /** Gives the cluster a witness, with these changes to the terms or to the rest of the arbitration. */
  readonly terms?: Partial<Terms>;
  readonly arbitration?: Partial<Arbitration>;
  readonly primary?: Partial<ClusterState['primary']>;
  readonly state?: Partial<ClusterState>;
}

export const STARTED_WITH: StartParameters = {
  ...{ agent: 'ocf:heartbeat:Dummy', parameters: {}, secrets: {}, meta: {} },
  ...{ digest: null, clone: null, isAssumed: false },
};
/** An instance that was running and now needs a probe. */
export const SUSPECTED: Partial<Instance> = { state: 'unknown', startedWith: STARTED_WITH };
export const UNLAUNCHABLE: Partial<Instance> = {
  state: 'unknown',
  launchFailure: { reason: 'no secret', probe: null },
};
export const MAINTENANCE = 'maintenance: true';

export const LOCATION = configurationOf({ more: witnessWith() }).witness?.location ?? (undefined as never);
export const WATCHDOG: ArmedWatchdog = {
  settings: configurationOf({ more: witnessWith() }).witness?.watchdog ?? (undefined as never),
  driver: 'softdog',
  timeoutMs: 3000,
  lastFeedWithinMs: 1000,
};
export const termsOf = (changes: Partial<Terms> = {}): Terms => ({ ...FENCING_TERMS, witness: LOCATION, ...changes });
export const reportOf = (changes: Partial<NodeReport> = {}): NodeReport => ({
  ...{ witness: { location: LOCATION, problem: null }, watchdog: null, watchdogError: null, isDeparting: false },
  ...changes,
});
/** The node has promised its watchdog, and has reported it armed. */
export const promisedBy = (node: string): Situation => ({
  terms: { watchdogs: { [node]: WATCHDOG } },
  arbitration: { reports: { [node]: reportOf({ watchdog: WATCHDOG }) } },
});

function setInstance(state: ClusterState, key: string, given: InstanceState | Partial<Instance>): void {
  const [resource = '', node = ''] = key.split('@');
  const fields = typeof given === 'string' ? { state: given } : given;
  const { state: current = 'stopped', pending = [] } = fields;
  Object.assign(instanceRecord(state, { resource, node }), {
    state: current,
    isConfirmedUnpromoted: ['stopped', 'started', 'starting', 'stopping'].includes(current),
    wasPromoted: current === 'promoted',
    startedWith: current === 'stopped' || current === 'unknown' ? null : STARTED_WITH,
    ...structuredClone(fields),
    pending: pending.map((each) => ({ ...each, resource, node })),
  });
}

/** Returns a new state, in the context in which alpha's messages are applied. */
export function cluster(situation: Situation = {}): ApplyContext & { configuration: ClusterConfiguration } {
  const { role = 'primary', on = {}, devices = {}, terms, arbitration, primary } = situation;
  const configuration = configurationOf(situation);
  const state: ClusterState = { ...emptyState(), dc: 'alpha', revision: 10, ...structuredClone(situation.state) };
  const members = configuration.nodes.map(({ name }): string => name);
  for (const [index, name] of NAMES.entries()) {
    const given = situation[name];
    if (given === undefined && !members.includes(name)) continue;
    const fields = typeof given === 'string' ? { condition: given } : structuredClone(given);
    const healthy = { condition: 'online', incarnation: 1, memberSince: index + 1, boot: 'boot', installation: name };
    Object.assign(nodeRecord(state, name, index + 1), healthy, fields);
  }
  const stopped = instanceNames(configuration).flatMap((name) => members.map((node) => [`${name}@${node}`, 'stopped']));
  for (const [key, given] of Object.entries<InstanceState | Partial<Instance> | null>({
    ...Object.fromEntries(stopped),
    ...on,
  }))
    if (given !== null) setInstance(state, key, given);
  const blank = { state: 'working', failure: null, offDurationsMs: [], checkDurationsMs: [], distrustReason: null };
  for (const [id, fields] of Object.entries(devices)) state.devices[id] = { ...blank, ...fields } as DeviceRecord;
  state.primary = {
    ...state.primary,
    component: { ...state.primary.component, members },
    recordedOn: members,
    ...primary,
  };
  if (terms || arbitration) {
    const base = { cluster: 'ours', change: null, reports: {}, generation: 5, recorded: ['alpha', 'beta'] };
    state.arbitration = structuredClone({ ...base, terms: termsOf(terms), ...arbitration });
  }
  return {
    ...{ state, configuration, environment, partitionRole: role, members, sender: 'alpha', consequences: [] },
    ...{ epoch: 'epoch', ring: '1.1', ringSeq: 1, groupChange: 0, writer: { by: 'alpha', epochMs: 0 } },
  };
}

/** Returns a primary partition record with these members. */
export const componentOf = (...members: string[]): Partial<ClusterState['primary']> => ({
  component: { ...emptyState().primary.component, members },
});

const AGENT_ACTIONS: Readonly<Record<string, string>> = {
  probe: 'monitor',
  migrateTo: 'migrate_to',
  migrateFrom: 'migrate_from',
};

export function operation(
  kind: OperationInFlight['kind'],
  changes: Partial<OperationInFlight> = {},
): OperationInFlight {
  const { isAssumed: _isAssumed, ...parameters } = STARTED_WITH;
  return {
    ...parameters,
    ...{ operationId: kind, kind, resource: 'web', node: 'alpha', operation: AGENT_ACTIONS[kind] ?? kind },
    ...{ intervalMs: kind === 'monitor' ? 10_000 : 0, timeoutMs: 20_000, expectedExitCode: kind === 'probe' ? 7 : 0 },
    ...{ checkLevel: null, asStarted: false, migration: null, notify: null, ...changes },
  };
}

export const TO_BETA = { migration: { source: 'alpha', target: 'beta' } } as const;

/** Returns a history record. Without changes, the operation has succeeded. */
export const record = (
  name: string,
  changes: Partial<Instance['history'][number]> = {},
): Instance['history'][number] => ({
  ...{ id: name, operation: name, intervalMs: 0, callId: 1, status: 'done', exitCode: 0, expectedExitCode: 0 },
  ...changes,
});

export const failure = (name: string, count = 1, predatesProbe = false): Instance['failures'][number] => ({
  latest: record(name, { exitCode: 1 }),
  count,
  predatesProbe,
});

/** Returns an action from words such as `start web alpha`. A dash stands for no resource or no node. */
export function action(words: string, changes: Partial<GraphAction> = {}): GraphAction {
  const [kind, recordedAs = null, node = null] = words.split(' ').map((word) => (word === '-' ? null : word));
  const fields = { id: words, kind, recordedAs, node, operation: kind, reason: null, inFlight: false };
  return { ...fields, migrateSource: null, migrateTarget: null, ...changes } as GraphAction;
}

export const migration = (kind: 'migrateTo' | 'migrateFrom'): GraphAction =>
  action(`${kind} web ${kind === 'migrateTo' ? 'alpha' : 'beta'}`, { migrateSource: 'alpha', migrateTarget: 'beta' });

/** Returns a plan that has only these actions, in no order. */
export const planOf = (...actions: readonly (string | GraphAction)[]): Schedule =>
  ({
    graph: { actions: actions.map((each) => (typeof each === 'string' ? action(each) : each)), edges: [] },
    assignment: { resources: [] },
    nodes: [],
  }) as unknown as Schedule;

/** Returns the first attempt of alpha to fence beta. */
export const fencing = (
  phase: FencingOperation['phase'],
  changes: Partial<FencingOperation> = {},
): FencingOperation => ({
  ...{ id: 1, steps: 0, target: 'beta', incarnation: 1, phase, attempt: 1, device: 'power-beta', agent: 'fence_lab' },
  ...{
    action: 'off',
    switchesPower: true,
    by: 'alpha',
    reason: 'lost',
    isFailoverTest: false,
    replacesPowerOn: false,
    isOfUnfitNode: false,
  },
  ...{
    sinceMs: 0,
    delayMs: 0,
    lastError: null,
    triedDevices: [],
    lateResponsesMs: {},
  },
  unsettled: null,
  ...changes,
});

export const REQUESTED = [{ reason: 'requested', isFailoverTest: false }];
export const FAILOVER_TEST = [{ reason: 'tested', isFailoverTest: true }];

export const access = (phase: AccessRecord['phase'], changes: Partial<AccessRecord> = {}): Partial<NodeRecord> => ({
  access: { ...NO_ACCESS, phase, incarnation: 1, ...changes },
});

/** Returns the code of a phrase or refusal, and any other value unchanged. */
export const codeOf = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'code' in value ? value.code : value;

export const eventsOf = ({ state }: { readonly state: ClusterState }): readonly string[] =>
  reportingOf(state).journal.map(({ code }) => code);

/** A situation whose reporting part has these bookmarks. */
export const bookmarked = (bookmarks: Record<string, number>) => ({
  state: { reporting: sealed({ ...emptyReporting(), bookmarks }) },
});
