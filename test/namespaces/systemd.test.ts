/** Units of systemd as resources, under a real systemd, with Nyx installed and run as its own unit. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from './bed.ts';
import { canMakeNodes } from './permission.ts';
import { reasonAgainstSystemd, type SystemdHost } from './systemd-host.ts';

const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [192.168.2.121] }
fencing: unfenced
resources:
  web: { agent: systemd:web }
`;

/** Restarts itself, as many units do, and notes on its stop what nyxd was doing then. */
const UNIT = `[Service]
ExecStart=/bin/sleep infinity
ExecStop=/bin/sh -c 'systemctl show --value --property=ActiveState nyxd.service >>/mnt/shared/stops'
Restart=always
`;

const reason = reasonAgainstSystemd();
if (reason !== null) process.stderr.write(`the tests of systemd are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('a unit of systemd as a resource', () => {
  const site = useHosts();
  let host: SystemdHost;
  const property = (name: string, unit = 'web.service'): Promise<string> =>
    host.must(`systemctl show --value --property=${name} ${unit}`);
  const untilRuns = (): Promise<string> => host.until('systemctl is-active web.service');
  const untilStarted = (): Promise<string> => host.until(`nyxctl status --json | grep -q '"state": "started"'`);
  const lastStop = (): string | undefined =>
    readFileSync(join(site().shared, 'stops'), 'utf8').trim().split('\n').at(-1);

  beforeAll(async () => {
    const { first, shared } = site();
    host = first;
    host.powerOn();
    writeFileSync(join(shared, 'nyx.yaml'), CONFIGURATION);
    writeFileSync(join(shared, 'web.service'), UNIT);
    await host.until('systemctl is-system-running');
    await host.must(`${join(import.meta.dirname, '..', '..', 'deploy', 'install')}
      mkdir -p /etc/nyx
      cp /mnt/shared/nyx.yaml /etc/nyx/
      cp /mnt/shared/web.service /etc/systemd/system/
      nyxctl keygen
      systemctl daemon-reload
      systemctl start nyxd.service`);
  });

  it('is started, stops after nyxd, and is restarted by nobody else', async () => {
    await untilRuns();
    expect((await property('Before')).split(' ')).toContain('nyxd.service');
    expect(await property('Restart')).toBe('no');
  });

  it('is started again when its process dies, which its control group tells', async () => {
    // The first monitor says whether the kernel tells of a death; one before that it notices by itself.
    await host.until("nyxctl status | grep -q 'kernel event'");
    const before = await property('MainPID');
    await host.must(`kill -KILL ${before}`);
    await host.until(`test "$(systemctl show --value --property=MainPID web.service)" -gt ${before}`);
    expect(await host.must('nyxctl events')).toContain("the kernel's own");
  });

  it('runs on while nyxd is restarted', async () => {
    // The unit has its process before Nyx knows that the start has ended, and a start that is cut short is done again.
    await untilStarted();
    const before = await property('MainPID');
    await host.must('systemctl restart nyxd.service');
    await untilStarted();
    expect(await property('MainPID')).toBe(before);
  });

  it("is stopped by nyxd when that is stopped, and is the host's again", async () => {
    await host.must('systemctl stop nyxd.service');
    expect(await property('ActiveState')).toBe('inactive');
    expect(lastStop()).toBe('deactivating');
    await host.until('test ! -e /run/systemd/system/web.service.d');
  });

  it('is stopped by nyxd when the host is switched off', async () => {
    await host.must('systemctl start nyxd.service');
    await untilRuns();
    writeFileSync(join(site().shared, 'stops'), '');
    await host.run('systemctl poweroff');
    await host.off;
    expect(lastStop()).toBe('deactivating');
  });
});
