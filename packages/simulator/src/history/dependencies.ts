/** Enforces mandatory orders and the order of groups: the Order and Restart guarantees of `docs/internals/checkers.md`. */
import type { HistoryProblem } from './entries.ts';
import {
  ENTERS,
  type Instances,
  isUpAs,
  LEAVES,
  type LoggedInstance,
  nameOf,
  type Period,
  seemsUpAs,
} from './instances.ts';
import type { ActiveRole, DependencyRule, Rules } from './rules.ts';

/** The operations of a dependent that need its prerequisite, by the role that the constraint names. */
const NEEDS_PREREQUISITE: Readonly<Record<ActiveRole, readonly (string | null)[]>> = {
  started: ['start', 'stop', 'promote', 'demote', 'migrate_to', 'migrate_from'],
  promoted: ['promote', 'demote'],
};

const numberOf = ({ name, primitive }: LoggedInstance): string => name.slice(primitive.length);
const keyOf = (dependency: DependencyRule): string => JSON.stringify(dependency);
const describeNeed = ({ prerequisites, needs }: DependencyRule): string =>
  `${needs === 'promoted' ? 'promoted ' : ''}${prerequisites.join(' or ')}`;

/** Returns the pairs of primitives of which the first stops or is demoted before the second. */
const stopOrders = ({ dependencies, exclusions }: Rules): readonly (readonly [string, string])[] => [
  ...dependencies.flatMap(({ dependent, prerequisites }) => prerequisites.map((each) => [dependent, each] as const)),
  ...exclusions
    .filter(({ step, during }) => step.operation in LEAVES && during.operation in LEAVES)
    .map(({ step, during }) => [during.resource, step.resource] as const),
];

const isCurrent = ({ state }: Period): boolean => state === 'up' || state === 'failed';

export class Dependencies {
  readonly #instances: Instances;
  /**
   * For each instance and dependency, the periods of the prerequisites that the instance relies on: those that it
   * started with, and those that began before the last of them ended. It is due a restart once all of them are over.
   */
  readonly #reliances = new Map<LoggedInstance, Map<string, Period[]>>();
  /** For each instance, the periods whose end the cluster could not know of when its latest start or promotion began. */
  readonly #currentAtBegin = new Map<LoggedInstance, readonly Period[]>();
  /** For each instance, the primitives that could not be stopped when its latest start or promotion began. */
  readonly #heldAtBegin = new Map<LoggedInstance, ReadonlySet<string>>();
  /** The instances that have started since their prerequisite was removed, and so no longer need it. */
  readonly #independent = new WeakMap<DependencyRule, readonly LoggedInstance[]>();

  constructor(instances: Instances) {
    this.#instances = instances;
  }

  /** Judges an operation that begins. Call this before the instance's state changes. */
  begin(instance: LoggedInstance, operation: string): readonly HistoryProblem[] {
    if (operation in ENTERS) {
      this.#heldAtBegin.set(instance, this.heldPrimitives());
      this.#currentAtBegin.set(
        instance,
        this.#instances.all.flatMap(({ periods }) => Object.values(periods)).filter(isCurrent),
      );
    }
    return this.#instances.rules.dependencies.flatMap((dependency) => {
      const { dependent, role, prerequisites, needs, isSymmetrical } = dependency;
      if (dependent === instance.primitive && ENTERS[operation] === role)
        return this.#judgeStart(dependency, instance, operation);
      const isLeaving = prerequisites.includes(instance.primitive) && LEAVES[operation]?.includes(needs);
      return isLeaving && isSymmetrical ? this.#judgeStop(dependency, instance, operation) : [];
    });
  }

  #judgeStart(dependency: DependencyRule, instance: LoggedInstance, operation: string): readonly HistoryProblem[] {
    if (this.#hasRemovedPrerequisite(dependency)) {
      this.#independent.set(dependency, [...(this.#independent.get(dependency) ?? []), instance]);
      this.#reliances.get(instance)?.delete(keyOf(dependency));
      return [];
    }
    const { role, needs, scope, minimum } = dependency;
    const candidates = this.#candidates(dependency, instance);
    if (!isUpAs(instance, role)) this.#rely(dependency, instance);
    // An inquorate node acts on what it last knew about the other nodes.
    const isExempt =
      this.#hasExemptPrerequisite(dependency, instance) ||
      (scope === 'cluster' && this.#instances.inquorate.has(instance.node));
    const ready = candidates.filter((each) => seemsUpAs(each, needs) && !isChanging(each, needs));
    if (isExempt || ready.length >= minimum) return [];
    const busy = candidates.find((each) => isChanging(each, needs));
    const when = busy
      ? `during the ${busy.operation} of ${nameOf(busy)}`
      : `without ${minimum > 1 ? `${minimum} instances of ` : ''}${describeNeed(dependency)}`;
    return [{ rule: 'start-order', message: `the ${operation} of ${nameOf(instance)} began ${when}` }];
  }

  #judgeStop(dependency: DependencyRule, prerequisite: LoggedInstance, operation: string): readonly HistoryProblem[] {
    const { dependent, role, needs } = dependency;
    const instances = this.#instances;
    if (!isUpAs(prerequisite, needs) || instances.isExempt(prerequisite)) return [];
    return instances.of(dependent).flatMap((instance): readonly HistoryProblem[] => {
      const isBusy = NEEDS_PREREQUISITE[role].includes(instance.operation);
      const isStuck = instance.hasFailedStop && role === 'started' && !instances.isUnmanaged(dependent, instance.node);
      if (!isStuck && (!(isBusy || isUpAs(instance, role)) || instances.isExempt(instance))) return [];
      if (!instances.areConnected(instance, prerequisite) || this.#mayBeLeftUp(instance, prerequisite)) return [];
      const candidates = this.#candidates(dependency, instance);
      if (!candidates.includes(prerequisite) || this.#independent.get(dependency)?.includes(instance)) return [];
      // The cluster does not act on the failure of a blocked instance, so that instance still counts as an alternative.
      if (candidates.some((each) => each !== prerequisite && (seemsUpAs(each, needs) || each.isBlocked))) return [];
      const when = isBusy ? `during the ${instance.operation} of ${nameOf(instance)}` : `under ${nameOf(instance)}`;
      return [{ rule: 'stop-order', message: `the ${operation} of ${nameOf(prerequisite)} began ${when}` }];
    });
  }

  /** True if the dependent cannot stop because of a resource after it, and the prerequisite need not wait for it. */
  #mayBeLeftUp(dependent: LoggedInstance, prerequisite: LoggedInstance): boolean {
    const instances = this.#instances;
    const pairs = stopOrders(instances.rules);
    const later = new Set([dependent.primitive]);
    for (const id of later) for (const [first, then] of pairs) if (then === id) later.add(first);
    const holders = [...later].flatMap((id) => instances.of(id)).filter((each) => instances.isExempt(each));
    // Other nodes may take over, so every stop is attempted.
    if (instances.inquorate.has(prerequisite.node)) return holders.length > 0;
    // An unmanaged resource makes the resources before it on its own node unmanaged too, but not those on other nodes.
    return (
      prerequisite.node !== dependent.node &&
      holders.some(({ primitive, node }) => node === dependent.node && instances.isUnmanaged(primitive, node))
    );
  }

  /**
   * Notes that an instance has entered a role. Its dependents need no restart if a probe found it there, or if they
   * cannot be restarted now. Nor do they if they could not be stopped when the operation began, which is when they had to stop.
   */
  enter(prerequisite: LoggedInstance, role: ActiveRole, isFound: boolean): void {
    const held = new Set([...this.heldPrimitives(), ...(this.#heldAtBegin.get(prerequisite) ?? [])]);
    for (const dependency of this.#instances.rules.dependencies) {
      if (dependency.needs !== role || !dependency.prerequisites.includes(prerequisite.primitive)) continue;
      for (const instance of this.#instances.of(dependency.dependent)) {
        const periods = this.#reliances.get(instance)?.get(keyOf(dependency));
        const candidates = this.#candidates(dependency, instance);
        if (!periods || !candidates.includes(prerequisite)) continue;
        // An operation that has begun cannot wait for the dependents of an instance that is lost meanwhile.
        const takesOver = periods.some(
          (each) =>
            isCurrent(each) || (each.state === 'gone' && this.#currentAtBegin.get(prerequisite)?.includes(each)),
        );
        const mayStayUp = candidates.some((each) => each !== prerequisite && each.isBlocked);
        if (isFound || takesOver || mayStayUp || held.has(instance.primitive)) periods.push(prerequisite.periods[role]);
      }
    }
  }

  /** Forgets what an instance relied on, because the log does not show when it entered its role. */
  forget(instance: LoggedInstance): void {
    this.#reliances.delete(instance);
  }

  /** A migrated instance keeps relying on the same prerequisites, except for those on its former node. */
  migrate(source: LoggedInstance, target: LoggedInstance): void {
    const keys = this.#instances.rules.dependencies.filter(({ scope }) => scope === 'cluster').map(keyOf);
    this.#reliances.set(
      target,
      new Map([...(this.#reliances.get(source) ?? [])].filter(([key]) => keys.includes(key))),
    );
  }

  /** Drops the reliances of constraints that were removed, so that adding one again starts afresh. */
  reconfigure(): void {
    const keys = new Set(this.#instances.rules.dependencies.map(keyOf));
    for (const reliances of this.#reliances.values())
      for (const key of reliances.keys()) if (!keys.has(key)) reliances.delete(key);
  }

  /** Returns the primitives that the cluster may be unable to stop: the exempt ones, and all that they depend on. */
  heldPrimitives(): ReadonlySet<string> {
    const { all, rules } = this.#instances;
    const held = new Set(all.filter((each) => this.#instances.isExempt(each)).map(({ primitive }) => primitive));
    const pairs = held.size > 0 ? stopOrders(rules) : [];
    for (const id of held) for (const [first, then] of pairs) if (first === id) held.add(then);
    return held;
  }

  /** Judges the dependents that run in a settled cluster. */
  settle(): readonly HistoryProblem[] {
    const held = this.heldPrimitives();
    return this.#instances.rules.dependencies
      .filter((dependency) => dependency.isSymmetrical && !this.#hasRemovedPrerequisite(dependency))
      .flatMap((dependency) =>
        this.#instances
          .of(dependency.dependent)
          .filter((instance) => isUpAs(instance, dependency.role) && !held.has(instance.primitive))
          .flatMap((instance) => this.#judgeSettled(dependency, instance)),
      );
  }

  #judgeSettled(dependency: DependencyRule, instance: LoggedInstance): readonly HistoryProblem[] {
    const { needs } = dependency;
    const periods = this.#reliances.get(instance)?.get(keyOf(dependency));
    if (periods?.some(({ state }) => state !== 'over') || this.#hasExemptPrerequisite(dependency, instance)) return [];
    const candidates = this.#candidates(dependency, instance);
    this.#rely(dependency, instance);
    const current = candidates.find((each) => seemsUpAs(each, needs));
    if (!current)
      return [{ rule: 'requirement', message: `${nameOf(instance)} runs without ${describeNeed(dependency)}` }];
    if (!periods) return [];
    return [
      { rule: 'restart', message: `${nameOf(instance)} was not restarted after ${nameOf(current)} was ${needs}` },
    ];
  }

  #rely(dependency: DependencyRule, instance: LoggedInstance): void {
    const { needs } = dependency;
    const periods = this.#candidates(dependency, instance)
      .filter((each) => seemsUpAs(each, needs))
      .map((each) => each.periods[needs]);
    const reliances = this.#reliances.get(instance) ?? new Map<string, Period[]>();
    this.#reliances.set(instance, reliances);
    if (periods.length > 0) reliances.set(keyOf(dependency), periods);
    else reliances.delete(keyOf(dependency));
  }

  #hasRemovedPrerequisite({ prerequisites }: DependencyRule): boolean {
    return prerequisites.some((id) => this.#instances.rules.removed?.has(id));
  }

  #hasExemptPrerequisite(dependency: DependencyRule, instance: LoggedInstance): boolean {
    return (
      this.#candidates(dependency, instance).some((each) => this.#instances.isExempt(each)) ||
      dependency.prerequisites.some((id) => this.#instances.isUnmanaged(id, instance.node))
    );
  }

  /** Returns the instances, running or not, that could satisfy the dependency of `dependent`. */
  #candidates({ prerequisites, scope }: DependencyRule, dependent: LoggedInstance): readonly LoggedInstance[] {
    return prerequisites
      .flatMap((id) => this.#instances.of(id))
      .filter((each) => scope === 'cluster' || each.node === dependent.node)
      .filter((each) => scope !== 'group' || numberOf(each) === numberOf(dependent));
  }
}

/** True if an operation in flight takes the instance into the role or out of it. */
const isChanging = ({ operation }: LoggedInstance, role: ActiveRole): boolean =>
  operation !== null && (ENTERS[operation] === role || (LEAVES[operation]?.includes(role) ?? false));
