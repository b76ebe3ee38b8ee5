/**
 * Tries the page `docs/replicated-disk.md`: two virtual machines with a disk each that DRBD mirrors, the documented configuration,
 * and management boards that speak IPMI. Prints a line for each thing that must hold, and exits with 1 where one does not.
 *
 *   node test/machines/replicated-disk.ts [--keep] [FAULT...]
 *
 * Needs root, some minutes, and the packages that it names. `--keep` leaves failed machines running. Without the name of a fault, all of them are tried.
 */
import { closeSync, ftruncateSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import {
  agrees,
  ask,
  BOARD_PASSWORD,
  BOARD_USER,
  DISK,
  FAULTS,
  holderFirst,
  isComplete,
  statusOf,
  write,
} from './disk-faults.ts';
import { documentedBlock, documentedConfiguration, withPatience } from './documented-setup.ts';
import { eventually, report } from './findings.ts';
import { CACHE, macAddress } from './image.ts';
import { installNyx } from './installed-machine.ts';
import { ManagementBoard } from './management-board.ts';
import { whileWriting } from './numbered-lines.ts';
import { type Pair, runOnTwoMachines, type TwoMachines } from './two-machines.ts';
import type { VirtualMachine } from './virtual-machine.ts';

const PORT_BASE = 22_520;
const BOARD_PORTS = [PORT_BASE + 30, PORT_BASE + 31] as const;

const PAGE = 'replicated-disk.md';
/** As long as the patient timing needs it. */
const WATCHDOG_TIMEOUT = '240s';
const DISK_BYTES = 96 * 1024 * 1024;

/** The addresses as the documented configuration has them, and the name of the service's interface. */
const networks = (index: number): Readonly<Record<string, string>> => ({
  link0: `12.0.1.${1 + index}`,
  link1: `10.77.1.${1 + index}`,
  enp2s0: `192.168.2.${121 + index}`,
  boards: `10.0.9.${11 + index}`,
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

/** The boards answer at the documented addresses, though all that a machine sees of its host has one. */
const BOARD_RULES = `table ip boards {
  chain output {
    type nat hook output priority -100;
    ip daddr 10.0.9.1 udp dport 623 dnat to 10.0.9.254:${BOARD_PORTS[0]}
    ip daddr 10.0.9.2 udp dport 623 dnat to 10.0.9.254:${BOARD_PORTS[1]}
  }
}
`;

/** A disk, a way to the boards, and a watchdog that resets the machine as it does a host: it boots again. */
const devices = (index: 0 | 1): string[] => [
  ...['-drive', `file=${emptyDisk(index)},if=virtio,format=raw,cache=unsafe`],
  ...['-netdev', 'user,id=boards,net=10.0.9.0/24,host=10.0.9.254'],
  ...['-device', `virtio-net-pci,netdev=boards,mac=${macAddress('boards', index)}`],
  ...['-device', 'i6300esb', '-action', 'watchdog=reset,reboot=reset'],
];

/** An empty disk that outlives its machine's power. */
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
  await machine.write('/etc/nftables.conf', BOARD_RULES);
  await machine.must('ip link set service down; ip link set service name enp2s0; networkctl reload');
  await machine.must('systemctl enable --now nftables.service');
}

async function setUp(machine: VirtualMachine, index: 0 | 1, key: Buffer): Promise<void> {
  await installNyx(machine, withPatience(beforeReplication(documentedConfiguration())), key);
  await configureNetworks(machine, index);
  await machine.write('/etc/nyx/secrets/bmc', `${BOARD_PASSWORD}\n`, '600');
  await machine.write('/etc/nyx/secrets/mattermost', 'http://127.0.0.1:9/hooks/none\n', '600');
  await machine.write('/etc/nginx/sites-enabled/default', documentedBlock(PAGE, '/etc/nginx/sites-enabled/default'));
  await machine.write('/etc/systemd/system/data-disk.service', DISK_UNIT);
  await machine.must('systemctl disable --now nginx.service; systemctl enable --now data-disk.service');
}

/**
 * The example with a watchdog, and as it is before there is a replicated disk: what the documented command adds is taken out.
 */
function beforeReplication(configuration: string): string {
  const document = parseDocument(configuration);
  document.set('watchdog', { timeout: WATCHDOG_TIMEOUT });
  document.deleteIn(['resources', 'nyx-data']);
  document.deleteIn(['resources', 'nyx-service', 'group', 'res_filesystem']);
  document.deleteIn(['constraints']);
  return document.toString();
}

/** As the page says: the same command on both hosts, one after the other. */
async function replicate(machines: Pair): Promise<void> {
  const command = documentedBlock(PAGE, 'on both nodes').trim().replace('/dev/sdb', DISK);
  // DRBD's programs give these slow machines up after seconds, and the command goes on where it was left.
  for (const machine of machines) await ask(machine, command.replace('nyxctl ', ''), '--yes');
  const [first] = machines;
  // What the command has added has the times of a quick host.
  await first.write('/root/patient.yaml', withPatience(await first.must('nyxctl config show')));
  await ask(first, 'config apply /root/patient.yaml');
}

async function scenario(bed: TwoMachines): Promise<void> {
  const machines: Pair = [bed.boot(0, devices(0)), bed.boot(1, devices(1))];
  const boards = machines.map(({ name }, index) => {
    const port = BOARD_PORTS[index] ?? 0;
    const power = `http://127.0.0.1:${bed.powerPort}/machines/${name}`;
    const directory = join(CACHE, 'run', `board-${name}-${process.pid}`);
    return new ManagementBoard({
      ...{ name, address: '127.0.0.1', port, power, directory },
      ...{ user: BOARD_USER, password: BOARD_PASSWORD },
    });
  });
  await Promise.all(machines.map((machine) => machine.booted()));
  await Promise.all(([0, 1] as const).map((index) => setUp(machines[index], index, bed.key)));
  await Promise.all(machines.map((machine) => machine.must('systemctl enable --now nyxd.service')));
  await eventually(
    'the cluster is founded',
    async () => ((await statusOf(machines[0]))?.configuration.version ?? 0) > 0,
  );
  await replicate(machines);
  const [holder, other] = await holderFirst(machines);
  report('one machine is promoted and runs the service', true, holder.name);
  await write(holder, 'at first');
  await eventually('the other has a complete copy', () => isComplete(other));
  await agrees(holder, other);
  for (const name of chosen) {
    process.stdout.write(`--    ${name}\n`);
    const pair = await holderFirst(machines);
    const fault = async (): Promise<void> => FAULTS[name]?.(...pair);
    await (name === 'idle-cut' ? fault() : whileWriting(pair, name, fault));
  }
  for (const board of boards) board.close();
}

const chosen = process.argv.slice(2).filter((word) => word !== '--keep');
const unknown = chosen.filter((name) => !(name in FAULTS));
if (unknown.length > 0) {
  process.stderr.write(`there is no fault ${unknown.join(', ')}, but these: ${Object.keys(FAULTS).join(' ')}\n`);
  process.exit(2);
}
if (chosen.length === 0) chosen.push(...Object.keys(FAULTS));

process.exit(await runOnTwoMachines(PORT_BASE, scenario));
