/**
 * Creates, grows, shrinks and restores a cluster with the documented commands, starting from hosts with an empty
 * /etc/nyx.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { editDocument } from '../../../packages/config/src/index.ts';
import { isVirtualMachine } from '../../../packages/doctor/src/io/this-host.ts';
import { Share } from '../../documentation/shares.ts';
import { installUnconfigured } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { skipReasonForPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import { type SystemdHost, skipReasonForSystemd } from '../systemd-host.ts';

const NAMES = ['nyx-primary', 'nyx-secondary', 'nyx-3'] as const;
const FILES = 'cat /etc/nyx/nyx.yaml /etc/nyx/cluster.key';

const isChangedBy = async (host: SystemdHost, command: string): Promise<unknown> =>
  JSON.parse(await host.must(`${command} --json`)).changed;

const RECORDING_AGENT = `#!/bin/sh
[ "$1" = meta-data ] && exec echo '<resource-agent name="App"><parameters/><actions/></resource-agent>'
echo $1 $OCF_RESKEY_mode $OCF_CHECK_LEVEL >>/mnt/shared/app-calls
case $1 in start) touch /run/app ;; stop) rm -f /run/app ;; *) test -e /run/app || exit 7 ;; esac`;

const pages = new Share('joining');

const reason = skipReasonForSystemd() ?? skipReasonForPackage();
if (reason !== null) process.stderr.write(`the tests of joining are skipped: ${reason}\n`);

describe.skipIf(!canMakeNodes || reason !== null)('a cluster created on unconfigured hosts', () => {
  const site = useHosts(NAMES.length);
  const on = (name: (typeof NAMES)[number]): SystemdHost => {
    const host = site().hosts.find((each) => each.name === name);
    if (!host) throw new Error(`there is no host ${name}`);
    return host;
  };
  const invite = (name: (typeof NAMES)[number]): Promise<string> =>
    on(name).must('nyxctl invitation create 2>/dev/null');
  const webProcess = (): Promise<string> =>
    on('nyx-primary').must('systemctl show --value --property=MainPID web.service');
  const untilOnline = (count: number): Promise<string> =>
    on('nyx-primary').until(`test "$(nyxctl status --json | grep -c '"state": "online"')" = ${count}`);

  beforeAll(() => installUnconfigured(site()));

  it('is created by one command that can be repeated and overwrites nothing', async () => {
    const alpha = on('nyx-primary');
    expect((await alpha.run('nyxctl unstandby --all')).stderr).toContain('Create one with `nyxctl setup`');
    expect((await alpha.run('nyxctl setup web')).stderr).toContain('Pass --protection');
    await alpha.must('install -D -m 600 /etc/hostname /etc/nyx/cluster.key');
    const { stdout, stderr } = await alpha.run('nyxctl setup web --protection none');
    expect(stderr).toMatch(/could not start.*is too short/s);
    expect(stdout).toMatch(/link 0 on \w+: 10\.0\.1\.1\n.*192\.168\.2\.121 \(probably the client LAN.*--link/s);
    expect(stdout.includes('timing: vm')).toBe(await isVirtualMachine());
    await alpha.must(`rm /etc/nyx/cluster.key && nyxctl key generate
      echo 'resources: { app: { agent: "systemd:absent" } }' >>/etc/nyx/nyx.yaml`);
    expect((await alpha.run('nyxctl setup web')).stderr).toMatch(/manager exited.*systemd:absent/s);
    await alpha.must("sed -i '$d' /etc/nyx/nyx.yaml");
    expect(await alpha.must('nyxctl setup web --protection none')).toContain('Cluster web is running on nyx-primary.');
    const before = await alpha.must(FILES);
    expect(before).toMatch(/links: \[.*10\.77\.1\.1\b/);
    await alpha.must(pages.take('nyxctl setup [CLUSTER]', { '[CLUSTER]': 'web' }));
    expect(before, 'the BMC network is the last link').toContain(', 10.0.9.101]');
    expect(await isChangedBy(alpha, pages.take('nyxctl setup'))).toBe(false);
    expect((await alpha.run('nyxctl setup --timing slow')).stderr).toContain('Unknown timing profile');
    expect((await alpha.run('nyxctl setup --timing vm')).stderr).toContain('with another timing');
    expect((await alpha.run('nyxctl setup other')).status).toBe(4);
    expect(await alpha.must(FILES)).toBe(before);
    await alpha.must('nyxctl backup /root/empty && nyxctl resource add web systemd:web --yes');
    await alpha.until('systemctl is-active web.service');
  });

  it('lets the operator reorder the links as setup advises', async () => {
    const alpha = on('nyx-primary');
    await alpha.must(`EDITOR="sed -i 's/10.0.1.1, 10.77.1.1/10.77.1.1, 10.0.1.1/'" nyxctl config edit`);
    await alpha.until(`grep -qF '[10.77.1.1, 10.0.1.1' /etc/nyx/nyx.yaml && ss -uln | grep -qF 10.77.1.1:290`);
  });

  it('tells a running or stopped member how to undo a change, and never first how to dismantle it', async () => {
    const alpha = on('nyx-primary');
    const before = await alpha.must(FILES);
    async function refusalOf(command: string): Promise<string> {
      const { status, stderr } = await alpha.run(`nyxctl ${command}`);
      expect([status, stderr]).toEqual([4, expect.stringMatching(/already a member.*\n +To undo .* config rollback/)]);
      return stderr;
    }
    expect(await refusalOf('restore /root/empty')).not.toMatch(/\b(rm|mv) /);
    for (const command of ['join 10.77.1.2', 'setup other', 'key generate --force']) await refusalOf(command);
    await alpha.must('rm /etc/nyx/nyx.yaml');
    await alpha.must(/Put it back: (.*)/.exec(await refusalOf('restore /root/empty'))?.[1] ?? 'false');
    await alpha.must('systemctl stop nyxd');
    await refusalOf('restore /root/empty');
    const { status, stderr } = await alpha.run('nyxctl unstandby --all');
    expect([status, stderr]).toEqual([3, expect.not.stringMatching(/setup|starting/)]);
    expect(await alpha.must(`sed -i '1{/^# Taken from/d}' /etc/nyx/nyx.yaml; ${FILES}`)).toBe(before);
  });

  it('waits for a nyxd whose start is queued, except in a health check', async () => {
    const alpha = on('nyx-primary');
    // nyxd is ordered after this unit, which finishes when the file appears.
    await alpha.must(`systemd-run --no-block --unit=gate -p Type=oneshot -p Before=nyxd.service sh -c 'until test -e /run/open; do sleep 0.1; done'
      systemctl start --no-block nyxd`);
    const check = await alpha.run('nyxctl status --check');
    expect([check.status, check.stderr]).toEqual([3, expect.not.stringContaining('still starting')]);
    // On a terminal, nyxctl says that it is waiting.
    await alpha.must(`script -qefc 'nyxctl unstandby --all' /run/typed </dev/null &
      until grep -qs 'Waiting for nyxd' /run/typed || ! kill -0 $!; do sleep 0.1; done
      touch /run/open; wait $!`);
    await alpha.until('systemctl is-active web.service');
  });

  it('refuses a host that is not ready, without changing the host, the cluster or the invitation', async () => {
    const [alpha, beta] = [on('nyx-primary'), on('nyx-secondary')];
    await alpha.must('nyxctl resource add address ocf:heartbeat:IPaddr2 ip=192.168.2.235 cidr_netmask=24 --yes');
    const join = `echo ${await invite('nyx-primary')} | nyxctl join 10.77.1.1`;
    await beta.must(`systemctl add-wants multi-user.target web && systemctl start web
      ip address add 192.168.2.235/32 dev lo
      systemd-run --unit=squatter --socket-property=ListenDatagram=291 --socket-property=ListenStream=2224 true`);
    const { status, stderr } = await beta.run(join);
    for (const reason of [
      'at boot',
      'web.service is already running',
      'floating address',
      'UDP port 291',
      'TCP port 2224',
    ])
      expect(stderr).toContain(reason);
    expect(status).toBe(4);
    await beta.must('test ! -e /etc/nyx');
    expect(await alpha.must('nyxctl config show && nyxctl invitation list')).not.toContain(beta.name);
    await beta.must(
      'systemctl disable --now web; systemctl stop squatter.socket; ip address del 192.168.2.235/32 dev lo',
    );
  });

  it('accepts a host whose first join failed on a full disk, without disturbing resources', async () => {
    const [web, invitation] = [await webProcess(), await invite('nyx-primary')];
    const beta = on('nyx-secondary');
    const join = `echo ${invitation} | nyxctl join 10.77.1.1`;
    await beta.must('mkdir -p /etc/nyx && mount -t tmpfs -o size=4k tmpfs /etc/nyx');
    const failed = await beta.run(join);
    expect(failed.status).toBe(1);
    expect(failed.stderr).toContain('Then run `nyxctl join 10.77.1.1` again with the same invitation.');
    expect(await beta.must('ls -A /etc/nyx')).toBe('');
    await beta.must('umount /etc/nyx');
    expect(await beta.must(join)).toMatch(/nyx-primary and nyx-secondary are connected over \d links\./);
    await untilOnline(2);
    expect(await beta.must('stat --format=%a /etc/nyx/nyx.yaml /etc/nyx/cluster.key')).toBe('600\n600');
    expect(await beta.must(FILES)).toBe(await on('nyx-primary').must(FILES));
    expect(await webProcess()).toBe(web);
    expect(await isChangedBy(beta, join)).toBe(false);
    const used = await on('nyx-3').run(join);
    expect(used.stderr).toContain('invitation was already used by nyx-secondary');
    expect(used.status).toBe(4);
  });

  it('accepts a new node through any member, and all members add it automatically', async () => {
    const web = await webProcess();
    const join = pages.take('nyxctl join ADDRESS', { ADDRESS: '10.77.1.2' });
    expect(await on('nyx-3').must(`echo ${await invite('nyx-primary')} | ${join}`)).toMatch(
      /nyx-primary, nyx-secondary and nyx-3 are connected over \d links\./,
    );
    await untilOnline(3);
    await on('nyx-primary').until("nyxctl quorum | grep -q '3 of 3'");
    expect(await webProcess()).toBe(web);
  });

  it('needs no software on a node that cannot run it, and keeps that node when its host is renamed', async () => {
    const [alpha, gamma] = [on('nyx-primary'), on('nyx-3')];
    const original = await alpha.must('nyxctl config show | tail -n +2');
    for (const host of [alpha, on('nyx-secondary')])
      await host.must(`install -D /dev/stdin /usr/lib/ocf/resource.d/site/App <<'END'\n${RECORDING_AGENT}\nEND`);
    // The host takes the name of its peer, and one of its links is written as a host name.
    await gamma.must('hostname nyx-primary; echo 10.77.1.3 third-link >>/etc/hosts');
    const operations = `{ start: { start-delay: 100ms, parameters: { mode: cold } },
      monitor: [{ interval: 1s, check-level: 10, parameters: { mode: deep } }, { interval: 2s, start-delay: 1h, parameters: { mode: late } }] }`;
    const draft = editDocument(original.replace('10.77.1.3', 'third-link'), [
      {
        type: 'set',
        path: ['resources', 'app'],
        text: `{ agent: ocf:site:App, operations: ${operations.replace(/\n */, ' ')} }`,
      },
      { type: 'add', path: ['constraints'], text: '{ locate: app, avoid: nyx-3, score: must }' },
    ]);
    await gamma.must(`nyxctl config apply - <<'END'\n${draft}\nEND`);
    await gamma.until('grep -q site:App /etc/nyx/nyx.yaml');
    await gamma.must('systemctl stop nyxd && sed -i s/10.77.1.3/third-link/ /etc/nyx/nyx.yaml && systemctl start nyxd');
    expect(await gamma.must(FILES)).not.toContain('third-link');
    await gamma.until(`nyxctl status --json | grep -q '"settled": true'`);
    await untilOnline(3);
    expect(await gamma.must('NYX_PROGRAM_SOCKET=/run/nyx/programs.sock /run/nyx/programs/crm_node -n')).toBe('nyx-3');
    await gamma.must('nyxctl config check --local');
    expect((await gamma.run('nyxctl status; nyxctl doctor')).stdout).not.toMatch(/not installed|failed/);
    await alpha.until('grep -q deep /mnt/shared/app-calls');
    await alpha.must(`nyxctl config apply - <<'END'\n${original}\nEND`);
    expect(await alpha.must('sort -u /mnt/shared/app-calls')).toBe('monitor\nmonitor deep 10\nstart cold\nstop');

    const recordOwner = (name: string) => gamma.must(`systemctl stop nyxd; echo ${name} >/var/lib/nyx/node-name`);
    expect(await gamma.must('hostname nyx-3; cat /var/lib/nyx/node-name')).toBe('nyx-3');
    await recordOwner('nyx-primary');
    expect((await gamma.run('timeout 60 nyxd')).stderr).toContain('/var/lib/nyx belongs to nyx-primary');
    await recordOwner('nyx-3');
    await gamma.must('systemctl start nyxd');
    await untilOnline(3);
  });

  it('removes a node that has left, and lets it join again with a new id', async () => {
    const [alpha, gamma] = [on('nyx-primary'), on('nyx-3')];
    expect((await alpha.run(pages.take('nyxctl node remove NODE', { NODE: 'nyx-3' }))).stderr).toContain(
      'nyx-3 is still a member',
    );
    await gamma.must('systemctl disable --now nyxd');
    await alpha.must('nyxctl constraint add locate web avoid nyx-3 score must');
    const earlier = await invite('nyx-primary');
    const removed = await alpha.must(pages.take('nyxctl node remove beta', { beta: 'nyx-3' }));
    expect(removed).toContain('Deleted the constraint: locate web avoid nyx-3');
    await alpha.until("nyxctl quorum | grep -q '2 of 2'");
    await on('nyx-secondary').until('! grep -q nyx-3 /etc/nyx/nyx.yaml');
    const forget = /reset it: (.*)$/m.exec(removed)?.[1] ?? 'false';
    await gamma.must(`mkdir -p /etc/nyx/secrets; touch /etc/nyx/secrets/bmc; ${forget}; test ! -e /etc/nyx/secrets`);
    expect((await gamma.run(`echo ${earlier} | nyxctl join 10.77.1.1`)).stderr).toContain('does not recognize');
    await gamma.must(`echo ${await invite('nyx-primary')} | nyxctl join 10.77.1.1`);
    await untilOnline(3);
    expect(await gamma.must(FILES)).toContain('nyx-3: { id: 4,');
  });

  it('is restored from a backup after every host has lost its files', async () => {
    const backup = await on('nyx-secondary').must(pages.take('nyxctl backup FILE', { FILE: '-' }));
    const [document, key] = ['cat /etc/nyx/nyx.yaml', 'cat /etc/nyx/cluster.key'];
    const before = await on('nyx-primary').must(document);
    for (const name of NAMES) await on(name).must('systemctl stop nyxd; rm -r /etc/nyx /var/lib/nyx');
    const restore = pages.take('nyxctl restore FILE', { FILE: '-' });
    for (const name of NAMES) await on(name).must(`${restore} <<'END'\n${backup}\nEND`);
    await untilOnline(3);
    expect(await on('nyx-primary').must(document)).toBe(before);
    for (const name of NAMES) expect(await on(name).must(key)).not.toContain(JSON.parse(backup).key.split('\n')[1]);
    await on('nyx-primary').until(`nyxctl status --json | grep -q '"state": "started"'`);
  });

  it('tells a host restored from a backup with an old key to use a new backup', async () => {
    const [alpha, gamma] = [on('nyx-primary'), on('nyx-3')];
    await alpha.must(
      `cd /mnt/shared && nyxctl backup old && nyxctl key rotate && ${pages.take('nyxctl backup web.nyx-backup')}`,
    );
    await gamma.must('systemctl stop nyxd; rm -r /etc/nyx /var/lib/nyx');
    await gamma.must('mv /etc/systemd/system/web.service /root; systemctl daemon-reload; ip link set bmcs down');
    const refused = await gamma.run('nyxctl restore /mnt/shared/old');
    expect([refused.status, refused.stderr]).toEqual([4, expect.stringMatching(/bmcs .* is down.*systemd:web/s)]);
    await gamma.must('test ! -e /etc/nyx');
    await gamma.must('mv /root/web.service /etc/systemd/system; systemctl daemon-reload; ip link set bmcs up');
    const { status, stderr } = await gamma.run('nyxctl restore /mnt/shared/old');
    expect([status, stderr]).toEqual([1, expect.stringContaining('The settings in the backup differ')]);
    await gamma.must(`${/reset this host: (.*)$/m.exec(stderr)?.[1]}`);
    const restore = `cd /mnt/shared && ${pages.take('nyxctl restore web.nyx-backup')}`;
    expect([await isChangedBy(gamma, restore), await isChangedBy(gamma, restore)]).toEqual([true, false]);
    await untilOnline(3);
  });

  it('removes a dead node after an operator confirms that it is off', async () => {
    const alpha = on('nyx-primary');
    await on('nyx-3').powerOff();
    await untilOnline(2);
    // Retry: the dead node's links stay up briefly after it leaves the membership, and the confirmation is refused
    // until they are down.
    await alpha.until(pages.take('nyxctl node remove beta --confirm=beta', { beta: 'nyx-3' }));
    await alpha.until("nyxctl quorum | grep -q '2 of 2'");
  });

  it('has run every documented command line assigned to this test', () => {
    expect(pages.left).toEqual([]);
  });
});
