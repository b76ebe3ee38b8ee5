/**
 * Tests `docs/getting-started.md` and `docs/guides/drbd.md` on two virtual machines with DRBD and simulated IPMI BMCs,
 * and then injects faults. Prints one line per check, and exits with status 1 if any fails.
 *
 * Usage: `node test/machines/replicated-disk.ts [--keep] [FAULT...]`
 *
 * Needs root, and lists any packages that are missing. `--keep` leaves the machines running after a failure. By default
 * all faults are run, which takes about an hour.
 */
import { closeSync, ftruncateSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { alertKindsIn, isAlertedOnce } from '../../tools/lab/chat-alerts.ts';
import { SimulatedBmc } from './bmc.ts';
import { activeFirst, BMC_PASSWORD, BMC_USER, checkRoles, isSyncedSecondary, statusOf, write } from './disk-checks.ts';
import { FAULTS, type Fault } from './disk-faults.ts';
import { eventually, report } from './findings.ts';
import { followGettingStarted } from './getting-started.ts';
import { CACHE, macAddress } from './image.ts';
import { type Pair, until } from './machine.ts';
import { whileWriting } from './numbered-lines.ts';
import { areBothActive, chat, listenToChat } from './observers.ts';
import { chosenFaults, runOnTwoMachines, type TwoMachines } from './two-machines.ts';
import type { VirtualMachine } from './virtual-machine.ts';

const PORT_BASE = 22_520;
const BMC_PORTS = [PORT_BASE + 30, PORT_BASE + 31] as const;
const CHAT_PORT = PORT_BASE + 32;
/** How long to wait for alerts. A recovery alert is sent only after the recovery has lasted for several seconds. */
const ALERT_DEADLINE_MS = 120_000;
const DISK_BYTES = 96 * 1024 * 1024;

/**
 * Returns the address of each interface of a machine. The addresses and the name of the service interface match the
 * documentation.
 */
const networks = (index: number): Readonly<Record<string, string>> => ({
  link0: `12.0.1.${1 + index}`,
  link1: `10.77.1.${1 + index}`,
  enp2s0: `192.168.2.${121 + index}`,
  bmc: `10.0.9.${11 + index}`,
});

const DISK_UNIT = `[Unit]
Before=nyxd.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/sh -euc 'modprobe dm_mod; echo "0 $(blockdev --getsz /dev/vdc) linear /dev/vdc 0" | dmsetup create data-disk'
[Install]
WantedBy=multi-user.target
`;

/**
 * NAT rules that map the two documented BMC addresses to two ports on the QEMU host, which a guest sees at a single
 * address.
 */
const BMC_NAT_RULES = `table ip bmc {
  chain output {
    type nat hook output priority -100;
    ip daddr 10.0.9.1 udp dport 623 dnat to 10.0.9.254:${BMC_PORTS[0]}
    ip daddr 10.0.9.2 udp dport 623 dnat to 10.0.9.254:${BMC_PORTS[1]}
  }
}
`;

/**
 * Returns the QEMU arguments for a data disk, a network to the BMCs, and a watchdog that reboots the machine when it
 * expires.
 */
const devices = (index: 0 | 1): string[] => [
  ...['-drive', `file=${emptyDisk(index)},if=virtio,format=raw,cache=unsafe`],
  ...['-netdev', 'user,id=bmc,net=10.0.9.0/24,host=10.0.9.254'],
  ...['-device', `virtio-net-pci,netdev=bmc,mac=${macAddress('bmc', index)}`],
  ...['-device', 'i6300esb', '-action', 'watchdog=reset,reboot=reset'],
];

/** Creates an empty disk image that persists across power cycles, and returns its path. */
function emptyDisk(index: number): string {
  mkdirSync(join(CACHE, 'run'), { recursive: true });
  const path = join(CACHE, 'run', `data-${index}-${process.pid}`);
  const file = openSync(path, 'w');
  ftruncateSync(file, DISK_BYTES);
  closeSync(file);
  process.once('exit', () => rmSync(path, { force: true }));
  return path;
}

async function configureNetworks(machine: VirtualMachine, index: 0 | 1): Promise<void> {
  const directory = '/etc/systemd/network';
  const ofService = `[Match]\nMACAddress=${macAddress('service', index)}\n[Link]\nName=enp2s0\n`;
  await machine.write(`${directory}/10-service.link`, ofService);
  for (const [name, address] of Object.entries(networks(index))) {
    await machine.write(`${directory}/20-${name}.network`, `[Match]\nName=${name}\n[Network]\nAddress=${address}/24\n`);
  }
  await machine.write('/etc/hosts', '127.0.0.1 localhost\n12.0.1.1 nyx-primary\n12.0.1.2 nyx-secondary\n');
  await machine.write('/etc/nftables.conf', BMC_NAT_RULES);
  await machine.must('ip link set service down; ip link set service name enp2s0; networkctl reload');
  await machine.must('systemctl enable --now nftables.service');
}

async function prepareMachine(machine: VirtualMachine, index: 0 | 1): Promise<void> {
  await machine.booted();
  await configureNetworks(machine, index);
  await machine.write('/etc/systemd/system/data-disk.service', DISK_UNIT);
  await machine.must('systemctl enable --now data-disk.service');
}

/**
 * Waits until failover is possible again, and then checks the alerts received after the first `alertsBefore` chat
 * messages.
 */
async function checkRecovery([machine]: Pair, alertsBefore: number, outage: Fault['outage']): Promise<void> {
  await eventually('failover is possible', async () => {
    const status = await statusOf(machine);
    return status?.settled === true && status.takeoverGaps?.length === 0 && status.overrides.length === 0;
  });
  const wereSentOnce = await until(
    'the expected alerts arrive',
    ALERT_DEADLINE_MS,
    async () => isAlertedOnce(chat.slice(alertsBefore), outage) || null,
  ).catch(() => false);
  report(
    'each alert was sent exactly once',
    wereSentOnce,
    wereSentOnce ? alertKindsIn(chat.slice(alertsBefore)).join(', ') : chat.slice(alertsBefore).join('\n'),
  );
}

async function runFault(
  machines: Pair<VirtualMachine>,
  name: string,
  { inject, outage, promotesBoth }: Fault,
): Promise<void> {
  process.stdout.write(`--    ${name}\n`);
  const alertsBefore = chat.length;
  const pair = await activeFirst(machines);
  const fault = name === 'idle-cut' ? inject(...pair) : whileWriting(pair, name, () => inject(...pair));
  if (promotesBoth) await fault;
  else report('the two machines were never seen active at once', !(await areBothActive(machines, fault)));
  await checkRecovery(machines, alertsBefore, outage);
}

async function scenario(bed: TwoMachines): Promise<void> {
  const machines: Pair<VirtualMachine> = [bed.boot(0, devices(0)), bed.boot(1, devices(1))];
  const bmcs = machines.map(({ name }, index) => {
    const port = BMC_PORTS[index] ?? 0;
    const power = `http://127.0.0.1:${bed.powerPort}/machines/${name}`;
    const directory = join(CACHE, 'run', `bmc-${name}-${process.pid}`);
    return new SimulatedBmc({
      ...{ name, address: '127.0.0.1', port, power, directory },
      ...{ user: BMC_USER, password: BMC_PASSWORD },
    });
  });
  listenToChat(CHAT_PORT);
  await Promise.all(([0, 1] as const).map((index) => prepareMachine(machines[index], index)));
  await followGettingStarted(machines, `http://10.0.9.254:${CHAT_PORT}/hooks/nyx`);
  const [holder, other] = await activeFirst(machines);
  report('one machine is promoted and runs the service', true, holder.name);
  await write(holder, 'before the first fault');
  await eventually('the other replica is up to date', () => isSyncedSecondary(other));
  await checkRoles(holder, other);
  await checkRecovery(machines, 0, null);
  for (const [name, fault] of chosen) await runFault(machines, name, fault);
  for (const bmc of bmcs) bmc.close();
}

const chosen = chosenFaults(FAULTS);

process.exit(await runOnTwoMachines(PORT_BASE, scenario));
