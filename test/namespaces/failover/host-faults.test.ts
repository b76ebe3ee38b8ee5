/**
 * Injects faults into two installed hosts while clients write through the mount. After each fault, no acknowledged line
 * may be missing, each alert must have arrived exactly once, and both nodes' status must match what the client sees.
 * Faults that need a separate kernel are in `pnpm e2e drbd`.
 */
import type { JournalEntry } from '@nyx/contract';
import { beforeAll, describe, expect, it } from 'vitest';
import type { AddressWatch } from '../../../tools/lab/clients/address-watch.ts';
import { DEADLINE_MS, waitFor } from '../../../tools/lab/deadline.ts';
import { alertKindsIn, isAlertedOnce } from '../../../tools/lab/servers/chat-alerts.ts';
import {
  installOnHosts,
  skipReasonForHosts,
  statusOn,
  untilBothOnline,
  untilRunsAlone,
  untilServed,
  untilStatus,
  watchAddresses,
  webServer,
} from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { makeSharedDisk, missingLines, SHARED_DISK, startWriter } from '../support/shared-disk.ts';
import type { SystemdHost } from '../systemd-host.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the faults of two installed hosts are skipped: ${reason}\n`);

/** The response time of a slow BMC: noticeably long, but below the fence agent's timeout. */
const SLOW_BMC_MS = 2500;

/** Runs the command on the last line of `nyxctl recover`, as the troubleshooting guide instructs. */
const recover = async (host: SystemdHost, absent: SystemdHost): Promise<void> => {
  const command = `nyxctl recover --confirm=${absent.name}`;
  await host.until(`nyxctl recover | tail -n 1 | grep -qx '  ${command}'`);
  await host.until(command);
};

describe.skipIf(!canMakeNodes || reason !== null)('two installed hosts with a shared disk', () => {
  const site = useHosts();
  let addresses: AddressWatch;
  /**
   * The number of chat alerts already attributed to earlier faults. An alert that arrives late is attributed to the
   * next fault.
   */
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
        await strike(...(await untilBothOnline(site()))).finally(() => {
          site().power.answersAfterMs = 0;
          return site().plugBmcs(true);
        });
        const [holder] = await untilBothOnline(site());
        expect(await missingLines(site(), holder)).toEqual([]);
        await holder.until('nyxctl cleanup');
        await untilStatus(holder, 'the other host could take over', ({ takeoverGaps }) => takeoverGaps?.length === 0);
        await waitFor(
          'each alert exactly once',
          DEADLINE_MS,
          () => isAlertedOnce(told(), outage),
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

  fault('keep the service running without the USB link', { outage: false }, async (holder, other) => {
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

  fault('restart a web server that was killed', { outage: true }, async (holder) => {
    await holder.must('pkill -KILL -x nginx');
    await untilStatus(holder, 'the failure', ({ failures }) =>
      failures.some(({ resource }) => resource === 'res_nginx'),
    );
    await untilServed(site(), holder);
  });

  fault(
    'move the service away from a host that has lost the client network',
    { outage: true },
    async (holder, other) => {
      await site().plugService(holder, false);
      await untilRunsAlone(site(), other, holder, 'online');
      await site().plugService(holder, true);
    },
  );

  fault('remount a file system that was unmounted outside Nyx', { outage: true }, async (holder) => {
    await holder.must('umount --lazy /srv/nyx');
    await untilStatus(holder, 'the failure', ({ failures }) =>
      failures.some(({ resource }) => resource === 'res_filesystem'),
    );
    expect((await untilBothOnline(site()))[0]).toBe(holder);
  });

  fault(
    'move a web server with an invalid configuration, show its error and send an alert',
    { outage: true },
    async (holder, other) => {
      const before = site().chat.length;
      await holder.must("echo 'broken;' >/etc/nginx/conf.d/broken.conf; kill $(cat /run/nginx.pid)");
      await untilServed(site(), other);
      await untilStatus(other, 'the error message of nginx', ({ failures }) =>
        failures.some(({ reason }) => reason.includes('unknown directive')),
      );
      await waitFor('the recovery alert', DEADLINE_MS, () =>
        site()
          .chat.slice(before)
          .some((text) => text.includes(`running again on ${other.name}`)),
      );
      await holder.must('rm /etc/nginx/conf.d/broken.conf; nyxctl cleanup nyx-service');
    },
  );

  fault('fail over through a slow BMC without marking it as failing', { outage: true }, async (holder, other) => {
    site().power.answersAfterMs = SLOW_BMC_MS;
    await holder.powerOff();
    await untilRunsAlone(site(), other, holder, 'fenced');
    const status = await statusOn(other);
    expect(status?.fencing.devices.filter(({ state }) => state === 'failing')).toEqual([]);
    expect((await untilBothOnline(site()))[0]).toBe(other);
  });

  fault(
    "wait for an operator and show the fence agent's error if the BMC died with its host",
    { outage: true },
    async (holder, other) => {
      await site().plugBmcs(false);
      await holder.powerOff();
      const said = ({ nodes }: NonNullable<Awaited<ReturnType<typeof statusOn>>>) =>
        nodes.some(({ name, pending }) => name === holder.name && pending?.includes('Connection timed out'));
      await untilStatus(other, 'the reason for the blocked failover', said);
      expect(await site().page()).toBeNull();
      await recover(other, holder);
      await untilRunsAlone(site(), other, holder, 'fenced');
    },
  );

  fault(
    'wait for each other after both lose power, until an operator confirms that one is off',
    { outage: true },
    async (holder, other) => {
      // Run a cleanup to force the cluster state to disk, including which alerts were delivered. Otherwise they would
      // be sent again after the power cut.
      await holder.must('nyxctl cleanup');
      await Promise.all([holder.powerOff(), other.powerOff()]);
      other.powerOn();
      await recover(other, holder);
      await untilRunsAlone(site(), other, holder, 'fenced');
      expect((await untilBothOnline(site()))[0]).toBe(other);
    },
  );

  fault('power off a frozen host before taking over', { outage: true }, async (holder, other) => {
    await holder.freeze();
    await untilRunsAlone(site(), other, holder, 'fenced');
    expect(holder.isRunning).toBe(false);
  });

  fault(
    'do not take over from a frozen host that cannot be fenced, and continue when it resumes',
    { outage: true },
    async (holder, other) => {
      const told = site().chat.length;
      await site().plugBmcs(false);
      await holder.freeze();
      await waitFor('the outage alert', DEADLINE_MS, () => alertKindsIn(site().chat.slice(told)).includes('down'));
      await untilStatus(other, 'the pending fencing', ({ fencing }) =>
        fencing.pending.some(({ target }) => target === holder.name),
      );
      expect((await other.run('mountpoint /srv/nyx')).status).not.toBe(0);
      await holder.thaw();
      expect((await untilBothOnline(site()))[0]).toBe(holder);
    },
  );

  fault('use the switched outlet if the BMC does not respond', { outage: true }, async (holder, other) => {
    await holder.must(
      `nyxctl fence-device add outlet fence_nyx_lab 'targets=[${holder.name}, ${other.name}]' ip=/mnt/shared/power --yes`,
    );
    await site().plugBmcs(false);
    await holder.powerOff();
    await untilRunsAlone(site(), other, holder, 'fenced');
    // The fence device (a switched outlet) may have powered the host off or found it already off. Both count as
    // successful fencing.
    const lines = (await other.must('nyxctl events --since 0 --json')).split('\n');
    const events = lines.map((line): JournalEntry => JSON.parse(line));
    const fencing = events.findLast(({ kind, node }) => kind === 'fencing-succeeded' && node === holder.name);
    expect(fencing?.data).toMatchObject({ device: 'outlet' });
    await untilStatus(other, 'the outlet working', ({ fencing }) =>
      fencing.devices.some(({ id, state }) => id === 'outlet' && state === 'working'),
    );
  });

  it('never had the service address at the same time', async () => {
    expect(await addresses.overlaps()).toEqual([]);
  });

  it('would have lost lines if both had mounted the disk', async () => {
    const [holder, other] = await untilBothOnline(site());
    await other.must(`nyxctl maintenance on && mount --bind ${SHARED_DISK} /srv/nyx`);
    await waitFor('a lost line', DEADLINE_MS, async () => (await missingLines(site(), holder)).length > 0);
  });
});
