/** Enforces that successful operations of a clone get their post-notifications, and that canceled ones get none. */
import type { HistoryProblem } from './entries.ts';
import { type Instances, isUpAs, type LoggedInstance, nameOf, type Period, seemsUpAs } from './instances.ts';

/** A post-notification that an instance must get, unless its period ends first. */
interface Due {
  readonly recipient: LoggedInstance;
  /** `null` if the notification is excused, for example because the recipient had failed. It may still arrive. */
  readonly period: Period | null;
  readonly operation: string;
  readonly subject: LoggedInstance;
  /**
   * Shared by all recipients. Once one on another node has been notified, the cluster is known to have the result. The
   * subject's own node can notify itself while it is partitioned, and lose the result when it is fenced.
   */
  readonly result: { isReported: boolean };
}

const NOTIFIED: readonly string[] = ['start', 'stop', 'promote', 'demote'];

export class Notifications {
  readonly #instances: Instances;
  #due: readonly Due[] = [];
  /** The operations that were announced to each instance, and that no instance of its clone has begun since. */
  readonly #announced = new Map<LoggedInstance, Set<string>>();
  /** The clones that have had a notification. Without `notify`, that is the only sign that the agent supports them. */
  readonly #notified = new Set<string | undefined>();
  /** The instances whose latest operation began in a state that may have been lost since. */
  readonly #forgotten = new Set<LoggedInstance>();
  /** True if a node may have been fenced since the cluster last settled, which counts as a demotion and a stop there. */
  #hasLostNode = false;

  constructor(instances: Instances) {
    this.#instances = instances;
  }

  #parentOf({ primitive }: LoggedInstance): string | undefined {
    return this.#instances.rules.primitives.get(primitive)?.parent;
  }

  #peersOf(instance: LoggedInstance): readonly LoggedInstance[] {
    return this.#instances.all.filter((each) => this.#parentOf(each) === this.#parentOf(instance));
  }

  begin(instance: LoggedInstance, operation: string): void {
    this.#forgotten.delete(instance);
    for (const peer of this.#peersOf(instance)) this.#announced.get(peer)?.delete(operation);
  }

  succeed(subject: LoggedInstance, operation: string): void {
    const clone = this.#instances.rules.primitives.get(subject.primitive)?.clone;
    if (!NOTIFIED.includes(operation) || !(clone?.notify ?? this.#notified.has(this.#parentOf(subject)))) return;
    const result = { isReported: false };
    const due = this.#peersOf(subject)
      // An instance that is still starting may be told too, if the cluster learns of the result only afterward.
      .filter((recipient) => seemsUpAs(recipient, 'started') || recipient.operation === 'start')
      .map((recipient) => {
        const isRequired = isUpAs(recipient, 'started') && !this.#forgotten.has(subject);
        const period = isRequired ? recipient.periods.started : null;
        return { recipient, period, operation, subject, result };
      });
    this.#due = [...this.#due, ...due];
    this.excuse();
  }

  /** Judges a notification such as `post-start`. */
  receive(recipient: LoggedInstance, notification: string): readonly HistoryProblem[] {
    const [type, operation = ''] = notification.split('-');
    const announced = this.#announced.get(recipient) ?? new Set();
    this.#announced.set(recipient, announced);
    this.#notified.add(this.#parentOf(recipient));
    if (type === 'pre') {
      announced.add(operation);
      return [];
    }
    const delivered = this.#due.filter((due) => due.recipient === recipient && due.operation === operation);
    for (const { result, subject } of delivered) result.isReported ||= recipient.node !== subject.node;
    // One notification can cover several operations. But the cluster may learn of some later, and announce them then.
    this.#due = this.#due.filter((due) => due !== delivered[0]);
    this.#waive((due) => delivered.includes(due));
    const mayReportFencing = this.#hasLostNode && (operation === 'demote' || operation === 'stop');
    if (delivered.length > 0 || !announced.has(operation) || mayReportFencing) return [];
    const message = `${nameOf(recipient)} got ${notification}, but no ${operation} has begun since its pre-${operation}`;
    return [{ rule: 'false-notification', message }];
  }

  /** A node that is lost or fenced may not have been able to report its last results. */
  loseNode(node: string): void {
    this.#waive(({ subject, result }) => subject.node === node && !result.isReported);
    this.#hasLostNode = true;
  }

  /** The disks may have an older record of the due notifications, so some may be omitted and others repeated. */
  loseManagers(): void {
    this.#announced.clear();
    this.#waive(() => true);
    for (const instance of this.#instances.all) this.#forgotten.add(instance);
  }

  /** Waives the notifications that the cluster cannot send, because an instance is exempt or in another partition. */
  excuse(): void {
    const instances = this.#instances;
    this.#waive(
      ({ recipient, subject }) =>
        instances.isExempt(recipient) || instances.isExempt(subject) || !instances.areConnected(recipient, subject),
    );
  }

  /** The operations have succeeded, so a notification that is no longer required is still true if it arrives. */
  #waive(isWaived: (due: Due) => boolean): void {
    this.#due = this.#due.map((due) => (isWaived(due) ? { ...due, period: null } : due));
  }

  settle(): readonly HistoryProblem[] {
    this.excuse();
    const missing = this.#due.filter(({ period }) => period?.state === 'up');
    this.#due = [];
    this.#hasLostNode = false;
    return missing.map(({ recipient, operation, subject }) => ({
      rule: 'missing-notification',
      message: `${nameOf(recipient)} got no post-${operation} after the ${operation} of ${nameOf(subject)}`,
    }));
  }
}
