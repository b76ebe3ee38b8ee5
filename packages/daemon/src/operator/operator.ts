/** Operator commands that the ring process handles: reloading the local files, checking a restart and rotating the key. */

import { localDifferences } from '@nyx/config';
import { isNyxError, type Log, marked, NyxError, t } from '@nyx/foundation';
import { checkTiming, type OperatorActions, type RunningRing } from '@nyx/membership';
import { effectiveTiming } from '../local-configuration.ts';
import { KeyRotation } from './key-rotation.ts';
import { applyReload, type LocalFiles, ringNodes, sharesKey } from './reload.ts';

export interface OperatorOptions {
  /** The settings and keys that the ring was started with. */
  readonly files: LocalFiles;
  /** Reads this node's configuration and key files. Throws a `NyxError` that lists every error in them. */
  readonly read: () => Promise<LocalFiles>;
  readonly log: Log;
}

export class Operator {
  readonly actions: OperatorActions = {
    'reload-files': () => this.#reload(),
    'check-restart': () => this.#checkRestart(),
    'running-settings': async () => [JSON.stringify(this.#files.settings)],
    'rotate-key': () => this.#rotate(),
  };
  readonly #options: OperatorOptions;
  #files: LocalFiles;
  #ring: RunningRing | null = null;
  #rotation: KeyRotation | null = null;

  constructor(options: OperatorOptions) {
    this.#options = options;
    this.#files = options.files;
  }

  /** Attaches to the running ring, which must have been started with {@link actions}. */
  attach(ring: RunningRing): void {
    this.#ring = ring;
    const { settings, keys } = this.#files;
    this.#rotation = new KeyRotation({
      self: settings.nodes.find(({ name }) => name === settings.self)?.id ?? 0,
      nodes: ringNodes(settings).nodes,
      keyFile: settings.keyFile,
      keys,
      ring,
      onKeys: (changed) => {
        this.#files = { ...this.#files, keys: changed };
      },
      log: this.#options.log,
    });
    this.#rotation.start();
  }

  close(): void {
    this.#rotation?.close();
  }

  async #reload(): Promise<readonly string[]> {
    const ring = this.#ring;
    if (!ring) throw new NyxError('NYX_RING_REQUEST_INVALID', "This node's ring process is still starting.");
    const files = await this.#read();
    const changes = await applyReload(ring, this.#files, files);
    this.#files = files;
    this.#rotation?.onFilesReloaded(ringNodes(files.settings).nodes, files.keys);
    for (const sentence of changes) this.#options.log.log('info', sentence);
    return changes;
  }

  async #checkRestart(): Promise<readonly string[]> {
    const ring = this.#ring;
    if (!ring) throw new NyxError('NYX_RING_REQUEST_INVALID', "This node's ring process is still starting.");
    const next = await this.#readForRestart();
    // A node that is alone has no peers that could reject it, and may be restarting to correct its files.
    if (ring.status().membership.configuration.members.length > 1) checkFilesForRestart(this.#files, next);
    const problem = await ring.restartProblem();
    if (problem !== null) throw restartRefusal(problem, t`Repair the file system, or free space on it.`);
    return [];
  }

  /** Reads again if a key rotation or another reload was applied meanwhile, which the older content would undo. */
  async #read(): Promise<LocalFiles> {
    const before = this.#files;
    const files = await this.#options.read();
    return this.#files === before ? files : this.#read();
  }

  async #readForRestart(): Promise<LocalFiles> {
    try {
      const files = await this.#read();
      checkTiming(effectiveTiming(files.settings));
      return files;
    } catch (error) {
      if (!isNyxError(error)) throw error;
      throw restartRefusal(`nyxd would not start (${error.message})`, error.remedy);
    }
  }

  async #rotate(): Promise<readonly string[]> {
    if (!this.#rotation) throw new NyxError('NYX_RING_REQUEST_INVALID', "This node's ring process is still starting.");
    await this.#rotation.rotate();
    return [
      `All nodes now use a new cluster key, stored in ${this.#files.settings.keyFile}. The old key was deleted.`,
      'The CA certificate is derived from the cluster key and has changed too. ' +
        marked`Give the new one to Prometheus and remote clients: [[nyxctl certificate show]]`,
    ];
  }
}

/** Returns the error for a restart that would fail for `reason`. */
const restartRefusal = (reason: string, remedy: string): NyxError =>
  new NyxError('NYX_HOST_RESTART_UNSAFE', `This node could not rejoin the cluster after a restart: ${reason}.`, {
    remedy,
  });

/**
 * Throws `NYX_HOST_RESTART_UNSAFE` unless a ring started with `next` can join peers that accept `running`. A restart
 * leaves the resources running, so a node that cannot rejoin is fenced. If the restart is refused, the systemd unit
 * shuts the node down gracefully instead.
 */
function checkFilesForRestart(running: LocalFiles, next: LocalFiles): void {
  const { ring, allAtOnce } = localDifferences(running.settings, next.settings);
  if (allAtOnce.length > 0) {
    throw restartRefusal(
      `its configuration file changes ${allAtOnce.join(', ')}, which must be the same on all running nodes`,
      'Undo the change in the file. Or enable maintenance mode, stop nyxd on all nodes and then start it again.',
    );
  }
  if (ring) {
    throw restartRefusal(
      'its configuration file has other nodes, links or quorum settings than the running ring',
      marked`Undo the change in the file. If the file has the current configuration, first run: [[nyxctl reload]]`,
    );
  }
  if (!sharesKey(running, next)) {
    throw restartRefusal(
      `${next.settings.keyFile} does not contain the cluster key that is in use`,
      marked`Copy the key file from another node. To replace the key on all nodes, run: [[nyxctl key rotate]]`,
    );
  }
}
