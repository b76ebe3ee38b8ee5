/**
 * Checks that the status reported by managers is true: a fenced node runs nothing, a stopped resource runs nowhere, and
 * a started resource runs somewhere.
 */
import type { StatusView } from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { thingOf } from '../world/things.ts';
import type { ManagedChecker } from './checker.ts';
import { exclusiveResources } from './unfenced-starts.ts';
import { hasWitness } from './votes.ts';

/**
 * How long the reported status may differ from reality. Within this time, a monitor detects any unplanned change of a
 * resource.
 */
const NOTICED_MS = 35_000;

export class ReportedStatusIsTrue implements ManagedChecker {
  readonly property = 'the reported status of nodes and resources is true';
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  readonly #sinceMs = new Map<string, number>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onStatuses(statuses: ReadonlyMap<ManagedHost, StatusView>): void {
    for (const host of this.#cluster.hosts) this.#refuseAccusations(host);
    const wrong = new Set([...statuses].flatMap(([host, status]) => this.#falseReports(host, status)));
    const { nowMs } = this.#cluster.queue;
    for (const words of this.#sinceMs.keys()) if (!wrong.has(words)) this.#sinceMs.delete(words);
    for (const words of wrong) {
      const sinceMs = entryOf(this.#sinceMs, words, () => nowMs);
      if (nowMs - sinceMs > NOTICED_MS) throw new Violation(this.property, words);
    }
  }

  /**
   * Checks that no fence device is marked as unreliable. Simulated devices can be slow or broken, but report false
   * results only if a script makes them say "off".
   */
  #refuseAccusations({ name, manager }: ManagedHost): void {
    for (const [device, { distrustReason, misreportedNodes = [] }] of Object.entries(
      manager?.core.state.devices ?? {},
    )) {
      if (misreportedNodes.length > 0 && misreportedNodes.every((node) => this.#cluster.behavior.calledOff?.has(node)))
        continue;
      if (distrustReason !== null)
        throw new Violation(this.property, `${name} no longer trusts ${device}: ${JSON.stringify(distrustReason)}`);
    }
  }

  #falseReports(host: ManagedHost, status: StatusView): readonly string[] {
    if (status.manager.state !== 'member' && status.manager.state !== 'dc') return [];
    return [
      ...status.nodes.flatMap(({ name, state }) => this.#falseNodeReports(host, name, state)),
      ...status.resources.flatMap(({ id, state, activeOn }) => this.#falseResourceReports(host, id, state, activeOn)),
    ];
  }

  #falseNodeReports(host: ManagedHost, name: string, state: string): readonly string[] {
    const other = this.#cluster.hosts.find((each) => each.name === name);
    if (!other || state !== 'fenced' || !this.#cluster.canWrite(other)) return [];
    this.evaluations++;
    const core = host.manager?.core;
    // With a witness, a node can fence itself by stopping its exclusive resources.
    const active = core && hasWitness(core) ? exclusiveResources(other, core) : [...(other.agents?.active ?? [])];
    return active.length > 0 ? [`${host.name} reports ${name} as fenced, but it is running ${active.join(', ')}`] : [];
  }

  #falseResourceReports(host: ManagedHost, id: string, state: string, activeOn: readonly string[]): readonly string[] {
    if (state !== 'stopped' && state !== 'started') return [];
    this.evaluations++;
    const isOwn = (thing: string): boolean => thing.split(':')[0] === thingOf(id);
    const places = this.#cluster.hosts
      .filter(({ agents }) => [...(agents?.active ?? [])].some(isOwn))
      .map(({ name }) => name);
    if (state === 'stopped' && places.length > 0) {
      return [`${host.name} reports ${id} as stopped, but it runs on ${places.join(' and ')}`];
    }
    if (state === 'started' && places.length === 0) {
      return [`${host.name} reports ${id} as started on ${activeOn.join(' and ')}, but it is not running`];
    }
    return [];
  }
}
