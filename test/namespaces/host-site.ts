/**
 * A test site for hosts with systemd. It has heartbeat networks (direct cables for two hosts, switches for more), a
 * service network with a client, and a BMC network. The BMCs are OpenIPMI simulators that really power the hosts off
 * and on. The site is one PID namespace and ends with this process.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { WatchSession } from '../../tools/lab/clients/watch-session.ts';
import { removeControlGroup } from '../../tools/lab/controller/control-groups.ts';
import { networkNamespaceOf, onlyInNamespace } from '../../tools/lab/controller/namespace-guard.ts';
import { childrenOf } from '../../tools/lab/controller/processes.ts';
import { DEADLINE_MS, waitFor } from '../../tools/lab/deadline.ts';
import { SimulatedBmc } from '../../tools/lab/servers/bmc.ts';
import { requireCommand, runCommand } from '../../tools/lab/system-command.ts';
import { CLIENT_NAME, type Machine, machinesOf, SERVICE_ADDRESS } from '../../tools/lab/topology.ts';
import { PowerControl } from '../machines/power-control.ts';
import { SystemdHost } from './systemd-host.ts';

/** The credentials of the BMCs, which are at 10.0.9.1 and 10.0.9.2. */
export const BMC_USER = { user: 'nyx', password: 'bmc-password' } as const;
/** The socket of the power control, relative to the site's directory. */
const POWER = 'power';
const IPMI_PORT = 623;
const bmcAddress = (id: number): string => `10.0.9.${id}`;

/**
 * The init process of the PID namespace that contains all test hosts. It exits when its stdin closes, and the kernel
 * then kills all other processes in the namespace.
 */
const KEEPER = `mkdir -p /run/netns "$0"
mount -t tmpfs tmpfs /run/netns
mount -t tmpfs tmpfs "$0"
: >/run/netns/machine
mount --bind /proc/${process.pid}/ns/net /run/netns/machine
mount -t proc proc /proc
echo ready
cat >/dev/null
exit`;

const [CLIENT_ADDRESS] = machinesOf(0).flatMap(({ interfaces }) => interfaces.map(({ address }) => address));

/**
 * Returns the `ip -batch` commands that create the networks. The client and the BMCs are in the site's own network
 * namespace.
 */
function cables(hosts: readonly Machine[]): readonly string[] {
  const toSwitch = ({ name, id }: Machine, network: string, nic: string): readonly string[] => [
    `link add ${nic} netns ${name} type veth peer name ${network}-${id}`,
    `link set ${network}-${id} master ${network} up`,
  ];
  const [one, other] = hosts;
  const isDirect = (network: string): boolean => network !== 'service' && hosts.length === 2;
  const networks = [...(one?.interfaces.map(({ network }) => network) ?? []), 'bmcs'];
  return [
    'link set lo up',
    ...hosts.map(({ name }) => `netns add ${name}`),
    ...networks
      .filter((network) => network === 'bmcs' || !isDirect(network))
      .flatMap((network) => [`link add ${network} type bridge`, `link set ${network} up`]),
    `address add ${CLIENT_ADDRESS}/24 dev service`,
    ...hosts.map(({ id }) => `address add ${bmcAddress(id)}/24 dev bmcs`),
    ...hosts.flatMap((host) => toSwitch(host, 'bmcs', 'bmcs')),
    ...(one?.interfaces ?? []).flatMap(({ network, name }, place) =>
      isDirect(network)
        ? [
            `link add ${name} netns ${one?.name} type veth peer name ${other?.interfaces[place]?.name} netns ${other?.name}`,
          ]
        : hosts.flatMap((host) => toSwitch(host, network, host.interfaces[place]?.name ?? '')),
    ),
  ];
}

/** The tmpfs that holds the hosts' disks. It is mounted only in the site's mount namespace. */
const disksIn = (shared: string): string => join(shared, 'disks');

/** The network interfaces of a host, with their addresses. */
const nicsOf = ({ id, interfaces }: Machine): readonly (readonly [string, string])[] => [
  ['lo', '127.0.0.1/8'],
  ['bmcs', `10.0.9.${100 + id}/24`],
  ...interfaces.map(({ name, address, prefixLength }) => [name, `${address}/${prefixLength}`] as const),
];

export interface SiteOptions {
  /**
   * The hosts are a small installation of this Debian release, without agents or services. By default they have this
   * machine's release and software. `NYX_TEST_RELEASE` overrides the release in both cases.
   */
  readonly release?: 'bookworm' | 'trixie';
  /** The hosts of that release also have Pacemaker, pcs, the agents and nginx. */
  readonly hasPacemaker?: boolean;
}

/** Returns the root directory for hosts of a release. The first call for a release builds it, which takes minutes. */
async function rootOf(options: SiteOptions): Promise<string> {
  const release = process.env.NYX_TEST_RELEASE || options.release;
  if (release === undefined) return '/';
  const variant = options.hasPacemaker ? ['pacemaker'] : options.release === undefined ? ['equipped'] : [];
  return debianRoot(release, ...variant);
}

/** Returns the root directory of a Debian release. See `debian-root.sh` for the variants. */
export const debianRoot = async (release: string, ...variant: readonly string[]): Promise<string> =>
  (await requireCommand('sh', [join(import.meta.dirname, 'debian-root.sh'), release, ...variant])).trim();

export class HostSite {
  readonly hosts: readonly SystemdHost[];
  /** A directory that survives host reboots. The hosts see it as `/mnt/shared`. */
  readonly shared: string;
  /** The body of each chat message that the hosts have sent to the webhook receiver. */
  readonly chat: string[] = [];
  /** Powers the hosts off and on at the request of the BMCs. */
  readonly power: PowerControl;
  readonly #keeper: ChildProcess;
  /**
   * The command prefix that runs a program in the test site's own namespaces, where it reaches the hosts as an external
   * client.
   */
  readonly #enter: readonly string[];
  /** This machine's PID of the site's init process. */
  readonly #initPid: number;

  private constructor(shared: string, keeper: ChildProcess, machines: readonly Machine[], base: string) {
    this.shared = shared;
    this.#keeper = keeper;
    this.#initPid = childrenOf(keeper.pid ?? -1)[0]?.pid ?? -1;
    const guard = onlyInNamespace(networkNamespaceOf(this.#initPid));
    this.#enter = ['nsenter', '--target', String(this.#initPid), '--mount', '--net', '--pid', '--', ...guard];
    this.hosts = machines.map((machine) => this.#place(machine, base));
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

  /** Creates the site. The hosts are powered off and have a fresh Debian installation with a working apt. */
  static async begin(hostCount = 2, options: SiteOptions = {}): Promise<HostSite> {
    const base = await rootOf(options);
    const machines = machinesOf(hostCount).filter(({ kind }) => kind === 'node');
    const shared = mkdtempSync(join(tmpdir(), 'nyx-hosts-'));
    const unshare = ['--mount', '--net', '--pid', '--fork', '--kill-child', '--propagation', 'private'];
    const keeper = spawn('unshare', [...unshare, 'sh', '-euc', KEEPER, disksIn(shared)], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    await once(keeper.stdout, 'data');
    const site = new HostSite(shared, keeper, machines, base);
    await site.#network([], cables(machines));
    site.#listenToChat();
    for (const { name, id } of machines) {
      new SimulatedBmc({
        ...{ name, address: bmcAddress(id), port: IPMI_PORT, ...BMC_USER, enter: site.#enter },
        power: `--unix-socket ${join(shared, POWER)} http://power/machines/${name}`,
        directory: join(shared, `bmc-${name}`),
      });
    }
    return site;
  }

  #listenToChat(): void {
    const program = join(import.meta.dirname, '..', '..', 'tools', 'lab', 'servers', 'webhook-receiver.ts');
    const receiver = this.spawnIn(CLIENT_NAME, [process.execPath, program], { stdio: ['ignore', 'pipe', 'inherit'] });
    if (!receiver.stdout) return;
    createInterface({ input: receiver.stdout }).on('line', (line) => {
      this.chat.push((JSON.parse(line) as { body: string }).body);
    });
  }

  /** Returns the command prefix that refuses to run a program outside the network namespace of the named host. */
  #guardOf(name: string): readonly string[] {
    return onlyInNamespace(`net:[${statSync(`/proc/${this.#initPid}/root/run/netns/${name}`).ino}]`);
  }

  /** Returns the command prefix that runs a program in the site, in the network namespace of the named host. */
  #enterNetworkOf(name: string): readonly string[] {
    return [...this.#enter, 'nsenter', `--net=/run/netns/${name}`, ...this.#guardOf(name)];
  }

  #place(machine: Machine, base: string): SystemdHost {
    const { name } = machine;
    return new SystemdHost(name, {
      base,
      disk: join(disksIn(this.shared), name),
      shared: this.shared,
      enter: () => this.#enterNetworkOf(name),
      guard: () => this.#guardOf(name),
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

  /** Connects or disconnects the network of all BMCs. */
  plugBmcs(isPlugged: boolean): Promise<void> {
    return this.#network([], [`link set bmcs ${isPlugged ? 'up' : 'down'}`]);
  }

  /** Connects or disconnects a host's cable to the service network. */
  plugService(host: SystemdHost, isPlugged: boolean): Promise<void> {
    return this.#network([], [`link set service-${this.hosts.indexOf(host) + 1} ${isPlugged ? 'up' : 'down'}`]);
  }

  /**
   * Starts a command in the network namespace of the test client or of the named host. This works even while that host
   * is powered off.
   */
  spawnIn(name: string, command: readonly string[], options: SpawnOptions): ChildProcess {
    const enter = name === CLIENT_NAME ? this.#enter : this.#enterNetworkOf(name);
    const [program = '', ...words] = [...enter, ...command];
    return spawn(program, words, options);
  }

  /** Starts a client that polls the service. */
  watch(): WatchSession {
    const program = join(import.meta.dirname, '..', '..', 'tools', 'lab', 'clients', 'client-watch.ts');
    const command = [process.execPath, program, SERVICE_ADDRESS];
    return new WatchSession(this.spawnIn(CLIENT_NAME, command, { stdio: ['pipe', 'pipe', 'ignore'] }));
  }

  /** Returns the page that the client gets from the service address now, or `null`. */
  async page(): Promise<string | null> {
    const [program = '', ...words] = [...this.#enter, 'curl', '-sf', '-m', '5', `http://${SERVICE_ADDRESS}/`];
    const { status, stdout } = await runCommand(program, words);
    return status === 0 ? stdout.trim() : null;
  }

  /** Writes the journal of each host into `directory`, also if the host is off or frozen. */
  async saveJournals(directory: string): Promise<void> {
    const print = 'journalctl --directory "$0/upper/var/log/journal" --output short-precise >"$1.log" 2>&1';
    const [program = '', ...words] = [...this.#enter, 'sh', '-c', print];
    for (const { name } of this.hosts)
      await runCommand(program, [...words, join(disksIn(this.shared), name), join(directory, name)]);
  }

  /** Kills all processes of the site and removes its files. */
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
