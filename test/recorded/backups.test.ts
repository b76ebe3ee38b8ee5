/** The backups of every earlier release restore, and the state of such a release fits into a backup. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesOfNode, readBackup } from '../../packages/cli/src/backup/backup-file.ts';
import {
  isSavedCluster,
  readSavedCluster,
  restoredStateFile,
  type SavedCluster,
} from '../../packages/crm/src/io/stored-cluster.ts';
import { ETC, stateIn, textIn, VAR } from './readers.ts';
import { useRecording } from './recording-fixture.ts';
import { NODES, recordedReleases } from './recordings.ts';

/** Writes the state log of a restored host, and returns the saved part of the cluster that it would create. */
function afterRestore(root: string, saved: SavedCluster, document: string): Promise<SavedCluster> {
  const directory = join(root, 'restored-again');
  const restoration = { id: 'test', node: NODES[0], by: 'root', origin: 'stdin', epochMs: Date.now() };
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'state.log'), restoredStateFile(saved, document, restoration));
  return readSavedCluster(directory);
}

describe.each(recordedReleases())('the cluster of %s', (release) => {
  const recording = useRecording(release);

  it('is restored from its backup, with its key, secrets, stops and identity at the witness', async () => {
    const root = recording();
    const backup = readBackup(join(root, 'cluster.nyx-backup'));
    const { committed, arbitration } = await stateIn(root);
    expect(backup.key).toBe(textIn(root, `${ETC}/cluster.key`));
    expect(filesOfNode(backup, NODES[0]).secrets).toMatchObject({ witness: textIn(root, `${ETC}/secrets/witness`) });
    expect(await afterRestore(root, backup.state, backup.document)).toMatchObject({
      history: { document: committed.document },
      overrides: [
        { kind: 'stop', node: null, resource: 'idle' },
        { kind: 'maintenance', node: null, resource: 'batch' },
      ],
      witnessIdentity: arbitration?.cluster,
    });
  });

  it('keeps its users, tokens, stops and history through a backup of the current format', async () => {
    const root = recording();
    const saved = JSON.parse(JSON.stringify(await readSavedCluster(join(root, VAR, 'manager'))));
    expect(isSavedCluster(saved)).toBe(true);
    const { version, history, ...rest } = saved;
    expect([rest.users.length, rest.tokens.length, rest.overrides.length]).toEqual([3, 2, 2]);
    const restored = await afterRestore(root, saved, history.document);
    expect(restored).toMatchObject({ ...rest, version: version + 1 });
    expect(restored.history.earlierRevisions.slice(0, -1)).toEqual(history.earlierRevisions);
  });
});
