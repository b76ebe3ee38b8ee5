/**
 * Checks that an acknowledged change persists until a later request changes it, and that a rejected change never takes
 * effect. Compares each node's standby state, maintenance modes and the current configuration.
 *
 * Requests overlap, and the outcome of some is unknown. So a value is wrong only if a request for a different value was
 * acknowledged, and every request for the current value had finished before that request was sent.
 */
import { Violation } from '../../checkers/checker.ts';
import { SERVICE, SINGLE_RESOURCES } from '../world/documents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import { type ManagedChecker, type OperatorRequest, refusalOf } from './checker.ts';

/** An operator's request, reduced to the setting that it changes and the new value. */
interface Change {
  readonly of: string;
  readonly to: string;
  readonly request: OperatorRequest;
}

export const DOCUMENT = 'the configuration';
const CLUSTER = 'the cluster';
const holdOf = (name: string): string => `maintenance mode of ${name}`;

export class AcknowledgedChangesStay implements ManagedChecker {
  readonly property = 'acknowledged changes are never lost or undone, and rejected changes are never applied';
  readonly needsOneHistory = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  atRest(): void {
    const changes = this.#cluster.requests.flatMap((request) => this.#changesOf(request));
    const [host] = this.#cluster.hosts;
    const state = host?.manager?.core.state;
    if (!state) return;
    for (const { name } of this.#cluster.hosts) {
      // Removing a node from the configuration also discards its standby state.
      if (
        this.#cluster.requests.some(
          ({ command }) => command.type === 'configure' && !command.document.includes(`${name}:`),
        )
      )
        continue;
      this.#judge(changes, `standby of ${name}`, String(state.committed.attributes[name]?.standby ?? false), 'false');
    }
    this.#judge(changes, DOCUMENT, state.committed.document, this.#cluster.terms.document);
    for (const name of this.#holdable) {
      const isHeld = state.committed.overrides.some(
        (hold) => hold.kind === 'maintenance' && (hold.node ?? hold.resource ?? CLUSTER) === name,
      );
      this.#judge(changes, holdOf(name), String(isHeld), 'false');
    }
  }

  /**
   * Returns the targets whose maintenance mode is checked. Excludes any that were ever removed from the configuration,
   * because removal also ends maintenance mode.
   */
  get #holdable(): readonly string[] {
    const documents = this.#cluster.requests.flatMap(({ command }) =>
      command.type === 'configure' ? [command.document] : [],
    );
    const names = [...this.#cluster.hosts.map(({ name }) => name), SERVICE, ...SINGLE_RESOURCES];
    return [CLUSTER, ...names.filter((name) => documents.every((document) => document.includes(`${name}:`)))];
  }

  #judge(changes: readonly Change[], of: string, value: string, first: string): void {
    const all = changes.filter((change) => change.of === of && !isRefused(change.request));
    const acknowledged = all.filter(({ request }) => !isUnknown(request));
    this.evaluations += acknowledged.length;
    const causes = all.filter(({ to }) => to === value);
    const lastEndMs = Math.max(
      value === first ? 0 : Number.NEGATIVE_INFINITY,
      ...causes.map(({ request }) => (isUnknown(request) ? Number.POSITIVE_INFINITY : (request.answeredMs ?? 0))),
    );
    if (value !== first && causes.length === 0) {
      throw new Violation(
        this.property,
        `${of} is ${JSON.stringify(value)}, but every request for that value was rejected`,
      );
    }
    const undone = acknowledged.find(({ to, request }) => to !== value && request.askedMs > lastEndMs);
    if (!undone) return;
    const { id, command, host } = undone.request;
    throw new Violation(this.property, `${host} acknowledged ${id} (${command.type}), but ${of} has a different value`);
  }

  #changesOf(request: OperatorRequest): readonly Change[] {
    const { command } = request;
    if (command.type === 'configure') return [{ of: DOCUMENT, to: command.document, request }];
    if (command.type === 'maintenance') {
      const { begins, nodes, resources } = command;
      const named = [...nodes, ...resources];
      const all = begins ? [CLUSTER] : this.#holdable;
      return (named.length > 0 ? named : all).map((name) => ({ of: holdOf(name), to: String(begins), request }));
    }
    if (command.type !== 'standby' && command.type !== 'unstandby') return [];
    const names = command.nodes === 'all' ? this.#cluster.hosts.map(({ name }) => name) : command.nodes;
    const to = String(command.type === 'standby');
    return names.map((name) => ({ of: `standby of ${name}`, to, request }));
  }
}

/**
 * True if the operator does not know the request's outcome. Such a request does not count as rejected, and may take
 * effect at any time.
 */
const isUnknown = (request: OperatorRequest): boolean =>
  request.answer === null || refusalOf(request) === 'NYX_CLUSTER_OUTCOME_UNKNOWN';

const isRefused = (request: OperatorRequest): boolean => refusalOf(request) !== null && !isUnknown(request);
