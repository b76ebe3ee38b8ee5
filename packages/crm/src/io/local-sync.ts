/**
 * Applies the current configuration to this node: its local file, its ring's node list, and the networks and disks that
 * it watches.
 *
 * A file that an operator has edited is not overwritten. The ring is not reloaded if changing the links on all nodes at
 * once would disconnect them. Each setting that the running processes still lack is reported as a problem.
 */

import {
  type ClusterConfiguration,
  floatingAddresses,
  type LocalPart,
  localDifferences,
  mayFollow,
  replicatedDisks,
} from '@nyx/config';
import type { NodeProblem } from '@nyx/contract';
import { isNyxError, type Log } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { pendingSettings, type RunningSettings } from '../member/pending-settings.ts';
import type { ClientPort, NetworkEvidencePort, ReplicationPort } from '../ports.ts';
import type { KeptDocument } from '../replicated/state/document-revisions.ts';
import type { LocalFile } from './local-file.ts';

export interface LocalSyncOptions {
  readonly self: string;
  readonly file: Pick<LocalFile, 'follow'>;
  readonly ring: Pick<RingClient, 'status' | 'reloadFiles' | 'runningSettings'>;
  readonly configurationFile: { readonly path: string };
  /** The settings with which this manager has started. */
  readonly settings: LocalPart;
  readonly onProblems: (problems: readonly NodeProblem[]) => void;
  readonly network: Pick<NetworkEvidencePort, 'watch'>;
  readonly replication: Pick<ReplicationPort, 'watch'>;
  readonly clients: Pick<ClientPort, 'watch'>;
  readonly log: Log;
}

const RETRY_MS = 60_000;
/** An operator can reload the ring without the manager's knowledge. */
const COMPARE_EVERY_MS = 2000;

export class LocalSync {
  readonly #options: LocalSyncOptions;
  #configuration: ClusterConfiguration | null = null;
  /** Whether the file and the ring have followed the previous configuration. */
  #isInSync = false;
  #followed: Promise<void> = Promise.resolve();
  /** The latest configuration that the file and the ring have followed, or have failed to follow. */
  #tried: ClusterConfiguration | null = null;
  readonly #comparisons = setInterval(() => void this.#compare(), COMPARE_EVERY_MS).unref();

  constructor(options: LocalSyncOptions) {
    this.#options = options;
  }

  /** Applies a new current configuration. `revisions` returns the configuration history, newest first. */
  apply(configuration: ClusterConfiguration | null, revisions: () => readonly KeptDocument[]): void {
    const before = this.#configuration;
    if (configuration === null || configuration === before) return;
    this.#configuration = configuration;
    this.#watchNetworks(configuration);
    this.#options.clients.watch(configuration.clients);
    this.#options.replication.watch(replicatedDisks(configuration).map(({ name }) => name));
    this.#followWithRetry(before, configuration, revisions());
    void this.#compare();
  }

  close(): void {
    this.#configuration = null;
    clearInterval(this.#comparisons);
  }

  async #compare(): Promise<void> {
    const { self, configurationFile, settings: manager, onProblems } = this.#options;
    const tried = this.#tried;
    // A lost ring connection ends the manager anyway.
    const running = await this.#askRing().catch(() => null);
    const configuration = this.#configuration;
    if (running === null || configuration === null) return;
    // A setting that the ring is about to reload is no problem.
    if (tried !== configuration && localDifferences(running.ring, configuration).restart.length === 0) return;
    onProblems(pendingSettings({ self, path: configurationFile.path, manager, ...running }, configuration));
  }

  async #askRing(): Promise<Pick<RunningSettings, 'ring' | 'watchdogError'>> {
    const client = this.#options.ring;
    const ring: LocalPart = JSON.parse(await client.runningSettings());
    const watchdog = ring.watchdog && (await client.status()).watchdog;
    return { ring, watchdogError: watchdog?.state === 'unusable' ? watchdog.reason : null };
  }

  /** Updates the file and the ring, and retries after a failure such as a full disk or an overloaded host. */
  #followWithRetry(
    before: ClusterConfiguration | null,
    configuration: ClusterConfiguration,
    revisions: readonly KeptDocument[],
  ): void {
    this.#followed = this.#followed
      .catch(() => {})
      .then(() => this.#follow(before, configuration, revisions))
      .finally(() => {
        this.#tried = configuration;
        void this.#compare();
      });
    this.#followed.catch((error: unknown) => {
      setTimeout(() => {
        if (this.#configuration === configuration) this.#followWithRetry(before, configuration, revisions);
      }, RETRY_MS).unref();
      this.#options.log.log(
        'warn',
        "could not apply the current configuration to this node's configuration file and ring process; will retry",
        {
          reason: isNyxError(error) ? `${error.message} (${error.code})` : String(error),
        },
      );
    });
  }

  /** Resolves once the latest configuration has been applied locally. Rejects with the error if that failed. */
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
    revisions: readonly KeptDocument[],
  ): Promise<void> {
    const { file, ring } = this.#options;
    const wasInSync = this.#isInSync;
    this.#isInSync = false;
    const outcome = await file.follow(revisions);
    if (outcome === 'stays') return;
    // The ring may need a reload even if the local file was already up to date: the operator may have edited that file
    // and then applied it.
    const isDue =
      before === null
        ? !(await this.#ringKnows(configuration))
        : localDifferences(before, configuration).ring && mayFollow(before, configuration);
    const differences = before && localDifferences(before, configuration);
    const isSame = differences?.ring === false && differences.restart.length === 0;
    // The ring holds the token while it parses the file, so it is spared the changes that cannot concern it.
    const reloads = isDue || (outcome === 'followed' && !(wasInSync && isSame));
    if (reloads) await ring.reloadFiles();
    this.#isInSync = reloads || before === null || (wasInSync && isSame);
  }

  /**
   * True if the ring process already has exactly the configured nodes. A restarted manager must ask, because it cannot
   * know whether its predecessor reloaded the ring.
   */
  async #ringKnows({ nodes }: ClusterConfiguration): Promise<boolean> {
    const { configuration, absent } = (await this.#options.ring.status()).membership;
    const known = new Set<string>([...configuration.members, ...absent].map(({ name }) => name));
    return known.size === nodes.length && nodes.every(({ name }) => known.has(name));
  }
}
