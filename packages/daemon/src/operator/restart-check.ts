/**
 * Decides whether the peers would accept this node after a restart with its current files.
 *
 * A restart leaves the resources running, so a node that cannot rejoin is fenced. If the restart is refused, the systemd
 * unit shuts the node down gracefully instead.
 */
import { localDifferences } from '@nyx/config';
import { NyxError } from '@nyx/foundation';
import { type LocalFiles, sharesKey } from './reload.ts';

/** Returns the error for a restart that would fail for `reason`. */
export const restartRefusal = (reason: string, remedy: string): NyxError =>
  new NyxError('NYX_HOST_RESTART_UNSAFE', `This node could not rejoin the cluster after a restart: ${reason}.`, {
    remedy,
  });

/** Throws `NYX_HOST_RESTART_UNSAFE` unless a ring started with `next` can join peers that accept `running`. */
export function checkFilesForRestart(running: LocalFiles, next: LocalFiles): void {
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
      'Undo the change in the file. If the file has the current configuration, first run: nyxctl reload',
    );
  }
  if (!sharesKey(running, next)) {
    throw restartRefusal(
      `${next.settings.keyFile} does not contain the cluster key that is in use`,
      'Copy the key file from another node. To replace the key on all nodes, run: nyxctl key rotate',
    );
  }
}
