/** The state of every resource instance, as far as the agents' log shows it. */
import type { InstanceSelector } from './entries.ts';
import type { Role, Rules } from './rules.ts';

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

export interface Instance {
  /** The name in the log, which includes the number of a unique clone's instance. */
  readonly name: string;
  readonly primitive: string;
  readonly node: string;
  periods: Record<Role, Period>;
  /** The operation in flight, unless it is a monitor or a notification. */
  operation: string | null;
  /** True from a failure that the cluster does not recover from, until the instance is known to be healthy or stopped. */
  isBlocked: boolean;
}

export const ROLES: readonly Role[] = ['started', 'promoted'];
export const ENTERS: Readonly<Record<string, Role>> = { start: 'started', promote: 'promoted' };
export const LEAVES: Readonly<Record<string, readonly Role[]>> = { stop: ROLES, demote: ['promoted'] };

const NOT_RUNNING = 7;
const RUNNING_PROMOTED = 8;

const noPeriods = (): Instance['periods'] => ({ started: { state: 'over' }, promoted: { state: 'over' } });

export const isUp = ({ periods }: Instance, role: Role): boolean => periods[role].state === 'up';

/** True if the cluster may believe that the instance has the role. */
export const seemsUp = ({ periods }: Instance, role: Role): boolean => periods[role].state !== 'over';

export const nameOf = ({ name, node }: Instance): string => `${name} on ${node}`;

export class Instances {
  rules: Rules = { primitives: new Map(), dependencies: [], exclusions: [], colocations: [] };
  unmanaged: readonly InstanceSelector[] = [];
  readonly inquorate = new Set<string>();
  readonly #byPrimitive = new Map<string, Instance[]>();
  /** The source of each live migration whose `migrate_to` has succeeded, by instance name. */
  readonly #migrating = new Map<string, Instance>();

  get all(): readonly Instance[] {
    return [...this.#byPrimitive.values()].flat();
  }

  of(primitive: string): readonly Instance[] {
    return this.#byPrimitive.get(primitive) ?? [];
  }

  at(name: string, node: string): Instance {
    const [primitive = name] = name.split(':');
    const known = this.of(primitive).find((each) => each.name === name && each.node === node);
    if (known) return known;
    const instance: Instance = { name, primitive, node, periods: noPeriods(), operation: null, isBlocked: false };
    this.#byPrimitive.set(primitive, [...this.of(primitive), instance]);
    return instance;
  }

  /** True if the instance is unmanaged or blocked, or is one of several copies of a resource that must run once. */
  isExempt(instance: Instance): boolean {
    const { primitive, node, isBlocked } = instance;
    if (isBlocked || this.isUnmanaged(primitive, node)) return true;
    return this.#rivalsOf(instance, 'started').some((rival) => isUp(rival, 'started') && isUp(instance, 'started'));
  }

  isUnmanaged(primitive: string, node: string): boolean {
    const parent = this.rules.primitives.get(primitive)?.parent;
    return this.unmanaged.some(
      (each) => [null, primitive, parent].includes(each.resource) && (each.node === null || each.node === node),
    );
  }

  /** True if an operation on one of the instances can wait for the other. */
  areConnected(one: Instance, other: Instance): boolean {
    return one.node === other.node || !(this.inquorate.has(one.node) || this.inquorate.has(other.node));
  }

  /** Returns the other instances that must not have the role together with this one. */
  #rivalsOf(instance: Instance, role: Role): readonly Instance[] {
    const clone = this.rules.primitives.get(instance.primitive)?.clone;
    const others = this.of(instance.primitive).filter((each) => each !== instance);
    if (role === 'promoted') return (clone?.promoted ?? 1) === 1 ? others : [];
    return clone && instance.name === instance.primitive ? [] : others.filter(({ name }) => name === instance.name);
  }

  begin(instance: Instance, operation: string): void {
    instance.operation = operation;
    for (const role of LEAVES[operation] ?? []) instance.periods[role].state = 'over';
    const role = ENTERS[operation];
    if (role === undefined) return;
    // Starting a healthy instance again changes nothing. A new manager may do that if it has missed the first result.
    for (const each of [instance, ...this.#rivalsOf(instance, role)])
      if (!isUp(each, role)) each.periods[role].state = 'over';
    if (!isUp(instance, 'started') && role === 'started') instance.periods.promoted.state = 'over';
  }

  /** Records the result of an operation other than a monitor or a notification. */
  end(instance: Instance, operation: string, isSuccess: boolean): void {
    instance.operation = null;
    if (!isSuccess) return this.#fail(instance, operation);
    const role = ENTERS[operation];
    if (role !== undefined && !seemsUp(instance, role)) instance.periods[role] = { state: 'up' };
    if (operation === 'start' || operation === 'stop') instance.isBlocked = false;
    if (operation !== 'migrate_to') return;
    this.#degrade(instance, ROLES, 'gone');
    this.#migrating.set(instance.name, instance);
  }

  /** Completes a live migration, which continues the period of its source. Returns the source. */
  arrive(target: Instance): Instance | undefined {
    const source = this.#migrating.get(target.name);
    this.#migrating.delete(target.name);
    if (source && source !== target) [target.periods, source.periods] = [source.periods, noPeriods()];
    target.periods.started.state = 'up';
    return source;
  }

  /** Records the result of a monitor or probe. Returns the roles in which it found the instance unexpectedly. */
  observe(instance: Instance, exitCode: number | null): readonly Role[] {
    if (exitCode !== 0 && exitCode !== RUNNING_PROMOTED) {
      if (exitCode !== NOT_RUNNING || seemsUp(instance, 'started')) this.#fail(instance, 'monitor');
      if (exitCode === NOT_RUNNING) this.#degrade(instance, ROLES, 'gone');
      return [];
    }
    const roles = exitCode === 0 ? (['started'] as const) : ROLES;
    const found = roles.filter((role) => !seemsUp(instance, role));
    if (exitCode === 0) this.#degrade(instance, ['promoted'], 'gone');
    for (const role of found) instance.periods[role] = { state: 'up' };
    for (const role of roles) instance.periods[role].state = 'up';
    return found;
  }

  crash(instance: Instance): void {
    this.#degrade(instance, ROLES, 'failed');
  }

  loseNode(node: string): void {
    for (const instance of this.all.filter((each) => each.node === node)) {
      this.#degrade(instance, ROLES, 'gone');
      instance.operation = null;
      instance.isBlocked = false;
    }
  }

  /** Ends the periods whose end a settled cluster must have noticed. */
  settle(): void {
    for (const { periods } of this.all)
      for (const role of ROLES) if (periods[role].state === 'gone') periods[role].state = 'over';
  }

  /** A failed stop blocks the instance until its node is fenced, and for longer if the node is spared. */
  #fail(instance: Instance, operation: string): void {
    this.#degrade(instance, ROLES, 'failed');
    const unrecovered = this.rules.primitives.get(instance.primitive)?.unrecovered ?? [];
    instance.isBlocked ||= operation === 'stop' || unrecovered.includes(operation);
  }

  #degrade({ periods }: Instance, roles: readonly Role[], state: 'failed' | 'gone'): void {
    for (const role of roles) if (['up', 'failed'].includes(periods[role].state)) periods[role].state = state;
  }
}
