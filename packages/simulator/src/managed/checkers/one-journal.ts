/**
 * Checks that the event log is append-only: an entry that nodes with a majority of the votes have on disk keeps its position and
 * content.
 */
import { messageOf, type StoredEntry, type Write } from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasMostVotes } from './votes.ts';

export class TheJournalOnlyGrows implements ManagedChecker {
  readonly property = 'the event log is a single append-only sequence';
  readonly needsOneHistory = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The event log entries on each host's disk, as text, keyed by sequence number. */
  readonly #disks = new Map<ManagedHost, Map<number, string>>();
  /** The event log entries that each host has written since it last wrote its cluster state. */
  readonly #written = new Map<ManagedHost, readonly StoredEntry[]>();
  readonly #agreed = new Map<number, string>();

  constructor(cluster: ManagedCluster) {
    this.#cluster = cluster;
  }

  onWritten(host: ManagedHost, write: Write): void {
    if (write.type === 'journal') this.#written.set(host, [...(this.#written.get(host) ?? []), ...write.entries]);
    if (write.type !== 'state') return;
    // An event log entry survives a restart only if the cluster state was also written to disk after it.
    const entries = this.#written.get(host) ?? [];
    this.#written.delete(host);
    const disk = entryOf(this.#disks, host, () => new Map<number, string>());
    const first = entries[0]?.seq ?? Number.POSITIVE_INFINITY;
    for (const seq of disk.keys()) if (seq >= first) disk.delete(seq);
    for (const entry of entries) {
      const text = textOf(entry);
      disk.set(entry.seq, text);
      if (!this.#agreed.has(entry.seq) && this.#isHeldByMajority(entry.seq, text)) this.#agreed.set(entry.seq, text);
    }
  }

  /** A restarted manager discards entries that are not followed by a state record on disk. */
  onRecovered(host: ManagedHost): void {
    this.#written.delete(host);
  }

  atRest(): void {
    for (const host of this.#cluster.hosts) {
      const entries = host.manager?.core.state.journal ?? [];
      const journal = new Map(entries.map((entry) => [entry.seq, textOf(entry)]));
      const [oldest = Number.POSITIVE_INFINITY] = journal.keys();
      const orphan = entries.find(({ cause }) => cause !== null && cause >= oldest && !journal.has(cause));
      if (orphan) throw new Violation(this.property, `${host.name} lacks the entry that caused ${textOf(orphan)}`);
      for (const [seq, agreed] of this.#agreed) {
        // A full event log drops its oldest entries.
        if (seq < oldest) continue;
        this.evaluations++;
        const found = journal.get(seq);
        if (found === agreed) continue;
        throw new Violation(this.property, `${host.name} has ${found ?? 'no entry'} where a majority had ${agreed}`);
      }
    }
  }

  #isHeldByMajority(seq: number, text: string): boolean {
    const { hosts } = this.#cluster;
    const holders = hosts.filter((host) => this.#disks.get(host)?.get(seq) === text);
    // While the votes change, the managers count differently. A host that is not configured counts with one vote.
    return hosts.every(({ manager }) => {
      const configured = manager?.core.configuration?.nodes ?? [];
      const nodes = hosts.map(({ name }) => configured.find((node) => node.name === name) ?? { name, votes: 1 });
      return hasMostVotes(nodes, holders);
    });
  }
}

const textOf = (entry: StoredEntry): string => `${entry.seq} ${entry.at} ${entry.by} ${entry.kind} ${messageOf(entry)}`;
