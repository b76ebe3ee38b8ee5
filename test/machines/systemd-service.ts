/**
 * Tests `deploy/nyxd.service` under a real systemd, on two virtual machines that run the example resource group: start,
 * stop, restart, kill and power-off. Prints one line per check, and exits with status 1 if any fails.
 *
 * Usage: `node test/machines/systemd-service.ts [--keep]`
 *
 * Needs root, and lists any packages that are missing. `--keep` leaves the machines running after a failure.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { DEADLINE_MS, eventually, report } from './findings.ts';
import { REPOSITORY } from './image.ts';
import { installNyx } from './installed-machine.ts';
import { type Pair, until } from './machine.ts';
import { runOnTwoMachines, type TwoMachines } from './two-machines.ts';
import { POWER_ADDRESS, type VirtualMachine } from './virtual-machine.ts';

const PORT_BASE = 22_400;
const SERVICE_ADDRESS = '192.168.2.235';

const SLOW_OPERATIONS =
  'operations: { start: { timeout: 10min }, stop: { timeout: 10min }, monitor: [{ interval: 30s, timeout: 10min }] }';

const CONFIGURATION = `cluster: nyx
nodes:
  nyx-primary:   { id: 1, links: [12.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [12.0.1.2, 10.77.1.2] }
key: /etc/nyx/cluster.key
timing: wide-area
quorum: { two-node: true }
fencing:
  power-primary: { agent: fence_nyx_lab, targets: [nyx-primary], parameters: { ip: "http://${POWER_ADDRESS}", power_timeout: "300" } }
  power-secondary: { agent: fence_nyx_lab, targets: [nyx-secondary], parameters: { ip: "http://${POWER_ADDRESS}", power_timeout: "300" } }
resources:
  nyx-service:
    group:
      res_filesystem:
        agent: ocf:heartbeat:Filesystem
        parameters: { device: /srv/page, directory: /srv/nyx, fstype: none, options: bind }
        ${SLOW_OPERATIONS}
      res_ip:
        agent: ocf:heartbeat:IPaddr2
        parameters: { ip: ${SERVICE_ADDRESS}, cidr_netmask: "24", nic: service }
        ${SLOW_OPERATIONS}
      res_nginx:
        agent: ocf:heartbeat:nginx
        parameters: { configfile: /etc/nginx/nyx.conf }
        ${SLOW_OPERATIONS}
      res_mattermost:
        agent: ocf:nyx:Mattermost
        parameters: { webhook: { secret: mattermost } }
        ${SLOW_OPERATIONS}
defaults: { stickiness: 100 }
`;

const FENCE_AGENT = join(REPOSITORY, 'tools/lab/agents/fence_nyx_lab');

const NGINX = `worker_processes 1;
pid /run/nginx.pid;
# Debian builds nginx to log to standard error, which its agent would then wait for without end.
error_log /var/log/nginx/error.log;
events {}
http { access_log off; server { listen 80; root /srv/nyx; } }
`;

const property = (machine: VirtualMachine, name: string): Promise<string> =>
  machine.must(`systemctl show --value --property=${name} nyxd.service`);

const nginxMaster = async (machine: VirtualMachine): Promise<string> =>
  (await machine.run('cat /run/nginx.pid')).stdout.trim();

/** True if the machine has the service address and serves its own page there. Does not rely on the cluster status. */
async function runsService(machine: VirtualMachine): Promise<boolean> {
  const probe = `ip -o -4 address show | grep -q ' ${SERVICE_ADDRESS}/' && curl -sf -m 5 http://${SERVICE_ADDRESS}/`;
  const { status, stdout } = await machine.run(probe);
  return status === 0 && stdout.trim() === machine.name;
}

async function runsNothing(machine: VirtualMachine): Promise<boolean> {
  const traces = `ip -o -4 address show | grep ' ${SERVICE_ADDRESS}/'; pidof nginx; grep ' /srv/nyx ' /proc/self/mounts; :`;
  return (await machine.must(traces)) === '';
}

async function setUp(machine: VirtualMachine, index: number, key: Buffer): Promise<void> {
  await installNyx(machine, CONFIGURATION, key);
  await machine.must('mkdir -p /srv/nyx /srv/page; hostname >/srv/page/index.html');
  for (const [link, network] of [
    ['link0', '12.0.1'],
    ['link1', '10.77.1'],
    ['service', '192.168.2'],
  ]) {
    const host = link === 'service' ? 121 + index : 1 + index;
    await machine.must(`ip link set ${link} up; ip address add ${network}.${host}/24 dev ${link}`);
  }
  await machine.write('/etc/hosts', '127.0.0.1 localhost\n12.0.1.1 nyx-primary\n12.0.1.2 nyx-secondary\n');
  await machine.write('/etc/nginx/nyx.conf', NGINX);
  await machine.write('/usr/sbin/fence_nyx_lab', readFileSync(FENCE_AGENT, 'utf8'), '755');
  await machine.write('/etc/nyx/secrets/mattermost', 'http://127.0.0.1:9/hooks/none\n', '600');
}

async function starts(machines: readonly VirtualMachine[]): Promise<void> {
  const verified = await machines[0]?.run('systemd-analyze verify nyxd.service 2>&1');
  report('systemd-analyze verify accepts the unit', verified?.stdout === '', verified?.stdout.trim());
  const started = await Promise.all(machines.map((machine) => machine.run('systemctl start nyxd.service')));
  report(
    'systemctl start returns once the ring is up',
    started.every(({ status }) => status === 0),
  );
  for (const machine of machines) {
    const state = await machine.must(
      'systemctl show --property=ActiveState,SubState,StatusText nyxd.service | tr "\\n" " "',
    );
    report(`${machine.name} is active`, state.includes('ActiveState=active SubState=running'), state);
  }
}

async function holderOf(
  machines: readonly [VirtualMachine, VirtualMachine],
): Promise<[VirtualMachine, VirtualMachine]> {
  const holder = await until('the service runs', DEADLINE_MS, async () => {
    for (const machine of machines) if (await runsService(machine)) return machine;
    return null;
  });
  const other = holder === machines[0] ? machines[1] : machines[0];
  report('exactly one machine runs the service', !(await runsService(other)), holder.name);
  return [holder, other];
}

async function feedsWatchdog(machine: VirtualMachine): Promise<void> {
  const before = await property(machine, 'WatchdogTimestampMonotonic');
  report('the watchdog is armed', Number(await property(machine, 'WatchdogUSec').then(Number.parseFloat)) > 0);
  await eventually(
    'the watchdog is fed',
    async () => (await property(machine, 'WatchdogTimestampMonotonic')) !== before,
  );
}

async function stopMoves(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const { status } = await holder.run('systemctl stop nyxd.service');
  report('systemctl stop succeeds', status === 0);
  const result = await holder.must('systemctl show --property=ActiveState,Result nyxd.service | tr "\\n" " "');
  report(
    'the unit stopped cleanly',
    result.includes('ActiveState=inactive') && result.includes('Result=success'),
    result,
  );
  report('no resource is left on the stopped node', await runsNothing(holder));
  await eventually('the other machine runs the service', () => runsService(other));
  const ring = await other.must('nyxctl ring --json');
  report('the peer reports that the node left gracefully', /"state":\s*"left"/.test(ring));
}

async function keepsResources(machine: VirtualMachine, how: string, script: string): Promise<void> {
  const [nginx, main] = [await nginxMaster(machine), await property(machine, 'MainPID')];
  const { status, stderr } = await machine.run(script);
  report(`${how} succeeds`, status === 0, stderr.trim());
  await eventually(`after ${how}, nyxd runs again`, async () => {
    const state = await machine.must(
      'systemctl show --property=ActiveState,SubState,MainPID nyxd.service | tr "\\n" " "',
    );
    return state.includes('ActiveState=active') && !state.includes(`MainPID=${main} `);
  });
  await eventually(`after ${how}, the manager sees the service started`, async () => {
    const { status: reached, stdout } = await machine.run('nyxctl status --json');
    if (reached !== 0) return false;
    const { resources } = JSON.parse(stdout) as { resources: { id: string; state: string; node: string | null }[] };
    return resources.some(({ id, state, node }) => id === 'res_nginx' && state === 'started' && node === machine.name);
  });
  report(`${how} did not restart the web server`, nginx !== '' && (await nginxMaster(machine)) === nginx);
  report(`the service still runs after ${how}`, await runsService(machine));
}

async function watchdogRevives(machine: VirtualMachine): Promise<void> {
  const nginx = await nginxMaster(machine);
  const main = await property(machine, 'MainPID');
  await machine.must(`kill -STOP ${main}`);
  await eventually("systemd's watchdog kills and restarts a hung nyxd", async () => {
    const now = await machine.must('systemctl show --property=SubState,MainPID nyxd.service | tr "\\n" " "');
    return now.includes('SubState=running') && !now.includes(`MainPID=${main} `);
  });
  report('the web server was not restarted', (await nginxMaster(machine)) === nginx);
}

/** Restarts nyxd while the peer is online. The peer must neither take over nor fence the node. */
async function restartsBesidePeer(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  await keepsResources(holder, 'systemctl restart with the peer online', 'systemctl restart nyxd.service');
  await bothMembers(other);
  report('the peer did not take over', await runsNothing(other));
  report('no node was fenced', !(await other.must('nyxctl events --since 0 --json')).includes('fencing-started'));
}

/**
 * Waits until both nodes are in the same membership and both cluster managers have the cluster state. A manager without
 * the state would wait for its peer instead of taking over.
 */
const bothMembers = (machine: VirtualMachine): Promise<void> =>
  eventually('both nodes are members', async () => {
    const { status, stdout } = await machine.run('nyxctl status --json');
    if (status !== 0) return false;
    const { manager, nodes } = JSON.parse(stdout) as StatusView;
    const takesPart = manager.state === 'dc' || manager.state === 'member';
    return takesPart && nodes.length === 2 && nodes.every(({ state }) => state === 'online');
  });

/** Freezes the active machine. The peer must fence it, log the fencing and take over the service. */
async function hangIsFenced(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  holder.freeze();
  await eventually('the other machine takes over from the hung machine', () => runsService(other));
  report('the hung machine was powered off first', !holder.isRunning);
  await eventually('the event log shows the fencing', async () => {
    const { stdout } = await other.run('nyxctl events --since 0 --json');
    return stdout.includes('fencing-succeeded');
  });
}

/** Replaces a lost machine with a freshly installed one of the same name. */
async function replace(bed: TwoMachines, gone: VirtualMachine): Promise<VirtualMachine> {
  const index = gone.name === 'nyx-primary' ? 0 : 1;
  const machine = bed.boot(index);
  await machine.booted();
  await setUp(machine, index, bed.key);
  const { status } = await machine.run('systemctl start nyxd.service');
  report('nyxd starts on a freshly installed replacement machine', status === 0);
  await bothMembers(machine);
  return machine;
}

/** Unplugs the USB network adapter that carries link 1, and plugs it in again. */
async function usbUnplugIsSurvived(holder: VirtualMachine, other: VirtualMachine): Promise<void> {
  const hasLinks = async (states: string): Promise<boolean> => {
    const { nodes } = JSON.parse((await other.run('nyxctl status --json')).stdout || '{}') as Partial<StatusView>;
    const node = nodes?.find(({ name }) => name === holder.name);
    return node?.state === 'online' && node.links.map(({ state }) => state).join() === states;
  };
  const webServer = await nginxMaster(holder);
  await holder.unplugUsb();
  await eventually('link 1 is down while the USB adapter is unplugged', () => hasLinks('up,down'));
  await holder.plugUsbIn();
  await eventually('the adapter appears again', async () => (await holder.run('ip link set link1 up')).status === 0);
  await holder.must(`ip address add 10.77.1.${holder.name === 'nyx-primary' ? 1 : 2}/24 dev link1`);
  await eventually('link 1 comes back up', () => hasLinks('up,up'));
  report('the web server was not restarted', (await nginxMaster(holder)) === webServer);
}

async function scenario(bed: TwoMachines): Promise<void> {
  const machines: Pair<VirtualMachine> = [bed.boot(0), bed.boot(1)];
  await Promise.all(machines.map((machine) => machine.booted()));
  await Promise.all(machines.map((machine, index) => setUp(machine, index, bed.key)));
  await starts(machines);
  const [holder, other] = await holderOf(machines);
  await feedsWatchdog(holder);
  const detection = await holder.must(
    'cat /sys/fs/cgroup/system.slice/nyxd.service/nyx-resources/resource-res_nginx/cgroup.events',
  );
  report('the web server has its own cgroup', detection.includes('populated 1'));
  const scoreOf = async (pid: string): Promise<string> => (await holder.must(`cat /proc/${pid}/oom_score_adj`)).trim();
  const daemon = '$(systemctl show --value --property MainPID nyxd.service)';
  const scores = [daemon, `$(pgrep --parent ${daemon} --full nyx-manager)`, '$(pgrep --oldest --exact nginx)'];
  report(
    'the OOM killer chooses nyxd and the manager last, but not the web server',
    (await Promise.all(scores.map(scoreOf))).join() === '-900,-900,0',
  );
  await usbUnplugIsSurvived(holder, other);
  await restartsBesidePeer(holder, other);
  await stopMoves(holder, other);
  await keepsResources(other, 'systemctl restart with the peer offline', 'systemctl restart nyxd.service');
  await keepsResources(other, 'kill -9 of nyxd', 'systemctl kill --kill-who=main --signal=KILL nyxd.service');
  await watchdogRevives(other);
  const { status } = await holder.run('systemctl start nyxd.service');
  report('nyxd starts again on the stopped node', status === 0);
  await bothMembers(holder);
  report('the service did not move', await runsService(other));
  await hangIsFenced(other, holder);
  const replacement = await replace(bed, other);
  await holder.run('systemctl poweroff');
  await eventually('a graceful power-off of the active machine moves the service', () => runsService(replacement));
  const ring = await replacement.must('nyxctl ring --json');
  report('the peer reports that the node left gracefully', /"state":\s*"left"/.test(ring));
}

process.exit(await runOnTwoMachines(PORT_BASE, scenario));
