/** Builds a site with the package of 1.0.0-rc.5, and follows that release's recipe for a database. */
import { onTestFailed } from 'vitest';
import { waitFor } from '../../../../tools/lab/deadline.ts';
import { SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import { Share } from '../../../documentation/shares.ts';
import { git } from '../../../other-build/checkout.ts';
import type { HostSite } from '../../host-site.ts';
import { EXTEND_RESTART_TIMEOUT } from '../../support/installed-hosts.ts';
import { blockWith, recipeIn } from '../../support/recipes.ts';
import { RELEASE } from '../../support/released-package.ts';
import { installSoftware, startOnHosts } from '../services/host-cluster.ts';
import { addResources } from '../services/service.ts';
import { type Database, PASSWORD, type Roles } from './database.ts';
import { mariadb } from './mariadb.ts';
import { DatabasePair, RECOVERY_DEADLINE_MS } from './pair.ts';
import { postgresql } from './postgresql.ts';
import { redis } from './redis.ts';

/** What the release's page says in words. Its status does not know the replica. */
export interface ReleasedDatabase extends Database {
  /** Each step is a host, and either words that select a block of the page, or a script. */
  readonly steps: readonly (readonly [host: 0 | 1, step: { readonly block: string } | string])[];
  /** A script that succeeds on the primary once the replica is current. */
  readonly hasReplica: string;
  /** The release refuses `nyxctl move`. */
  readonly movesByStandby?: boolean;
}

/** Without the rule, every primary writes alone, so a client waits for the replica after each write. */
const REDIS_WRITE = `exec 3<>/dev/tcp/${SERVICE_ADDRESS}/6379 || exit
ask() { printf '%s\\r\\n' "$1" >&3 && read -r reply <&3 && [[ $reply == [+:]* ]]; }
ask 'AUTH ${PASSWORD}' || exit
while read -r n && ask "SADD written $n" && ask 'WAIT 1 1000'; do echo "$n"; done`;

export const RELEASED_DATABASES: readonly ReleasedDatabase[] = [
  {
    ...redis,
    write: REDIS_WRITE,
    steps: [
      [0, { block: 'redis.conf' }],
      [1, { block: 'redis.conf' }],
    ],
    hasReplica: `REDISCLI_AUTH=${PASSWORD} redis-cli info replication | grep state=online`,
  },
  {
    ...mariadb,
    steps: [
      [0, { block: '90-cluster.cnf' }],
      [1, { block: '90-cluster.cnf' }],
      [0, { block: 'CREATE USER' }],
      [1, { block: 'mariadb-dump' }],
      [0, 'service mariadb stop'],
    ],
    hasReplica: `[ "$(mariadb -Ne "SHOW STATUS WHERE variable_name RLIKE 'semi_sync_master_(clients|status)'" | cut -f 2 | xargs)" = '1 ON' ]`,
    movesByStandby: true,
  },
  {
    ...postgresql,
    steps: [
      [0, { block: 'pg_hba.conf' }],
      [1, { block: 'pg_hba.conf' }],
      [0, { block: 'CREATE ROLE' }],
      [1, { block: 'pg_basebackup' }],
      [0, 'pg_ctlcluster "$(ls /etc/postgresql)" main stop'],
    ],
    hasReplica: `runuser -u postgres -- psql -Atc 'SELECT sync_state FROM pg_stat_replication' | grep -x -e sync -e quorum`,
  },
];

/** Waits for a primary other than `former` with a replica that the release would promote. */
export async function untilReplicating(
  pair: DatabasePair,
  database: ReleasedDatabase,
  former?: string,
): Promise<Roles> {
  const probe = async (): Promise<Roles | null> => {
    const roles = await pair.untilPromoted(former);
    const { status } = await pair.host(roles.primary).run(database.hasReplica);
    const now = await pair.untilStatus('an idle cluster', ({ settled }) => settled);
    const isPromised = database.movesByStandby || now.takeoverGaps?.length === 0;
    return status === 0 && isPromised && pair.rolesIn(now)?.primary === roles.primary ? roles : null;
  };
  return waitFor('a replica', RECOVERY_DEADLINE_MS, probe, () => pair.describe(), 500);
}

/** The site's shared directory must have the release's package as `nyx.deb`. */
export async function setUpRelease(site: HostSite, database: ReleasedDatabase): Promise<DatabasePair> {
  // The index of the manual pages takes longer than the package.
  const install = `set -e; rm -f /var/lib/man-db/auto-update
    dpkg --force-unsafe-io --install /mnt/shared/nyx.deb\n${EXTEND_RESTART_TIMEOUT}`;
  const cluster = await startOnHosts(site, '', '', undefined, install);
  const pair = new DatabasePair({ site, cluster, database, pages: new Share('recipes'), watchdogs: new Map() });
  onTestFailed(async () => {
    for (const { at, message } of await pair.eventsAfter(0)) process.stderr.write(`${at} ${message}\n`);
  });
  const text = git('show', `${RELEASE.commit}:docs/guides/recipes/${database.id}.md`);
  const isDebian13 = (await site.first.must('cat /etc/debian_version')).startsWith('13');
  const page = recipeIn(isDebian13 && database.id === postgresql.id ? text.replaceAll(/\b15\b/g, '17') : text);
  await installSoftware(site, page);
  await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  await site.first.must(`echo ${PASSWORD} | ${blockWith(page, 'secret set')}`);
  for (const [host, step] of database.steps) {
    const script = typeof step === 'string' ? step : blockWith(page, step.block);
    await pair.run(pair.nodes[host] ?? '', script.replaceAll('PRIMARY', site.first.name));
  }
  await addResources(site.first, await site.first.must('nyxctl config show'), page.documents.join('\n'));
  await pair.run((await untilReplicating(pair, database)).primary, database.createTable);
  return pair;
}
