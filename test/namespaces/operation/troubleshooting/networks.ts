/** Situations in which a network fails, or another host disturbs it. */
import { once } from 'node:events';
import { expect } from 'vitest';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../../../tools/lab/topology.ts';
import type { HostSite } from '../../host-site.ts';
import { untilServed } from '../../support/installed-hosts.ts';
import { CONFIGURATION, FENCING, untilBothJoined } from './cluster.ts';
import { type Situation, untilNoProblem, untilProblem } from './scene.ts';

const CLIENT_ADDRESS = '192.168.2.10';

const block = (packets: string): string =>
  `nft 'table ip fault { chain input { type filter hook input priority 0; ${packets} drop; }; }'`;
const UNBLOCK = 'nft delete table ip fault';

async function onClient(site: HostSite, script: string): Promise<void> {
  const [status] = await once(site.spawnIn(CLIENT_NAME, ['bash', '-ec', script], { stdio: 'inherit' }), 'exit');
  expect(status, script).toBe(0);
}

export const NETWORK_SITUATIONS: readonly Situation[] = [
  {
    name: 'repairs the network between a running service and its client',
    follows: ['*healthy*'],
    async run({ active, untilUnserved }) {
      await active.must(block(`ip saddr ${CLIENT_ADDRESS}`));
      await untilUnserved();
      expect(await active.must('nyxctl status')).toMatch(/^.*\((healthy|degraded|no redundancy)\)/);
      await active.must(UNBLOCK);
    },
  },
  {
    name: 'opens the firewall port of a link',
    follows: ['A link is down'],
    async run({ active, printed }) {
      await active.must(block('udp dport 291'));
      await untilProblem(active, /Link 1 .* is down/);
      expect(await active.must(printed('nyxctl links'))).toMatch(/10\.77\.1.*down|down.*10\.77\.1/);
      await active.must(UNBLOCK);
      await untilNoProblem(active, /Link 1/);
    },
  },
  {
    name: 'brings up the interface of the floating address, which was down on both hosts',
    follows: ['The interface of a floating address is down'],
    async run({ site, active, idle, printed }) {
      const ifdown = `ip address save dev enp2s0 scope global to 192.168.2.120/30 >/run/own-address
        ip link set enp2s0 down; ip -4 address flush dev enp2s0`;
      const ifup = 'ip link set enp2s0 up; ip address restore </run/own-address';
      for (const host of [idle, active]) await host.must(ifdown);
      await untilProblem(active, /enp2s0 is administratively down/, 'down');
      const { stdout } = await active.run(printed('nyxctl doctor'));
      for (const { name } of site.hosts) expect(stdout).toMatch(new RegExp(`cannot\\s+start\\s+on\\s+${name}`));
      await idle.must(ifup);
      await untilServed(site, idle);
      expect(await active.must('ip -brief link show enp2s0')).not.toMatch(/[<,]UP/);
      await active.must(ifup);
      await untilNoProblem(active, /enp2s0/);
    },
  },
  {
    name: 'removes the floating address from another host',
    follows: ['Another host uses a floating address'],
    async run({ site, active }) {
      await onClient(site, `ip address add ${SERVICE_ADDRESS}/32 dev lo`);
      await untilProblem(active, /NYX_CLUSTER_ADDRESS_CONFLICT/);
      const [mac] = /(\w\w:){5}\w\w/.exec(await active.must('nyxctl status')) ?? [];
      await onClient(site, `ip link | grep -q ${mac}; ip address delete ${SERVICE_ADDRESS}/32 dev lo`);
      await untilNoProblem(active, /NYX_CLUSTER_ADDRESS_CONFLICT/);
    },
  },
  {
    name: 'ends a split brain without fencing',
    follows: ['Split brain'],
    configuration: CONFIGURATION.replace(FENCING, 'fencing: unfenced'),
    async run({ site, active }) {
      const countServers = async () =>
        (await Promise.all(site.hosts.map((host) => host.run('systemctl is-active nginx')))).filter(
          ({ status }) => status === 0,
        ).length;
      await active.must(block('udp dport { 290, 291 }'));
      await expect.poll(countServers, { interval: 500 }).toBe(2);
      await active.must(UNBLOCK);
      await untilBothJoined(active);
      await expect.poll(countServers, { interval: 500 }).toBe(1);
    },
  },
  {
    name: 'finds and stops the sender of a flood',
    follows: ['A ring port is flooded'],
    async run({ site, printed }) {
      const { first, shared } = site;
      const rejected = /NYX_CLUSTER_DATAGRAMS_REJECTED/;
      const flood = onClient(
        site,
        `ip route add 10.0.1.1 via 192.168.2.121
        until [ -e ${shared}/stop ]; do for _ in {1..500}; do echo; done >/dev/udp/10.0.1.1/290; sleep 0.2; done`,
      );
      await untilProblem(first, rejected);
      expect(await first.must(printed('nyxctl status'))).toMatch(rejected);
      expect(await first.must(printed('nyxctl ring'))).toMatch(new RegExp(`Refused[^]*${CLIENT_ADDRESS}`));
      await first.must('touch /mnt/shared/stop');
      await flood;
      await untilNoProblem(first, rejected);
    },
  },
];
