/**
 * Injects faults into two installed hosts while clients write through the mount. After each fault, no acknowledged line
 * may be missing, each alert must have arrived exactly once, and both nodes' status must match what the client sees.
 * Faults that need a separate kernel are in `pnpm test:drbd`.
 */
import type { JournalEntry } from '@nyx/crm/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import type { AddressWatch } from '../../tools/lab/address-watch.ts';
import { isToldOnce, newsIn } from '../../tools/lab/chat-news.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { useHosts } from './bed.ts';
import {
  bothThere,
  goesOnAlone,
  installOnHosts,
  reasonAgainstHosts,
  statusOn,
  untilServed,
  untilStatus,
  watchAddresses,
  webServer,
} from './installed-hosts.ts';
import { BUILD_DEADLINE_MS, currentPackage } from './nyx-package.ts';
import { canMakeNodes } from './permission.ts';
import { makeSharedDisk, missingLines, SHARED_DISK, startWriter } from './shared-disk.ts';
import type { SystemdHost } from './systemd-host.ts';

const reason = reasonAgainstHosts();
if (reason !== null) process.stderr.write(`the faults of two installed hosts are skipped: ${reason}\n`);

/** The response time of a slow BMC: noticeably long, but below the fence agent's timeout. */
const SLOW_BOARD_MS = 2500;

/** Runs the command on the last line of `nyxctl recover`, as the troubleshooting guide instructs. */
const recover = async (host: SystemdHost, absent: SystemdHost): Promise<void> => {
  const command = `nyxctl recover --confirm=${absent.name}`;
  await host.until(`nyxctl recover | tail -n 1 | grep -qx '  ${command}'`);
  await host.until(command);
};

describe.skipIf(!canMakeNodes || reason !== null)('two installed hosts with a shared disk', () => {
  const site = useHosts();
  let addresses: AddressWatch;
  /** The number of chat messages that belong to earlier faults. A late message counts against the next fault. */
  let explained = 0;

  /** Defines a fault test. `outage` says whether the fault must cause an outage alert. */
  const fault = (
    name: string,
    { outage }: { readonly outage: boolean },
    strike: (holder: SystemdHost, other: SystemdHost) => Promise<void>,
  ): void =>
    it(name, async () => {
      const told = (): readonly string[] => site().chat.slice(explained);
      try {
        await strike(...(await bothThere(site()))).finally(() => {
          site().power.answersAfterMs = 0;
          return site().plugBoards(true);
        });
        const [holder] = await bothThere(site());
        expect(await missingLines(site(), holder)).toEqual([]);
        await holder.until('nyxctl cleanup');
        await untilStatus(holder, 'the other host could take over', ({ takeoverGaps }) => takeoverGaps?.length === 0);
        await waitFor(
          'each news once',
          DEADLINE_MS,
          () => isToldOnce(told(), outage),
          () => told().join('\n'),
        );
      } finally {
        explained = site().chat.length;
      }
    });

  beforeAll(async () => {
    addresses = await watchAddresses(site());
    makeSharedDisk(site());
    await installOnHosts(site(), currentPackage(), SHARED_DISK);
    await Promise.all(site().hosts.map(startWriter));
  }, BUILD_DEADLINE_MS);

  fault('go on undisturbed without the USB link', { outage: false }, async (holder, other) => {
    const server = await webServer(holder);
    for (const state of ['down', 'up']) {
      await holder.must(`ip link set $(basename /sys/class/net/enx*) ${state}`);
      for (const host of [holder, other])
        await untilStatus(host, `link 1 ${state}`, ({ nodes }) =>
          nodes.some(({ links }) => links.map((link) => link.state).join() === `up,${state}`),
        );
    }
    expect(await webServer(holder)).toBe(server);
  });

  fault('start a web server again that was killed', { outage: true }, async (holder) => {
    await holder.must('pkill -KILL -x nginx');
    await untilStatus(holder, 'the failure', ({ failures }) =>
      failures.some(({ resource }) => resource === 'res_nginx'),
    );
    await untilServed(site(), holder);
  });

  fault(
    'move the service away from a host that has lost the network of its clients',
    { outage: true },
    async (holder, other) => {
      await site().plugService(holder, false);
      await goesOnAlone(site(), other, holder, 'online');
      await site().plugService(holder, true);
    },
  );

  fault('mount a file system again that was unmounted behind their back', { outage: true }, async (holder) => {
    await holder.must('umount --lazy /srv/nyx');
    await untilStatus(holder, 'the failure', ({ failures }) =>
      failures.some(({ resource }) => resource === 'res_filesystem'),
    );
    expect((await bothThere(site()))[0]).toBe(holder);
  });

  fault(
    'move a web server whose configuration is broken, show its words, and tell the chat',
    { outage: true },
    async (holder, other) => {
      const before = site().chat.length;
      await holder.must("echo 'broken;' >/etc/nginx/conf.d/broken.conf; kill $(cat /run/nginx.pid)");
      await untilServed(site(), other);
      await untilStatus(other, 'the words of nginx', ({ failures }) =>
        failures.some(({ reason }) => reason.includes('unknown directive')),
      );
      await waitFor('the news', DEADLINE_MS, () =>
        site()
          .chat.slice(before)
          .some((text) => text.includes(`back on ${other.name}`)),
      );
      await holder.must('rm /etc/nginx/conf.d/broken.conf; nyxctl cleanup nyx-service');
    },
  );

  fault(
    'take over from a dead host through a slow management board, which counts as working',
    { outage: true },
    async (holder, other) => {
      site().power.answersAfterMs = SLOW_BOARD_MS;
      await holder.powerOff();
      await goesOnAlone(site(), other, holder, 'fenced');
      const status = await statusOn(other);
      expect(status?.fencing.devices.filter(({ state }) => state === 'failing')).toEqual([]);
      expect((await bothThere(site()))[0]).toBe(other);
    },
  );

  fault(
    'wait for a person where the board died with its host, with the words of the agent',
    { outage: true },
    async (holder, other) => {
      await site().plugBoards(false);
      await holder.powerOff();
      const said = ({ nodes }: NonNullable<Awaited<ReturnType<typeof statusOn>>>) =>
        nodes.some(({ name, pending }) => name === holder.name && pending?.includes('Connection timed out'));
      await untilStatus(other, 'what is awaited', said);
      expect(await site().page()).toBeNull();
      await recover(other, holder);
      await goesOnAlone(site(), other, holder, 'fenced');
    },
  );

  fault(
    'wait for each other after a power cut of both, unless a person says that one is off',
    { outage: true },
    async (holder, other) => {
      // A change persists the state, including which alerts were delivered. Otherwise they would be sent again after
      // the power cut.
      await holder.must('nyxctl cleanup');
      await Promise.all([holder.powerOff(), other.powerOff()]);
      other.powerOn();
      await recover(other, holder);
      await goesOnAlone(site(), other, holder, 'fenced');
      expect((await bothThere(site()))[0]).toBe(other);
    },
  );

  fault('switch a frozen host off before they take over', { outage: true }, async (holder, other) => {
    await holder.freeze();
    await goesOnAlone(site(), other, holder, 'fenced');
    expect(holder.isRunning).toBe(false);
  });

  fault(
    'take nothing from a frozen host that cannot be isolated, and go on when it comes back',
    { outage: true },
    async (holder, other) => {
      const told = site().chat.length;
      await site().plugBoards(false);
      await holder.freeze();
      await waitFor('the news', DEADLINE_MS, () => newsIn(site().chat.slice(told)).includes('down'));
      await untilStatus(other, 'what is awaited', ({ fencing }) =>
        fencing.pending.some(({ target }) => target === holder.name),
      );
      expect((await other.run('mountpoint /srv/nyx')).status).not.toBe(0);
      await holder.thaw();
      expect((await bothThere(site()))[0]).toBe(holder);
    },
  );

  fault(
    'use the switched outlet where the management board does not answer',
    { outage: true },
    async (holder, other) => {
      await holder.must(
        `nyxctl fence add outlet fence_nyx_lab 'targets=[${holder.name}, ${other.name}]' ip=/mnt/shared/power --yes`,
      );
      await site().plugBoards(false);
      await holder.powerOff();
      await goesOnAlone(site(), other, holder, 'fenced');
      // The outlet may have powered the host off, or reported that it was already off. Both count.
      const lines = (await other.must('nyxctl events --since 0 --json')).split('\n');
      const events = lines.map((line): JournalEntry => JSON.parse(line));
      const isolation = events.findLast(({ kind, node }) => kind === 'fencing-succeeded' && node === holder.name);
      expect(isolation?.data).toMatchObject({ device: 'outlet' });
      await untilStatus(other, 'the outlet working', ({ fencing }) =>
        fencing.devices.some(({ id, state }) => id === 'outlet' && state === 'working'),
      );
    },
  );

  it('have never both had the address of the service', async () => {
    expect(await addresses.overlaps()).toEqual([]);
  });

  it('would have lost lines if both had mounted the disk', async () => {
    const [holder, other] = await bothThere(site());
    await other.must(`nyxctl maintenance on && mount --bind ${SHARED_DISK} /srv/nyx`);
    await waitFor('a lost line', DEADLINE_MS, async () => (await missingLines(site(), holder)).length > 0);
  });
});
