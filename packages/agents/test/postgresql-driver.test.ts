/**
 * Runs the PostgreSQL driver on two real servers, on loopback. It keeps these protections:
 *
 * - A primary commits alone only on an order, also just after its promotion and during its shutdown.
 * - Only the peer's standby counts as the replica, and never a base backup.
 * - A crashed server stops without an error, and recovers without accepting writes.
 * - A former primary never follows with records that its successor lacks.
 * - Of two servers that were set up by hand, the copy is told from the original. Restored files are not the recorded data.
 * - A standby whose WAL is gone, or that has no data, is offered a new copy. One with a low limit is not.
 * - A wrong parameter fails only the start, and a stale PID file gets no process killed.
 * - A site's defaults for sessions do not apply to Nyx.
 * - A rebuild keeps the former files, and changes nothing if it fails.
 */
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { OCF_EXIT } from '../src/core/ocf-exit-code.ts';
import { NEEDS_COPY } from '../src/database/driver.ts';
import { BINDIR, type PostgresqlNode, replicatingPair, twoNodes } from './postgresql-node.ts';

const ROWS = "SELECT string_agg(n::text, ' ' ORDER BY n) FROM written";
const WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
const insert = (n: number): string => `INSERT INTO written VALUES (${n});`;

const configure = (node: PostgresqlNode, line: string): void =>
  appendFileSync(join(node.root, 'postgresql.conf'), `${line}\n`);

/** Returns once a commit waits. The result tells later whether the client got an acknowledgment. */
async function waitingCommit(primary: PostgresqlNode, n: number): Promise<{ isAcknowledged: Promise<boolean> }> {
  const isAcknowledged = primary.sql(insert(n)).then(
    () => true,
    () => false,
  );
  await primary.untilSql(WAITING, '1');
  return { isAcknowledged };
}

/** The first node crashes with the unacknowledged row 2, and the second takes over and writes row 3. */
async function afterFailover(): Promise<[PostgresqlNode, PostgresqlNode]> {
  const [former, next] = await replicatingPair();
  await former.sql(insert(1));
  await next.order({ type: 'disconnect' });
  await waitingCommit(former, 2);
  await former.crash();
  await next.promoteAlone();
  await next.sql(insert(3));
  await former.must('start');
  return [former, next];
}

describe.runIf(BINDIR !== undefined && process.getuid?.() === 0)('the PostgreSQL driver', () => {
  test.each([
    { superuser: 'local', server: 'on' },
    { superuser: 'on', server: 'off' },
  ])(
    'makes commits wait if synchronous_commit is $superuser for the superuser, and $server for others',
    async (modes) => {
      const [node] = await twoNodes();
      node.create();
      configure(node, `synchronous_commit = ${modes.server}`);
      node.shell(`pg_ctl -D . -l data/server.log start
      psql -c 'ALTER ROLE postgres SET synchronous_commit = ${modes.superuser}'
      psql -c 'CREATE ROLE application LOGIN SUPERUSER'; pg_ctl -D . stop
      sed -i '1i local all application trust' pg_hba.conf`);
      await node.must('start', 'promote');
      expect(await node.look()).toMatchObject({ isSynchronous: true });
      expect(node.shell("psql -U application -XAtc 'SHOW synchronous_commit' postgres")).toBe('on');
    },
  );

  test('promotes, copies and follows on a site with strict settings', async () => {
    const [primary, standby] = await twoNodes();
    primary.create();
    for (const node of [primary, standby]) {
      configure(node, "default_transaction_isolation = 'serializable'\nstatement_timeout = 1ms");
      if (Number(primary.shell('cat data/PG_VERSION')) >= 17) configure(node, 'allow_alter_system = off');
    }
    await primary.must('start');
    await primary.promoteAlone();
    await standby.order({ type: 'rebuild' });
    await standby.must('start');
    await standby.follow(false);
    await primary.synchronize();
  });

  test('acknowledges no commit alone after a promotion, in a demotion or in a stop, until it gets the order', async () => {
    const [node] = await twoNodes();
    node.create();
    await node.must('start');
    expect(await node.look()).toMatchObject({
      role: 'replica',
      link: 'none',
      isEmpty: false,
      unused: { isCopy: false },
    });
    for (const end of ['demote', 'stop']) {
      await node.must('start', 'promote');
      const { isAcknowledged } = await waitingCommit(node, 1);
      await node.must(end);
      expect(await isAcknowledged, end).toBe(false);
    }
    await node.must('start', 'promote');
    const { isAcknowledged } = await waitingCommit(node, 2);
    await node.until({ isSynchronous: true, hasReplica: false, waitingMs: expect.toSatisfy((ms) => ms > 0) });
    await node.order({ type: 'synchronize', isOn: false });
    expect(await isAcknowledged).toBe(true);
    expect(await node.look()).toMatchObject({ isSynchronous: false, waitingMs: 0 });
  });

  test('is synchronous only once the checkpointer knows it, and a new manager sees that at once', async () => {
    const [node] = await twoNodes();
    node.create();
    configure(node, 'synchronous_commit = off');
    await node.must('start');
    await node.promoteAlone();
    await node.sql(`CHECKPOINT; CHECKPOINT; ${insert(1)}`);
    const checkpointer = Number(await node.sql("SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'"));
    process.kill(checkpointer, 'SIGSTOP');
    await node.order({ type: 'synchronize', isOn: true });
    for (const n of [2, 3, 4]) {
      await node.sql(insert(n));
      expect(await node.look()).toMatchObject({ isSynchronous: false });
    }
    process.kill(checkpointer, 'SIGCONT');
    await node.until({ isSynchronous: true });
    await waitingCommit(node, 5);
    node.reopen();
    expect(await node.look()).toMatchObject({ isSynchronous: true });
  });

  test('switches over and back without a rewind, and applies a paused backlog first', async () => {
    let [primary, standby] = await replicatingPair();
    for (const n of [1, 2]) {
      await standby.sql('SELECT pg_wal_replay_pause()');
      await primary.sql(insert(n));
      await standby.until({ position: (await primary.look()).position, fault: null });
      await primary.must('demote');
      await standby.must('promote');
      await primary.follow(false);
      [primary, standby] = [standby, primary];
      await primary.synchronize();
    }
    expect(await primary.sql(ROWS)).toBe('1 2');
    expect(await standby.look()).toMatchObject({ wasPrimary: false, unused: null });
  });

  test('rewinds a former primary without superuser rights, but only if it may discard', async () => {
    const [former, next] = await afterFailover();
    const { data } = await former.look();
    await former.order({ type: 'follow', mayDiscard: false });
    expect(await former.look()).toMatchObject({ link: 'connecting', fault: { kind: 'history' }, position: null });
    expect(await former.sql(ROWS)).toBe('1 2');
    await former.follow(true);
    await former.untilSql(ROWS, '1 3');
    expect(await former.look()).toMatchObject({ data, wasPrimary: false });
    // The rewind has copied the settings of a primary that commits alone.
    await next.must('stop');
    await former.must('promote');
    await waitingCommit(former, 4);
  });

  test('never starts or promotes data whose rewind was cut off, and replaces it in a rebuild', async () => {
    const [former] = await afterFailover();
    former.shell(`mkdir bin; ln -s ${BINDIR}/* bin; rm bin/pg_rewind
      printf '#!/bin/sh\\n[ "$1" = --dry-run ] || kill -KILL $$\\n' >bin/pg_rewind; chmod +x bin/pg_rewind`);
    former.reopen({ bindir: join(former.root, 'bin') });
    await expect(former.order({ type: 'follow', mayDiscard: true })).rejects.toThrow();
    expect(await former.look()).toMatchObject({ role: 'stopped', data: null });
    expect(await former.run('start')).toEqual({
      exitCode: NEEDS_COPY,
      exitReason: expect.stringContaining('interrupted'),
    });
    expect(existsSync(join((await former.order({ type: 'rebuild' })) ?? '', 'PG_VERSION'))).toBe(true);
    await former.must('start');
    await former.follow(false);
    await former.untilSql(ROWS, '1 3');
  });

  test('tells two timelines with the same number and beginning apart', async () => {
    const [first, second] = await replicatingPair();
    await first.must('demote');
    await second.order({ type: 'disconnect' });
    await first.must('promote');
    await waitingCommit(first, 1);
    await first.crash();
    await second.promoteAlone();
    await second.sql(`${insert(2)} ${insert(3)}`);
    await first.must('start');
    await first.order({ type: 'follow', mayDiscard: true });
    expect(await first.look()).toMatchObject({ wasPrimary: true, fault: { kind: 'history' } });
  });

  test('does not connect a copy that was started by hand and has other records on the same timeline', async () => {
    const [primary, other] = await replicatingPair();
    await other.must('stop');
    other.shell(
      `rm data/standby.signal; echo '${insert(1)}' | postgres --single -D . -c synchronous_commit=local >/dev/null 2>&1`,
    );
    await primary.order({ type: 'synchronize', isOn: false });
    await primary.sql('INSERT INTO written SELECT generate_series(1, 3000)');
    await other.must('start');
    await other.order({ type: 'follow', mayDiscard: false });
    expect(await other.look()).toMatchObject({ fault: { kind: 'history' } });
    expect(await primary.look()).toMatchObject({ hasReplica: false });
  });

  test('says why a standby does not stream, and does not take a base backup for it', async () => {
    const [primary, standby] = await replicatingPair();
    await standby.sql("ALTER SYSTEM SET primary_conninfo = ''; SELECT pg_reload_conf();");
    await standby.until({ link: 'connecting', fault: { kind: 'link' } });
    await standby.must('stop');
    await primary.order({ type: 'synchronize', isOn: false });
    primary.shell(
      'PGAPPNAME=node-2 pg_basebackup -c fast --max-rate=32 -D backup >/dev/null 2>&1 & echo $! >backup.pid',
    );
    await primary.untilSql('SELECT count(*) FROM pg_stat_replication', '2');
    expect(await primary.look()).toMatchObject({ hasReplica: false });
    primary.shell('kill $(pgrep -P $(cat backup.pid)) $(cat backup.pid)');
    await primary.untilSql('SELECT count(*) FROM pg_replication_slots', '0');
    await primary.sql(`ALTER SYSTEM SET wal_keep_size = 0; ALTER ROLE replicator NOLOGIN; SELECT pg_reload_conf();
      ${'CHECKPOINT; SELECT pg_switch_wal();'.repeat(4)} CHECKPOINT;`);
    await standby.must('start');
    await expect(standby.order({ type: 'follow', mayDiscard: true })).rejects.toThrow('not permitted to log in');
    expect(await standby.look()).toMatchObject({ link: 'none', fault: { kind: 'link' } });
    await primary.sql('ALTER ROLE replicator LOGIN');
    await standby.order({ type: 'follow', mayDiscard: true });
    await standby.until({ link: 'connecting', fault: { kind: 'history' } });
  });

  test('promotes a standby whose limit is too low, and lets a primary lower its own', async () => {
    const [primary, standby] = await replicatingPair();
    configure(primary, 'max_connections = 150');
    await primary.must('stop', 'start', 'promote');
    await primary.sql(insert(1));
    await standby.until({ fault: { kind: 'apply', message: expect.stringMatching(/max_connections .* 150/) } });
    await primary.crash();
    await standby.must('promote');
    expect(await standby.sql(`${ROWS}; SHOW max_connections`)).toBe('1\n150');
    await standby.must('demote', 'stop', 'start', 'promote');
    expect(await standby.sql('SHOW max_connections')).toBe('100');
  });

  test('starts a primary that has crashed during a transaction with many subtransactions', async () => {
    const [node] = await twoNodes();
    node.create();
    await node.must('start');
    await node.promoteAlone();
    await node.sql(insert(1));
    node.sql(`BEGIN; ${`SAVEPOINT s; ${insert(2)}`.repeat(100)} SELECT pg_sleep(600);`).catch(() => {});
    await node.untilSql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", '1');
    await node.sql('CHECKPOINT');
    process.kill(node.pid, 'SIGKILL');
    await node.must('stop', 'start', 'promote');
    expect(await node.sql(ROWS)).toBe('1');
  });

  test('starts a standby that can open only with further WAL', async () => {
    const [primary, standby] = await replicatingPair();
    await primary.sql(insert(1));
    primary.sql(`BEGIN; ${`SAVEPOINT s; ${insert(2)}`.repeat(100)} SELECT pg_sleep(600);`).catch(() => {});
    await primary.untilSql("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", '1');
    const end = await primary.sql('CHECKPOINT; SELECT pg_current_wal_flush_lsn()');
    await standby.untilSql(`SELECT pg_last_wal_replay_lsn() >= '${end}'`, 't');
    await standby.must('stop');
    await primary.sql(
      "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE wait_event = 'PgSleep'; CHECKPOINT",
    );
    expect(await standby.run('start', { rejoins: true })).toMatchObject({ exitCode: OCF_EXIT.success });
    expect(await standby.sql(ROWS)).toBe('1');
  });

  test('takes over servers that were set up and started by hand, and keeps their source', async () => {
    const [primary, standby] = await twoNodes();
    primary.create();
    const source = `host=localhost port=${primary.port} user=replicator application_name=node-2`;
    configure(standby, `primary_conninfo = '${source}'`);
    primary.shell('pg_ctl -D . -l data/server.log start');
    standby.shell(
      `pg_basebackup -c fast -d '${source}' -D data; touch data/standby.signal; pg_ctl -D . -l data/server.log start`,
    );
    await primary.sql(`ALTER SYSTEM SET synchronous_standby_names = '"node-2"'; SELECT pg_reload_conf();`);
    await standby.until({ link: 'streaming' });
    await primary.until({ role: 'primary', isSynchronous: true, hasReplica: true });
    await primary.sql(insert(1));
    await primary.must('demote');
    await standby.must('promote');
    await waitingCommit(standby, 2);
    await standby.must('demote');
    await primary.promoteAlone();
    await primary.must('demote', 'promote');
    await standby.order({ type: 'follow', mayDiscard: true });
    expect(standby.shell('postgres -C primary_conninfo -D .')).toBe(source);
    await standby.order({ type: 'rebuild' });
    await standby.follow(false);
    expect(await standby.sql('SHOW primary_conninfo')).toContain("host='localhost'");
  });

  test('tells a copy from its original, and restored files from both', async () => {
    const [original, copy] = await twoNodes();
    original.create();
    original.shell(`pg_ctl -D . -l data/server.log start; pg_basebackup -c fast -R -D ${copy.data}; pg_ctl -D . stop`);
    for (const node of [original, copy]) await node.must('start', 'stop', 'start');
    const { unused, data } = await original.look();
    expect(unused).toMatchObject({ isCopy: false });
    expect(await copy.look()).toMatchObject({ link: 'none', unused: { ...(unused as object), isCopy: true } });
    await original.must('stop');
    original.shell('mv data old; cp -a old data');
    expect((await original.look()).data).not.toBe(data);
  });

  test('refuses a rebuild with tablespaces or without a primary, and changes nothing', async () => {
    const [primary, standby] = await replicatingPair();
    const { data } = await standby.look();
    await standby.order({ type: 'disconnect' });
    primary.shell('mkdir space');
    await primary.sql(`SET synchronous_commit = local; CREATE TABLESPACE fast LOCATION '${primary.root}/space'`);
    await expect(standby.order({ type: 'rebuild' })).rejects.toThrow('tablespaces fast');
    await primary.must('demote');
    await expect(standby.order({ type: 'rebuild' })).rejects.toThrow('not a primary');
    expect(await standby.look()).toMatchObject({ role: 'replica', data });
  });

  test('fails only the start for missing data, a wrong parameter or a wrong setting', async () => {
    const [node] = await twoNodes();
    const expectRefusal = async (exitCode: number, reason: string): Promise<void> => {
      expect(await node.run('start', { rejoins: true })).toEqual({
        exitCode,
        exitReason: expect.stringContaining(reason),
      });
      expect(await node.run('monitor')).toMatchObject({ exitCode: OCF_EXIT.notRunning });
      await node.must('stop');
    };
    await expectRefusal(NEEDS_COPY, 'no data');
    node.create();
    writeFileSync(join(node.data, 'postmaster.pid'), `${process.pid}\n`);
    node.reopen({ bindir: '/missing' });
    await expectRefusal(OCF_EXIT.notInstalled, '/missing/postgres is missing');
    node.reopen({ datadir: '' });
    await expectRefusal(OCF_EXIT.notConfigured, 'parameter datadir is not set');
    node.reopen({ start_opts: '-c work_mem=much' });
    await expectRefusal(OCF_EXIT.genericError, 'work_mem');
    node.reopen({ start_opts: `-c config_file=${node.root}/postgresql.conf -c 'cluster_name=two words'` });
    await node.must('start');
    expect(await node.sql('SHOW cluster_name')).toBe('two words');
    process.kill(node.pid, 'SIGSTOP');
    await node.must('stop');
    node.shell(': >data/global/pg_control');
    await expectRefusal(NEEDS_COPY, 'did not start');
  });
});
