/** Runs `nyxctl database add` on hosts with systemd whose Redis already runs, and follows the guide until Nyx is left. */
import { describe, expect, it } from 'vitest';
import { Share } from '../../documentation/shares.ts';
import type { HostSite } from '../host-site.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { canRunSoftware } from '../support/permission.ts';
import { recipe } from '../support/recipes.ts';
import { skipReasonForSystemd } from '../systemd-host.ts';
import { DatabasePair } from './databases/pair.ts';
import { redis } from './databases/redis.ts';
import { installSoftware, startOnHosts } from './services/host-cluster.ts';

const DEADLINE = { timeout: 1_200_000 };
const CLIENT = 'REDISCLI_AUTH=$(cat /etc/nyx/secrets/redis) redis-cli';

async function startHosts(site: HostSite) {
  const cluster = await startOnHosts(site, '', '');
  const pair = new DatabasePair({ site, cluster, database: redis, pages: new Share('recipes'), watchdogs: new Map() });
  await installSoftware(site, recipe('redis'));
  await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
  for (const node of pair.nodes)
    await pair.run(node, 'cp -p /etc/redis/redis.conf /root; systemctl start redis-server');
  const [first = '', second = ''] = pair.nodes;
  return { pair, first, second, add: pair.documented('nyxctl database add redis') };
}

describe.skipIf(!canRunSoftware || skipReasonForSystemd() !== null)('nyxctl database add', () => {
  describe('with data on the second host', () => {
    const site = useHosts();

    it('keeps that data, also when the last primary is replaced, and when Nyx is left', DEADLINE, async () => {
      const { pair, first, second, add } = await startHosts(site());
      await pair.run(second, 'redis-cli config set save ""; redis-cli set owner second');
      expect(await pair.run(first, add)).toContain(`Next, on ${second}: ${add}`);
      await pair.run(second, add);
      expect(await pair.untilRedundant()).toEqual({ primary: second, replica: first });
      expect(await pair.run(first, 'nyxctl status')).toContain(`replica on ${first}: current`);
      expect(await pair.run(first, 'nyxctl config show')).not.toContain('redis-setup');
      for (const node of pair.nodes)
        expect(JSON.parse(await pair.run(node, `${add} --overwrite --json`))).toMatchObject({ changed: false });

      const reinstall = `rm -r /var/lib/redis/* /etc/redis/nyx.conf; cp -p /root/redis.conf /etc/redis
        systemctl unmask redis-server; systemctl start redis-server`;
      await pair.run(second, `nyxctl stop redis --yes; ${reinstall}; nyxctl start redis || true`);
      expect(await pair.run(second, add)).toContain(`${first} is not the primary`);
      // The other copy is empty, so no data is given up.
      await pair.run(second, `nyxctl database promote redis ${first}`);
      expect(await pair.untilRedundant()).toEqual({ primary: first, replica: second });
      expect(await pair.ask(second, `${CLIENT} get owner`)).toBe('second');

      await pair.run(second, `nyxctl standby ${second} --yes; ${reinstall}`);
      expect(await pair.run(second, `nyxctl unstandby ${second} || true; ${add}`)).toContain(`${second} is current`);

      await pair.run(first, 'nyxctl resource remove redis-ip --yes; nyxctl resource remove redis --yes');
      await pair.run(
        first,
        recipe('redis')
          .text.match(/^ {4}systemctl .*/gm)
          ?.join('\n') ?? 'false',
      );
      expect(await pair.ask(first, `${CLIENT} append owner !; ${CLIENT} get owner`)).toBe('7\nsecond!');
    });
  });

  describe('with data on both hosts', () => {
    const site = useHosts();

    it('needs --overwrite, and then loses no write to a broken replication', DEADLINE, async () => {
      const { pair, first, second, add } = await startHosts(site());
      for (const node of pair.nodes) await pair.run(node, `redis-cli set owner ${node}`);
      await pair.run(first, `echo 'rename-command CONFIG ""' >>/etc/redis/redis.conf`);
      expect(await pair.ask(first, `${add} 2>&1`)).toContain('renames the command CONFIG');
      await pair.run(first, 'cp -p /root/redis.conf /etc/redis; systemctl is-active redis-server');
      await pair.run(first, add);
      expect(await pair.ask(second, `${add} 2>&1`)).toContain('have user data');
      expect(await pair.ask(second, 'redis-cli get owner')).toBe(second);
      const [, former] = (await pair.run(second, `${add} --overwrite`)).match(/former files are in (\S+)/) ?? [];
      await pair.run(second, `grep -rq ${second} ${former}`);
      expect(await pair.ask(second, `${CLIENT} get owner`)).toBe(first);
      expect(await pair.ask(first, `nyxctl database rebuild redis ${first} 2>&1`)).toContain('never rebuilt');
      expect(await pair.run(first, 'nyxctl database rebuild redis --yes')).toContain(`on ${second} is current`);

      // This client does not wait for the replica.
      await pair.dropPackets(second, [`ip daddr != 127.0.0.0/8 tcp dport ${redis.port}`]);
      const write = `${CLIENT} client kill type replica >/dev/null; seq 900 | sed 's/.*/set key& &/' | ${CLIENT} | grep -c OK`;
      const acknowledged = Number(await pair.ask(first, write));
      await pair.untilCopy(second, 'broken');
      expect(await pair.ask(second, 'nyxctl status')).toContain(`replica on ${second}: broken`);
      await pair.powerOff(first);
      await pair.untilStatus('the fencing', ({ nodes }) => nodes.some(({ state }) => state === 'fenced'));
      await pair.untilCopy(second, 'outdated');
      expect(await pair.ask(second, `nyxctl database promote redis ${second} 2>&1`)).toMatch(
        /not online.*keys: 1.*--accept-data-loss/s,
      );
      await pair.dropPackets(second, []);
      pair.powerOn(first);
      expect(await pair.untilRedundant()).toEqual({ primary: first, replica: second });
      expect(Number(await pair.ask(second, `${CLIENT} dbsize`))).toBe(acknowledged + 1);
    });
  });
});
