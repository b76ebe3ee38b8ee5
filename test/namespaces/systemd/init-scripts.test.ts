/** Tests under a real systemd that `lsb:NAME` finds and stops its daemon, whichever supervisor has started it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const NAMES = ['native', 'outside', 'umbrella', 'generated', 'masked'];

const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [192.168.2.121] }
fencing: unfenced
resources:
${NAMES.map((name) => `  ${name}: { agent: lsb:${name}, operations: { monitor: { interval: 2s, timeout: 1min } } }\n`).join('')}`;

/** Like Debian's scripts, it redirects to systemd. */
const SCRIPT = `#!/bin/sh
### BEGIN INIT INFO
# Default-Start: 2 3 4 5
### END INIT INFO
. /lib/lsb/init-functions
daemon=$(basename $0)-d
case $1 in
  start) setsid -f $daemon infinity >/dev/null 2>&1; until pidof $daemon; do :; done;;
  stop) kill $(pidof $daemon) || true;;
  status) pidof $daemon || exit 3;;
esac
`;

const service = (name: string): string => `[Service]\nType=exec\nExecStart=/usr/bin/${name}-d infinity\n`;

const FILES = {
  'nyx.yaml': CONFIGURATION,
  script: SCRIPT,
  'native.service': `${service('native')}Restart=always\n`,
  'outside.service': service('outside'),
  'umbrella.service': '[Unit]\nWants=part.service\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n',
  'part.service': `[Unit]\nPartOf=umbrella.service\nBefore=umbrella.service\n${service('umbrella')}`,
};

describe.skipIf(!canMakeNodes || skipReasonForSystemd() !== null)('the service of an init script', () => {
  const site = useHosts();
  let host: SystemdHost;
  const daemons = `pidof ${NAMES.map((name) => `${name}-d`).join(' ')}`;
  let before = '';

  beforeAll(async () => {
    host = site().first;
    host.powerOn();
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(site().shared, name), text);
    await host.until('systemctl is-system-running');
    // Pacemaker calls a script as the second loop does.
    await host.must(`set -e; ${join(import.meta.dirname, '..', '..', '..', 'deploy', 'install')}
      cd /mnt/shared
      install -D -m 644 nyx.yaml /etc/nyx/nyx.yaml
      cp *.service /etc/systemd/system/
      for name in ${NAMES.join(' ')}; do install script /etc/init.d/$name; cp /bin/sleep /usr/bin/$name-d; done
      systemctl daemon-reload
      for name in native umbrella generated; do /etc/init.d/$name start; systemctl is-active $name; done
      for name in outside masked; do SYSTEMCTL_SKIP_REDIRECT=1 /etc/init.d/$name start; done
      systemctl mask masked
      nyxctl key generate`);
    before = await host.must(daemons);
    await host.must('systemctl start nyxd.service');
  });

  it('is found by a probe, and neither restarted nor started twice', async () => {
    await host.until(`test "$(nyxctl status --json | grep -c '"state": "started"')" -ge ${NAMES.length}`);
    expect(await host.must(daemons)).toBe(before);
  });

  it.each(NAMES)('leaves no daemon and no active unit after its stop: %s', async (name) => {
    await host.must(`nyxctl stop ${name} --yes`);
    expect((await host.run(`pidof ${name}-d; systemctl is-active ${name}`)).stdout.trim()).toBe('inactive');
  });

  it.each([
    ['native', 'native.service'],
    ['umbrella', 'part.service'],
    ['generated', 'resource-generated'],
  ])('%s starts in %s, and is recovered after a crash', async (name, group) => {
    await host.must(`nyxctl start ${name} --yes`);
    const pid = (await host.must(`pidof ${name}-d`)).trim();
    await host.must(`grep ${group} /proc/${pid}/cgroup && kill -KILL ${pid}`);
    await host.until(`grep ${group} /proc/$(pidof -o ${pid} ${name}-d)/cgroup`);
  });

  it('does not count as started if a mask keeps the script from starting it', async () => {
    await host.run('nyxctl start masked --yes');
    await host.until("nyxctl status --json | grep 'systemctl unmask masked.service'");
    await host.must('! pidof masked-d');
  });
});
