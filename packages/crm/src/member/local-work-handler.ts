/**
 * The work that every member does on its own node, whether or not it is the DC. It runs agents, and reports their results,
 * metadata and attribute writes.
 */

import {
  type ClusterConfiguration,
  type FenceDevice,
  placedPrimitives,
  splitSecrets,
  unfencingDevices,
  useOf,
} from '@nyx/config';
import { assertNever, memoized, type NyxErrorCode, t } from '@nyx/foundation';
import type { Controller } from '../dc/controller.ts';
import type { Effects, InheritedCheckpoint, Input, InputOf } from '../effects.ts';
import type { Consequence, ConsequenceOf } from '../replicated/apply/context.ts';
import { changedMetadata } from '../replicated/apply/instances/agent-metadata.ts';
import type { Result, Unfencing } from '../replicated/messages/messages.ts';
import type { Replica } from '../replicated/replica.ts';
import { type ClusterState, findNode } from '../replicated/state/cluster-state.ts';
import type { OperationInFlight } from '../replicated/state/instance.ts';
import { instanceHistory, operationsOf } from '../replicated/state/instance-queries.ts';
import { AttributeHandler } from './attribute-handler.ts';
import { FenceAgentRuns } from './fencing/agent-runs.ts';
import { HolderWatch } from './fencing/holder-watch.ts';
import { OrderTimeReports } from './fencing/order-time-reports.ts';
import { PowerCheckHandler } from './fencing/power-check-handler.ts';
import { LaunchRetries } from './launch-retries.ts';
import { OpenOperations } from './open-operations.ts';
import { stopRefusal } from './unfit-refusals.ts';

type LocalReport = Input &
  InputOf<
    | 'operation-ended'
    | 'recurring-report'
    | 'fence-ended'
    | 'fence-agent-described'
    | 'device-checked'
    | 'device-secret-changed'
    | 'device-tested'
    | 'power-checked'
    | 'described'
    | 'launch-checked'
    | 'write-attributes'
  >;

const CHECK_TIMER = 'local/check-devices';
/** The first device check runs under startup load. The second one measures how long a check normally takes. */
const SECOND_CHECK_MS = 5000;
const CHECK_EVERY_MS = 60_000;

const UNUSABLE_SECRET: readonly string[] = [
  'NYX_HOST_SECRET_MISSING',
  'NYX_HOST_SECRET_WRITABLE',
] satisfies NyxErrorCode[];

const configuredAgents = memoized((configuration: ClusterConfiguration): readonly string[] => [
  ...new Set(placedPrimitives(configuration).map(({ primitive }) => primitive.agent)),
]);

type UnfencingOrder = ConsequenceOf<'unfence'>;

interface BegunUnfencing extends Pick<Unfencing, 'incarnation' | 'attempt' | 'definition'> {
  readonly run: number;
}

export class LocalWorkHandler {
  readonly holder = new HolderWatch();
  readonly #self: string;
  /** The epoch in which each agent's metadata was last read. A merge can replace the state that holds the reading. */
  readonly #describedIn = new Map<string, string>();
  #checkedDevices = '';
  /** What this node reports about secrets that it cannot use, by the source of the report. */
  readonly #secretProblems = new Map<string, readonly unknown[]>();
  readonly fenceAgents: FenceAgentRuns;
  #fencingCount = 0;
  /** The live migrations that this node is sending, by operation id. */
  readonly #sending = new Map<string, NonNullable<Result['sent']>>();
  /** The migrations in `#sending` that this node has canceled because their target was fenced. */
  readonly #canceledMigrations = new Set<string>();
  /** The running unfencing of this node, and the latest one that was ordered since it began. */
  #unfencing: BegunUnfencing | null = null;
  #nextUnfencing: UnfencingOrder | null = null;

  readonly #attributes: AttributeHandler;
  readonly #orderTimes: OrderTimeReports;
  readonly powerChecks: PowerCheckHandler;
  readonly launchRetries: LaunchRetries;
  readonly operations: OpenOperations;

  constructor(self: string, checkpoint: InheritedCheckpoint) {
    this.#self = self;
    this.operations = new OpenOperations(checkpoint);
    this.#attributes = new AttributeHandler(self);
    this.launchRetries = new LaunchRetries(self);
    this.#orderTimes = new OrderTimeReports(self);
    this.powerChecks = new PowerCheckHandler(self);
    this.fenceAgents = new FenceAgentRuns(self, this.powerChecks);
  }

  /** Carries out this node's part of a consequence of an applied message. */
  take(consequence: Consequence, replica: Replica, nowMs: number, effects: Effects): void {
    if (consequence.type === 'attributes-written') return this.#attributes.take(consequence, replica, effects);
    if (!('node' in consequence) || this.#self !== consequence.node) return;
    switch (consequence.type) {
      case 'execute': {
        const { operation } = consequence;
        this.#noteOperation(operation);
        const exitReason = stopRefusal(replica, operation);
        if (exitReason !== null) {
          const ending = { status: 'not-launched', exitCode: 1, exitReason, durationMs: 0, detection: null } as const;
          effects.send.push({ type: 'result', operationId: operation.operationId, ...ending });
          return;
        }
        if (operation.kind === 'monitor' && operation.intervalMs > 0)
          effects.agents.push({ type: 'schedule', operation });
        else this.operations.begin(operation, effects);
        return;
      }
      case 'cancel-recurring': {
        const { resource, operation, intervalMs } = consequence;
        effects.agents.push({ type: 'cancel-recurring', resource, operation, intervalMs });
        return;
      }
      case 'fence':
        return this.fenceAgents.start(++this.#fencingCount, consequence.order, replica, nowMs, effects);
      case 'unfence':
        return this.#unfence(consequence, replica, effects);
      case 'fenced':
        if (consequence.incarnation === null) return;
        effects.fenced.push({ id: consequence.id, incarnation: consequence.incarnation });
        return;
      case 'reported-off': {
        const { node: target, device } = consequence;
        effects.send.push({ type: 'power-checked', epoch: replica.epoch, device, target, powerStatus: 'runs' });
        return;
      }
    }
  }

  /** Takes over the operations that the previous manager had launched. */
  resume(launched: readonly string[], effects: Effects): void {
    this.operations.resume(launched, effects);
    for (const operation of this.operations.all) this.#noteOperation(operation);
  }

  #noteOperation(operation: OperationInFlight): void {
    const { kind, operationId, resource, migration } = operation;
    if (kind === 'migrateTo' && migration) this.#sending.set(operationId, { resource, target: migration.target });
    this.launchRetries.noteOperation(operation);
  }

  /**
   * Unfences this node. The agents run here because a disk's persistent reservation applies to the host that requests
   * it. Runs never overlap: a late run could restore access after the node was fabric-fenced again.
   */
  #unfence(order: UnfencingOrder, replica: Replica, effects: Effects): void {
    const { configuration, state } = replica;
    if (this.#unfencing) {
      this.#nextUnfencing = order;
      return;
    }
    if (!configuration) return;
    const { attempt, definition } = order;
    this.#fencingCount += 1;
    const run = this.#fencingCount;
    this.#unfencing = { run, attempt, definition, incarnation: findNode(state, this.#self)?.incarnation ?? null };
    const devices = unfencingDevices(configuration, this.#self).map((each) => useOf(configuration, each, this.#self));
    effects.agents.push({ type: 'fence', run, target: this.#self, action: 'on', devices });
  }

  /** Reports a local event, such as an agent's result, to the other members. */
  report(input: LocalReport, replica: Replica, controller: Controller, effects: Effects): void {
    switch (input.type) {
      case 'operation-ended': {
        const { type: _, nowMs: _now, epochMs: _epoch, ...result } = input;
        const sent = this.#sending.get(input.operationId);
        this.#sending.delete(input.operationId);
        const wasCanceled = this.#canceledMigrations.delete(input.operationId) && result.status === 'cancelled';
        const exitReason = sent && wasCanceled ? t`the migration target ${sent.target} was fenced` : result.exitReason;
        return this.operations.end({ type: 'result', ...result, exitReason, ...(sent ? { sent } : {}) }, effects);
      }
      case 'recurring-report': {
        const { type: _, nowMs: _now, epochMs: _epoch, ...report } = input;
        const digest = this.#digestOf(replica, input.operationId, input.resource);
        effects.send.push({ type: 'report', ...report, digest });
        return;
      }
      case 'fence-ended': {
        if (input.run === this.#unfencing?.run) return this.#reportUnfencing(input, this.#unfencing, replica, effects);
        const sinceMs = controller.fencing.sinceMs(input.target);
        return this.fenceAgents.report(input, replica, sinceMs === null ? null : input.nowMs - sinceMs, effects);
      }
      case 'write-attributes':
        return this.#attributes.write(input, replica, effects);
      case 'fence-agent-described':
        return this.#orderTimes.take(input, replica, effects);
      case 'device-checked': {
        const { device, working, reason, durationMs } = input;
        // The check of a node that cannot launch agents says nothing about the device.
        if (!working && findNode(replica.state, this.#self)?.launchError) return;
        effects.send.push({ type: 'device-checked', device, working, reason, durationMs });
        return this.powerChecks.noteChecked(device, working, replica, effects);
      }
      case 'device-secret-changed':
        this.#checkedDevices = '';
        return this.follow(replica, effects);
      case 'device-tested': {
        const { device, failedFor, onFor, reason } = input;
        if (replica.inSync) effects.send.push({ type: 'device-tested', device, failedFor, onFor, reason });
        return;
      }
      case 'power-checked':
        return this.powerChecks.take(input, replica, effects);
      case 'launch-checked':
        return this.launchRetries.takeCheck(input, replica, effects);
      case 'described': {
        const agents = changedMetadata(replica.state, input.agents);
        if (Object.keys(agents).length > 0) effects.send.push({ type: 'described', agents });
        return;
      }
      default:
        return assertNever(input, 'unhandled controller input');
    }
  }

  /**
   * The digests that the operation was dispatched with. They are in flight at the first report, and in the history
   * later.
   */
  #digestOf(replica: Replica, operationId: string, resource: string): string | null {
    const inFlight = operationsOf(replica.state, [resource]).find((operation) => operation.operationId === operationId);
    if (inFlight) return inFlight.digest;
    const record = instanceHistory(replica.state, resource, this.#self).find((entry) => entry.id === operationId);
    return record?.digests ? JSON.stringify(record.digests) : null;
  }

  #reportUnfencing(
    { succeeded, reason, durationMs }: InputOf<'fence-ended'>,
    { run: _, ...unfencing }: BegunUnfencing,
    replica: Replica,
    effects: Effects,
  ): void {
    const next = this.#nextUnfencing;
    this.#unfencing = null;
    this.#nextUnfencing = null;
    if (next) return this.#unfence(next, replica, effects);
    const step = succeeded ? 'succeeded' : 'failed';
    const { epoch } = replica;
    effects.send.push({ type: 'unfencing', epoch, step, node: this.#self, ...unfencing, reason, durationMs });
    // A fence agent for a disk can be checked only once the node's key is registered.
    if (succeeded && replica.configuration) this.#checkDevices(replica.configuration, effects);
  }

  noteProblems({ source, problems }: InputOf<'problems'>): void {
    this.#secretProblems.set(
      source,
      problems.filter(({ code }) => UNUSABLE_SECRET.includes(code)),
    );
  }

  /** Does the local work that the current state requires, such as reading agent metadata and checking fence devices. */
  follow(replica: Replica, effects: Effects): void {
    const { configuration, state } = replica;
    this.#attributes.follow(replica, effects);
    if (!configuration || !replica.inSync) return;
    this.operations.follow(replica, effects);
    this.launchRetries.follow(replica, effects);
    this.fenceAgents.follow(replica, effects);
    this.holder.follow(replica, effects);
    this.#orderTimes.follow(replica, effects);
    this.#cancelMigrationsToFenced(state, effects);
    this.powerChecks.follow(replica, effects);
    const missing = configuredAgents(configuration).filter(
      (agent) => !state.agents[agent] && this.#describedIn.get(agent) !== replica.epoch,
    );
    for (const agent of missing) this.#describedIn.set(agent, replica.epoch);
    if (missing.length > 0) effects.agents.push({ type: 'describe', agents: missing });
    // A check may have failed only because this node could not launch the agent, or read its secret.
    const obstacles = [findNode(state, this.#self)?.launchError ?? null, ...[...this.#secretProblems.values()].flat()];
    const devices = JSON.stringify([configuration.fencing.devices, obstacles]);
    if (devices === this.#checkedDevices) return;
    this.#checkedDevices = devices;
    this.#checkDevices(configuration, effects);
    effects.timers.push({ type: 'arm', id: CHECK_TIMER, delayMs: SECOND_CHECK_MS });
  }

  /**
   * Cancels live migrations to fenced nodes. A powered-off host does not reject connections, so the agent would run
   * until its timeout while the resource is not monitored.
   */
  #cancelMigrationsToFenced(state: ClusterState, effects: Effects): void {
    for (const [operationId, { target }] of this.#sending) {
      if (findNode(state, target)?.condition !== 'fenced' || this.#canceledMigrations.has(operationId)) continue;
      this.#canceledMigrations.add(operationId);
      effects.agents.push({ type: 'cancel', operationId });
    }
  }

  /** Each node checks the devices that it may have to use, because reachability differs from node to node. */
  #checkDevices(configuration: ClusterConfiguration, effects: Effects): void {
    for (const device of configuration.fencing.devices) {
      if (device.targets.some((target) => target !== this.#self)) effects.agents.push(deviceCheck(device));
    }
  }

  takeTimer(id: string, replica: Replica, effects: Effects): void {
    for (const part of [this.launchRetries, this.fenceAgents, this.powerChecks, this.#attributes])
      part.takeTimer(id, replica, effects);
    if (id !== CHECK_TIMER) return;
    if (replica.configuration && replica.inSync) this.#checkDevices(replica.configuration, effects);
    effects.timers.push({ type: 'arm', id: CHECK_TIMER, delayMs: CHECK_EVERY_MS });
  }
}

const deviceCheck = (device: FenceDevice): Effects['agents'][number] => ({
  type: 'check-device',
  device: device.id,
  agent: device.agent,
  ...splitSecrets(device.parameters),
  timeoutMs: device.timeoutMs,
});
