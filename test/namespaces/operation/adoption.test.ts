/**
 * Runs `docs/guides/migrating-from-pacemaker.md` on the reference cluster, which pcs builds on two hosts with systemd.
 * `NYX_TEST_RELEASE=bookworm` selects Debian 12, and `NYX_TEST_UNFENCED=1` a cluster without fencing. DRBD needs a separate
 * kernel, so `Stateful` has its place here, and `pnpm e2e drbd-adoption` tests the real one.
 * `NYX_TEST_FAULTS=1` adds the slower interruptions of the handover.
 */
import type { ChildProcess } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../../tools/lab/topology.ts';
import { pageAt } from '../../documentation/command-lines.ts';
import { Share } from '../../documentation/shares.ts';
import { documentedBlock } from '../../machines/documented-setup.ts';
import { BMC_USER } from '../host-site.ts';
import { skipReasonForHosts, statusOn, untilServed, untilStatus, webServer } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS, currentPackage } from '../support/nyx-package.ts';
import { canMakeNodes } from '../support/permission.ts';
import type { SystemdHost } from '../systemd-host.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the test of the migration guide is skipped: ${reason}\n`);

const GUIDE = 'guides/migrating-from-pacemaker.md';
const PASSWORD = 'console-Pw-4711';
const hasFaults = Boolean(process.env.NYX_TEST_FAULTS);
const isFenced = !process.env.NYX_TEST_UNFENCED;

/**
 * A client that requests the page every 100 ms on a new connection until its stdin closes. It then waits for all
 * responses and prints the failed requests.
 */
const ASKING = `
import { get } from 'node:http';
let asked = 0;
let answered = 0;
const missed = [];
const asking = setInterval(() => {
  asked += 1;
  const miss = (why) => missed.push(String(why));
  get({ host: process.argv.at(-1), agent: false, timeout: 20000 }, (answer) => {
    answer.resume().on('end', () => (answer.statusCode === 200 ? (answered += 1) : miss(answer.statusCode)));
  }).on('error', miss).on('timeout', function () { this.destroy(new Error('no answer in time')); });
}, 100);
process.stdin.resume().on('end', () => {
  clearInterval(asking);
  setInterval(() => {
    if (answered + missed.length < asked) return;
    console.log(JSON.stringify({ asked, missed }));
    process.exit();
  }, 20);
});
`;

/** A test host has no runlevel links, without which the init scripts could not be enabled. */
const PREPARE = `set -e
printf '127.0.0.1 localhost\n192.168.2.121 nyx-primary\n192.168.2.122 nyx-secondary\n' >/etc/hosts
mkdir -p /srv/page /srv/nyx
echo "served by $(hostname)" >/srv/page/index.html
echo 'server { listen 80 default_server; root /srv/nyx; }' >/etc/nginx/sites-available/default
echo hacluster:${PASSWORD} | chpasswd
printf '[Service]\nExecStart=sleep infinity\nRestart=always\n' >/etc/systemd/system/worker.service
rm /etc/corosync/corosync.conf
rm -f /etc/init.d/pcsd /etc/init.d/corosync /etc/init.d/pacemaker
echo PCSD_WORKER_COUNT=1 >>/etc/default/pcsd
systemctl enable --now pcsd`;

const FENCING = ['nyx-primary', 'nyx-secondary'].map(
  (node, index) =>
    `stonith create power-${node} fence_ipmilan pcmk_host_list=${node} ip=10.0.9.${index + 1} lanplus=1 cipher=3 username=${BMC_USER.user} password=${BMC_USER.password}`,
);

const RESOURCES = [
  ...(isFenced ? FENCING : ['property set stonith-enabled=false']),
  'resource defaults update resource-stickiness=100',
  'resource create data ocf:pacemaker:Stateful promotable',
  'resource create files ocf:heartbeat:Filesystem device=/srv/page directory=/srv/nyx fstype=none options=bind --group site',
  `resource create address ocf:heartbeat:IPaddr2 ip=${SERVICE_ADDRESS} cidr_netmask=24 --group site`,
  'resource create page ocf:heartbeat:nginx op monitor interval=10s timeout=30s --group site',
  'resource create message ocf:pacemaker:Dummy fake=first passwd=first --group site',
  'resource create worker systemd:worker op monitor interval=1h',
  'constraint colocation add site with Promoted data-clone',
  'constraint order promote data-clone then start site',
];

const CREATE = `set -e
pcs host auth nyx-primary nyx-secondary -u hacluster -p ${PASSWORD}
pcs cluster setup nyx nyx-primary addr=10.0.1.1 addr=10.77.1.1 nyx-secondary addr=10.0.1.2 addr=10.77.1.2 --enable --start
until pcs cluster cib /tmp/cib.xml; do sleep 1; done
${RESOURCES.map((line) => `pcs -f /tmp/cib.xml ${line}`).join('\n')}
until crmadmin --dc_lookup --timeout 5s | grep -q nyx-; do sleep 1; done
pcs cluster cib-push /tmp/cib.xml --config`;

const MAINTENANCE = 'crm_attribute --name maintenance-mode --query --quiet --default false';
const UNFINISHED = 'NYX_CLUSTER_HANDOVER_UNFINISHED';
const UNITS = 'echo $(systemctl is-active pacemaker corosync pcsd; systemctl is-enabled pacemaker corosync pcsd)';

const pages = new Share('adoption');
const block = (title: string): string => pages.takeBlock(documentedBlock(GUIDE, title)).trim();
const type = (host: SystemdHost, title: string): Promise<string> =>
  host.must(`set -e; exec 2>&1; cd /root\n${block(title)}`);

/** Runs a block on a terminal, and types each answer once its question has appeared. */
const converse = (host: SystemdHost, title: string, answers: Readonly<Record<string, string>>): Promise<string> =>
  host.must(`: >/tmp/screen
    { ${Object.entries(answers)
      .map(
        ([question, answer]) =>
          `until grep -q '${question}\\|Script done' /tmp/screen; do sleep 0.2; done; echo ${answer};`,
      )
      .join(' ')} } | script -qefc '${block(title)}' /tmp/screen`);

/** Starts a handover, and sends it a signal when it prints `text`. By default, neither cluster manager is then in control. */
const signalHandover = (host: SystemdHost, signal: string, text = 'now in maintenance'): Promise<string> =>
  host.must(`rm -f /tmp/adopt; systemd-run --collect --unit=adopt --property=StandardOutput=file:/tmp/adopt nyxctl adopt
    until grep -qs '${text}' /tmp/adopt; do sleep 0.05; done; systemctl kill --signal=${signal} adopt`);

const outputOfHandover = (host: SystemdHost): Promise<string> =>
  host.must('while systemctl --quiet is-active adopt; do sleep 0.5; done; cat /tmp/adopt');

async function untilPriority(host: SystemdHost, isRealtime: boolean): Promise<void> {
  // Some machines deny real-time scheduling to their containers.
  const policy = isRealtime && (await host.run('chrt --rr 1 true')).status === 0 ? 'SCHED_RR' : 'SCHED_OTHER';
  await host.until(`chrt --pid $(systemctl show --value --property=MainPID nyxd) | grep ${policy}`);
}

async function joinWith(host: SystemdHost, output: string, command: string): Promise<void> {
  expect(output).toContain(command);
  await host.must(`echo '${/^\S{40,}$/m.exec(output)?.[0]}' | ${command}`);
}

it('has the same commands in the Japanese guide', () => {
  const commandsOf = (page: string) =>
    [...pageAt(page).matchAll(/^```sh\n#[^\n]*\n(.*?)^```/gms)].map(([, commands]) => commands);
  expect(commandsOf(`docs/ja/${GUIDE}`)).toEqual(commandsOf(`docs/${GUIDE}`));
});

describe.skipIf(!canMakeNodes || reason !== null)('the migration guide', { timeout: BUILD_DEADLINE_MS }, () => {
  const site = useHosts(2, { release: 'trixie', hasPacemaker: true });
  const onBoth = (script: string) => Promise.all(site().hosts.map((host) => host.must(script)));
  let client: ChildProcess;
  let server: string;

  async function expectControlBy(manager: 'Nyx' | 'Pacemaker'): Promise<void> {
    const { first } = site();
    const isNyx = manager === 'Nyx';
    expect((await statusOn(first))?.resources.map(({ managed }) => managed)).toEqual(Array(6).fill(isNyx));
    const units = isNyx
      ? 'inactive inactive inactive disabled disabled disabled'
      : 'active active active enabled enabled enabled';
    expect(await onBoth(UNITS)).toEqual([units, units]);
    await first.until(`curl -fsSk https://nyx-secondary:${isNyx ? 2224 : 2225}/healthz`);
    for (const host of site().hosts) await untilPriority(host, isNyx);
    for (const host of site().hosts)
      await host.until(
        `! systemctl is-active worker || test ${isNyx ? '' : '!'} -e /run/systemd/system/worker.service.d/50-nyx.conf`,
      );
    await untilStatus(first, 'no unfinished handover', ({ verdict }) =>
      verdict.problems.every(({ code }) => code !== UNFINISHED),
    );
    if (!isNyx) expect(await first.must(MAINTENANCE)).toBe('false');
  }

  beforeAll(async () => {
    const { first, hosts, shared } = site();
    copyFileSync(currentPackage(), join(shared, 'nyx-cluster_test.deb'));
    for (const host of hosts) host.powerOn();
    for (const host of hosts) await host.until('systemctl is-system-running');
    expect(await onBoth('findmnt --noheadings --output PROPAGATION /')).toEqual(['shared', 'shared']);
    await onBoth(PREPARE);
    await first.must(CREATE);
    server = await webServer(await untilServed(site()));
    await first.must('crm_resource --wait');
    const program = [process.execPath, '--input-type=module', '--eval', ASKING, '--', SERVICE_ADDRESS];
    client = site().spawnIn(CLIENT_NAME, program, { stdio: ['pipe', 'pipe', 'inherit'] });
  }, BUILD_DEADLINE_MS);

  it('leads to an observer whose advice is the handover', async () => {
    const { first, second } = site();
    await onBoth(`cd /mnt/shared && ${block('on every node, to install')} --no-install-recommends`);
    await joinWith(second, await type(first, 'on nyx-primary'), block('on nyx-secondary'));
    await untilStatus(first, 'all resources found', ({ resources }) =>
      resources.every(({ state }) => state === 'started'),
    );
    await expectControlBy('Pacemaker');
    for (const command of ['status', 'doctor']) {
      const { stdout } = await first.run(`nyxctl ${command}`);
      expect(stdout).toMatch(/nyxctl\s+adopt/);
      expect(stdout).not.toMatch(/is-managed|disable --now/);
    }
    expect(await first.must('nyxctl recover')).toContain('only observes');
    expect(await second.must(pages.take('nyxctl import --details'))).toContain('\nChanged\n');
    await second.must(
      `cd /tmp && ${pages.take('nyxctl import --beside')} && cmp nyx-import/nyx.yaml /etc/nyx/nyx.yaml`,
    );
  });

  it('refuses while a process needs Corosync', async () => {
    const { first, second } = site();
    await second.must('cp /bin/sleep /opt/sbd && systemd-run --service-type=exec --unit=named-sbd /opt/sbd infinity');
    expect(await first.run('nyxctl adopt')).toMatchObject({
      status: 4,
      stderr: expect.stringContaining('sbd runs on nyx-secondary'),
    });
    await second.must('systemctl stop named-sbd');
  });

  it('lets no request put both cluster managers in control, or stop a managing Pacemaker', async () => {
    const post = (path: string, body: object) =>
      site().first.must(
        `curl -s --unix-socket /run/nyx/api.sock --json '${JSON.stringify(body)}' http://nyx/api/v1/handover${path}`,
      );
    expect(await post('', { document: '', base: 0 })).toContain('Pacemaker may still manage');
    await post('/steps', { step: 'begin' });
    expect(await post('/steps', { step: 'stop-pacemaker' })).toContain('Nyx does not manage');
  });

  it('warns of an interface that is down, and returns control to Pacemaker if the two disagree', async () => {
    const { first, hosts } = site();
    const holder = await untilServed(site());
    const idleHost = hosts.find((host) => host !== holder);
    const idle = idleHost?.name;
    expect((await first.run(`nyxctl standby ${holder.name}`)).stderr).toContain('only observes');
    await first.must(`pcs node standby ${idle} && crm_resource --wait`);
    await idleHost?.must('ip link set enp2s0 down');
    expect(await first.run('nyxctl adopt')).toMatchObject({
      status: 4,
      stdout: expect.stringMatching(/address\s+cannot\s+start[^.]+enp2s0\s+is\s+administratively\s+down/),
      stderr: expect.stringMatching(/nyxctl\s+standby/),
    });
    await idleHost?.must('ip link set enp2s0 up');
    await first.must(
      `nyxctl standby ${idle} && pcs node unstandby ${idle} && crm_resource --wait && nyxctl unstandby ${idle}`,
    );
    await expectControlBy('Pacemaker');
  });

  it('hands over with the later changes, retires Pacemaker, and opens the console to hacluster', async () => {
    const { first, second } = site();
    await first.must('pcs resource update message fake=later passwd=later-secret && crm_resource --wait');
    const screen = await converse(first, 'on either node, to hand over', {
      Continue: 'y',
      'New password': PASSWORD,
      'Repeat the': PASSWORD,
    });
    expect(screen).toContain('fake: later');
    expect(screen).not.toContain('later-secret');
    expect(await second.must('cat /etc/nyx/secrets/message-passwd')).toBe('later-secret');
    await expectControlBy('Nyx');
    await first.must(
      `curl -fsSk --json '{"name":"hacluster","password":"${PASSWORD}"}' https://nyx-secondary:2224/api/v1/session`,
    );
    expect(await second.must('nyxctl audit --json')).toContain('stop-corosync');
  });

  it('rolls back', async () => {
    await converse(site().second, 'on either node, to roll back', { Continue: 'y' });
    await expectControlBy('Pacemaker');
    await site().first.must('crm_resource --wait && pcs status pcsd');
  });

  describe.each(hasFaults ? ['with faults'] : [])('%s', () => {
    it('takes the handover back after Ctrl-C', async () => {
      await signalHandover(site().first, 'INT');
      expect(await outputOfHandover(site().first)).toContain('was taken back');
      await expectControlBy('Pacemaker');
    });

    it('yields to a command that took the lock during a restart of nyxd', async () => {
      const { first, second } = site();
      await signalHandover(first, 'STOP');
      await first.must('systemctl restart nyxd');
      await untilStatus(first, 'both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
      await second.must(`systemd-run --unit=undo sh -c 'sleep infinity | script -qfc "nyxctl adopt --undo" /tmp/undo'`);
      await second.until('grep Continue /tmp/undo');
      await first.must('systemctl kill --signal=CONT adopt');
      expect(await outputOfHandover(first)).toContain('Another `nyxctl adopt`');
      await second.must('systemctl stop undo');
      expect((await statusOn(first))?.observing).toBeTruthy();
      expect(await first.must(MAINTENANCE)).toBe('true');
    });

    it('rolls back a handover from a Pacemaker that was stopped outside maintenance mode', async () => {
      // The mode is removed only after the stop, so that the client is still served.
      await onBoth(`systemctl stop pacemaker &&
        CIB_file=/var/lib/pacemaker/cib/cib.xml crm_attribute --name maintenance-mode --delete`);
      await site().first.must('nyxctl adopt && nyxctl adopt --undo && crm_resource --wait');
      await expectControlBy('Pacemaker');
    });
  });

  it('admits one handover at a time, and finishes one that was killed', async () => {
    const { first, second } = site();
    await type(first, 'on an old node');
    await signalHandover(first, 'STOP');
    expect((await second.run('nyxctl adopt --undo')).stderr).toContain('Another `nyxctl adopt`');
    await first.must('systemctl kill --signal=KILL adopt');
    await second.until(`nyxctl status | grep ${UNFINISHED}`);
    // Pacemaker does not notice this stop.
    if (hasFaults) await onBoth('crm_resource --resource message --force-stop');
    await signalHandover(second, 'KILL', 'has taken over');
    await first.until(`nyxctl status | grep ${UNFINISHED}`);
    const { stdout: advice } = await first.run('nyxctl doctor');
    expect(advice).toMatch(/nyxctl\s+adopt/);
    expect(advice).not.toMatch(/disable.*corosync/);
    await type(second, 'on either node, to hand over');
    await expectControlBy('Nyx');
  });

  it('removes Pacemaker, and has answered every request', async () => {
    await Promise.all(site().hosts.map((host) => type(host, 'on every node, to remove')));
    await onBoth('! ls /usr/sbin/pacemaker*');
    expect((await site().first.run('nyxctl adopt --undo')).stderr).toContain('Pacemaker is not installed on');
    const told = new Promise<string>((resolve) => client.stdout?.once('data', (data) => resolve(String(data))));
    client.stdin?.end();
    const { asked, missed } = JSON.parse(await told) as { asked: number; missed: readonly string[] };
    expect(missed).toEqual([]);
    expect(asked).toBeGreaterThan(0);
    expect(await webServer(await untilServed(site()))).toBe(server);
    await untilStatus(
      site().first,
      'no problem with the files or the resources',
      ({ verdict, failures }) =>
        failures.length === 0 && verdict.problems.every(({ code }) => code !== 'NYX_CLUSTER_FILE_DIFFERS'),
    );
  });

  it('survives a power cut, and restarts nothing when the host returns', async () => {
    const { first, second, hosts } = site();
    const holder = await untilServed(site());
    const survivor = holder === first ? second : first;
    await holder.powerOff();
    const successor = await webServer(await untilServed(site(), survivor));
    holder.powerOn();
    await holder.until('systemctl is-active nyxd');
    for (const host of hosts)
      await untilStatus(
        host,
        `${holder.name} ready to take over`,
        ({ services, failures }) =>
          failures.length === 0 && services.some(({ takeoverNode }) => takeoverNode === holder.name),
      );
    expect(await webServer(await untilServed(site(), survivor))).toBe(successor);
    for (const host of hosts) await untilPriority(host, true);
  });

  it('moves the saved configuration to hosts without a cluster', async () => {
    const { first, second } = site();
    await onBoth('systemctl stop nyxd && rm -rf /etc/nyx/* /var/lib/nyx /run/nyx');
    expect(await site().page()).toBeNull();
    await type(first, 'on the first new host, to convert');
    await joinWith(second, await type(first, 'on the first new host, to start'), 'nyxctl join 10.0.1.1');
    await untilServed(site());
    expect(pages.left).toEqual([]);
  });
});
