/** The events of resource operations and their results. */
import { listed } from '@nyx/foundation';
import { resultWords } from '@nyx/scheduler';
import { event, type Names } from './template.ts';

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
  if (isProbe) return `probe of ${resource} on ${node}`;
  if (notification) return `${notification.type}-${notification.operation} notification of ${resource} on ${node}`;
  return intervalMs > 0 ? `recurring ${operation} of ${resource} on ${node}` : `${operation} of ${resource} on ${node}`;
}

const remark = (exitReason: string): string => (exitReason ? ` (${exitReason})` : '');
const unmanaged = ({ isManaged }: Failure): string =>
  isManaged ? '' : '; it is unmanaged, so Nyx does not recover it';

export const RESOURCE_EVENTS = {
  'operation-started': event<OperationParameters>('operation-started', describe),
  'operation-completed': event<OperationParameters & { exitReason: string }>(
    'operation-finished',
    (operation) => `${describe(operation)} completed${remark(operation.exitReason)}`,
  ),
  'probe-found-duplicate': event<OperationParameters & { exitReason: string; role: ExclusiveRole; alsoOn: Names }>(
    'operation-finished',
    (probe) =>
      `${describe(probe)} completed${remark(probe.exitReason)}; it is ${probe.role} there and also on ${listed(probe.alsoOn)}`,
  ),
  'operation-failed': event<OperationParameters & ResultParameters>(
    'operation-failed',
    (operation) => `${describe(operation)} failed: ${resultWords(operation)}`,
  ),
  'resource-failed': event<Failure & { operation: string }>(
    'failure',
    (failure) =>
      `${failure.resource} failed on ${failure.node}: ${failure.operation} ${resultWords(failure)}${unmanaged(failure)}`,
  ),
  'resource-failure-detected': event<Failure & { isKernelEvent: boolean }>(
    'failure',
    (failure) =>
      `${failure.resource} failed on ${failure.node} (detected by ${failure.isKernelEvent ? 'a kernel event' : 'its monitor'}): ${resultWords(failure)}${unmanaged(failure)}`,
  ),
  'launch-failed-unprobed': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      `${node} cannot launch the agent to probe ${resource} (${reason}); ${resource} may be running there, so it cannot start on another node`,
  ),
  'launch-failed-running': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      `${node} cannot launch the agent of ${resource} (${reason}); ${resource} is left running there, and cannot be monitored, stopped or moved`,
  ),
  'launch-failed-stopped': event<LaunchFailure>(
    'launch-failed',
    ({ resource, node, reason }) =>
      `${node} cannot launch the agent of ${resource} (${reason}); ${resource} cannot start there`,
  ),
  'launch-recovered': event<{ resource: string; node: string }>(
    'launch-recovered',
    ({ resource, node }) => `${node} can launch the agent of ${resource} again`,
  ),
  'multiple-active': event<{ resource: string; role: ExclusiveRole; nodes: Names }>(
    'multiply-active',
    ({ resource, role, nodes }) =>
      `${resource} is ${role} on ${listed(nodes)} at the same time; only one node is allowed. Find out what started it, and check its data.`,
  ),
  'resource-moved': event<Relocation>(
    'failover',
    ({ resource, from, to }) => `${resource} is now running on ${to} (previously on ${from})`,
  ),
  'promotion-moved': event<Relocation>(
    'failover',
    ({ resource, from, to }) => `${resource} is now promoted on ${to} (previously on ${from})`,
  ),
  'package-stop': event<{ resource: string; node: string }>(
    'command',
    ({ resource, node }) => `${resource} was stopped on ${node} during a package upgrade; starting it again`,
  ),
  'restart-continued': event<{ resource: string }>(
    'command',
    ({ resource }) => `starting ${resource} again to complete its restart`,
  ),
};
