/**
 * The devices that can take a host's power. Each is as fast as it is, cuts the power at another moment than it answers, and can be
 * broken for a while.
 */
import type { EventQueue } from '../../world/event-queue.ts';

/** How one run of a fence agent goes. */
export interface FenceRun {
  /** When the power is gone, or `null` where the device does not cut it. */
  readonly cutMs: number | null;
  readonly answerMs: number;
  readonly succeeds: boolean;
}

/** How a device goes about the question whether its host has power. */
export interface PowerLook {
  readonly answerMs: number;
  /** It tells how it was after this share of that time. */
  readonly looksAt: number;
  /** What it says whatever is so; `null`: the truth of that moment. */
  readonly says: 'on' | 'off' | null;
  readonly succeeds: boolean;
}

export interface FenceOrder {
  readonly target: string;
  readonly action: 'off' | 'reboot';
  readonly timeoutMs: number;
  /** Whether whoever gave the order can still give it: a device acts on what it has heard. */
  readonly isAskerPowered: () => boolean;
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

/** A device has heard of an order after so long. */
const HEARD_MS = 20;

/** Carries an order out: whoever gave it may be dead when the power goes. */
export function isolate(order: FenceOrder, { queue, draw, cut }: DevicePorts): void {
  const { cutMs, answerMs, succeeds } = draw(order.target);
  queue.after(Math.min(HEARD_MS, cutMs ?? HEARD_MS), () => {
    if (!order.isAskerPowered()) return;
    if (cutMs !== null) queue.after(cutMs - HEARD_MS, () => cut(order));
    const durationMs = Math.min(answerMs, order.timeoutMs);
    const succeeded = succeeds && answerMs <= order.timeoutMs;
    const reason = succeeded ? '' : 'the device does not answer';
    queue.after(durationMs - HEARD_MS, () => order.answer({ succeeded, reason, durationMs }));
  });
}
