/** Counts the failures that agents have really had, so that checkers know which hosts a resource is banned from. */
import { type OperationInFlight, type PlacedPrimitive, placedPrimitives } from '@nyx/crm/core';
import type { AgentEnding } from '../world/host-agents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type OperatorRequest, refusalOf } from './checker.ts';

/** The exit codes with which a probe reports a state: running, stopped and promoted. */
const STATES: readonly number[] = [0, 7, 8];

export function hasFailed(
  { kind, expectedExitCode }: Pick<OperationInFlight, 'kind' | 'expectedExitCode'>,
  ending: AgentEnding,
): boolean {
  // Nyx ignores the result of a notification, so it justifies no recovery.
  if (kind === 'notify' || ['cancelled', 'not-launched'].includes(ending.status)) return false;
  if (ending.status !== 'done') return true;
  return kind === 'probe' ? !STATES.includes(ending.exitCode) : ending.exitCode !== expectedExitCode;
}

/** Returns the primitive of an instance, in the host's configuration. */
export function placedOn({ manager }: ManagedHost, resource: string): PlacedPrimitive | undefined {
  const configuration = manager?.core.configuration;
  const id = resource.replace(/:\d+$/, '');
  return configuration ? placedPrimitives(configuration).find(({ primitive }) => primitive.id === id) : undefined;
}

/** The documented `retry` of a simulated resource. Its file system is on a shared disk unless the cluster has DRBD. */
export function hasRetries({ primitive, clone, meta }: PlacedPrimitive, all: readonly PlacedPrimitive[]): boolean {
  if (meta.retry !== null) return meta.retry;
  if (clone?.promotion) return primitive.agent.endsWith(':drbd');
  return !primitive.agent.endsWith(':Filesystem') || all.some((each) => each.primitive.agent.endsWith(':drbd'));
}

/** Like {@link hasRetries}, for an instance in the host's configuration. */
export function isRetriedOn(host: ManagedHost, resource: string): boolean {
  const [placed, configuration] = [placedOn(host, resource), host.manager?.core.configuration];
  return Boolean(placed && configuration && hasRetries(placed, placedPrimitives(configuration)));
}

export class TrueFailures {
  /** By host and primitive, since the last cleanup, or the last boot that has cleared them. */
  readonly #counts = new Map<ManagedHost, Map<string, number>>();

  /** The counts of the hosts that have lost power, until their first probe. */
  readonly #beforeBoot = new Map<ManagedHost, Map<string, number>>();

  /** The counts outlast a boot while another host runs resources, but is banned for one. */
  #noteReturn(host: ManagedHost): void {
    const before = this.#beforeBoot.get(host);
    if (!before) return;
    this.#beforeBoot.delete(host);
    for (const [peer, counts] of this.#counts) {
      const failed = [...counts.keys()].flatMap((id) => placedOn(peer, id) ?? []);
      if (peer.agents?.active.size && failed.some((each) => this.isBanned(peer, each))) this.#counts.set(host, before);
    }
  }

  onAgent(host: ManagedHost, operation: OperationInFlight, ending: AgentEnding | null): void {
    if (operation.kind === 'probe') this.#noteReturn(host);
    if (ending === null || !hasFailed(operation, ending)) return;
    const id = operation.resource.replace(/:\d+$/, '');
    const isHardError = ending.exitCode >= 2 && ending.exitCode <= 6;
    const isFatal = operation.kind === 'start' || operation.kind === 'stop' || isHardError;
    const counts = this.#counts.get(host) ?? new Map<string, number>();
    this.#counts.set(host, counts.set(id, isFatal ? Infinity : (counts.get(id) ?? 0) + 1));
  }

  onPowerLoss(host: ManagedHost): void {
    const counts = this.#counts.get(host);
    if (counts) this.#beforeBoot.set(host, counts);
    this.#counts.delete(host);
  }

  onAnswer(request: OperatorRequest): void {
    const { command } = request;
    if (command.type !== 'cleanup' || refusalOf(request) !== null) return;
    for (const [host, counts] of [...this.#counts, ...this.#beforeBoot]) {
      if ((command.node ?? host.name) !== host.name) continue;
      if (command.resource) counts.delete(command.resource);
      else counts.clear();
    }
  }

  /** Whether the primitive has reached its migration threshold on the host. */
  isBanned(host: ManagedHost, { primitive, meta }: PlacedPrimitive): boolean {
    return (this.#counts.get(host)?.get(primitive.id) ?? 0) >= (meta.migrationThreshold ?? Infinity);
  }
}
