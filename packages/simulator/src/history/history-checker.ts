/**
 * Judges an agents' log against the configuration: the Order and Restart guarantees of `docs/internals/checkers.md`.
 * The checker shares no code with the scheduler or the manager, and reads none of their state.
 */
import { Dependencies } from './dependencies.ts';
import type { HistoryEntry, HistoryFinding, HistoryProblem } from './entries.ts';
import { ENTERS, Instances, isUpAs, type LoggedInstance, nameOf, seemsUpAs } from './instances.ts';
import { Notifications } from './notifications.ts';
import { type ColocationRule, type Placed, type Rules, readRules, rulesDuringChange } from './rules.ts';

export { describeEntry, type HistoryEntry, type HistoryFinding } from './entries.ts';

/** Returns all violations in a log. The entries are in time order, and begin with the configuration. */
export function checkHistory(entries: Iterable<HistoryEntry>): readonly HistoryFinding[] {
  const checker = new HistoryChecker();
  return [...entries].flatMap((entry) => checker.add(entry));
}

export class HistoryChecker {
  readonly #instances = new Instances();
  readonly #dependencies = new Dependencies(this.#instances);
  readonly #notifications = new Notifications(this.#instances);
  /** The rules of the latest configuration. All of them are enforced once the cluster has settled. */
  #configured: Rules | null = null;

  /** Takes the next entry of the log, and returns the violations that it reveals. */
  add(entry: HistoryEntry): readonly HistoryFinding[] {
    return this.#judge(entry).map((problem) => ({ ...problem, atMs: entry.atMs }));
  }

  #judge(entry: HistoryEntry): readonly HistoryProblem[] {
    const instances = this.#instances;
    switch (entry.type) {
      case 'begin':
        return this.#begin(instances.at(entry.resource, entry.node), entry.operation, entry.notification);
      case 'settled':
        return this.#settle();
      case 'end':
        this.#end(instances.at(entry.resource, entry.node), entry.operation, entry.exitCode);
        break;
      case 'configuration': {
        const rules = readRules(entry.document);
        instances.rules = this.#configured ? rulesDuringChange(instances.rules, rules) : rules;
        this.#configured = rules;
        this.#dependencies.reconfigure();
        break;
      }
      case 'crash':
        instances.crash(instances.at(entry.resource, entry.node));
        break;
      case 'node-lost':
        instances.loseNode(entry.node);
        this.#notifications.loseNode(entry.node);
        break;
      case 'managers-lost':
        this.#notifications.loseManagers();
        break;
      case 'quorum':
        if (entry.isQuorate) instances.inquorate.delete(entry.node);
        else instances.inquorate.add(entry.node);
        this.#notifications.loseNode(entry.node);
        this.#notifications.excuse();
        break;
      case 'unmanaged':
        instances.unmanaged = entry.instances;
        this.#notifications.excuse();
        break;
    }
    return [];
  }

  #begin(instance: LoggedInstance, operation: string, notification = ''): readonly HistoryProblem[] {
    if (operation === 'monitor') return [];
    if (operation === 'notify') return this.#notifications.receive(instance, notification);
    const problems = [...this.#dependencies.begin(instance, operation), ...this.#overlaps(instance, operation)];
    this.#instances.begin(instance, operation);
    this.#notifications.begin(instance, operation);
    return problems;
  }

  #end(instance: LoggedInstance, operation: string, exitCode: number | null): void {
    const instances = this.#instances;
    if (operation === 'notify') return;
    if (operation === 'monitor') {
      // A recurring monitor that overlaps with an operation sees an intermediate state.
      if (instance.operation !== null) return;
      for (const role of instances.observe(instance, exitCode)) {
        this.#dependencies.forget(instance);
        this.#dependencies.enter(instance, role, true);
      }
      return;
    }
    instances.end(instance, operation, exitCode === 0);
    if (exitCode !== 0) return;
    const role = ENTERS[operation];
    if (role !== undefined) this.#dependencies.enter(instance, role, false);
    const source = operation === 'migrate_from' ? instances.arrive(instance) : undefined;
    if (source) this.#dependencies.migrate(source, instance);
    this.#notifications.succeed(instance, operation);
  }

  #overlaps(instance: LoggedInstance, operation: string): readonly HistoryProblem[] {
    const instances = this.#instances;
    return instances.rules.exclusions
      .filter(({ step }) => step.resource === instance.primitive && step.operation === operation)
      .flatMap(({ during }) => instances.of(during.resource).filter((other) => other.operation === during.operation))
      .filter((other) => other !== instance && instances.areConnected(instance, other) && !instances.isExempt(other))
      .map((other) => ({
        rule: 'overlap',
        message: `the ${operation} of ${nameOf(instance)} began during the ${other.operation} of ${nameOf(other)}`,
      }));
  }

  #settle(): readonly HistoryProblem[] {
    const instances = this.#instances;
    instances.settle();
    const missing = this.#notifications.settle();
    // A change lasts until its removed resources have stopped, which maintenance mode or a blocked resource can postpone.
    const stuck = this.#dependencies.heldPrimitives();
    const isPostponed = [...(instances.rules.removed ?? [])].some(
      (id) => stuck.has(id) && instances.of(id).some((each) => each.isBlocked || isUpAs(each, 'started')),
    );
    if (!isPostponed) instances.rules = this.#configured ?? instances.rules;
    const held = this.#dependencies.heldPrimitives();
    const colocations = instances.rules.colocations.filter(
      ({ dependent, primary }) => ![...dependent.members, ...primary.members].some((id) => held.has(id)),
    );
    return [...this.#dependencies.settle(), ...colocations.flatMap((each) => this.#misplaced(each)), ...missing];
  }

  #misplaced({ dependent, primary, isApart, locations }: ColocationRule): readonly HistoryProblem[] {
    const placed = ({ members, role }: Placed, has: typeof isUpAs): readonly LoggedInstance[] =>
      members
        .flatMap((id) => this.#instances.of(id))
        .filter((each) =>
          role === 'unpromoted' ? has(each, 'started') && !isUpAs(each, 'promoted') : has(each, role),
        );
    const locationOf = ({ node }: LoggedInstance): unknown => (locations ? locations[node] : node);
    // A primary that has crashed unnoticed still explains why its dependent runs, and no longer keeps another away.
    const primaries = placed(primary, isApart ? isUpAs : seemsUpAs);
    return placed(dependent, isUpAs).flatMap((instance): readonly HistoryProblem[] => {
      const beside = primaries.find((each) => locationOf(each) === locationOf(instance));
      // The log does not show attributes that agents write, so only configured locations can be compared.
      if (locationOf(instance) === undefined || isApart === (beside === undefined)) return [];
      const role = primary.role === 'started' ? '' : `${primary.role} `;
      const where = beside ? `beside ${nameOf(beside)}` : `apart from ${role}${primary.members.join(', ')}`;
      return [{ rule: 'colocation', message: `${nameOf(instance)} runs ${where}` }];
    });
  }
}
