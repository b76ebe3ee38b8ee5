/** Small cluster models for tests, based on the reference deployment. */

import type { ClusterModel, NodeModel, OperationRecord, PrimitiveModel, ResourceHistory } from '../src/index.ts';
import { DEFAULT_OPTIONS } from '../src/index.ts';
import { settingsIn } from '../src/settings/meta-attributes.ts';

export const member = (name: string, id: string): NodeModel => ({
  id,
  name,
  presence: 'member',
  attributes: {},
  transientAttributes: {},
});

export const dummy = (id: string, meta: Readonly<Record<string, string>> = {}): PrimitiveModel => ({
  kind: 'primitive',
  id,
  agent: { class: 'ocf', provider: 'heartbeat', type: 'Dummy' },
  parameters: {},
  settings: settingsIn(meta),
  operations: [{ name: 'monitor', intervalMs: 10_000 }],
});

/** A two-node cluster with a fence device and a group of three resources, as in the reference deployment. */
export const twoNodes = (overrides: Partial<ClusterModel> = {}): ClusterModel => ({
  nowMs: 1_800_000_000_000,
  quorate: true,
  options: DEFAULT_OPTIONS,
  nodes: [member('nyx-primary', '1'), member('nyx-secondary', '2')],
  dc: 'nyx-primary',
  fenceDevices: [{ id: 'power', agent: 'fence_dummy' }],
  resources: [
    {
      kind: 'group',
      id: 'nyx-service',
      settings: { stickiness: 100, migrationThreshold: 3 },
      members: [dummy('res_filesystem'), dummy('res_ip'), dummy('res_nginx')],
    },
  ],
  constraints: { locations: [], colocations: [], orders: [] },
  history: [],
  failCounts: [],
  inFlight: [],
  ...overrides,
});

const record = (
  operation: string,
  callId: number,
  exitCode: number,
  expected: number,
  intervalMs = 0,
): OperationRecord => ({
  id: `${operation}-${callId}`,
  operation,
  intervalMs,
  callId,
  status: 'done',
  exitCode,
  expectedExitCode: expected,
});

/** The history of a resource that was probed on the node and found stopped. */
export const stoppedOn = (node: string, resource: string): ResourceHistory => ({
  node,
  resource,
  operations: [record('monitor', 1, 7, 7)],
});

/** The history of a resource that was probed, started and monitored on the node. */
export const runningOn = (node: string, resource: string): ResourceHistory => ({
  node,
  resource,
  operations: [record('monitor', 1, 7, 7), record('start', 2, 0, 0), record('monitor', 3, 0, 0, 10_000)],
});

export const MEMBERS = ['res_filesystem', 'res_ip', 'res_nginx'] as const;

/** The history of a service group that is running on `node` and was probed as stopped on the other node. */
export const serviceOn = (node: string): readonly ResourceHistory[] => {
  const other = node === 'nyx-primary' ? 'nyx-secondary' : 'nyx-primary';
  return MEMBERS.flatMap((resource) => [runningOn(node, resource), stoppedOn(other, resource)]);
};
