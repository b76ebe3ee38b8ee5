import { createInterface } from 'node:readline';
import type { StatusView } from '@nyx/contract';
import { describe, expect, it } from 'vitest';
import { nodesConfiguration } from '../../tools/lab/cluster-files.ts';
import type { ClusterSession } from '../../tools/lab/cluster-session.ts';
import { waitFor } from '../../tools/lab/deadline.ts';
import { endCommand } from '../../tools/lab/lab-client.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { Share } from '../documentation/shares.ts';
import { DEADLINE_MS, otherThan, useCluster } from './bed.ts';
import { canRunSoftware } from './permission.ts';
import { applyResources, recipe, runOn, withLocalPostgres } from './recipes.ts';

const instancesOf = (status: StatusView, id: string) =>
  status.resources.find((each) => each.id === id)?.instances ?? [];

/** Returns the node that has both the promoted database and its address, or null. */
function writableOn(status: StatusView, id: string): string | null {
  const promoted = instancesOf(status, id).filter(({ role }) => role === 'Promoted');
  const address = status.resources.find((each) => each.id === `${id}-ip`);
  const [only] = promoted;
  return promoted.length === 1 && only && address?.state === 'started' && address.node === only.node ? only.node : null;
}

/** Waits until a node other than `former` accepts writes, and returns that node. */
async function untilWritable(session: ClusterSession, id: string, former?: string): Promise<string> {
  const status = await session.untilStatus(`${id} promoted elsewhere, and its address there`, DEADLINE_MS, (each) => {
    const node = writableOn(each, id);
    return node !== null && node !== former;
  });
  return writableOn(status, id) ?? '';
}

const untilBothRun = (session: ClusterSession, id: string): Promise<StatusView> =>
  session.untilStatus(`${id} on both nodes`, DEADLINE_MS, (status) => instancesOf(status, id).length === 2);

describe.skipIf(!canRunSoftware)("Debian's databases with unmodified agents", () => {
  const cluster = useCluster(
    { isWatched: false, configuration: nodesConfiguration({ nodes: 2, fencingTakesSeconds: 0 }) },
    (session) =>
      session.untilStatus('all nodes online', DEADLINE_MS, ({ nodes }) =>
        nodes.every(({ state }) => state === 'online'),
      ),
  );

  it('Redis: keeps its data through a failover and a switchover', async () => {
    const session = cluster();
    const { documents, commands } = recipe('Redis');
    for (const node of session.nodes) await runOn(session, node, commands.join('\n'));
    const password = /requirepass (\S+)/.exec(commands.join('\n'))?.[1] ?? '';
    const redis = (words: string): Promise<string> =>
      runOn(session, CLIENT_NAME, `redis-cli -h ${SERVICE_ADDRESS} -a ${password} --no-auth-warning ${words}`);
    /** Writes a value and waits until the replica has it. */
    const write = async (value: string): Promise<void> => {
      expect(await redis(`set told "${value}"`)).toBe('OK');
      await waitFor('a replica that has the write', DEADLINE_MS, async () => (await redis('wait 1 1000')) === '1');
    };

    await applyResources(session, documents.join('\n'));
    const first = await untilWritable(session, 'redis');
    await untilBothRun(session, 'redis');
    await write('before the failure');
    await session.lab.kill(first);
    const second = await untilWritable(session, 'redis', first);
    expect(await redis('get told')).toBe('before the failure');

    await session.lab.start(first);
    await untilBothRun(session, 'redis');
    expect(await untilWritable(session, 'redis')).toBe(second);
    await write('after it');
    await session.lab.api(first).standby([second], false, { timeoutMs: DEADLINE_MS });
    expect(await untilWritable(session, 'redis')).toBe(first);
    expect(await redis('get told')).toBe('after it');
    await session.lab.api(first).unstandby([second], { timeoutMs: DEADLINE_MS });
    await untilBothRun(session, 'redis');
    await write('in the end');
  });

  it('PostgreSQL: loses no acknowledged commit in a failover', async () => {
    const session = cluster();
    const { documents, commands } = recipe('PostgreSQL');
    await layOutPostgres(session, commands);
    await applyResources(session, documents.join('\n'));
    const first = await untilWritable(session, 'postgresql');
    const second = otherThan(session, first);
    await untilSynchronous(session, second);

    const writer = await CommitWriter.begin(session);
    await waitFor('commits', DEADLINE_MS, () => writer.acknowledged.length > 20);
    await session.lab.kill(first);
    expect(await untilWritable(session, 'postgresql', first)).toBe(second);
    const atTakeover = writer.acknowledged.length;
    await waitFor('commits on the other node', DEADLINE_MS, () => writer.acknowledged.length > atTakeover + 5);
    writer.end();
    const stored = new Set((await query(session, 'SELECT n FROM told')).split('\n').map(Number));
    expect(writer.acknowledged.filter((number) => !stored.has(number))).toEqual([]);

    await session.lab.start(first);
    // Do not wait for the stop that follows the failed start. The documented recovery commands must be safe even while
    // that stop is still running.
    await session.untilStatus('a failed start on the former primary', DEADLINE_MS, ({ failures }) =>
      failures.some(({ node, reason }) => node === first && reason.includes('PGSQL.lock')),
    );
    const pages = new Share('databases');
    await runOn(session, first, pages.takeBlock(commands.at(-1) ?? ''));
    expect(pages.left).toEqual([]);
    await untilSynchronous(session, first);
    expect(await untilWritable(session, 'postgresql')).toBe(second);
  });
});

const ADDRESS_OF_APPLICATION = `host=${SERVICE_ADDRESS} dbname=application user=application password=application connect_timeout=2`;

const query = (session: ClusterSession, statement: string): Promise<string> =>
  runOn(session, CLIENT_NAME, `psql "${ADDRESS_OF_APPLICATION}" -Atc "${statement}"`);

/** Runs the documented setup commands, starting from the empty running database that the Debian packages create. */
async function layOutPostgres(session: ClusterSession, commands: readonly string[]): Promise<void> {
  const [first = '', second = ''] = session.nodes;
  const [onFirst = '', onBoth = '', onSecond = ''] = commands;
  const installed = withLocalPostgres('rm -rf /etc/postgresql/15\npg_createcluster 15 main -- --no-sync >&2');
  await Promise.all(session.nodes.map((node) => runOn(session, node, installed)));
  await runOn(session, first, withLocalPostgres(`pg_ctlcluster 15 main start\n${onFirst}`));
  const application = "CREATE ROLE application LOGIN PASSWORD 'application'";
  const database = 'CREATE DATABASE application OWNER application';
  await runOn(session, first, `runuser -u postgres -- psql -c "${application}" -c "${database}"`);
  for (const node of session.nodes) await runOn(session, node, onBoth);
  await runOn(session, second, onSecond);
  await runOn(session, first, withLocalPostgres('pg_ctlcluster 15 main stop'));
}

/** Waits until `node` is a synchronous standby. */
const untilSynchronous = (session: ClusterSession, node: string): Promise<unknown> => {
  const attribute = `/run/nyx/programs/crm_attribute -l forever -N ${node} -n postgresql-data-status -G -q`;
  return waitFor(`a synchronous standby on ${node}`, DEADLINE_MS, async () => {
    const { stdout } = await session.lab.exec(node, ['sh', '-c', attribute]);
    return stdout.trim() === 'STREAMING|SYNC';
  });
};

/** A client that commits consecutive numbers and records the ones that the database acknowledges. */
class CommitWriter {
  readonly acknowledged: number[] = [];
  readonly #end: () => void;

  private constructor(end: () => void) {
    this.#end = end;
  }

  static async begin(session: ClusterSession): Promise<CommitWriter> {
    await query(session, 'CREATE TABLE told (n int PRIMARY KEY)');
    // The timeout ends a psql that waits for a dead server. It also covers the start of psql, which takes seconds on a busy machine.
    const insert = `timeout 15 psql "${ADDRESS_OF_APPLICATION}" -qc "INSERT INTO told VALUES ($n)" && echo $n`;
    const loop = `n=0; while :; do n=$((n + 1)); ${insert}; done`;
    const child = await session.lab.spawnIn(CLIENT_NAME, ['sh', '-c', loop], { stdio: ['ignore', 'pipe', 'ignore'] });
    const writer = new CommitWriter(() => endCommand(child));
    if (child.stdout) {
      createInterface({ input: child.stdout }).on('line', (line) => writer.acknowledged.push(Number(line)));
    }
    return writer;
  }

  end(): void {
    this.#end();
  }
}
