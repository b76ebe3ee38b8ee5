/**
 * What the documentation promises of two installed hosts: what systemd, people and power cuts do to them, with `fence_ipmilan` and the management
 * boards that it really talks to. Each test begins once both are there.
 */

import type { JournalEntry } from '@nyx/crm/contract';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { DEADLINE_MS, waitFor } from '../lab/deadline.ts';
import { findProgram } from '../lab/packages.ts';
import { AddressWatch } from './address-watch.ts';
import { useHosts } from './bed.ts';
import { bothThere, installOnHosts, statusOn, untilServed, untilStatus } from './installed-hosts.ts';
import { BUILD_DEADLINE_MS, currentPackage, reasonAgainstPackage } from './nyx-package.ts';
import { canMakeNodes } from './permission.ts';
import { reasonAgainstSystemd, type SystemdHost } from './systemd-host.ts';

const reason =
  reasonAgainstSystemd() ??
  reasonAgainstPackage() ??
  (findProgram('ipmi_sim') === null ? 'openipmi is not installed (pnpm lab packages --install --software)' : null);
if (reason !== null) process.stderr.write(`the tests of two installed hosts are skipped: ${reason}\n`);

/** More than a person would wait, and less than an agent does before it gives a management board up. */
const SLOW_BOARD_MS = 2500;

const property = (host: SystemdHost, name: string): Promise<string> =>
  host.must(`systemctl show --value --property=${name} nyxd.service`);

/** Where the host keeps what {@link logIn} has shown to root. */
const TERMINAL = '/run/terminal';

/** Somebody sits at a terminal of the host. */
async function logIn(host: SystemdHost): Promise<void> {
  const session = `setsid script --quiet --flush --command 'login -f root' ${TERMINAL}`;
  await host.must(`(tail -f /dev/null | ${session}) >/dev/null 2>&1 &`);
  await host.until('who | grep -q ^root');
}

const webServer = (host: SystemdHost): Promise<string> => host.must('cat /run/nginx.pid');

describe.skipIf(!canMakeNodes || reason !== null)('two installed hosts', () => {
  const site = useHosts();
  let addresses: AddressWatch;

  /** Waits until `holder` serves, and says so and that its peer is in that state. */
  const goesOnAlone = async (holder: SystemdHost, peer: SystemdHost, state: string): Promise<void> => {
    await untilServed(site(), holder);
    await untilStatus(
      holder,
      `${peer.name} ${state}, and everything here`,
      ({ nodes, resources, settled }) =>
        settled &&
        nodes.some((node) => node.name === peer.name && node.state === state) &&
        resources.every((resource) => resource.state === 'started' && resource.node === holder.name),
    );
  };

  /** Copies the last line that `nyxctl recover` prints, as the page for the night says, and runs it. */
  const recover = async (host: SystemdHost, absent: SystemdHost): Promise<void> => {
    const command = `nyxctl recover --confirm=${absent.name}`;
    await host.until(`nyxctl recover | tail -n 1 | grep -qx '  ${command}'`);
    await host.until(command);
  };

  beforeAll(async () => {
    const built = currentPackage();
    addresses = await AddressWatch.on({
      nodes: site().hosts.map(({ name }) => name),
      spawnIn: (node, command, options) => site().spawnIn(node, command, options),
      // The site takes the addresses of a host away once nothing of it runs any more.
      offAtMs: async () => null,
    });
    await installOnHosts(site(), built);
  }, BUILD_DEADLINE_MS);
  beforeEach(async () => {
    site().power.answersAfterMs = 0;
    await site().plugBoards(true);
  });

  it('are upgraded one after the other while the service runs on', async () => {
    const [holder, other] = await bothThere(site());
    const server = await webServer(holder);
    const daemons = await Promise.all([holder, other].map((host) => property(host, 'MainPID')));
    await other.must('dpkg --install /mnt/shared/nyx.deb');
    await holder.must('dpkg --install /mnt/shared/nyx.deb');
    const [now] = await bothThere(site());
    expect(now).toBe(holder);
    expect(await webServer(holder)).toBe(server);
    expect(daemons).not.toContain(await property(holder, 'MainPID'));
    expect(daemons).not.toContain(await property(other, 'MainPID'));
  });

  it('go on undisturbed when the daemon is killed or restarted', async () => {
    const [holder] = await bothThere(site());
    const server = await webServer(holder);
    for (const how of ['systemctl kill --kill-who=main --signal=KILL nyxd', 'systemctl restart nyxd']) {
      const daemon = await property(holder, 'MainPID');
      await holder.must(how);
      await holder.until(`! systemctl show --value --property=MainPID nyxd | grep -qx -e ${daemon} -e 0`);
      expect((await bothThere(site()))[0]).toBe(holder);
      expect(await webServer(holder)).toBe(server);
    }
  });

  it('restart in turn, also where the ring of the first is gone already', async () => {
    const [holder, other] = await bothThere(site());
    const [server, daemon] = [await webServer(holder), await property(holder, 'MainPID')];
    // Without its file systemd does not start nyxd again.
    await other.must(`nyxctl announce-restart --within 5min
      mv /etc/nyx/nyx.yaml /etc/nyx/aside
      systemctl kill --kill-who=main --signal=KILL nyxd`);
    await untilStatus(holder, 'its peer lost', ({ nodes }) => nodes.some(({ state }) => state === 'lost'));
    await holder.until("nyxctl announce-restart 2>&1 | grep -q 'is not back yet'");
    await holder.must('systemctl restart --no-block nyxd');
    await holder.until("pgrep -f '[a]nnounce-restart'");
    expect(await property(holder, 'MainPID')).toBe(daemon);
    await other.must('mv /etc/nyx/aside /etc/nyx/nyx.yaml; systemctl start nyxd');
    await holder.until(`! systemctl show --value --property=MainPID nyxd | grep -qx -e ${daemon} -e 0`);
    expect((await bothThere(site()))[0]).toBe(holder);
    expect(await webServer(holder)).toBe(server);
  });

  it('mount a file system again that was unmounted behind their back', async () => {
    const [holder] = await bothThere(site());
    await holder.must('umount --lazy /srv/nyx');
    await untilStatus(holder, 'the failure', ({ failures }) =>
      failures.some(({ resource }) => resource === 'res_filesystem'),
    );
    expect((await bothThere(site()))[0]).toBe(holder);
  });

  it('move a web server whose configuration is broken, show its words, and tell the chat', async () => {
    const [holder, other] = await bothThere(site());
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
  });

  it('go on undisturbed when the one without the service is rebooted', async () => {
    const [holder, other] = await bothThere(site());
    const server = await webServer(holder);
    const boot = await other.must('journalctl --list-boots --no-pager | wc -l');
    await other.run('systemctl reboot');
    await other.until(`test "$(journalctl --list-boots --no-pager | wc -l)" -gt ${boot}`);
    expect((await bothThere(site()))[0]).toBe(holder);
    expect(await webServer(holder)).toBe(server);
  });

  it('stay left after nyxctl leave, and the last one that can serve says so first', async () => {
    const [holder, other] = await bothThere(site());
    // Counts the restarts from here on, whatever earlier tests have done to this host.
    await holder.must('systemctl reset-failed nyxd');
    expect(await holder.must('nyxctl leave')).toContain('has left');
    await holder.until('systemctl show --value --property=SubState nyxd | grep -qx dead');
    expect(await property(holder, 'NRestarts')).toBe('0');
    await goesOnAlone(other, holder, 'left');

    const refused = await other.run('nyxctl leave');
    expect([refused.status, refused.stderr]).toEqual([4, expect.stringContaining('would run nowhere')]);
    expect(await site().page()).toBe(`served by ${other.name}`);
    await logIn(other);
    await other.must('systemctl stop nyxd');
    for (const where of ['journalctl --unit=nyxd --output=cat', `cat ${TERMINAL}`])
      await other.until(`${where} | grep -q 'no other node can take over: res_'`);
    expect(await site().page()).toBeNull();
  });

  it.each(['reboot', 'poweroff', 'halt'])('move the service and isolate nobody at a %s', async (how) => {
    const [holder, other] = await bothThere(site());
    const since = (await statusOn(other))?.lastEvent ?? 0;
    await holder.run(`systemctl ${how}`);
    await untilServed(site(), other);
    if (how !== 'reboot') {
      await holder.off;
      await goesOnAlone(other, holder, 'left');
    }
    expect((await bothThere(site()))[0]).toBe(other);
    expect(await other.must(`nyxctl events --since ${since} --json`)).not.toContain('fencing-started');
  });

  it('take over from a dead host through a slow management board, which counts as working', async () => {
    const [holder, other] = await bothThere(site());
    site().power.answersAfterMs = SLOW_BOARD_MS;
    await holder.powerOff();
    await goesOnAlone(other, holder, 'fenced');
    const status = await statusOn(other);
    expect(status?.fencing.devices.filter(({ state }) => state === 'failing')).toEqual([]);
    expect((await bothThere(site()))[0]).toBe(other);
  });

  it('wait for a person where the board died with its host, with the words of the agent', async () => {
    const [holder, other] = await bothThere(site());
    await site().plugBoards(false);
    await holder.powerOff();
    const said = ({ nodes }: NonNullable<Awaited<ReturnType<typeof statusOn>>>) =>
      nodes.some(({ name, awaiting }) => name === holder.name && awaiting?.includes('Connection timed out'));
    await untilStatus(other, 'what is awaited', said);
    expect(await site().page()).toBeNull();
    await recover(other, holder);
    await goesOnAlone(other, holder, 'fenced');
  });

  it('wait for each other after a power cut of both, unless a person says that one is off', async () => {
    const [holder, other] = await bothThere(site());
    await Promise.all([holder.powerOff(), other.powerOff()]);
    other.powerOn();
    await recover(other, holder);
    await goesOnAlone(other, holder, 'fenced');
    expect((await bothThere(site()))[0]).toBe(other);
  });

  it('use the switched outlet where the management board does not answer', async () => {
    const [holder, other] = await bothThere(site());
    await holder.must(
      `nyxctl fence add outlet fence_nyx_lab 'targets=[${holder.name}, ${other.name}]' ip=/mnt/shared/power --yes`,
    );
    await site().plugBoards(false);
    await holder.powerOff();
    await goesOnAlone(other, holder, 'fenced');
    // By switching it off, or by saying that it has no power.
    const lines = (await other.must('nyxctl events --since 0 --json')).split('\n');
    const events = lines.map((line): JournalEntry => JSON.parse(line));
    const isolation = events.findLast(({ kind, node }) => kind === 'fencing-succeeded' && node === holder.name);
    expect(isolation?.data).toMatchObject({ device: 'outlet' });
    await untilStatus(other, 'the outlet working', ({ fencing }) =>
      fencing.devices.some(({ id, state }) => id === 'outlet' && state === 'working'),
    );
  });

  it('have never both had the address of the service', async () => {
    expect(await addresses.overlaps()).toEqual([]);
  });
});
