/**
 * Checks that the event log is append-only: an entry that nodes with a majority of the votes have on disk keeps its position and
 * content. The one exception is described at `#discountOverruled`.
 */
import { type Effects, type InputBody, messageOf, type StoredEntry, type Write } from '@nyx/crm/core';
import { entryOf, Violation } from '../../checkers/checker.ts';
import type { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { ManagedChecker } from './checker.ts';
import { hasMostVotes } from './votes.ts';

type Summary = Extract<Effects['send'][number], { type: 'summary' }>;

export class TheJournalOnlyGrows implements ManagedChecker {
  readonly property = 'the event log is a single append-only sequence';
  readonly needsOneHistory = true;
  readonly isAboutReporting = true;
  evaluations = 0;
  readonly #cluster: ManagedCluster;
  /** The event log entries on each host's disk, as text, keyed by sequence number. */
  readonly #disks = new Map<ManagedHost, Map<number, string>>();
  /** The event log entries that each host has written since it last wrote its cluster state. */
  readonly #written = new Map<ManagedHost, readonly StoredEntry[]>();
  readonly #agreed = new Map<number, string>();
  /** The latest summary that each host has sent. */
  readonly #summaries = new Map<ManagedHost, Summary>();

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

  onStep(host: ManagedHost, _input: InputBody, { send }: Effects): void {
    const summary = send.findLast((body) => body.type === 'summary');
    if (!summary) return;
    this.#summaries.set(host, summary);
    for (const [other, theirs] of this.#summaries) {
      if (overrules(summary, theirs)) this.#discountOverruled(other, host);
      if (overrules(theirs, summary)) this.#discountOverruled(host, other);
    }
  }

  /**
   * A live replica wins over a stored one of the same primary partition, even if it missed that partition's last
   * messages. Their entries on the restarted host's disk then no longer count toward a majority. They were never
   * acknowledged, because an acknowledgment waits for every member.
   */
  #discountOverruled(restarted: ManagedHost, live: ManagedHost): void {
    const disk = this.#disks.get(restarted) ?? new Map<number, string>();
    const lastCommon = live.manager?.reporting.journal.findLast((entry) => disk.get(entry.seq) === textOf(entry));
    if (!lastCommon) return;
    for (const [seq, text] of disk) {
      if (seq <= lastCommon.seq) continue;
      disk.delete(seq);
      if (this.#agreed.get(seq) === text && !this.#isHeldByMajority(seq, text)) this.#agreed.delete(seq);
    }
  }

  atRest(): void {
    for (const host of this.#cluster.hosts) {
      const entries = host.manager?.reporting.journal ?? [];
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

const overrules = (live: Summary, stored: Summary): boolean =>
  live.epoch === stored.epoch &&
  live.cameFrom !== null &&
  stored.cameFrom === null &&
  live.component.ringSeq === stored.component.ringSeq &&
  live.component.change === stored.component.change &&
  live.primaryRevision < stored.primaryRevision;

const textOf = (entry: StoredEntry): string => `${entry.seq} ${entry.at} ${entry.by} ${entry.kind} ${messageOf(entry)}`;
