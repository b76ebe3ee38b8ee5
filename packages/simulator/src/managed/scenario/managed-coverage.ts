/**
 * Counts events in cluster simulations, and lists the coverage that a large run must reach: every kind of fault, every
 * kind of reply, and the rare states.
 */
import type { Effects, InputBody, OperationInFlight, Write } from '@nyx/crm/core';
import type { ManagedChecker, OperatorRequest } from '../checkers/checker.ts';
import type { FenceOrder } from '../world/fence-devices.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { MANAGED_FAULTS } from './managed-scenario.ts';
import { VOLUME_FAULTS } from './volume-faults.ts';

/** The kinds of event log entries that a large simulation run must produce at least once. */
const JOURNAL_KINDS = [
  ...['node-joined', 'node-lost', 'node-left', 'quorum', 'dc', 'fencing-delayed', 'fencing-started'],
  ...['fencing-succeeded', 'fencing-failed', 'failure', 'failover', 'operation-failed', 'settled', 'configuration'],
  ...['service-down', 'service-back', 'problem', 'problem-resolved'],
];

/** Coverage counters that must be nonzero after 1,000 seeds or more. */
export const REQUIRED_MANAGED_COVERAGE: readonly string[] = [
  ...[...MANAGED_FAULTS, ...VOLUME_FAULTS].map((name) => `fault: ${name}`),
  ...JOURNAL_KINDS.map((kind) => `journal: ${kind}`),
  'accepted: standby',
  'accepted: unstandby',
  'accepted: move',
  'accepted: cleanup',
  'accepted: fence',
  'accepted: leave',
  'accepted: announce-restart',
  'accepted: configure',
  'accepted: maintenance',
  'accepted: stop',
  'accepted: start',
  'accepted: restart',
  'accepted: claim-promotion',
  'accepted: release-promotion',
  'refused requests',
  'snapshots sent to another manager',
  'wait-for-all ended by a manager',
  'agents that hang',
  'agents that fail',
  'writes that fail',
  'devices that fail',
  'fencing operations',
  'resources restarted in place',
  'promotions',
  'promotions that move',
  'demotions',
  'notifications',
  'live migrations',
  'torn records found',
];

export class ManagedCoverage implements ManagedChecker {
  readonly property = 'coverage is counted';
  evaluations = 1;
  readonly counts = new Map<string, number>();
  readonly #startedOn = new Map<string, ManagedHost>();
  readonly #promotedOn = new Map<string, ManagedHost>();

  count(name: string): void {
    this.counts.set(name, (this.counts.get(name) ?? 0) + 1);
  }

  onStep(_host: ManagedHost, input: InputBody, effects: Effects): void {
    for (const { kind } of effects.journal) this.count(`journal: ${kind}`);
    if (effects.endWaitForAll) this.count('wait-for-all ended by a manager');
    if (effects.restart !== null) this.count('managers that restart themselves');
    if (effects.send.some(({ type }) => type === 'snapshot')) this.count('snapshots sent to another manager');
    if (input.type === 'persist-failed') this.count('writes that fail');
    if (input.type === 'fence-ended' && !input.succeeded) this.count('devices that fail');
    if (input.type !== 'operation-ended') return;
    if (input.status === 'timed-out') this.count('agents that hang');
    else if (input.status === 'done' && input.exitReason !== '') this.count('agents that fail');
  }

  onPromoted(host: ManagedHost, resource: string, isPromoted: boolean): void {
    this.count(isPromoted ? 'promotions' : 'demotions');
    if (!isPromoted) return;
    const before = this.#promotedOn.get(resource);
    if (before && before !== host) this.count('promotions that move');
    this.#promotedOn.set(resource, host);
  }

  onOperation(host: ManagedHost, { operation, resource }: OperationInFlight): void {
    if (operation === 'notify') this.count('notifications');
    if (operation === 'migrate_from') this.count('live migrations');
    if (operation !== 'start') return;
    if (this.#startedOn.get(resource) === host) this.count('resources restarted in place');
    this.#startedOn.set(resource, host);
  }

  onFencing(_host: ManagedHost, _order: FenceOrder): void {
    this.count('fencing operations');
  }

  onWritten(_host: ManagedHost, { type }: Write): void {
    if (type === 'diverged') this.count('diverged histories saved');
  }

  onRecovered(_host: ManagedHost, tornBytes: number): void {
    if (tornBytes > 0) this.count('torn records found');
  }

  onAnswer({ command, answer }: OperatorRequest): void {
    if (answer === null) return;
    this.count('acceptance' in answer ? `accepted: ${command.type}` : 'refused requests');
  }
}
