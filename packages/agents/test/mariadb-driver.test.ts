/**
 * Runs the driver of MariaDB against real servers. Beside the rule for two copies, it keeps these protections:
 *
 * - A crashed server is not restarted behind the cluster's back, and every start is read-only and disconnected.
 * - A promotion first applies all that the replica has received.
 * - Each promotion skips far ahead in the GTIDs.
 * - A crash recovery discards unfinished commits only if the other node has become the primary.
 * - A dropped connection is no failure of the replica, and a refused sign-in makes no server look promoted.
 * - A restored base backup has the position of the backup.
 * - A replica that is ahead, or needs expired logs, asks for a new copy.
 * - A rebuild copies only a primary, ends a temporary server that hangs, and keeps the former files.
 * - Without a required parameter, a server is not started, but still found and stopped.
 */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { OCF_EXIT } from '../src/core/ocf-exit-code.ts';
import { NEEDS_COPY } from '../src/database/driver.ts';
import { sqlString } from '../src/database/mariadb/mariadb-client.ts';
import { MariadbNode, PASSWORD, shell } from './mariadb-pair.ts';

const SITE = `SET sql_log_bin = 0; CREATE DATABASE shop; CREATE TABLE shop.orders (n INT PRIMARY KEY);
  INSERT INTO shop.orders VALUES (1); CREATE USER shop@localhost; GRANT ALL ON shop.* TO shop@localhost;
  CREATE USER replicator IDENTIFIED BY ${sqlString(PASSWORD)};
  GRANT REPLICATION SLAVE, BINLOG MONITOR, RELOAD, SELECT, SHOW VIEW, TRIGGER, EVENT ON *.* TO replicator;`;
const HISTORY = { link: 'connecting', fault: { kind: 'history' } };

describe.runIf(process.getuid?.() === 0 && existsSync('/usr/sbin/mariadbd'))('ocf:nyx:mariadb', () => {
  let directory: string;
  let a: MariadbNode;
  let b: MariadbNode;

  const replace = (node: MariadbNode, saved: string) =>
    shell('rm -rf "$0"; cp -a "$1" "$0"', node.datadir, join(directory, saved));
  const save = (node: MariadbNode, name: string) => shell('cp -a "$0" "$1"', node.datadir, join(directory, name));
  const runOf = async (node: MariadbNode) => {
    const facts = await node.look();
    return facts?.role === 'replica' ? facts.run : '';
  };

  async function follow(replica: MariadbNode, primary: MariadbNode, mayDiscard = true): Promise<void> {
    await replica.order({ type: 'follow', mayDiscard });
    const facts = await primary.look();
    await replica.until({ link: 'streaming', fault: null, position: facts?.role === 'primary' && facts.position });
    await primary.until({ hasReplica: true });
  }

  /** Cuts the replica off, and returns commits that wait for it in more than one group. */
  async function waitingCommits(): Promise<Promise<boolean>[]> {
    await b.order({ type: 'disconnect' });
    const commits = [11, 12, 13, 14].map((row) => a.write(row));
    const inserts = "SELECT COUNT(*) FROM information_schema.processlist WHERE state RLIKE 'Commit|semi-sync'";
    await expect.poll(() => a.sql(inserts)).toBe('4');
    return commits;
  }

  // The first row is older than the binary log, as in a database that has run without a cluster.
  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'nyx-mariadb-'));
    [a, b] = [new MariadbNode(directory, 1), new MariadbNode(directory, 2)];
    const install = 'mariadb-install-db --no-defaults --user=mysql --skip-test-db --innodb-log-file-size=8M';
    await shell(`chown mysql: "$0"; chmod 755 "$0"; ${install} --datadir="$0/empty"`, directory);
    await Promise.all([replace(a, 'empty'), replace(b, 'empty')]);
    await a.run('start');
    await a.sql(SITE);
    await a.run('promote');
    expect(await b.order({ type: 'rebuild' })).toMatch(/data2\.replaced-/);
    expect(b.progress.at(-1)).toBeGreaterThan(0);
    await a.run('stop');
    await Promise.all([save(a, 'source'), save(b, 'copy')]);
  }, 300_000);

  beforeEach(async () => {
    await Promise.all([replace(a, 'source'), replace(b, 'copy')]);
    await Promise.all([a.run('start'), b.run('start')]);
    await a.run('promote');
    await follow(b, a, false);
  });

  afterEach(() => Promise.all([a.end(), b.end()]));
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  test('a commit waits for the replica until that returns, or until synchronous mode is ended', async () => {
    await a.until({ isSynchronous: true, waitingMs: 0, isEmpty: false });
    const run = await runOf(b);
    const commits = await waitingCommits();
    await b.until({ link: 'none', fault: null, run });
    // Longer than the server's default timeout.
    await a.until({ isSynchronous: true, hasReplica: false, waitingMs: expect.toSatisfy((ms) => ms > 11_000) });
    expect(await a.rows()).toBe('1');
    await a.order({ type: 'synchronize', isOn: false });
    expect(await Promise.all(commits)).not.toContain(false);
    await a.until({ isSynchronous: false, waitingMs: 0 });

    await follow(b, a);
    await a.order({ type: 'synchronize', isOn: true });
    expect(await a.write(2)).toBe(true);
    await b.order({ type: 'disconnect' });
    const last = a.write(3);
    await a.until({ isSynchronous: true, waitingMs: expect.toSatisfy((ms) => ms > 0) });
    await follow(b, a);
    expect(await last).toBe(true);
  });

  test('only the full rule counts as synchronous, and an order restores it', async () => {
    for (const setting of [
      'sync_binlog = 0',
      'innodb_flush_log_at_trx_commit = 2',
      'rpl_semi_sync_master_timeout = 3000',
      'rpl_semi_sync_master_wait_no_slave = OFF',
      'rpl_semi_sync_master_wait_point = AFTER_COMMIT',
    ]) {
      await a.sql(`SET GLOBAL ${setting}`);
      expect(await a.look(), setting).toMatchObject({ isSynchronous: false });
      await a.order({ type: 'synchronize', isOn: true });
      expect(await a.look(), setting).toMatchObject({ isSynchronous: true });
    }
  });

  test('in a mixed cluster the primary continues alone after a timeout, and gets the rule afterward', async () => {
    await a.run('demote');
    await b.run('promote', { isMixed: true });
    expect(await b.write(2)).toBe(true);
    await b.order({ type: 'synchronize', isOn: true });
    expect(await b.look()).toMatchObject({ isSynchronous: true });
  });

  test.each(['demote', 'stop'])('a %s acknowledges no waiting commit, and the server rejoins', async (action) => {
    const commits = await waitingCommits();
    await a.run(action);
    expect(await Promise.all(commits)).not.toContain(true);
    await b.run('promote');
    await a.run('start', { rejoins: true });
    await follow(a, b);
    expect(await b.write(2)).toBe(true);
    await expect.poll(() => a.rows()).toBe('1,2');
  });

  test('a switchover ends a long statement, and needs no restart', async () => {
    const long = a.sql('INSERT INTO shop.orders SELECT 9 + SLEEP(100)', 'shop').catch(() => 'ended');
    await expect.poll(() => a.sql('SHOW PROCESSLIST')).toContain('User sleep');
    await a.run('demote');
    expect([await long, await a.write(2)]).toEqual(['ended', false]);
    await a.until({ role: 'replica', link: 'none' });
    await b.run('promote');
    await follow(a, b);
    expect([await b.write(3), await b.rows()]).toEqual([true, '1,3']);
  });

  test('without a new primary, crash recovery keeps the waiting commits, and the server then cannot follow', async () => {
    await waitingCommits();
    await a.crash();
    await a.run('start');
    expect(await a.rows()).toMatch(/^1,1\d/);
    await b.run('promote');
    await a.order({ type: 'follow', mayDiscard: true });
    await a.until(HISTORY);
  });

  test('a former primary receives its own commits again, if it has lost them', async () => {
    await a.run('stop');
    await save(a, 'earlier');
    await a.run('start');
    await a.run('promote');
    expect(await a.write(2)).toBe(true);
    await a.crash();
    await b.run('promote');
    await replace(a, 'earlier');
    await a.run('start', { rejoins: true });
    await follow(a, b, false);
    await expect.poll(() => a.rows()).toBe('1,2');
  });

  test('the run changes when the relay log is discarded or the server restarts, but not in a reconnection', async () => {
    const runs = [await runOf(b)];
    await b.sql('FLUSH LOCAL RELAY LOGS; STOP SLAVE IO_THREAD');
    await b.until({ link: 'connecting', fault: { kind: 'link' } });
    await b.sql('START SLAVE IO_THREAD');
    await a.until({ hasReplica: true });
    await a.sql('KILL USER replicator');
    expect(await a.write(2)).toBe(true);
    await b.until({ link: 'streaming', run: runs[0] });
    await b.run('monitor');
    for (const between of ['', 'CHANGE MASTER TO master_connect_retry = 2;']) {
      await b.sql(`STOP SLAVE; ${between} START SLAVE`);
      runs.push(await runOf(b));
    }
    for (const _ of [1, 2]) {
      await b.crash();
      await b.run('start');
      await b.until({ link: 'none' });
      runs.push(await runOf(b));
    }
    expect(new Set(runs).size).toBe(5);
  });

  test.each([
    ['a stopped apply thread', 'STOP SLAVE SQL_THREAD', 'DO 1'],
    ['two stopped threads', 'STOP SLAVE SQL_THREAD', 'STOP SLAVE'],
    ['a delay', 'STOP SLAVE; CHANGE MASTER TO master_delay = 3600; START SLAVE', 'DO 1'],
  ])('a promotion applies the backlog of %s', async (_, before, after) => {
    await b.sql(before);
    expect([await a.write(2), await a.write(3)]).toEqual([true, true]);
    await b.until({ fault: null, lagSeconds: expect.toSatisfy((seconds) => seconds > 0) });
    await a.crash();
    await b.sql(after);
    await b.run('promote', { promotable: { run: await runOf(b) } });
    expect(await b.rows()).toBe('1,2,3');
  });

  test.each([
    ['is whole', 'true', '1,2,3,4'],
    ['ends in a transaction', 'truncate -s -5 "$(tail -n 1 ./*relay*.index)"', '1,2,3'],
  ])('a replica that is chosen after its crash applies a relay log that %s', async (_, damage, rows) => {
    expect(await a.write(2)).toBe(true);
    await expect.poll(() => b.rows()).toBe('1,2');
    await b.sql('STOP SLAVE SQL_THREAD');
    expect(await a.write(3)).toBe(true);
    await b.sql('FLUSH LOCAL RELAY LOGS');
    expect(await a.write(4)).toBe(true);
    await Promise.all([a.crash(), b.crash()]);
    await shell(`cd "$0"; ${damage}`, b.datadir);
    for (const action of ['start', 'stop', 'start']) await b.run(action);
    expect(await b.rows()).toBe('1,2');
    await b.run('promote');
    expect(await b.rows()).toBe(rows);
    await a.order({ type: 'rebuild' });
    await a.run('start');
    await follow(a, b);
    expect([await b.write(5), await a.rows()]).toEqual([true, expect.stringContaining(rows)]);
  });

  test('a backup that locks the replica does not block its promotion', async () => {
    const backup = b.sql('FLUSH TABLES WITH READ LOCK; DO SLEEP(100)').catch(() => 'ended');
    await expect.poll(() => b.sql('SHOW PROCESSLIST')).toContain('User sleep');
    expect(await a.write(2)).toBe(true);
    await a.crash();
    await b.run('promote');
    expect([await b.rows(), await backup]).toEqual(['1,2', 'ended']);
  });

  test('a stop applies the backlog', async () => {
    await b.sql('STOP SLAVE SQL_THREAD');
    expect(await a.write(2)).toBe(true);
    await b.run('stop');
    await b.run('start');
    expect(await b.rows()).toBe('1,2');
  });

  test('an apply error is reported, and fails a promotion', async () => {
    await b.sql('SET sql_log_bin = 0; INSERT INTO shop.orders VALUES (2)');
    expect(await a.write(2)).toBe(true);
    await b.until({ fault: { kind: 'apply', message: expect.stringContaining('Duplicate') } });
    await a.crash();
    const answer = await b.attempt('promote', { promotable: { run: await runOf(b) } });
    expect(answer).toMatchObject({ exitCode: 1, exitReason: expect.stringContaining('(1062)') });
    await b.run('stop');
  });

  describe('with a full disk', () => {
    /** Restarts the node on a small file system, and returns the commands that fill and free it. */
    async function onSmallDisk(node: MariadbNode) {
      await node.run('stop');
      await shell('mv "$0" "$0.old"; mkdir "$0"; mount -t tmpfs -o size=256m tmpfs "$0"', node.datadir);
      onTestFinished(async () => void (await shell('umount "$0"', node.datadir)));
      await shell('cp -a "$0.old/." "$0"; rm -r "$0.old"', node.datadir);
      await node.run('start');
      return {
        fill: () => shell('! cat /dev/zero >"$0/ballast"', node.datadir),
        free: () => shell('rm "$0/ballast"', node.datadir),
      };
    }

    test('a look needs no temporary file', async () => {
      for (const node of [a, b]) {
        const created = () => node.sql("SHOW GLOBAL STATUS LIKE 'Created_tmp_disk_tables'");
        const before = await created();
        await node.look();
        expect(await created()).toBe(before);
      }
    });

    test('a primary whose commits hang fails its monitor and its restart, and acknowledges none of them', async () => {
      const disk = await onSmallDisk(a);
      await a.run('promote');
      await follow(b, a);
      await disk.fill();
      // The table has room for the row, but the binary log has none for the text.
      const commit = a
        .sql(`INSERT INTO shop.orders VALUES (LENGTH('${'x'.repeat(10_000)}'))`, 'shop')
        .catch(() => 'ended');
      await a.until({ role: 'silent' });
      // The monitor must not use up its timeout.
      const answer = await a.attempt('monitor', { timeoutMs: 3_600_000 });
      expect(answer).toMatchObject({ exitCode: 1, exitReason: expect.stringContaining('disk is full') });
      await a.run('stop');
      expect(await a.attempt('start')).toMatchObject({
        exitCode: 1,
        exitReason: expect.stringMatching(/disk .* is full/),
      });
      await b.run('promote');
      expect([await commit, await b.rows()]).toEqual(['ended', '1']);
    });

    test('a replica reports the error, and follows again once the disk has room', async () => {
      const disk = await onSmallDisk(b);
      await follow(b, a);
      await b.sql('STOP SLAVE SQL_THREAD');
      await a.sql('CREATE TABLE shop.more (n INT); INSERT INTO shop.orders VALUES (2)', 'shop');
      await disk.fill();
      await b.sql('START SLAVE SQL_THREAD');
      await b.until({ link: 'streaming', fault: { kind: 'apply', message: expect.stringContaining('No space') } });
      await disk.free();
      await b.until({ link: 'none', fault: { kind: 'apply' } });
      await follow(b, a);
      expect([await a.write(3), await b.sql('SHOW TABLES FROM shop')]).toEqual([true, 'more\norders']);
    });
  });

  test("root's flush on the replica breaks nothing, but a change of data ends its run for good", async () => {
    const run = await runOf(b);
    await b.sql('FLUSH PRIVILEGES; USE shop; flush tables');
    expect(await a.write(2)).toBe(true);
    await expect.poll(() => b.rows()).toBe('1,2');
    expect(await b.look()).toMatchObject({ fault: null, run });
    await a.run('demote');
    await b.run('promote');
    await follow(a, b);
    await a.sql('FLUSH PRIVILEGES');
    await a.run('stop');
    await a.run('start');
    await follow(a, b);

    const before = await runOf(a);
    await a.sql('DELETE FROM shop.orders; FLUSH PRIVILEGES');
    expect(await a.look()).toMatchObject({ fault: { kind: 'apply' }, position: null });
    expect(await runOf(a)).not.toBe(before);
    await a.run('stop');
    await a.run('start');
    await a.order({ type: 'follow', mayDiscard: true });
    await a.until(HISTORY);
  });

  test.each([
    ['an empty server', 'DO 1'],
    ['an unrelated server', 'CREATE DATABASE other'],
    ['a server with another domain', 'SET gtid_domain_id = 7; CREATE DATABASE other'],
    ["a new installation with the primary's ID", 'SET server_id = 1; CREATE DATABASE other'],
  ])('%s never streams', async (_, statements) => {
    await b.end();
    await replace(b, 'empty');
    await b.run('start');
    await b.until({ isEmpty: true, unused: null });
    await b.sql(statements);
    await b.order({ type: 'follow', mayDiscard: false });
    expect(await b.look()).toMatchObject(HISTORY);
  });

  test('a replica does not follow a primary that was restored to an earlier state', async () => {
    expect(await a.write(2)).toBe(true);
    await a.crash();
    await b.order({ type: 'disconnect' });
    await replace(a, 'source');
    await a.run('start');
    await a.run('promote');
    await b.order({ type: 'follow', mayDiscard: false });
    await b.until(HISTORY);
    expect(await b.rows()).toBe('1,2');
  });

  test('a backup that is older than the binary log of a rebuilt primary does not follow', async () => {
    expect(await a.write(2)).toBe(true);
    await b.order({ type: 'rebuild' });
    await follow(b, a, false);
    expect(await a.write(3)).toBe(true);
    await a.crash();
    await b.run('promote');
    await replace(a, 'source');
    await a.run('start');
    await a.order({ type: 'follow', mayDiscard: false });
    expect(await a.look()).toMatchObject(HISTORY);
  });

  test('a replica that needs expired logs asks for a copy, and follows after a rebuild', async () => {
    await b.order({ type: 'disconnect' });
    await a.order({ type: 'synchronize', isOn: false });
    expect(await a.write(2)).toBe(true);
    const purge = 'FLUSH BINARY LOGS; DO SLEEP(1.1); PURGE BINARY LOGS BEFORE NOW(); SHOW BINARY LOGS';
    await a.sql('/*M!110401 SET GLOBAL slave_connections_needed_for_purge = 0 */');
    await expect.poll(() => a.sql(purge)).not.toContain('binlog.000002');
    await b.order({ type: 'follow', mayDiscard: true });
    await b.until(HISTORY);
    const before = await b.look();
    await b.order({ type: 'rebuild' });
    await follow(b, a, false);
    expect([await b.rows(), (await b.look())?.data === before?.data]).toEqual(['1,2', false]);
  });

  test('a restored base backup follows from the position of the backup', async () => {
    expect(await a.write(2)).toBe(true);
    const position = await a.sql('SELECT @@gtid_binlog_pos');
    await Promise.all([a.run('stop'), b.end()]);
    await shell('rm -r "$1"; cp -a "$0" "$1"; rm "$1"/binlog.* "$1"/nyx-*', a.datadir, b.datadir);
    writeFileSync(
      join(b.datadir, 'xtrabackup_info'),
      `binlog_pos = filename 'x', GTID of the last change '${position}'\n`,
    );
    await Promise.all([a.run('start'), b.run('start')]);
    await b.until({ description: `GTID ${position}`, unused: null });
    await a.run('promote');
    await follow(b, a, false);
    expect([await a.write(3), await a.rows()]).toEqual([true, '1,2,3']);
  });

  test('a copy that was made by hand has the lineage of its source', async () => {
    await Promise.all([a.end(), b.end()]);
    await Promise.all([replace(a, 'source'), replace(b, 'copy')]);
    await shell('rm "$0"/data?/nyx-*', directory);
    await Promise.all([a.run('start'), b.run('start')]);
    const lineage = await a.sql('SELECT @@gtid_binlog_pos');
    await a.until({ unused: { lineage, isCopy: false } });
    await b.until({ unused: { lineage, isCopy: true } });
  });

  test('a failed rebuild leaves the data, and no temporary server', async () => {
    await expect(a.order({ type: 'rebuild' })).rejects.toThrow('not a primary');
    const binary = join(directory, 'hanging');
    writeFileSync(binary, `#!/bin/sh\necho $$ >${directory}/hanging.pid; exec sleep infinity\n`, { mode: 0o755 });
    const hanging = new MariadbNode(directory, 2, { binary });
    await expect(hanging.order({ type: 'rebuild' }, { timeoutMs: 2000 })).rejects.toThrow('did not start');
    await shell('! [ -e "/proc/$(cat "$0/hanging.pid")" ] && ! [ -e "$0/data2.nyx-copy" ]', directory);
    await b.until({ link: 'streaming' });
  });

  test('wrong parameters or data fail the start with the cause, but a stop succeeds', async () => {
    const stranger = new MariadbNode(directory, 2, { test_user: 'nobody', replication_passwd: '' });
    expect(await stranger.look()).toMatchObject({ role: 'silent', reason: expect.stringContaining('denied') });
    await stranger.run('stop');
    expect(await stranger.attempt('start')).toMatchObject({ exitCode: OCF_EXIT.notConfigured });
    const mistyped = new MariadbNode(directory, 2, { additional_parameters: '--no-such-option' });
    expect((await mistyped.attempt('start')).exitReason).toContain('no-such-option');
    await shell('echo damaged >"$0/ibdata1"; rm "$0/ib_logfile0"', b.datadir);
    expect(await b.attempt('start')).toMatchObject({ exitCode: NEEDS_COPY });
    rmSync(b.datadir, { recursive: true });
    expect(await b.attempt('start')).toMatchObject({ exitCode: NEEDS_COPY });
  });
});
