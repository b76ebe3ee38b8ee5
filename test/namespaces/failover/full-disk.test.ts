/** Tests the stores, and then a cluster, on real file systems that are full, frozen or shut down. */
import { cpSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { StateStore } from '../../../packages/crm/src/io/state-store.ts';
import { emptyState } from '../../../packages/crm/src/replicated/state/cluster-state.ts';
import { readSequence, testSequenceFile, writeSequence } from '../../../packages/membership/src/io/sequence-file.ts';
import { SecretStore } from '../../../packages/secrets/src/io/secret-store.ts';
import { DEADLINE_MS, otherThan, outputOf, useCluster } from '../support/lab-fixture.ts';
import { canMakeDisks, LoopDisk } from '../support/loop-disk.ts';
import { canMakeNodes } from '../support/permission.ts';

function stateOf(revision: number, bytes: number): string {
  const state = emptyState();
  return JSON.stringify({ ...state, revision, committed: { ...state.committed, document: 'x'.repeat(bytes) } });
}

describe.skipIf(!canMakeDisks)('a store', () => {
  let disk: LoopDisk;
  beforeEach(() => {
    disk = new LoopDisk();
  });
  afterEach(() => disk.remove());
  const storedRevision = async () => (await StateStore.open(disk.path)).recovered.state?.revision;

  it('writes, compacts and tests the state log on a full disk, also after restarts', async () => {
    for (let revision = 1; revision <= 12; revision++) {
      const { store } = await StateStore.open(disk.path);
      await store.writeState(stateOf(revision, 1_200_000));
      await store.test();
      await store.close();
      expect(await storedRevision()).toBe(revision);
      disk.fill();
    }
  });

  it('refuses only a state that exceeds the reserve, and enlarges the file once there is space', async () => {
    const { store } = await StateStore.open(disk.path);
    await store.writeState(stateOf(1, 0));
    disk.fill();
    await expect(store.writeState(stateOf(2, 5_000_000))).rejects.toThrow('ENOSPC');
    expect(await storedRevision()).toBe(1);
    await store.writeState(stateOf(3, 3_000_000));
    expect(await storedRevision()).toBe(3);
    disk.free();
    await store.writeState(stateOf(4, 3_000_000));
    expect(await storedRevision()).toBe(4);
    expect(statSync(join(disk.path, 'state.log')).size).toBeGreaterThan(18_000_000);
    await store.close();
  });

  it('fails its test on a failed disk', async () => {
    const { store } = await StateStore.open(disk.path);
    await store.writeState(stateOf(1, 0));
    disk.shutDown();
    await expect(store.test()).rejects.toThrow('EIO');
    await store.close();
  });

  it('reserves ring sequence numbers on a full disk', async () => {
    const path = join(disk.path, 'ring-sequence');
    await writeSequence(path, 1);
    disk.fill();
    await writeSequence(path, 2048);
    await testSequenceFile(path);
    expect(readSequence(readFileSync(path, 'latin1'))).toBe(2048);
  });

  it('has the secrets after the disk has failed, although they were never used', async () => {
    const directory = join(disk.path, 'secrets');
    mkdirSync(directory);
    for (const name of ['loaded', 'edited', 'removed']) writeFileSync(join(directory, name), 'old\n', { mode: 0o600 });
    const store = new SecretStore(directory, join(disk.path, 'versions.json'));
    await store.load();
    await store.change('set', 'new\n', { node: 1, epochMs: 1, nonce: '00' });
    writeFileSync(join(directory, 'edited'), 'new');
    rmSync(join(directory, 'removed'));
    await store.refresh();
    disk.shutDown();
    await store.refresh();
    expect(await Promise.all(['loaded', 'edited', 'set'].map((name) => store.read(name)))).toEqual([
      'old',
      'new',
      'new',
    ]);
    expect(store.entry('set').state).toBe('current');
    await expect(store.read('removed')).rejects.toMatchObject({ code: 'NYX_HOST_SECRET_MISSING' });
  });
});

describe.skipIf(!canMakeNodes || !canMakeDisks)('two nodes whose files are on a small disk', () => {
  let disk: LoopDisk;
  beforeAll(() => {
    disk = new LoopDisk();
  });
  afterAll(() => disk.remove());
  const cluster = useCluster({}, async (session) => {
    const { lab, nodes } = session;
    await Promise.all(nodes.map((node) => lab.kill(node)));
    for (const node of nodes)
      for (const name of ['etc-nyx', 'var-lib-nyx']) {
        const [from, to] = [join(lab.directory.diskOf(node), name), join(disk.path, node, name)];
        cpSync(from, to, { recursive: true });
        rmSync(from, { recursive: true });
        symlinkSync(to, from);
      }
    await Promise.all(nodes.map((node) => lab.start(node)));
    await session.untilServing();
  });
  const fullDisks = ({ verdict }: StatusView) =>
    verdict.problems.filter(({ code }) => code === 'NYX_CLUSTER_DISK_FULL').length;

  it('restart a crashed service while the disk is frozen', async () => {
    const session = cluster();
    const active = await session.activeNode();
    const server = async () => (await session.lab.exec(active, ['pgrep', '-ox', 'nginx'])).stdout.trim();
    const before = await server();
    await disk.whileFrozen(async () => {
      await outputOf(session, active, 'sh', '-c', 'kill -KILL $(pgrep -x nginx)');
      await expect.poll(async () => ['', before].includes(await server())).toBe(false);
    });
    await session.untilServing();
    for (const node of session.nodes) expect(await session.lab.machine(node)).toMatchObject({ boots: 2 });
  });

  it('warn, fail over, accept a change and start after a power failure while the disk is full', async () => {
    const session = cluster();
    const { lab, nodes } = session;
    disk.fill();
    await session.untilStatus('a warning for each node', DEADLINE_MS, (status) => fullDisks(status) === 2);
    const failed = await session.activeNode();
    await session.measureTakeover(failed);
    await session.bringBack(failed);
    await outputOf(session, otherThan(session, failed), 'nyxctl', 'token', 'create', 'stored-when-full');
    await Promise.all(nodes.map((node) => lab.kill(node)));
    disk.fill();
    await Promise.all(nodes.map((node) => lab.start(node)));
    await session.untilServing();
    expect(await outputOf(session, failed, 'nyxctl', 'token', 'list')).toContain('stored-when-full');
    disk.free();
    await session.untilStatus('no warning', DEADLINE_MS, (status) => fullDisks(status) === 0);
  });
});
