/**
 * Simulated power fence devices. Each has its own speed, cuts the power and replies at different moments, and can be
 * temporarily broken.
 */
import type { EventQueue } from '../../world/event-queue.ts';

/** The timing and outcome of one fence agent run. */
export interface FenceRun {
  /** The delay until the power is off, or `null` if the device does not cut it. */
  readonly cutMs: number | null;
  readonly answerMs: number;
  readonly succeeds: boolean;
}

/** The timing and outcome of one power status query. */
export interface PowerQueryRun {
  readonly answerMs: number;
  /** When the fence device samples the power state, as a fraction of its response time `answerMs`. */
  readonly looksAt: number;
  /** The state that the device reports regardless of the real one, or `null` to report the real state. */
  readonly says: 'on' | 'off' | null;
  readonly succeeds: boolean;
}

export interface FenceOrder {
  readonly target: string;
  readonly action: 'off' | 'reboot';
  readonly timeoutMs: number;
  /**
   * True while the requesting host still has power. A request that has already reached the device is executed
   * regardless.
   */
  readonly isRequesterPowered: () => boolean;
  readonly answer: (answer: {
    readonly succeeded: boolean;
    readonly reason: string;
    readonly durationMs: number;
  }) => void;
}

export interface DevicePorts {
  readonly queue: EventQueue;
  readonly draw: (target: string) => FenceRun;
  readonly cut: (order: FenceOrder) => void;
}

/** The time that a request takes to reach the device. */
const HEARD_MS = 20;

/** Executes a fencing request. The requesting host may already be dead when the target loses power. */
export function runFenceDevice(order: FenceOrder, { queue, draw, cut }: DevicePorts): void {
  const { cutMs, answerMs, succeeds } = draw(order.target);
  queue.after(Math.min(HEARD_MS, cutMs ?? HEARD_MS), () => {
    if (!order.isRequesterPowered()) return;
    if (cutMs !== null) queue.after(cutMs - HEARD_MS, () => cut(order));
    const durationMs = Math.min(answerMs, order.timeoutMs);
    const succeeded = succeeds && answerMs <= order.timeoutMs;
    const reason = succeeded ? '' : 'the device does not answer';
    queue.after(durationMs - HEARD_MS, () => order.answer({ succeeded, reason, durationMs }));
  });
}
