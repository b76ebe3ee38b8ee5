/** Starts a cluster with fence devices or a witness, and follows a database's recipe until the replica is current. */
import { join } from 'node:path';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { StoreServer } from '../../../../tools/lab/servers/store-server.ts';
import { CLIENT_NAME } from '../../../../tools/lab/topology.ts';
import type { Share } from '../../../documentation/shares.ts';
import type { HostSite } from '../../host-site.ts';
import { attachWatchdog, type HostWatchdog } from '../../support/host-watchdog.ts';
import { recipe } from '../../support/recipes.ts';
import { createDisk, installSoftware, startOnHosts } from '../services/host-cluster.ts';
import { expectReadyStandby, writeCommand } from '../services/service.ts';
import type { Database } from './database.ts';
import { DatabasePair } from './pair.ts';

export const PROTECTIONS = ['devices', 'witness'] as const;

export interface SiteKind {
  readonly protection: (typeof PROTECTIONS)[number];
  /** The data has a file system of its own, at {@link DATA_DISK}. */
  readonly hasDataDisk: boolean;
  /** The size of the database before the first fault. */
  readonly mebibytes: number;
}

export const DATA_DISK = '/srv/database';

/** With `timing: vm`, each takeover would take minutes. These timeouts still suit a busy machine. */
const WITNESS_TIMING = `timing: { profile: default, suspicion-timeout: 4s, token-timeout: 5s, consensus-timeout: 5s }
watchdog: { self-fencing: true, timeout: 25s }
`;

/** Returns the sections of the configuration. The witness runs on the client. */
async function addWitness(site: HostSite, watchdogs: Map<string, HostWatchdog>): Promise<string> {
  const server = await StoreServer.begin('nyx', {
    address: '192.168.2.10',
    port: 2225,
    directory: join(site.shared, 'witness'),
    spawn: (command) => site.spawnIn(CLIENT_NAME, command, {}),
  });
  for (const host of site.hosts) {
    await host.must(writeCommand('/etc/nyx/secrets/witness', server.credentials, '600'));
    const watchdog = await attachWatchdog(host, site.shared);
    watchdogs.set(host.name, watchdog);
    onTestFinished(watchdog.close);
  }
  const { backend, url, fingerprint } = server;
  const witness = { backend, url, fingerprint, credentials: { secret: 'witness' }, timeout: '8s' };
  return `${WITNESS_TIMING}witness: ${JSON.stringify(witness)}\n`;
}

/** The disk has room for the log and for a rebuild. The link keeps the data's usual path. */
const moveToDataDisk = (site: HostSite, { id, directory }: Database, mebibytes: number): string => `
  systemctl stop '${id}*'
  mknod /var/disk b ${createDisk(site.shared, 1024 + 5 * mebibytes)}
  echo '/var/disk ${DATA_DISK} ext4 defaults 0 0' >>/etc/fstab
  mount --mkdir ${DATA_DISK}
  set -- ${directory}; mv "$1" ${DATA_DISK}/data; ln -s ${DATA_DISK}/data "$1"`;

export async function setUpDatabase(
  site: HostSite,
  database: Database,
  kind: SiteKind,
  pages: Share,
): Promise<DatabasePair> {
  const watchdogs = new Map<string, HostWatchdog>();
  const protect = kind.protection === 'witness' ? () => addWitness(site, watchdogs) : undefined;
  // A database must work without the names of the nodes.
  const cluster = await startOnHosts(site, '', 'echo "127.0.0.1 localhost $(hostname)" >/etc/hosts', protect);
  const pair = new DatabasePair({ site, cluster, database, pages, watchdogs });
  onTestFailed(async () => {
    for (const { at, message } of await pair.eventsAfter(0)) process.stderr.write(`${at} ${message}\n`);
  });
  await installSoftware(site, recipe(database.id));
  await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  for (const node of pair.nodes) {
    if (kind.hasDataDisk) await pair.run(node, moveToDataDisk(site, database, kind.mebibytes));
    await pair.run(node, database.prepare ?? '');
  }
  for (const node of pair.nodes) await pair.run(node, `${pair.documented(`nyxctl database add ${database.id}`)} --yes`);
  const { primary } = await pair.untilRedundant();
  const check = 'nyxctl config show >/run/site.yaml; nyxctl config check /run/site.yaml 2>&1';
  expect(await pair.run(primary, check)).not.toContain('NYX_CONFIG_STARTED_AT_BOOT');
  await expectReadyStandby(pair.host(primary));
  await pair.run(primary, database.createTable);
  if (kind.mebibytes > 0) await pair.run(primary, database.grow(kind.mebibytes));
  // A backup has the database's secret, also if the configuration does not use it.
  expect(await pair.run(primary, 'nyxctl backup /run/first.nyx-backup 2>&1')).toContain(database.id);
  return pair;
}
