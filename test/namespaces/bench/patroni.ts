/**
 * Debian's Patroni in synchronous mode, as the benchmark runs it. Its etcd is on the client's host, and never fails.
 *
 * Patroni has no floating address. The client writes to both hosts at once, which is faster than any proxy in front of them.
 */
import { join } from 'node:path';
import { waitFor } from '../../../tools/lab/deadline.ts';
import { POSTGRESQL_VERSION } from '../../../tools/lab/packages.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import type { HostSite } from '../host-site.ts';
import type { Database, Roles } from '../recipes/databases/database.ts';
import { RECOVERY_DEADLINE_MS } from '../recipes/databases/pair.ts';
import { postgresql } from '../recipes/databases/postgresql.ts';
import { HAS_BOOTED } from '../recipes/services/host-cluster.ts';
import { writeCommand } from '../recipes/services/service.ts';
import type { Product } from './replicated-database.ts';

const ETCD = '192.168.2.10:2379';
const ADDRESSES = ['192.168.2.121', '192.168.2.122'];
const CONFIGURATION = '/etc/patroni/config.yml';
const DIRECTORY = '/var/lib/postgresql/patroni';
const CONTROL = `patronictl -c ${CONFIGURATION}`;

/** Patroni accepts no shorter `ttl`. */
export const SHORTEST_TIMING = { ttl: 20, loop_wait: 1, retry_timeout: 5 };

const DATABASE: Database = {
  ...postgresql,
  pidFile: `${DIRECTORY}/postmaster.pid`,
  write: `numbers=$(cat)
    ${ADDRESSES.map((address) => `{ ${postgresql.write.replace(SERVICE_ADDRESS, address)}; } <<<"$numbers" &`).join('\n')}
    wait`,
  read: postgresql.read.replace(SERVICE_ADDRESS, `${ADDRESSES.join()} target_session_attrs=read-write`),
};

const configurationOf = (name: string, address: string, timing: object) => ({
  scope: 'site',
  name,
  restapi: { listen: '0.0.0.0:8008', connect_address: `${address}:8008` },
  etcd3: { host: ETCD },
  bootstrap: {
    dcs: { ...timing, synchronous_mode: true, postgresql: { use_pg_rewind: true } },
    pg_hba: ['replication', 'all'].map((database) => `host ${database} all 192.168.2.0/24 scram-sha-256`),
  },
  postgresql: {
    listen: '0.0.0.0:5432',
    connect_address: `${address}:5432`,
    data_dir: DIRECTORY,
    bin_dir: `/usr/lib/postgresql/${POSTGRESQL_VERSION}/bin`,
    use_unix_socket: true,
    parameters: { unix_socket_directories: '/run/postgresql' },
    authentication: {
      superuser: { username: 'postgres', password: 'superuser' },
      replication: { username: 'replicator', password: 'replicator' },
    },
  },
});

async function install(site: HostSite, timing: object): Promise<void> {
  const urls = [`--listen-client-urls=http://${ETCD}`, `--advertise-client-urls=http://${ETCD}`];
  site.spawnIn(CLIENT_NAME, ['etcd', `--data-dir=${join(site.shared, 'etcd')}`, ...urls], { stdio: 'ignore' });
  for (const host of site.hosts) host.powerOn();
  await Promise.all(
    site.hosts.map(async (host, index) => {
      await host.until(HAS_BOOTED);
      await host.must(`set -e; export DEBIAN_FRONTEND=noninteractive
        systemctl mask --now postgresql postgresql@${POSTGRESQL_VERSION}-main
        apt-get install --yes --no-upgrade --no-install-recommends patroni python3-etcd
        ${writeCommand(CONFIGURATION, JSON.stringify(configurationOf(host.name, ADDRESSES[index] ?? '', timing)))}
        systemctl enable patroni; systemctl restart patroni`);
    }),
  );
}

interface Member {
  readonly name: string;
  readonly role: string;
  readonly state: string;
}

/** `timing` replaces Patroni's default times. */
export const patroniWith =
  (timing: object = {}): Product =>
  async (site) => {
    await install(site, timing);
    const hostOf = (node: string) => (node === site.first.name ? site.first : site.second);
    const describe = async () => (await site.first.run('curl -sf http://127.0.0.1:8008/cluster')).stdout;
    const roles = async (): Promise<Roles | null> => {
      const members: readonly Member[] = JSON.parse((await describe()) || '{}').members ?? [];
      const [primary, replica] = ['leader', 'sync_standby'].map(
        (wanted) => members.find(({ role, state }) => role === wanted && /running|streaming/.test(state))?.name,
      );
      return primary && replica ? { primary, replica } : null;
    };
    return {
      database: DATABASE,
      untilRedundant: () => waitFor('a synchronous standby', RECOVERY_DEADLINE_MS, roles, describe, 500),
      switchOver: ({ primary, replica }) =>
        hostOf(primary).must(`${CONTROL} switchover --leader ${primary} --candidate ${replica} --force`),
      powerOff: (node) => hostOf(node).powerOff(),
      powerOn: (node) => hostOf(node).powerOn(),
      run: (node, script) => hostOf(node).must(`set -e\n${script}`),
      describe,
    };
  };
