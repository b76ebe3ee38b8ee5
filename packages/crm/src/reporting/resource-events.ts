/** The events of resource operations and their results. */
import { listed, t } from '@nyx/foundation';
import { resultWords } from '@nyx/scheduler';
import { event, type Names, ofInstance, ofMove, ofResource } from './template.ts';

/** Identifies an operation in an event. */
export type OperationParameters = {
  resource: string;
  node: string;
  operation: string;
  intervalMs: number;
  isProbe: boolean;
  /** The subject of a `notify` operation, otherwise `null`. */
  notification: { readonly type: 'pre' | 'post'; readonly operation: string } | null;
};

/** How an operation ended. `exitReason` is the agent's own text. */
export type ResultParameters = Required<Parameters<typeof resultWords>[0]>;

type Failure = ResultParameters & { resource: string; node: string; isManaged: boolean };
type LaunchFailure = { resource: string; node: string; reason: string };
type ExclusiveRole = 'active' | 'promoted';
type Relocation = { resource: string; from: string; to: string };

function describe({ resource, node, operation, intervalMs, isProbe, notification }: OperationParameters): string {
  if (isProbe) return describeOperation('probe', resource, node);
  if (notification) return t`${notification.type}-${notification.operation} notification of ${resource} on ${node}`;
  if (intervalMs > 0) return t`recurring ${operation} of ${resource} on ${node}`;
  return describeOperation(operation, resource, node);
}

/** Names an operation. One without a common term keeps the name of the agent's action in every language. */
export function describeOperation(operation: string, resource: string, node: string | null): string {
  switch (operation) {
    case 'probe':
      return t`probe of ${resource} on ${node}`;
    case 'start':
      return t`start of ${resource} on ${node}`;
    case 'stop':
      return t`stop of ${resource} on ${node}`;
    case 'promote':
      return t`promote of ${resource} on ${node}`;
    case 'demote':
      return t`demote of ${resource} on ${node}`;
    default:
      return t`${operation} of ${resource} on ${node}`;
  }
}

const completed = (operation: OperationParameters & { exitReason: string }): string =>
  operation.exitReason
    ? t`${describe(operation)} completed (${operation.exitReason})`
    : t`${describe(operation)} completed`;

const withRecovery = ({ isManaged }: Failure, failure: string): string =>
  isManaged ? failure : t`${failure}; it is unmanaged, so Nyx does not recover it`;

export const RESOURCE_EVENTS = {
  'operation-started': event<OperationParameters>('operation-started', describe, ofInstance),
  'operation-finished': event<OperationParameters & { exitReason: string }>(
    'operation-finished',
    completed,
    ofInstance,
  ),
  'probe-found-duplicate': event<OperationParameters & { exitReason: string; role: ExclusiveRole; alsoOn: Names }>(
    'operation-finished',
    (probe) =>
      probe.role === 'promoted'
        ? t`${completed(probe)}; it is promoted there and also on ${listed(probe.alsoOn)}`
        : t`${completed(probe)}; it is active there and also on ${listed(probe.alsoOn)}`,
    ({ resource, node, alsoOn }) => ({ nodes: [node, ...alsoOn], resources: [resource] }),
  ),
  'operation-failed': event<OperationParameters & ResultParameters>(
    'operation-failed',
    (operation) => t`${describe(operation)} failed: ${resultWords(operation)}`,
    ofInstance,
  ),
  'resource-failed': event<Failure & { operation: string }>(
    'failure',
    (failure) =>
      withRecovery(
        failure,
        t`${failure.resource} failed on ${failure.node}: ${failure.operation} ${resultWords(failure)}`,
      ),
    ofInstance,
  ),
  'resource-failure-detected': event<Failure & { isKernelEvent: boolean }>(
    'failure',
    (failure) =>
      withRecovery(
        failure,
        failure.isKernelEvent
          ? t`${failure.resource} failed on ${failure.node} (detected by a kernel event): ${resultWords(failure)}`
          : t`${failure.resource} failed on ${failure.node} (detected by its monitor): ${resultWords(failure)}`,
      ),
    ofInstance,
  ),
  'launch-failed-unprobed': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      t`${node} cannot launch the agent to probe ${resource} (${reason}); ${resource} may be running there, so it cannot start on another node`,
    ofInstance,
  ),
  'launch-failed-running': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      t`${node} cannot launch the agent of ${resource} (${reason}); ${resource} is left running there, and cannot be monitored, stopped or moved`,
    ofInstance,
  ),
  'launch-failed-stopped': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      t`${node} cannot launch the agent of ${resource} (${reason}); ${resource} cannot start there`,
    ofInstance,
  ),
  'launch-recovered': event<{ resource: string; node: string }>(
    'launch-recovered',
    ({ resource, node }) => t`${node} can launch the agent of ${resource} again`,
    ofInstance,
  ),
  'multiple-active': event<{ resource: string; role: ExclusiveRole; nodes: Names }>(
    'multiple-active',
    ({ resource, role, nodes }) =>
      role === 'promoted'
        ? t`${resource} is promoted on ${listed(nodes)} at the same time; only one node is allowed. Find out what started it, and check its data.`
        : t`${resource} is active on ${listed(nodes)} at the same time; only one node is allowed. Find out what started it, and check its data. To find a unit that is enabled at boot, run: [[nyxctl doctor]]`,
    ({ resource, nodes }) => ({ nodes, resources: [resource] }),
  ),
  'resource-moved': event<Relocation>(
    'failover',
    ({ resource, from, to }) => t`${resource} is now running on ${to} (previously on ${from})`,
    ofMove,
  ),
  'promotion-moved': event<Relocation>(
    'failover',
    ({ resource, from, to }) => t`${resource} is now promoted on ${to} (previously on ${from})`,
    ofMove,
  ),
  'package-stop': event<{ resource: string; node: string }>(
    'command',
    ({ resource, node }) => t`${resource} was stopped on ${node} during a package upgrade; starting it again`,
    ofInstance,
  ),
  'change-observed': event<{ resource: string; node: string }>(
    'command',
    ({ resource, node }) =>
      t`${resource} has changed its state on ${node} under Pacemaker; probing all resources again`,
    ofInstance,
  ),
  'restart-continued': event<{ resource: string }>(
    'command',
    ({ resource }) => t`starting ${resource} again to complete its restart`,
    ofResource,
  ),
};
