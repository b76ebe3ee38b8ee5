/**
 * Runs an XState machine in real time: delays become timers, and each custom action is passed to `perform`. Transitions
 * are evaluated with the same pure functions that the controller uses.
 */
import { advance, begin, type MachineStep } from '@nyx/crm/machine';
import type { AnyStateMachine, EventFromLogic, SnapshotFrom } from 'xstate';

export interface MachineDriver<Machine extends AnyStateMachine> {
  readonly snapshot: SnapshotFrom<Machine>;
  send(event: EventFromLogic<Machine>): void;
  /** Cancels all pending timers. */
  stop(): void;
}

/** Starts `machine` and calls `perform` with the name of each action that it emits, in order. */
export function driveMachine<Machine extends AnyStateMachine>(
  machine: Machine,
  perform: (action: string) => void,
): MachineDriver<Machine> {
  const timers = new Map<string, NodeJS.Timeout>();
  const first = begin(machine, undefined as Parameters<typeof begin<Machine>>[1]);
  let snapshot = first.snapshot;

  const carryOut = (step: MachineStep<Machine>) => {
    for (const timer of step.timers) {
      clearTimeout(timers.get(timer.id));
      timers.delete(timer.id);
      if (timer.type === 'arm')
        timers.set(
          timer.id,
          setTimeout(() => fire(timer.id), timer.delayMs),
        );
    }
    for (const request of step.requests) perform(request);
  };
  const send = (event: EventFromLogic<Machine>): void => {
    const step = advance(machine, snapshot, event);
    snapshot = step.snapshot;
    carryOut(step);
  };
  const fire = (id: string) => {
    timers.delete(id);
    send({ type: id } as EventFromLogic<Machine>);
  };

  // Defer the state machine's initial actions until this function has returned, so that `perform` can use the driver
  // that it returns.
  queueMicrotask(() => carryOut(first));
  return {
    get snapshot() {
      return snapshot;
    },
    send,
    stop() {
      for (const timer of timers.values()) clearTimeout(timer);
      timers.clear();
    },
  };
}
