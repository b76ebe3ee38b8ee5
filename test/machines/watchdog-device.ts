/**
 * Tests the hardware watchdog with a real kernel driver, on a one-node cluster in a virtual machine with an `i6300esb`.
 * Prints one line per check, and exits with status 1 if any fails.
 *
 * Usage: `pnpm e2e watchdog [--keep]`
 *
 * Needs root, and lists any packages that are missing. When the watchdog fires, QEMU exits instead of rebooting, so
 * that a reset cannot go unnoticed.
 */
import type { RingReading } from '@nyx/contract';
import { eventually, failureCount, report } from './findings.ts';
import { buildImage, buildProductDisk, missingPackages } from './image.ts';
import { clusterKey, installNyx } from './installed-machine.ts';
import { until } from './machine.ts';
import { hasPrerequisites, runScenario } from './scenarios.ts';
import { VirtualMachine } from './virtual-machine.ts';

const SSH_PORT = 22_460;
/** Must cover a restart of `nyxd`, which takes an emulated machine on a busy host up to a minute. */
const TIMEOUT_S = 120;
/** A wait, in seconds, that is long enough for the watchdog to expire if nothing feeds it. */
const WELL_BEYOND_S = TIMEOUT_S + 30;
const RESET_DEADLINE_MS = 600_000;

const CONFIGURATION = `cluster: guarded
nodes:
  nyx-primary: { id: 1, links: [10.0.1.1] }
key-file: /etc/nyx/cluster.key
timing: wide-area
watchdog: { timeout: ${TIMEOUT_S}s }
`;

/** Disables systemd's service watchdog, so that only the hardware watchdog detects a hung nyxd. */
const NO_SERVICE_WATCHDOG = '[Service]\nWatchdogSec=0\n';

const ofDevice = (machine: VirtualMachine, name: string): Promise<string> =>
  machine.must(`cat /sys/class/watchdog/watchdog0/${name}`);

async function ringOf(machine: VirtualMachine): Promise<RingReading | null> {
  const { status, stdout } = await machine.run('nyxctl ring --json');
  return status === 0 ? (JSON.parse(stdout) as RingReading) : null;
}

async function isFed(machine: VirtualMachine): Promise<boolean> {
  if (!machine.isRunning) throw new Error('the watchdog has reset the machine');
  return (await ringOf(machine))?.watchdog.state === 'fed';
}

/** Checks that the machine is still running well after the watchdog timeout, measured on the machine's own clock. */
async function outlives(machine: VirtualMachine, sentence: string): Promise<void> {
  const { status } = await machine.run(`sleep ${WELL_BEYOND_S}`);
  report(sentence, status === 0 && machine.isRunning);
}

async function isArmed(machine: VirtualMachine): Promise<void> {
  await eventually('nyxd arms and feeds the watchdog', () => isFed(machine));
  report('the driver reports the watchdog as active', (await ofDevice(machine, 'state')) === 'active');
  const timeout = await ofDevice(machine, 'timeout');
  report('the driver has the configured timeout', timeout === String(TIMEOUT_S), `${timeout} s`);
  const ring = await ringOf(machine);
  const guard = ring?.membership.guards.find(({ node }) => node === ring.membership.self.node);
  report(
    'the effective timeout is published to the members',
    guard?.watchdogTimeoutMs === TIMEOUT_S * 1000,
    `${guard?.watchdogTimeoutMs} ms`,
  );
}

async function scenario(machine: VirtualMachine): Promise<void> {
  await machine.booted();
  await machine.must('modprobe i6300esb; test -c /dev/watchdog');
  report('the driver is loaded', true, await ofDevice(machine, 'identity'));
  await installNyx(machine, CONFIGURATION, clusterKey());
  await machine.write('/etc/systemd/system/nyxd.service.d/no-watchdog.conf', NO_SERVICE_WATCHDOG);
  await machine.must('systemctl daemon-reload; ip link set link0 up; ip address add 10.0.1.1/24 dev link0');
  const { status, stderr } = await machine.run('systemctl start nyxd.service');
  report('the service starts', status === 0, stderr.trim());
  await isArmed(machine);
  await outlives(machine, 'the machine is not reset while the watchdog is fed');

  // A node whose manager needs minutes to start cannot stop gracefully.
  await eventually('the node is online', async () =>
    (await machine.run('nyxctl status --json')).stdout.includes('"state": "online"'),
  );
  await machine.must('systemctl stop nyxd.service');
  report('a graceful stop disarms the watchdog', (await ofDevice(machine, 'state')) === 'inactive');
  await outlives(machine, 'the machine is not reset while nyxd is stopped');

  await machine.must('systemctl start nyxd.service');
  await eventually('nyxd arms the watchdog again', () => isFed(machine));
  await machine.must('systemctl kill --kill-who=main --signal=KILL nyxd.service');
  report('the watchdog stays armed after nyxd is killed', (await ofDevice(machine, 'state')) === 'active');
  await eventually('the restarted nyxd takes over the watchdog', () => isFed(machine));
  await outlives(machine, 'the machine is not reset after the restart');

  await machine.must('kill -STOP "$(systemctl show --value --property=MainPID nyxd.service)"');
  const isReset = await until('the reset', RESET_DEADLINE_MS, async () => (machine.isRunning ? null : true)).catch(
    () => false,
  );
  report('the watchdog resets the machine when nyxd hangs', isReset);
}

async function main(): Promise<number> {
  if (!hasPrerequisites(missingPackages())) return 3;
  const machine = new VirtualMachine({
    name: 'nyx-primary',
    image: buildImage(),
    secondDisk: buildProductDisk(),
    sshPort: SSH_PORT,
    devices: ['-device', 'i6300esb', '-action', 'watchdog=reset'],
  });
  await runScenario([machine], () => scenario(machine));
  await machine.destroy();
  return failureCount() > 0 ? 1 : 0;
}

process.exit(await main());
