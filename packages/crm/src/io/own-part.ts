/**
 * Has what belongs to this node alone go by the configuration in force: its file, the nodes of its ring, the networks and disks that it watches.
 *
 * A file that a person has changed since is left alone, and so is a ring whose nodes would lose each other if all of them took other
 * links at the same time.
 */
import { isNyxError, type Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { floatingAddresses } from '../configuration/floating-addresses.ts';
import { type ClusterConfiguration, localDifferences, mayFollow } from '../configuration/index.ts';
import { replicatedDisks } from '../configuration/replicated-disks.ts';
import type { KeptDocument } from '../controller/state/editions.ts';
import type { ClientPort, NetworkEvidencePort, ReplicationPort } from '../ports.ts';
import type { OwnFile } from './own-file.ts';

export interface OwnPartOptions {
  readonly self: string;
  readonly file: Pick<OwnFile, 'follow'>;
  readonly ring: Pick<RingClient, 'status' | 'reloadFiles'>;
  readonly network: Pick<NetworkEvidencePort, 'watch'>;
  readonly replication: Pick<ReplicationPort, 'watch'>;
  readonly clients: Pick<ClientPort, 'watch'>;
  readonly log: Log;
}

const RETRY_MS = 60_000;

export class OwnPart {
  readonly #options: OwnPartOptions;
  #configuration: ClusterConfiguration | null = null;
  #followed: Promise<void> = Promise.resolve();

  constructor(options: OwnPartOptions) {
    this.#options = options;
  }

  /** Tells which configuration is in force; `editions` gives its document and the earlier ones, the latest first. */
  goBy(configuration: ClusterConfiguration | null, editions: () => readonly KeptDocument[]): void {
    const before = this.#configuration;
    if (configuration === null || configuration === before) return;
    this.#configuration = configuration;
    this.#watchNetworks(configuration);
    this.#options.clients.watch(configuration.clients);
    this.#options.replication.watch(replicatedDisks(configuration).map(({ name }) => name));
    this.#insist(before, configuration, editions());
  }

  close(): void {
    this.#configuration = null;
  }

  /** A disk that was full, or a host that was too busy, must not leave the file behind until the next change. */
  #insist(
    before: ClusterConfiguration | null,
    configuration: ClusterConfiguration,
    editions: readonly KeptDocument[],
  ): void {
    this.#followed = this.#followed.catch(() => {}).then(() => this.#follow(before, configuration, editions));
    this.#followed.catch((error: unknown) => {
      setTimeout(() => {
        if (this.#configuration === configuration) this.#insist(before, configuration, editions);
      }, RETRY_MS).unref();
      this.#options.log.log('warn', 'this node does not go by the configuration in force', {
        reason: isNyxError(error) ? `${error.message} (${error.code})` : String(error),
      });
    });
  }

  /** Settles once this node goes by what was in force at the call. Rejects with why it does not. */
  followed(): Promise<void> {
    return this.#followed;
  }

  #watchNetworks(configuration: ClusterConfiguration): void {
    const addresses = (isOwn: boolean): readonly string[] =>
      configuration.nodes.filter(({ name }) => (name === this.#options.self) === isOwn).flatMap(({ links }) => links);
    this.#options.network.watch({
      floating: floatingAddresses(configuration),
      linkAddresses: addresses(true),
      peerAddresses: addresses(false),
    });
  }

  async #follow(
    before: ClusterConfiguration | null,
    configuration: ClusterConfiguration,
    editions: readonly KeptDocument[],
  ): Promise<void> {
    const { file, ring } = this.#options;
    const outcome = await file.follow(editions);
    if (outcome === 'stays') return;
    // A person may have written the file before it was in force.
    const isDue =
      before === null
        ? !(await this.#ringKnows(configuration))
        : localDifferences(before, configuration).ring && mayFollow(before, configuration);
    if (outcome === 'followed' || isDue) await ring.reloadFiles();
  }

  /** A manager that has just begun cannot tell what its predecessor had the ring take. */
  async #ringKnows({ nodes }: ClusterConfiguration): Promise<boolean> {
    const { configuration, absent } = (await this.#options.ring.status()).membership;
    const known = new Set<string>([...configuration.members, ...absent].map(({ name }) => name));
    return known.size === nodes.length && nodes.every(({ name }) => known.has(name));
  }
}
