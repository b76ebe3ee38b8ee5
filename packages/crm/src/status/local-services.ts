/**
 * Decides which services run on this node, for load balancers.
 *
 * It follows this node's own agent work instead of the replicated state. That state misses a failure while the ring waits
 * for a peer, and forgets healthy resources at every cleanup.
 */

import { namesInState, placedPrimitives } from '@nyx/config';
import type { ServiceCheck } from '@nyx/contract';
import type { RingStatus } from '@nyx/membership/client';
import type { AgentWork, Ending, InputBody } from '../effects.ts';
import { awaitsFirstStart, isNewResource } from '../health/routine-work.ts';
import type { ConfiguredState } from '../replicated/state/cluster-state.ts';
import { DETECTION_SUSPENDED } from '../replicated/state/instance.ts';

type LocalView = ConfiguredState & { readonly self: string };
type Role = NonNullable<ServiceCheck['role']>;

/** Covers the gap between an operation and its monitor, and the renewal of all monitors when partitions merge. */
const UNMONITORED_MAX_MS = 5000;
/** The ring process counts as hung if it has not answered for this long. */
const RING_SILENCE_MAX_MS = 2000;
/** The role after each action that changes it, if the action succeeds. */
const ROLE_AFTER: Readonly<Record<string, Role | null>> = {
  start: 'unpromoted',
  migrate_from: 'unpromoted',
  promote: 'promoted',
  demote: 'unpromoted',
  stop: null,
  migrate_to: null,
};
/** OCF_SUCCESS, OCF_RUNNING_PROMOTED and their degraded forms. */
const ROLE_BY_EXIT_CODE: Readonly<Record<number, Role>> = {
  0: 'unpromoted',
  8: 'promoted',
  190: 'unpromoted',
  191: 'promoted',
};

interface LocalInstance {
  role: Role | null;
  /** When an agent last confirmed the role, or the last monitor was canceled. */
  confirmedMs: number;
  /** The intervals of the recurring monitors, each with whether it has reported a result. */
  readonly monitors: Map<number, boolean>;
}

function roleAfter(action: string, { status, exitCode }: Ending): Role | null {
  if (status !== 'done') return null;
  if (action === 'monitor') return ROLE_BY_EXIT_CODE[exitCode] ?? null;
  return exitCode === 0 ? (ROLE_AFTER[action] ?? null) : null;
}

const isMonitored = ({ monitors }: LocalInstance): boolean => [...monitors.values()].includes(true);

export class LocalServices {
  readonly #instances = new Map<string, LocalInstance>();
  readonly #operations = new Map<string, { readonly instance: LocalInstance; readonly action: string }>();

  /** Call this before the work is carried out. */
  noteWork(work: AgentWork, nowMs: number): void {
    const cancel = (instance: LocalInstance, intervals: Iterable<number>): void => {
      if (isMonitored(instance)) instance.confirmedMs = nowMs;
      for (const intervalMs of intervals) instance.monitors.delete(intervalMs);
    };
    if (work.type === 'cancel-all-recurring')
      for (const each of this.#instances.values()) cancel(each, each.monitors.keys());
    else if (work.type === 'cancel-recurring') cancel(this.#instance(work.resource), [work.intervalMs]);
    else if (work.type === 'schedule') {
      const { resource, intervalMs } = work.operation;
      const { monitors } = this.#instance(resource);
      monitors.set(intervalMs, monitors.get(intervalMs) ?? false);
    } else if (work.type === 'execute') {
      const { resource, operation: action, operationId } = work.operation;
      // A new record detaches the monitors and probes in progress, whose results are out of date now.
      if (action in ROLE_AFTER) this.#instances.delete(resource);
      else if (action !== 'monitor') return;
      this.#operations.set(operationId, { instance: this.#instance(resource), action });
    }
  }

  noteInput(input: InputBody, nowMs: number): void {
    if (input.type === 'operation-ended') {
      const operation = this.#operations.get(input.operationId);
      this.#operations.delete(input.operationId);
      if (!operation || input.status === 'cancelled') return;
      operation.instance.role = roleAfter(operation.action, input);
      operation.instance.confirmedMs = nowMs;
    } else if (input.type === 'recurring-report' && input.status !== 'cancelled') {
      const instance = this.#instances.get(input.resource);
      if (!instance?.monitors.has(input.intervalMs)) return;
      instance.monitors.set(input.intervalMs, true);
      instance.role = input.detection === DETECTION_SUSPENDED ? null : roleAfter(input.operation, input);
    }
  }

  /**
   * True if an instance of the resource, or of every member of the group, runs here. False for an unknown ID. A member
   * that was just added to the group counts only after its first start.
   */
  isRunning(view: LocalView, { id, role, acceptsUnmonitored }: ServiceCheck, nowMs: number): boolean {
    const { configuration, self } = view;
    const runs = (name: string): boolean => {
      const instance = this.#instances.get(name);
      if (!instance?.role || instance.role !== (role ?? instance.role)) return false;
      return acceptsUnmonitored || isMonitored(instance) || nowMs - instance.confirmedMs < UNMONITORED_MAX_MS;
    };
    const members = placedPrimitives(configuration).filter(
      ({ primitive, group }) => primitive.id === id || group === id,
    );
    const needed = isNewResource(view, members)
      ? members
      : members.filter((each) => !awaitsFirstStart(view, each, self));
    return needed.length > 0 && needed.every((member) => namesInState(configuration, member).some(runs));
  }

  #instance(resource: string): LocalInstance {
    const instance = this.#instances.get(resource) ?? { role: null, confirmedMs: 0, monitors: new Map() };
    this.#instances.set(resource, instance);
    return instance;
  }
}

/**
 * True if the ring's view of quorum can be trusted, given a status that was requested `ageMs` ago. After a long stall the
 * peers may have continued without this node, which needs up to two suspicion timeouts to notice that.
 */
export function isRingViewCurrent({ stalls, timing }: Pick<RingStatus, 'stalls' | 'timing'>, ageMs: number): boolean {
  const limitMs = timing.suspicionTimeoutMs;
  return (
    ageMs < RING_SILENCE_MAX_MS && !stalls.some(({ stallMs, agoMs }) => stallMs >= limitMs && agoMs <= 2 * limitMs)
  );
}
