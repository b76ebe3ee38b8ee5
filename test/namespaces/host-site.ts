/**
 * Where hosts with systemd stand: direct cables between two, or a switch for each network of more, the network of the service with a client on it, and the one of their management
 * boards, which are OpenIPMI's simulator and really switch the hosts off and on. All of it is one PID namespace and ends with this process.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { removeControlGroup } from '../../tools/lab/control-groups.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { childrenOf } from '../../tools/lab/processes.ts';
import { requireCommand, runCommand } from '../../tools/lab/system-command.ts';
import { CLIENT_NAME, type Machine, machinesOf, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { WatchSession } from '../../tools/lab/watch-session.ts';
import { ManagementBoard } from '../machines/management-board.ts';
import { PowerControl } from '../machines/power-control.ts';
import { SystemdHost } from './systemd-host.ts';

/** Who may use the management boards, which are at 10.0.9.1 and 10.0.9.2. */
export const BOARD_USER = { user: 'nyx', password: 'of-the-boards' } as const;
/** Where the power control listens, below the directory of the site. */
const POWER = 'power';
const IPMI_PORT = 623;
const boardAddress = (id: number): string => `10.0.9.${id}`;

/** Its first process ends once nobody holds its standard input any more, and with it the kernel ends all others of the site. */
const KEEPER = `mount -t proc proc /proc
mkdir -p /run/netns "$0"
mount -t tmpfs tmpfs /run/netns
mount -t tmpfs tmpfs "$0"
echo ready
cat >/dev/null
exit`;

const [CLIENT_ADDRESS] = machinesOf(0).flatMap(({ interfaces }) => interfaces.map(({ address }) => address));

/** Lines for `ip -batch` that lay the cables; the client and the boards are in the network namespace of the site itself. */
function cables(hosts: readonly Machine[]): readonly string[] {
  const toSwitch = ({ name, id }: Machine, network: string, nic: string): readonly string[] => [
    `link add ${nic} netns ${name} type veth peer name ${network}-${id}`,
    `link set ${network}-${id} master ${network} up`,
  ];
  const [one, other] = hosts;
  const isDirect = (network: string): boolean => network !== 'service' && hosts.length === 2;
  const networks = [...(one?.interfaces.map(({ network }) => network) ?? []), 'boards'];
  return [
    'link set lo up',
    ...hosts.map(({ name }) => `netns add ${name}`),
    ...networks
      .filter((network) => network === 'boards' || !isDirect(network))
      .flatMap((network) => [`link add ${network} type bridge`, `link set ${network} up`]),
    `address add ${CLIENT_ADDRESS}/24 dev service`,
    ...hosts.map(({ id }) => `address add ${boardAddress(id)}/24 dev boards`),
    ...hosts.flatMap((host) => toSwitch(host, 'boards', 'boards')),
    ...(one?.interfaces ?? []).flatMap(({ network, name }, place) =>
      isDirect(network)
        ? [
            `link add ${name} netns ${one?.name} type veth peer name ${other?.interfaces[place]?.name} netns ${other?.name}`,
          ]
        : hosts.flatMap((host) => toSwitch(host, network, host.interfaces[place]?.name ?? '')),
    ),
  ];
}

/** The file system with the disks of the hosts. Only the site has it. */
const disksIn = (shared: string): string => join(shared, 'disks');

/** The network interfaces of a host, with their addresses. */
const nicsOf = ({ id, interfaces }: Machine): readonly (readonly [string, string])[] => [
  ['lo', '127.0.0.1/8'],
  ['boards', `10.0.9.${100 + id}/24`],
  ...interfaces.map(({ name, address, prefixLength }) => [name, `${address}/${prefixLength}`] as const),
];

export class HostSite {
  readonly hosts: readonly SystemdHost[];
  /** A directory that outlives the hosts; they see it as `/mnt/shared`. */
  readonly shared: string;
  /** What the hosts have sent to the chat, which listens where the client is: the body of each message. */
  readonly chat: string[] = [];
  /** Switches the power where the management boards ask for it. */
  readonly power: PowerControl;
  readonly #keeper: ChildProcess;
  /** The words that run what follows them at the site, where the client is. */
  readonly #enter: readonly string[];

  private constructor(shared: string, keeper: ChildProcess, machines: readonly Machine[]) {
    this.shared = shared;
    this.#keeper = keeper;
    const first = String(childrenOf(keeper.pid ?? -1)[0]?.pid);
    this.#enter = ['nsenter', '--target', first, '--mount', '--net', '--pid', '--'];
    this.hosts = machines.map((machine) => this.#place(machine));
    this.power = new PowerControl(join(shared, POWER));
    for (const host of this.hosts) this.power.take(host);
  }

  get first(): SystemdHost {
    return this.#host(0);
  }

  get second(): SystemdHost {
    return this.#host(1);
  }

  #host(index: number): SystemdHost {
    const host = this.hosts[index];
    if (!host) throw new Error(`the site has ${this.hosts.length} hosts`);
    return host;
  }

  /** Lays the cables. The hosts are off, and their disks as after the installation of Debian. */
  static async begin(hostCount = 2): Promise<HostSite> {
    const machines = machinesOf(hostCount).filter(({ kind }) => kind === 'node');
    const shared = mkdtempSync(join(tmpdir(), 'nyx-hosts-'));
    const unshare = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--propagation', 'private'];
    const keeper = spawn('unshare', [...unshare, 'sh', '-euc', KEEPER, disksIn(shared)], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    await once(keeper.stdout, 'data');
    const site = new HostSite(shared, keeper, machines);
    await site.#network([], cables(machines));
    site.#listenToChat();
    for (const { name, id } of machines) {
      new ManagementBoard({
        ...{ name, address: boardAddress(id), port: IPMI_PORT, ...BOARD_USER, enter: site.#enter },
        power: `--unix-socket ${join(shared, POWER)} http://power/machines/${name}`,
        directory: join(shared, `board-${name}`),
      });
    }
    return site;
  }

  #listenToChat(): void {
    const program = join(import.meta.dirname, '..', '..', 'tools', 'lab', 'webhook-receiver.ts');
    const receiver = this.spawnIn(CLIENT_NAME, [process.execPath, program], { stdio: ['ignore', 'pipe', 'inherit'] });
    if (!receiver.stdout) return;
    createInterface({ input: receiver.stdout }).on('line', (line) => {
      this.chat.push((JSON.parse(line) as { body: string }).body);
    });
  }

  #place(machine: Machine): SystemdHost {
    const { name } = machine;
    return new SystemdHost(name, {
      disk: join(disksIn(this.shared), name),
      shared: this.shared,
      enter: [...this.#enter, 'nsenter', `--net=/run/netns/${name}`],
      network: (state) =>
        this.#network(
          ['-n', name],
          nicsOf(machine).flatMap(([nic, address]) => [
            ...(state === 'up' ? [`address replace ${address} broadcast + dev ${nic}`] : []),
            `link set ${nic} ${state === 'up' ? 'up' : 'down'}`,
            ...(state === 'empty' ? [`address flush dev ${nic}`] : []),
          ]),
        ),
    });
  }

  async #network(options: readonly string[], lines: readonly string[]): Promise<void> {
    const [program = '', ...words] = [...this.#enter, 'ip', ...options, '-batch', '-'];
    await requireCommand(program, words, `${lines.join('\n')}\n`);
  }

  /** Connects the management boards to their network, or takes their cables out. */
  plugBoards(isPlugged: boolean): Promise<void> {
    return this.#network([], [`link set boards ${isPlugged ? 'up' : 'down'}`]);
  }

  /** Connects a host to the switch of the clients, or takes that cable out. */
  plugService(host: SystemdHost, isPlugged: boolean): Promise<void> {
    return this.#network([], [`link set service-${this.hosts.indexOf(host) + 1} ${isPlugged ? 'up' : 'down'}`]);
  }

  /** Starts a command where the client is, or among the network interfaces of a host, also while that is off. */
  spawnIn(name: string, command: readonly string[], options: SpawnOptions): ChildProcess {
    const there = name === CLIENT_NAME ? [] : ['nsenter', `--net=/run/netns/${name}`];
    const [program = '', ...words] = [...this.#enter, ...there, ...command];
    return spawn(program, words, options);
  }

  /** Watches the service as a client does. */
  watch(): WatchSession {
    const program = join(import.meta.dirname, '..', '..', 'tools', 'lab', 'client-watch.ts');
    const command = [process.execPath, program, SERVICE_ADDRESS];
    return new WatchSession(this.spawnIn(CLIENT_NAME, command, { stdio: ['pipe', 'pipe', 'ignore'] }));
  }

  /** The page that the client gets from the address of the service now, or `null`. */
  async page(): Promise<string | null> {
    const [program = '', ...words] = [...this.#enter, 'curl', '-sf', '-m', '5', `http://${SERVICE_ADDRESS}/`];
    const { status, stdout } = await runCommand(program, words);
    return status === 0 ? stdout.trim() : null;
  }

  /** Ends everything at the site and removes what it had made. */
  async end(): Promise<void> {
    await Promise.all(this.hosts.map((host) => host.powerOff()));
    const ended = once(this.#keeper, 'exit');
    this.#keeper.stdin?.end();
    await ended;
    this.power.close();
    for (const { controlGroup } of this.hosts) {
      await waitFor('the end of the control groups', DEADLINE_MS, () => removeControlGroup(controlGroup));
    }
    rmSync(this.shared, { recursive: true, force: true });
  }
}
