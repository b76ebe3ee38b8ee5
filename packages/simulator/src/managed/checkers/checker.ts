/**
 * What a checker of managed clusters is told. A checker states one property and compares what managers do and say with the truth of
 * the world.
 */
import {
  type AlertEffect,
  type ClusterCommand,
  type Effects,
  type InputBody,
  type ManagerCore,
  maintenanceOf,
  type OperationInFlight,
  placedPrimitives,
  type Reply,
  type Write,
} from '@nyx/crm/core';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedHost } from '../world/managed-host.ts';

/** Something that an operator has asked a host for. */
export interface OperatorRequest {
  readonly id: string;
  readonly host: string;
  readonly command: ClusterCommand;
  readonly askedMs: number;
  /** `null` while nobody has answered, and for ever where the manager ended first. */
  answer: Reply | null;
  answeredMs: number | null;
}

/** The code of the refusal, or `null` where the request was not refused. */
export const refusalOf = ({ answer }: OperatorRequest): string | null =>
  answer !== null && 'refusal' in answer ? answer.refusal.code : null;

/** The resources that may be started and stopped on a node, by the configuration in force and by what people have said beside it. */
export const managedResources = ({ configuration, state }: ManagerCore, node: string): readonly string[] =>
  (configuration ? placedPrimitives(configuration) : [])
    .filter((placed) => placed.meta.isManaged && !maintenanceOf(state.holds, placed, node))
    .map(({ primitive }): string => primitive.id);

export interface ManagedChecker {
  /** The property, as a sentence. */
  readonly property: string;
  /** Whoever has nodes go on without others that know more gives this up, and is told so. */
  readonly needsOneHistory?: boolean;
  /** Whoever has a node isolated for the failure of a resource gives this up. */
  readonly needsLenience?: boolean;
  /** How often the property was put to the test with something to test. */
  evaluations: number;
  /** A resource has begun to run on a host, or ceased to. */
  onActive?(host: ManagedHost, resource: string, isActive: boolean): void;
  /** An instance has been promoted on a host, or is not promoted any more. */
  onPromoted?(host: ManagedHost, resource: string, isPromoted: boolean): void;
  /** A manager starts an agent on its own host. */
  onOperation?(host: ManagedHost, operation: OperationInFlight): void;
  /** A fence agent is started on `host`. */
  onIsolation?(host: ManagedHost, order: FenceOrder): void;
  /** The host can write to the disk it shares again. */
  onRegistered?(host: ManagedHost): void;
  onBoot?(host: ManagedHost): void;
  /** The host's ring has taken leave in order. */
  onLeave?(host: ManagedHost): void;
  onPowerLoss?(host: ManagedHost): void;
  /** A manager has taken a step. */
  onStep?(host: ManagedHost, input: InputBody, effects: Effects): void;
  /** A manager starts with what its disk had, of which so many bytes at the end were no whole record. */
  onRecovered?(host: ManagedHost, tornBytes: number): void;
  onWritten?(host: ManagedHost, write: Write): void;
  /** People read a message that the manager of the host has sent. */
  onAlert?(host: ManagedHost, alert: AlertEffect): void;
  onAnswer?(request: OperatorRequest): void;
  /** From time to time, whatever happens. */
  onLook?(): void;
  /** All has been whole for the stated time, and the cluster has come to rest. */
  atRest?(): void;
}
