/**
 * Drives an xstate machine through its pure functions. Delays are returned as timers to arm, and custom actions as
 * requests to carry out. No actor runs, so xstate uses neither a clock nor randomness.
 *
 * An event without a transition changes nothing. Unless an active state lists it as harmless, it is also reported as a bug.
 */
import {
  type AnyMachineSnapshot,
  type AnyStateMachine,
  type EventFromLogic,
  type InputFrom,
  initialTransition,
  type SnapshotFrom,
  type StateValue,
  transition,
} from 'xstate';

/** A request to arm or cancel a timer. */
export type TimerEffect =
  | { readonly type: 'arm'; readonly id: string; readonly delayMs: number }
  | { readonly type: 'cancel'; readonly id: string };

/** The result of a transition. `requests` are the names of the custom actions, in order. */
export interface MachineStep<Machine extends AnyStateMachine> {
  readonly snapshot: SnapshotFrom<Machine>;
  readonly timers: readonly TimerEffect[];
  readonly requests: readonly string[];
}

/** The `meta` of a state: the events that it and its substates may ignore, each with the reason. */
export type Harmless<Event extends string> = { readonly [Type in Event]?: string };

/** Set only during `reportingUnexpectedEvents`, so that the functions that apply events need no parameter for it. */
let reports: string[] | null = null;

/** Runs the synchronous `work`, and adds a sentence to `list` for each unexpected event that a machine gets meanwhile. */
export function reportingUnexpectedEvents(list: string[], work: () => void): void {
  const outer = reports;
  reports = list;
  try {
    work();
  } finally {
    reports = outer;
  }
}

const isExpected = (snapshot: AnyMachineSnapshot, event: { readonly type: string }): boolean =>
  snapshot.can(event) || Object.values(snapshot.getMeta()).some((harmless) => event.type in harmless);

function reportUnexpected({ id }: AnyStateMachine, state: StateValue, event: string): void {
  const logLine = `the ${id} machine did not expect ${event} in the state ${JSON.stringify(state)}`;
  reports?.push(logLine);
}

interface ExecutableAction {
  readonly type: string;
  readonly params: unknown;
}

function read<Machine extends AnyStateMachine>(
  snapshot: SnapshotFrom<Machine>,
  actions: readonly ExecutableAction[],
): MachineStep<Machine> {
  const timers: TimerEffect[] = [];
  const requests: string[] = [];
  for (const { type, params } of actions) {
    const details = (params ?? {}) as { readonly id?: string; readonly delay?: number; readonly sendId?: string };
    if (type === 'xstate.raise' && details.id !== undefined) {
      timers.push({ type: 'arm', id: details.id, delayMs: details.delay ?? 0 });
    } else if (type === 'xstate.cancel' && details.sendId !== undefined) {
      timers.push({ type: 'cancel', id: details.sendId });
    } else if (!type.startsWith('xstate.')) {
      requests.push(type);
    }
  }
  return { snapshot, timers, requests };
}

/** Returns the machine's initial transition. */
export function begin<Machine extends AnyStateMachine>(
  machine: Machine,
  input: InputFrom<Machine>,
): MachineStep<Machine> {
  const [snapshot, actions] = initialTransition(machine, input);
  return read<Machine>(snapshot, actions);
}

/** Applies `event` to a machine in `snapshot`. A timer that has fired is passed as an event whose type is its id. */
export function advance<Machine extends AnyStateMachine>(
  machine: Machine,
  snapshot: SnapshotFrom<Machine>,
  event: EventFromLogic<Machine>,
): MachineStep<Machine> {
  if (!isExpected(snapshot, event)) reportUnexpected(machine, (snapshot as AnyMachineSnapshot).value, event.type);
  const [next, actions] = transition(machine, snapshot, event);
  return read<Machine>(next, actions);
}

/**
 * Returns the transition function of a machine without context, guards or actions, whose innermost states have their
 * names as IDs. The replicated state stores only that name. Each transition is computed once, because a takeover applies
 * thousands of them. For a parallel machine, the function returns the next state in the region of `state`.
 */
export function transitionTable<State extends string, Event extends string>(
  machine: AnyStateMachine,
): (state: State, event: Event) => State {
  const table = new Map<string, { readonly next: State; readonly isExpected: boolean }>();
  const innermost = (value: StateValue | undefined): string =>
    typeof value === 'object' ? innermost(Object.values(value)[0]) : String(value);
  const compute = (state: State, type: Event) => {
    const parents = machine.getStateNodeById(state).path.slice(0, -1);
    const value = parents.reduceRight<StateValue>((inner, parent) => ({ [parent]: inner }), state);
    const before = machine.resolveState({ value, context: {} });
    const [after] = transition(machine, before, { type });
    const next = innermost(machine.root.type === 'parallel' ? after.value[String(parents[0])] : after.value) as State;
    return { next, isExpected: isExpected(before, { type }) };
  };
  return (state, event) => {
    const key = `${state} ${event}`;
    const entry = table.get(key) ?? compute(state, event);
    table.set(key, entry);
    if (!entry.isExpected) reportUnexpected(machine, state, event);
    return entry.next;
  };
}
