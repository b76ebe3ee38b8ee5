/** Tests under a real systemd that a stop ends all the work of a unit, whatever its type and the cause of the stop. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { useHosts } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

/** `first` stops last, like a file system below the units, and `last` stops first. */
const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [192.168.2.121] }
fencing: unfenced
resources:
  site:
    group:
      first: { agent: lsb:first }
      app: { agent: systemd:app@one }
      mount: { agent: systemd:srv.mount }
      timer: { agent: systemd:job.timer }
      path: { agent: systemd:spool.path }
      socket: { agent: systemd:server.socket }
      sessions: { agent: systemd:session.socket }
      last: { agent: lsb:last }
`;

/** An init script whose stop records the work that is running. */
const OBSERVER = `#!/bin/sh
name=$(basename $0)
case $1 in
  start) touch /run/$name;;
  stop) pgrep -af '^/bin/sh /usr/bin/work' | cut -d' ' -f4 | sort -u >/mnt/shared/seen-by-$name; rm -f /run/$name;;
  status) test -e /run/$name || exit 3;;
esac
`;

/** A daemon that is slow to stop. */
const WORK = `#!/bin/sh
trap 'sleep \${2:-0.2}; echo $1 >>/mnt/shared/ended; exit' TERM
sleep infinity & wait
`;

const service = (work: string, unit = '', settings = ''): string =>
  `[Unit]\n${unit}\n[Service]\nExecStart=/usr/bin/work ${work}\nKillMode=mixed\n${settings}\n`;

const UNITS = {
  'app@.service': service('app 0', 'After=multi-user.target\nWants=workers.target front.service helper.service'),
  'front.service': service('front 0.5', 'BindsTo=app@one.service\nAfter=app@one.service'),
  'workers.target': '[Unit]\nPartOf=app@one.service\nWants=worker.service unkilled.service guarded.service\n',
  'worker.service': service('worker 2', 'PartOf=workers.target'),
  'unkilled.service': service('unkilled', 'PartOf=workers.target', 'KillMode=none'),
  'guarded.service': service('guarded', 'PartOf=workers.target\nRefuseManualStop=yes'),
  'helper.service': service('helper 1', 'StopWhenUnneeded=yes'),
  'srv.mount': '[Unit]\nWants=reader.service\n[Mount]\nWhat=tmpfs\nWhere=/srv\nType=tmpfs\n',
  'reader.service': service('reader', '', 'WorkingDirectory=/srv'),
  'job.timer': '[Timer]\nOnActiveSec=0\nAccuracySec=1ms\n',
  'job.service': service('job', '', 'Type=oneshot'),
  'spool.path': '[Path]\nPathExists=/etc\n',
  'spool.service': service('spool'),
  'server.socket': '[Socket]\nListenStream=127.0.0.1:7001\n',
  'server.service': service('server'),
  'session.socket': '[Socket]\nListenStream=127.0.0.1:7002\nAccept=yes\n',
  'session@.service': service('session'),
  'docker.service': service('docker 0'),
  'late.service': service('late', 'After=between.service\nWants=between.service'),
  'between.service': service('between', 'After=nyxd.service'),
};

/** The work that systemd leaves to Nyx even at a shutdown. */
const HELD = ['app', 'front', 'job', 'server', 'spool', 'unkilled', 'worker'];
const OF_RESOURCES = [...HELD, 'guarded', 'helper', 'reader', 'session'];
/** Stand-ins for a daemon and a Podman container that an agent needs for its stop. */
const OF_HOST = ['container', 'docker'];

const running = (work: string): string => `pgrep -f '^/bin/sh /usr/bin/work ${work}'`;
const connect = (port: number): string => `bash -c ': </dev/tcp/127.0.0.1/${port}'`;

describe.skipIf(!canMakeNodes || skipReasonForSystemd() !== null)('the work of a systemd unit', () => {
  const site = useHosts();
  let host: SystemdHost;
  const lines = (file: string): string[] => readFileSync(join(site().shared, file), 'utf8').match(/.+/g) ?? [];

  async function untilWorking(): Promise<void> {
    await host.until('test -e /run/last');
    await host.must(`${connect(7001)} && ${connect(7002)}`);
    await host.until([...OF_RESOURCES, ...OF_HOST].map(running).join(' && '));
    await host.must('systemctl daemon-reload; rm -f /mnt/shared/seen-by-* /mnt/shared/ended');
  }

  beforeAll(async () => {
    const { first, shared } = site();
    host = first;
    host.powerOn();
    mkdirSync(join(shared, 'units'));
    for (const [name, text] of Object.entries(UNITS)) writeFileSync(join(shared, 'units', name), text);
    writeFileSync(join(shared, 'nyx.yaml'), CONFIGURATION);
    writeFileSync(join(shared, 'observer'), OBSERVER);
    writeFileSync(join(shared, 'work'), WORK);
    await host.until('systemctl is-system-running');
    await host.must(`set -e; ${join(import.meta.dirname, '..', '..', '..', 'deploy', 'install')}
      cd /mnt/shared
      install -D -m 644 nyx.yaml /etc/nyx/nyx.yaml
      cp units/* /etc/systemd/system/
      install work /usr/bin; install observer /etc/init.d/first; install observer /etc/init.d/last
      nyxctl key generate
      systemctl enable nyxd.service
      systemctl start docker.service nyxd.service
      systemd-run --scope --slice=machine --unit=libpod-1 setsid -f /usr/bin/work container 0 >/dev/null 2>&1`);
  });

  it('does not delay a restart of nyxd, and is not interrupted by it', async () => {
    await untilWorking();
    // The start job of job.service never ends.
    await host.must('systemctl restart nyxd.service');
    await host.until(`test "$(nyxctl status --json | grep -c '"state": "started"')" -ge 8`);
    await host.must('test ! -e /mnt/shared/ended');
  });

  it.each([
    ['nyxctl standby nyx-primary --yes', 'nyxctl unstandby nyx-primary'],
    ['systemctl stop nyxd.service', 'systemctl start nyxd.service'],
    ['touch /run/old-boot; systemctl reboot', 'test ! -e /run/old-boot && systemctl is-active nyxd.service'],
  ])('ends in order, and before the daemons that agents need, after `%s`', async (stop, resume) => {
    await untilWorking();
    await host.run(stop);
    await host.until('test -e /mnt/shared/seen-by-first');
    await host.until(resume);
    expect(lines('seen-by-last')).toEqual(expect.arrayContaining(HELD));
    expect(lines('seen-by-first')).toEqual(OF_HOST);
    expect(lines('ended').filter((work) => ['front', 'app'].includes(work))).toEqual(['front', 'app']);
    expect((await host.run("journalctl -o cat _PID=1 | grep 'ordering cycle'")).stdout).toBe('');
  });

  it('is found by a probe and stopped, if the unit itself is not running', async () => {
    await host.until('test -e /run/last');
    await host.must('nyxctl stop timer --yes; systemctl start --no-block job.service');
    await host.until(running('job'));
    await host.run('nyxctl cleanup timer');
    await host.until(`! ${running('job')}`);
  });

  it('ends although a waiting client makes a socket start it again', async () => {
    await host.must(
      `systemctl start server.socket && nyxctl resource add server systemd:server --yes && ${connect(7001)}`,
    );
    await host.must('nyxctl stop server --yes');
    await host.must(`! ${running('server')}`);
  });

  it('closes no cycle if it is ordered after nyxd, and the doctor names the units that need a fix', async () => {
    await host.must('nyxctl resource add late systemd:late --yes');
    expect(await host.must('systemctl show --property=Before late.service')).not.toContain('nyx');
    await host.must(
      "printf '[Unit]\\nAfter=nyxd.service\\n' >>/etc/systemd/system/docker.service; systemctl daemon-reload",
    );
    const { stdout } = await host.run('nyxctl doctor --json');
    expect(stdout.match(/[\w@.]+ (?:is ordered \w+ \w+|starts \S+ but)/g)?.toSorted()).toEqual([
      'docker.service is ordered both before',
      'late.service is ordered after nyxd',
      'late.service starts between.service but',
    ]);
  });

  it('is reported if a probe needs it and the host does not start it', async () => {
    const { stdout, stderr } =
      await host.run(`printf '[Install]\\nWantedBy=multi-user.target\\n' >>/etc/systemd/system/docker.service
      systemctl daemon-reload
      echo '  box: { agent: ocf:heartbeat:docker, parameters: { image: box } }' | cat /mnt/shared/nyx.yaml - >/run/next.yaml
      nyxctl config check /run/next.yaml`);
    expect(stdout + stderr).toContain('NYX_CONFIG_PROBE_NEEDS_DAEMON');
  });
});
