/**
 * Benchmark setup for keepalived. VRRP moves only the address: nginx runs on both nodes, there is no fencing, and the
 * cluster links are not used.
 */
import { waitFor } from '../lab/deadline.ts';
import { SERVICE_ADDRESS } from '../lab/topology.ts';
import type { Contender, Running } from './contender.ts';

const SETTLE_DEADLINE_MS = 120_000;
const STATE_FILE = '/run/vrrp-state';

/**
 * Returns keepalived.conf. Both nodes have the same priority, so the service does not fail back. nginx is checked at
 * the shortest interval that keepalived allows.
 */
const configurationOf = (advertisementS: number): string => `global_defs {
  vrrp_version ${Number.isInteger(advertisementS) ? 2 : 3}
  script_user root
  enable_script_security
}
vrrp_script nginx {
  script "/usr/bin/pgrep -x nginx"
  interval 1
  fall 1
  rise 1
}
vrrp_instance service {
  state BACKUP
  nopreempt
  interface enp2s0
  virtual_router_id 51
  priority 100
  advert_int ${advertisementS}
  virtual_ipaddress {
    ${SERVICE_ADDRESS}/24 dev enp2s0
  }
  track_script {
    nginx
  }
  notify /srv/note-state
}
`;

const SERVICE = `set -eu
cat >/srv/note-state <<'END'
#!/bin/sh
echo "$3" >${STATE_FILE}
END
chmod 755 /srv/note-state
[ -e /srv/nyx/index.html ] || mount -n --bind /srv/nyx-lab/page /srv/nyx
[ -e /run/nginx.pid ] || nginx -c /etc/nyx-lab/nginx.conf
mkdir -p /etc/keepalived
printf %s "$1" >/etc/keepalived/keepalived.conf
exec keepalived --dont-fork --log-console --vrrp
`;

async function stateOf({ lab }: Running, node: string): Promise<string> {
  return (await lab.exec(node, ['cat', STATE_FILE])).stdout.trim();
}

const keepalivedWith = (advertisementS: number): Contender => ({
  name: `keepalived-${advertisementS}s`,
  system: 'keepalived',
  events: ['nginx-killed', 'switchover', 'failover'],
  service: ['sh', '-c', SERVICE, 'sh', configurationOf(advertisementS)],
  async settle(running) {
    await waitFor('one VRRP node to be active and the other to be backup', SETTLE_DEADLINE_MS, async () => {
      const states = await Promise.all(running.nodes.map((node) => stateOf(running, node)));
      return states.includes('BACKUP') && states.filter((state) => state !== 'BACKUP' && state !== '').length === 1;
    });
  },
  // On SIGTERM keepalived hands over the address, as it does at host shutdown. Init then restarts keepalived.
  moveOff: async ({ lab }, node) =>
    void (await lab.exec(node, ['sh', '-c', 'kill -TERM "$(cat /run/keepalived.pid)"'])),
  async restore({ lab }, event, node) {
    if (event === 'nginx-killed') await lab.exec(node, ['nginx', '-c', '/etc/nyx-lab/nginx.conf']);
  },
});

export const KEEPALIVED: readonly Contender[] = [1, 0.1].map(keepalivedWith);
