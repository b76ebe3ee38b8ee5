/**
 * The interface of cluster checkers. A checker states one property and compares what the managers do and report with
 * the true state of the simulation.
 */
import {
  type AlertEffect,
  type ClusterCommand,
  type Effects,
  type InputBody,
  type ManagerCore,
  type OperationInFlight,
  placedPrimitives,
  type Reply,
  type StatusView,
  unmanagedBy,
  type Write,
} from '@nyx/crm/core';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedHost } from '../world/managed-host.ts';

/** A command that an operator has sent to a host. */
export interface OperatorRequest {
  readonly id: string;
  readonly host: string;
  readonly command: ClusterCommand;
  readonly askedMs: number;
  /** The reply to the command. `null` until it arrives, and forever if the manager exits first. */
  answer: Reply | null;
  answeredMs: number | null;
}

/** Returns the error code of a rejected request, or `null` if it was not rejected. */
export const refusalOf = ({ answer }: OperatorRequest): string | null =>
  answer !== null && 'refusal' in answer ? answer.refusal.code : null;

/**
 * Returns the resources that may be started and stopped on a node, given the current configuration and maintenance
 * modes.
 */
export const managedResources = ({ configuration, state }: ManagerCore, node: string): readonly string[] =>
  (configuration ? placedPrimitives(configuration) : [])
    .filter((placed) => configuration && unmanagedBy(state, configuration, placed, node) === null)
    .map(({ primitive }): string => primitive.id);

export interface ManagedChecker {
  /** The checked property, stated as a sentence. */
  readonly property: string;
  /**
   * True if this checker's property cannot be guaranteed after `nyxctl recover`, which forces nodes to run without
   * peers that may have newer state.
   */
  readonly needsOneHistory?: boolean;
  /** True if the guarantee assumes that fencing is enabled. */
  readonly needsFencing?: boolean;
  /** True if the property is about events, alerts or the verdict, and so cannot hold while a test damages them. */
  readonly isAboutReporting?: boolean;
  /** True if the property does not hold when the configuration fences nodes for resource failures. */
  readonly needsNoFencingOnFailure?: boolean;
  /** How many times the checker has tested its property in a situation where the property applied. */
  evaluations: number;
  /** Called when a thing (see `things.ts`) starts or stops running on a host. */
  onActive?(host: ManagedHost, resource: string, isActive: boolean): void;
  /** Called when an instance becomes promoted on a host, or stops being promoted. */
  onPromoted?(host: ManagedHost, resource: string, isPromoted: boolean): void;
  /** Called when a manager runs a resource agent on its own host. */
  onOperation?(host: ManagedHost, operation: OperationInFlight): void;
  /**
   * Called when an agent really begins (`ending` is `null`) and when it ends, even if its manager has exited. A recurring
   * monitor only ends, and so does an operation that cannot be launched.
   */
  onAgent?(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void;
  /** Called when a fence agent is started on `host`. */
  onFencing?(host: ManagedHost, order: FenceOrder): void;
  /** Called when `host` begins an order in its turn of a fence race, after the device has answered its query. */
  onTurnUsed?(host: ManagedHost, target: string): void;
  /** Called when a fence agent is started on `host` to power another host on. */
  onPowerOn?(host: ManagedHost, order: FenceOrder): void;
  /** Called just before a device cuts the power. `order` is the object that `onFencing` got. */
  onPowerCut?(order: FenceOrder): void;
  /** Called when the host regains write access to the shared disk. */
  onRegistered?(host: ManagedHost): void;
  /** Called just before its watchdog resets the host. `isOrdered` is true if the manager has asked for that. */
  onReset?(host: ManagedHost, isOrdered: boolean): void;
  onBoot?(host: ManagedHost): void;
  /** Called when the host's ring daemon has shut down gracefully. */
  onLeave?(host: ManagedHost): void;
  onPowerLoss?(host: ManagedHost): void;
  /** Called after each step of a manager's state machine. */
  onStep?(host: ManagedHost, input: InputBody, effects: Effects): void;
  /**
   * Called when a manager starts from its disk. `tornBytes` is the length of an incomplete record at the end of the
   * state log.
   */
  onRecovered?(host: ManagedHost, tornBytes: number): void;
  onWritten?(host: ManagedHost, write: Write): void;
  /** Called when an alert from the host's manager reaches its recipient. */
  onAlert?(host: ManagedHost, alert: AlertEffect): void;
  onAnswer?(request: OperatorRequest): void;
  /** Called periodically, independent of events. */
  onLook?(): void;
  /** Called after every few looks, with the status of each host whose manager responds. */
  onStatuses?(statuses: ReadonlyMap<ManagedHost, StatusView>): void;
  /** Called after all faults have been repaired and the cluster has settled. */
  atRest?(): void;
}

/** Builds each status once for all checkers, and not at all if none of them reads it. */
export function showStatuses(hosts: readonly ManagedHost[], checkers: readonly ManagedChecker[]): void {
  if (!checkers.some(({ onStatuses }) => onStatuses)) return;
  const statuses = new Map<ManagedHost, StatusView>();
  for (const host of hosts) if (host.answers && host.manager) statuses.set(host, host.manager.core.status());
  for (const checker of checkers) checker.onStatuses?.(statuses);
}
