/** Runs the operations of the replicated databases on this node, and the manager's orders beside them. */
import { isDeepStrictEqual } from 'node:util';
import { assert, t } from '@nyx/foundation';
import { type BuiltinAgent, type BuiltinCall, ocfAnswer } from '../builtin/builtin-agent.ts';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { oneLine, printableOutput, withoutSecrets } from '../core/printable-text.ts';
import type {
  DatabaseContext,
  DatabaseFacts,
  DatabaseListener,
  DatabaseOrder,
  DatabasePort,
  OrderEnd,
} from '../database/database-contract.ts';
import { DATABASE_DRIVERS } from '../database/drivers.ts';
import { LocalDatabase } from '../database/local-database.ts';
import { type OperationRun, type ResourceAgentClass, secretValues } from './agent-class.ts';
import type { AgentLog } from './agent-log.ts';

/** The time of a copy or a backlog grows with the data, so those orders have no timeout. */
const UNLIMITED_MS = 2 ** 31 - 1;
const ORDER_TIMEOUTS_MS: Readonly<Record<DatabaseOrder['type'], number>> = {
  observe: 10_000,
  synchronize: 60_000,
  disconnect: 30_000,
  follow: UNLIMITED_MS,
  apply: UNLIMITED_MS,
  rebuild: UNLIMITED_MS,
};

/** For a caller outside a cluster, such as a check of the parameters. */
const ALONE: DatabaseContext = { peer: null, isMixed: false, rejoins: false, startRefusal: null, promotable: null };

interface Known {
  readonly database: LocalDatabase;
  /** The last operation, which has the parameters for the orders. */
  request: OperationRequest;
  readonly orders: Map<OperationRun, DatabaseOrder>;
}

export class DatabaseClass implements ResourceAgentClass, DatabasePort {
  readonly #runBuiltin: (request: OperationRequest, agent: BuiltinAgent) => OperationRun;
  readonly #log: AgentLog;
  readonly #known = new Map<string, Known>();
  #listener: DatabaseListener | null = null;
  #orderCount = 0;

  constructor(runBuiltin: (request: OperationRequest, agent: BuiltinAgent) => OperationRun, log: AgentLog) {
    this.#runBuiltin = runBuiltin;
    this.#log = log;
  }

  listen(listener: DatabaseListener): void {
    this.#listener = listener;
  }

  run(request: OperationRequest): OperationRun {
    const { database, orders } = this.#follow(request);
    const isChange = !['monitor', 'notify', 'validate-all'].includes(request.action);
    // A copy is in no operation's way until it is put in place, and must outlast the retries of a failed start.
    for (const [run, { type }] of orders) if (isChange && (type !== 'rebuild' || database.isRestarting)) run.cancel();
    const context = request.database?.() ?? ALONE;
    return this.#runBuiltin(request, { run: (call) => database.run(request.action, { ...context, ...partsOf(call) }) });
  }

  async carryOut(resource: string, order: DatabaseOrder, context: DatabaseContext): Promise<OrderEnd> {
    const known = this.#known.get(resource);
    if (!known) return { error: t`${resource} has not been probed on this node`, formerDirectory: null };
    this.#orderCount += 1;
    const request: OperationRequest = {
      ...known.request,
      operationId: `order-${this.#orderCount}`,
      action: order.type,
      intervalMs: 0,
      timeoutMs: ORDER_TIMEOUTS_MS[order.type],
      isLaunchCheck: false,
    };
    let formerDirectory: string | null = null;
    const run = this.#runBuiltin(request, {
      async run(call) {
        formerDirectory = await known.database.carryOut(order, { ...context, ...partsOf(call) });
        return ocfAnswer(OCF_EXIT.success);
      },
    });
    known.orders.set(run, order);
    const { status, exitReason } = await run.outcome;
    known.orders.delete(run);
    const error = status === 'done' ? null : withoutSecrets(exitReason, secretValues(request));
    if (order.type !== 'observe')
      this.#log.write(request, { level: error === null ? 'info' : 'warn', message: error ?? JSON.stringify(order) });
    return { error, formerDirectory };
  }

  async close(): Promise<void> {
    const orders = [...this.#known.values()].flatMap((known) => [...known.orders.keys()]);
    for (const order of orders) order.cancel();
    await Promise.all(orders.map(({ outcome }) => outcome));
    for (const { database } of this.#known.values()) database.close();
  }

  /** Returns the request's database, which is opened again if its parameters have changed. */
  #follow(request: OperationRequest): Known {
    const { resource, agent, parameters, node } = request;
    const before = this.#known.get(resource);
    if (before?.request.agent === agent && isDeepStrictEqual(before.request.parameters, parameters)) {
      before.request = request;
      return before;
    }
    for (const order of before?.orders.keys() ?? []) order.cancel();
    before?.database.close();
    const driver = DATABASE_DRIVERS.get(agent);
    assert(driver !== undefined, 'only databases are given to this class');
    const defaults = driver.metadata.parameters.map(({ name, defaultValue }) => [
      name,
      parameters[name] || (defaultValue ?? ''),
    ]);
    const server = driver.open({ resource, nodeName: node.name, parameters: Object.fromEntries(defaults) });
    const database = new LocalDatabase(server, {
      onFacts: (facts) => this.#listener?.onFacts(resource, printable(facts, secretValues(request))),
      onProgress: (progress) => this.#listener?.onProgress(resource, progress),
    });
    const known = { database, request, orders: new Map<OperationRun, DatabaseOrder>() };
    this.#known.set(resource, known);
    return known;
  }
}

const partsOf = ({ signal, timeoutMs, programs }: BuiltinCall) => ({ signal, timeoutMs, programs });

/** The server's messages reach the status of every node. */
function printable(facts: DatabaseFacts, secrets: readonly string[]): DatabaseFacts {
  const clean = (text: string): string => withoutSecrets(oneLine(printableOutput(text)), secrets);
  if (facts.role === 'silent') return { ...facts, reason: clean(facts.reason) };
  if (facts.role !== 'replica' || facts.fault === null) return facts;
  return { ...facts, fault: { ...facts.fault, message: clean(facts.fault.message) } };
}
