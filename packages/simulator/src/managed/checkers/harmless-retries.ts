/**
 * Checks that a retry only starts and promotes, and never gambles with data. Part of guarantee 11.
 *
 * The DC's messages say only when an attempt begins and ends. What runs, and what has failed, is the true state of the hosts.
 */
import type { Effects, InputBody, OperationInFlight } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { volumeWithDrawnScore } from '../world/site-agents.ts';
import { thingOf } from '../world/things.ts';
import type { ManagedChecker, OperatorRequest } from './checker.ts';
import { hasFailed, isRetriedOn, placedOn, TrueFailures } from './true-failures.ts';

/** The inputs that give a manager another reason to act. */
const CHANGES: readonly InputBody['type'][] = ['submit', 'membership', 'group', 'network-failure', 'shut-down'];

const keyOf = (kind: string, thing: string, { name }: ManagedHost): string => `${kind} ${thing} on ${name}`;

export class RetriesDoNoHarm implements ManagedChecker {
  readonly property = 'a retry interrupts nothing, and starts no data whose retries are off';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #failures = new TrueFailures();
  /** The operations that would interrupt what ran before the attempt. `null` unless an attempt is the only work. */
  #forbidden: Set<string> | null = null;

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStep(host: ManagedHost, input: InputBody, { send }: Effects): void {
    if (host.manager?.core.state.settled && send.some((body) => body.type === 'retry' && body.waived.length > 0))
      this.#forbidden = new Set(
        this.#cluster.hosts.flatMap((host) => [
          ...[...(host.agents?.active ?? [])].map((thing) => keyOf('stop', thing, host)),
          ...[...(host.agents?.promoted ?? [])].map((thing) => keyOf('demote', thing, host)),
        ]),
      );
    const hasExpired = send.some((body) => body.type === 'dispatch' && body.clearFailCounts.length > 0);
    const hasChanged = hasExpired || CHANGES.includes(input.type) || this.#isUnrelatedScore(host, input);
    if (hasChanged || send.some(({ type }) => type === 'settled')) this.#forbidden = null;
  }

  /** True if a replica that ran before the attempt draws a score. That is a new fact, which no attempt has caused. */
  #isUnrelatedScore(host: ManagedHost, input: InputBody): boolean {
    const volume = volumeWithDrawnScore(input);
    return volume !== null && this.#forbidden?.has(keyOf('stop', volume, host)) === true;
  }

  onOperation(host: ManagedHost, { kind, resource }: OperationInFlight): void {
    const placed = this.#forbidden && placedOn(host, resource);
    if (!placed) return;
    this.evaluations++;
    const key = keyOf(kind === 'migrateTo' ? 'stop' : kind, thingOf(resource), host);
    const mayBeStale = placed.clone?.promotion || this.#failures.isBanned(host, placed);
    if (this.#forbidden?.has(key) || (kind === 'start' && mayBeStale && !isRetriedOn(host, resource)))
      throw new Violation(this.property, `an attempt is about to ${key}`);
  }

  onAgent(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    const placed = this.#forbidden && ending && hasFailed(operation, ending) && placedOn(host, operation.resource);
    // Only a failure that repeats a ban belongs to the attempt. Any other gets its ordinary recovery.
    const wasRunning = this.#forbidden?.has(keyOf('stop', thingOf(operation.resource), host));
    if (placed && (wasRunning || !this.#failures.isBanned(host, placed))) this.#forbidden = null;
    this.#failures.onAgent(host, operation, ending);
  }

  onFencing(_: ManagedHost, { target }: FenceOrder): void {
    const host = this.#cluster.host(target);
    const stuck = [...(host.agents?.stopFailed ?? [])].flatMap((resource) => placedOn(host, resource) ?? []);
    const isHopeless = stuck.some((placed) =>
      this.#cluster.hosts.every((each) => this.#failures.isBanned(each, placed)),
    );
    if (this.#forbidden && isHopeless) throw new Violation(this.property, `an attempt gets ${target} fenced`);
    this.#forbidden = null;
  }

  onPowerLoss(host: ManagedHost): void {
    this.#failures.onPowerLoss(host);
  }

  onAnswer(request: OperatorRequest): void {
    this.#failures.onAnswer(request);
  }
}
