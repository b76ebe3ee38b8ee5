/** The state of every resource instance, as far as the agents' log shows it. */
import type { InstanceSelector } from './entries.ts';
import type { ActiveRole, Rules } from './rules.ts';

/**
 * One uninterrupted period in which an instance has a role.
 *
 * - `up`: nothing is wrong with it.
 * - `failed`: it has crashed, or an operation has failed. The cluster may not know that, or may not have reacted yet.
 * - `gone`: a monitor has found that it has ended, or its node is lost. The cluster knows that by the time it settles.
 * - `over`: the cluster has begun to end it or to replace it.
 */
export interface Period {
  state: 'up' | 'failed' | 'gone' | 'over';
}

export interface LoggedInstance {
  /** The name in the log, which includes the number of a unique clone's instance. */
  readonly name: string;
  readonly primitive: string;
  readonly node: string;
  periods: Record<ActiveRole, Period>;
  /** The operation in flight, unless it is a monitor or a notification. */
  operation: string | null;
  /** True from a failure that the cluster does not recover from, until the instance is known to be healthy or stopped. */
  isBlocked: boolean;
  /** True while its latest result is a failed stop, so it may still use its prerequisites. */
  hasFailedStop: boolean;
}

export const ACTIVE_ROLES: readonly ActiveRole[] = ['started', 'promoted'];
export const ENTERS: Readonly<Record<string, ActiveRole>> = { start: 'started', promote: 'promoted' };
export const LEAVES: Readonly<Record<string, readonly ActiveRole[]>> = { stop: ACTIVE_ROLES, demote: ['promoted'] };

const NOT_RUNNING = 7;
const RUNNING_PROMOTED = 8;

const noPeriods = (): LoggedInstance['periods'] => ({ started: { state: 'over' }, promoted: { state: 'over' } });

export const isUpAs = ({ periods }: LoggedInstance, role: ActiveRole): boolean => periods[role].state === 'up';

/** True if the cluster may believe that the instance has the role. */
export const seemsUpAs = ({ periods }: LoggedInstance, role: ActiveRole): boolean => periods[role].state !== 'over';

export const nameOf = ({ name, node }: LoggedInstance): string => `${name} on ${node}`;

export class Instances {
  rules: Rules = { primitives: new Map(), dependencies: [], exclusions: [], colocations: [] };
  unmanaged: readonly InstanceSelector[] = [];
  readonly inquorate = new Set<string>();
  readonly #byPrimitive = new Map<string, LoggedInstance[]>();
  /** The source of each live migration whose `migrate_to` has succeeded, by instance name. */
  readonly #migrating = new Map<string, LoggedInstance>();

  get all(): readonly LoggedInstance[] {
    return [...this.#byPrimitive.values()].flat();
  }

  of(primitive: string): readonly LoggedInstance[] {
    return this.#byPrimitive.get(primitive) ?? [];
  }

  at(name: string, node: string): LoggedInstance {
    const [primitive = name] = name.split(':');
    const known = this.of(primitive).find((each) => each.name === name && each.node === node);
    if (known) return known;
    const instance: LoggedInstance = {
      name,
      primitive,
      node,
      periods: noPeriods(),
      operation: null,
      isBlocked: false,
      hasFailedStop: false,
    };
    this.#byPrimitive.set(primitive, [...this.of(primitive), instance]);
    return instance;
  }

  /** True if the instance is unmanaged or blocked, or is one of several copies of a resource that must run once. */
  isExempt(instance: LoggedInstance): boolean {
    const { primitive, node, isBlocked } = instance;
    if (isBlocked || this.isUnmanaged(primitive, node)) return true;
    return this.#conflictingWith(instance, 'started').some(
      (other) => isUpAs(other, 'started') && isUpAs(instance, 'started'),
    );
  }

  isUnmanaged(primitive: string, node: string): boolean {
    const parent = this.rules.primitives.get(primitive)?.parent;
    return this.unmanaged.some(
      (each) => [null, primitive, parent].includes(each.resource) && (each.node === null || each.node === node),
    );
  }

  /** True if an operation on one of the instances can wait for the other. */
  areConnected(one: LoggedInstance, other: LoggedInstance): boolean {
    return one.node === other.node || !(this.inquorate.has(one.node) || this.inquorate.has(other.node));
  }

  /** Returns the other instances that must not have the role together with this one. */
  #conflictingWith(instance: LoggedInstance, role: ActiveRole): readonly LoggedInstance[] {
    const clone = this.rules.primitives.get(instance.primitive)?.clone;
    const others = this.of(instance.primitive).filter((each) => each !== instance);
    if (role === 'promoted') return (clone?.promoted ?? 1) === 1 ? others : [];
    return clone && instance.name === instance.primitive ? [] : others.filter(({ name }) => name === instance.name);
  }

  begin(instance: LoggedInstance, operation: string): void {
    instance.operation = operation;
    for (const role of LEAVES[operation] ?? []) instance.periods[role].state = 'over';
    const role = ENTERS[operation];
    if (role === undefined) return;
    // Starting a healthy instance again changes nothing. A new manager may do that if it has missed the first result.
    for (const each of [instance, ...this.#conflictingWith(instance, role)])
      if (!isUpAs(each, role)) each.periods[role].state = 'over';
    if (!isUpAs(instance, 'started') && role === 'started') instance.periods.promoted.state = 'over';
  }

  /** Records the result of an operation other than a monitor or a notification. */
  end(instance: LoggedInstance, operation: string, isSuccess: boolean): void {
    instance.operation = null;
    instance.hasFailedStop =
      operation === 'stop' && !isSuccess && !this.rules.primitives.get(instance.primitive)?.ignoresFailedStop;
    if (!isSuccess) return this.#fail(instance, operation);
    const role = ENTERS[operation];
    if (role !== undefined && !seemsUpAs(instance, role)) instance.periods[role] = { state: 'up' };
    if (operation === 'start' || operation === 'stop') instance.isBlocked = false;
    if (operation !== 'migrate_to') return;
    this.#degrade(instance, ACTIVE_ROLES, 'gone');
    this.#migrating.set(instance.name, instance);
  }

  /** Completes a live migration, which continues the period of its source. Returns the source. */
  arrive(target: LoggedInstance): LoggedInstance | undefined {
    const source = this.#migrating.get(target.name);
    this.#migrating.delete(target.name);
    if (source && source !== target) [target.periods, source.periods] = [source.periods, noPeriods()];
    target.periods.started.state = 'up';
    return source;
  }

  /** Records the result of a monitor or probe. Returns the roles in which it found the instance unexpectedly. */
  observe(instance: LoggedInstance, exitCode: number | null): readonly ActiveRole[] {
    instance.hasFailedStop = false;
    if (exitCode !== 0 && exitCode !== RUNNING_PROMOTED) {
      if (exitCode !== NOT_RUNNING || seemsUpAs(instance, 'started')) this.#fail(instance, 'monitor');
      if (exitCode === NOT_RUNNING) this.#degrade(instance, ACTIVE_ROLES, 'gone');
      return [];
    }
    const roles = exitCode === 0 ? (['started'] as const) : ACTIVE_ROLES;
    const found = roles.filter((role) => !seemsUpAs(instance, role));
    if (exitCode === 0) this.#degrade(instance, ['promoted'], 'gone');
    for (const role of found) instance.periods[role] = { state: 'up' };
    for (const role of roles) instance.periods[role].state = 'up';
    return found;
  }

  crash(instance: LoggedInstance): void {
    this.#degrade(instance, ACTIVE_ROLES, 'failed');
  }

  loseNode(node: string): void {
    for (const instance of this.all.filter((each) => each.node === node)) {
      this.#degrade(instance, ACTIVE_ROLES, 'gone');
      instance.operation = null;
      instance.isBlocked = false;
      instance.hasFailedStop = false;
    }
  }

  /** Ends the periods whose end a settled cluster must have noticed. */
  settle(): void {
    for (const { periods } of this.all)
      for (const role of ACTIVE_ROLES) if (periods[role].state === 'gone') periods[role].state = 'over';
  }

  /** A failed stop blocks the instance until its node is fenced, and for longer if the node is spared. */
  #fail(instance: LoggedInstance, operation: string): void {
    this.#degrade(instance, ACTIVE_ROLES, 'failed');
    const unrecovered = this.rules.primitives.get(instance.primitive)?.unrecovered ?? [];
    instance.isBlocked ||= operation === 'stop' || unrecovered.includes(operation);
  }

  #degrade({ periods }: LoggedInstance, roles: readonly ActiveRole[], state: 'failed' | 'gone'): void {
    for (const role of roles) if (['up', 'failed'].includes(periods[role].state)) periods[role].state = state;
  }
}
