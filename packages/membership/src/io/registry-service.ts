/**
 * Serves the registry to the ring's clients.
 *
 * A watcher polls for each update, so changes wait in the core's bounded backlog and never in a socket buffer.
 */
import { assertNever, NyxError } from '@nyx/foundation';
import type { MembershipView } from '../contract.ts';
import type { ChangeBacklog } from '../core/registry/change-backlog.ts';
import { runtimeTree } from '../core/registry/read-only-keys.ts';
import { type ReadOnlySources, RegistryCore } from '../core/registry/registry-core.ts';
import { parseRegistryValue } from '../core/registry/values.ts';
import type { RegistryOperation } from '../protocol/client.ts';
import type { ClientConnection } from './client-connection.ts';
import type { QueryBudget } from './query-budget.ts';
import { ringFrames } from './request-codec.ts';

const SAMPLE_INTERVAL_MS = 1000;

interface Watch {
  readonly connection: ClientConnection;
  readonly backlog: ChangeBacklog;
  /** The number of the poll request that is waiting for a change. */
  poll: number | null;
}

const invalid = (message: string): NyxError => new NyxError('NYX_RING_REQUEST_INVALID', message);

function answerPoll(watch: Watch): void {
  const { connection, backlog, poll } = watch;
  if (poll === null) return;
  watch.poll = null;
  connection.send(ringFrames.registryUpdate(poll, backlog.take()));
}

export class RegistryService {
  readonly #core: RegistryCore;
  readonly #budget: QueryBudget;
  /** The watches by client number, and then by the ID that the client chose. */
  readonly #watches = new Map<number, Map<number, Watch>>();
  readonly #sample = (): void => this.#core.publish('stats');
  #sampler: NodeJS.Timeout | null = null;

  constructor(sources: ReadOnlySources, budget: QueryBudget) {
    this.#core = new RegistryCore(sources);
    this.#budget = budget;
  }

  /** Serves one request, or throws a {@link NyxError}. The caller charges the time to the query budget. */
  serve(connection: ClientConnection, number: number, operation: RegistryOperation): void {
    const reply = this.#perform(connection, number, operation);
    if (reply !== null) connection.send(reply);
  }

  /** Publishes each view as it is delivered, because sampling would hide a member that leaves and returns. */
  onMembership(view: MembershipView): void {
    this.#core.publish('runtime', () => runtimeTree(view));
  }

  onReconfigured(): void {
    this.#core.publish('config');
  }

  onGone(client: number): void {
    for (const { backlog } of this.#watches.get(client)?.values() ?? []) this.#core.unwatch(backlog);
    this.#watches.delete(client);
    this.#adjustSampler();
  }

  close(): void {
    for (const client of this.#watches.keys()) this.onGone(client);
  }

  #perform(connection: ClientConnection, number: number, operation: RegistryOperation): Uint8Array | null {
    const core = this.#core;
    switch (operation.type) {
      case 'get':
        return ringFrames.registryEntry(number, core.get(operation.key));
      case 'set': {
        const value = parseRegistryValue(operation.value?.typeName ?? '', operation.value?.text ?? '');
        const isUnchanged = core.hasValue(operation.key, value);
        return ringFrames.registryEntry(number, core.set(operation.key, value), isUnchanged);
      }
      case 'increment':
        return ringFrames.registryEntry(number, core.increment(operation.key, operation.by));
      case 'remove':
        return ringFrames.registryEntry(number, core.delete(operation.key));
      case 'list': {
        const { entries, hasMore } = core.list(operation.prefix, operation.after);
        return ringFrames.registryPage(number, entries, hasMore);
      }
      case 'watch':
        this.#watch(connection, operation.id, operation.prefix);
        return ringFrames.done(number);
      case 'poll': {
        const watch = this.#find(connection, operation.id);
        if (watch.poll !== null) throw invalid(`The registry watch ${operation.id} already has a reader.`);
        watch.poll = number;
        if (!watch.backlog.isEmpty) answerPoll(watch);
        return null;
      }
      case 'unwatch': {
        const watch = this.#find(connection, operation.id);
        this.#watches.get(connection.number)?.delete(operation.id);
        core.unwatch(watch.backlog);
        this.#adjustSampler();
        answerPoll(watch);
        return ringFrames.done(number);
      }
      default:
        return assertNever(operation, 'unhandled registry operation');
    }
  }

  #watch(connection: ClientConnection, id: number, prefix: string): void {
    const watches = this.#watches.get(connection.number) ?? new Map<number, Watch>();
    if (watches.has(id)) throw invalid(`This connection already has the registry watch ${id}.`);
    const backlog = this.#core.watch(connection.number, prefix, () => {
      if (watch.poll !== null) this.#budget.enqueue(() => answerPoll(watch));
    });
    const watch: Watch = { connection, backlog, poll: null };
    this.#watches.set(connection.number, watches.set(id, watch));
    this.#adjustSampler();
  }

  #find(connection: ClientConnection, id: number): Watch {
    const watch = this.#watches.get(connection.number)?.get(id);
    if (!watch) throw invalid(`This connection has no registry watch ${id}.`);
    return watch;
  }

  #adjustSampler(): void {
    if (this.#core.isWatched('stats')) {
      this.#sampler ??= setInterval(() => this.#budget.enqueue(this.#sample), SAMPLE_INTERVAL_MS).unref();
    } else if (this.#sampler !== null) {
      clearInterval(this.#sampler);
      this.#sampler = null;
    }
  }
}
