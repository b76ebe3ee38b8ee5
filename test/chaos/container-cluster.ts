/**
 * A cluster of containers like the one in `deploy/docker-compose.yml`, with any number of nodes. It uses the same
 * image, configuration file and fence device. Tests observe it from outside, through Docker and as an HTTP client.
 */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { GenericContainer, getContainerRuntimeClient, Wait } from 'testcontainers';
import { parseDocument } from 'yaml';
import { realTimeOfEach } from './engine.ts';

const REPOSITORY = join(import.meta.dirname, '..', '..');
const IMAGE = 'nyx-chaos';
const SERVICE = 'http://172.28.0.100/';
const POWER = 'nyx-chaos-power';
const PROGRAMS = '/usr/lib/nyx/containers';
const DOCKER_SOCKET = '/var/run/docker.sock';
const FIRST_HOST = 11;
const PAGE_TIMEOUT_MS = 1000;

/** The Docker networks of the test cluster. The network at index N uses the subnet `172.28.N.0/24`. */
export const NETWORKS = ['service', 'link-0', 'link-1', 'power'] as const;
export type NetworkName = (typeof NETWORKS)[number];
const nameOf = (network: NetworkName): string => `nyx-chaos-${network}`;
const addressIn = (network: NetworkName, host: number): string => `172.28.${NETWORKS.indexOf(network)}.${host}`;

type Engine = Awaited<ReturnType<typeof getContainerRuntimeClient>>['container']['dockerode'];
type DockerContainer = ReturnType<Engine['getContainer']>;

/** A container that is connected to several networks, each with a fixed address, before it starts. */
class NetworkedContainer extends GenericContainer {
  readonly #engine: Engine;
  readonly #places: readonly (readonly [NetworkName, number])[];

  constructor(engine: Engine, places: readonly (readonly [NetworkName, number])[]) {
    super(IMAGE);
    this.#engine = engine;
    this.#places = places;
    this.hostConfig.Init = true;
    const [first] = places;
    if (first) this.withNetworkMode(nameOf(first[0]));
  }

  /** Allows `runtimeUs` microseconds of real-time scheduling per second. `undefined` sets no limit. */
  withRealTime(runtimeUs: number | undefined): this {
    if (runtimeUs !== undefined) this.hostConfig.CpuRealtimeRuntime = runtimeUs;
    return this;
  }

  protected override async containerCreated(id: string): Promise<void> {
    const [first] = this.#places;
    if (first) await this.#engine.getNetwork(nameOf(first[0])).disconnect({ Container: id });
    for (const [network, host] of this.#places) await connect(this.#engine, network, id, host);
  }
}

const connect = (engine: Engine, network: NetworkName, container: string, host: number): Promise<unknown> =>
  engine.getNetwork(nameOf(network)).connect({
    Container: container,
    EndpointConfig: { IPAMConfig: { IPv4Address: addressIn(network, host) } },
  });

function configurationFor(names: readonly string[]): string {
  const document = parseDocument(readFileSync(join(REPOSITORY, 'deploy/containers/nyx.yaml'), 'utf8'));
  const place = (index: number) => ({
    id: index + 1,
    links: (['link-0', 'link-1'] as const).map((network) => addressIn(network, FIRST_HOST + index)),
  });
  document.set('nodes', Object.fromEntries(names.map((name, index) => [name, place(index)])));
  document.setIn(['fencing', 'power', 'targets'], names);
  return document.toString();
}

export class ContainerCluster {
  readonly nodes: readonly string[];
  readonly #engine: Engine;

  private constructor(engine: Engine, nodes: readonly string[]) {
    this.#engine = engine;
    this.nodes = nodes;
  }

  /** Builds the node image from the base image `base` and the Debian package at the path `built`. */
  static async build(base: string, built: string): Promise<void> {
    // Use a temporary build context. Given the repository, testcontainers scans even ignored files, and fails if one is
    // deleted during the scan.
    const context = mkdtempSync(join(tmpdir(), 'nyx-image-'));
    try {
      cpSync(join(REPOSITORY, 'deploy/containers'), join(context, 'deploy/containers'), { recursive: true });
      cpSync(built, join(context, 'dist', basename(built)));
      await GenericContainer.fromDockerfile(context, 'deploy/containers/Dockerfile')
        .withBuildArgs({ BASE: base })
        .build(IMAGE, { deleteOnExit: false });
    } finally {
      rmSync(context, { recursive: true });
    }
  }

  /** Creates and starts the cluster. `directory` holds the files that all containers share, such as the cluster key. */
  static async begin(nodeCount: number, directory: string): Promise<ContainerCluster> {
    const { dockerode: engine } = (await getContainerRuntimeClient()).container;
    const nodes = Array.from({ length: nodeCount }, (_, index) => `nyx-chaos-${index + 1}`);
    const cluster = new ContainerCluster(engine, nodes);
    await cluster.remove();
    for (const [index, network] of NETWORKS.entries()) {
      await engine.createNetwork({
        Name: nameOf(network),
        Internal: network !== 'service',
        IPAM: { Config: [{ Subnet: `172.28.${index}.0/24` }] },
      });
    }
    mkdirSync(directory, { recursive: true });
    const shared = (mode: 'ro' | 'rw') => ({ source: directory, target: '/etc/nyx/cluster', mode });
    const secrets = await new GenericContainer(IMAGE)
      .withCommand([`${PROGRAMS}/secrets`])
      .withBindMounts([shared('rw')])
      .withWaitStrategy(Wait.forOneShotStartup())
      .start();
    await secrets.stop();
    await new NetworkedContainer(engine, [['power', 2]])
      .withName(POWER)
      .withCommand(['/usr/lib/nyx/bin/node', `${PROGRAMS}/power.ts`, ...nodes])
      .withBindMounts([shared('ro'), { source: DOCKER_SOCKET, target: DOCKER_SOCKET }])
      .start();
    const file = { content: configurationFor(nodes), target: `${PROGRAMS}/nyx.yaml` };
    for (const [index, name] of nodes.entries()) {
      const places = NETWORKS.map((network) => [network, FIRST_HOST + index] as const);
      await new NetworkedContainer(engine, places)
        .withName(name)
        .withHostname(name)
        .withAddedCapabilities('NET_ADMIN', 'NET_RAW', 'SYS_NICE', 'IPC_LOCK')
        .withTmpFs({ '/run': '' })
        .withBindMounts([shared('ro')])
        .withCopyContentToContainer([file])
        .withRealTime(realTimeOfEach(nodeCount))
        .start();
    }
    return cluster;
  }

  /** Removes all containers and networks of the cluster, including those left by an interrupted run. */
  async remove(): Promise<void> {
    for (const name of [...Array.from({ length: 9 }, (_, index) => `nyx-chaos-${index + 1}`), POWER]) {
      await this.container(name)
        .remove({ force: true, v: true })
        .catch(() => {});
    }
    for (const network of NETWORKS) {
      await this.#engine
        .getNetwork(nameOf(network))
        .remove()
        .catch(() => {});
    }
  }

  container(name: string): DockerContainer {
    return this.#engine.getContainer(name);
  }

  async unplug(name: string, network: NetworkName): Promise<void> {
    await this.#engine.getNetwork(nameOf(network)).disconnect({ Container: name, Force: true });
  }

  async plug(name: string, network: NetworkName): Promise<void> {
    const { NetworkSettings } = await this.container(name).inspect();
    if (nameOf(network) in NetworkSettings.Networks) return;
    await connect(this.#engine, network, name, FIRST_HOST + this.nodes.indexOf(name));
  }

  /** Runs a program on a node. Returns its output, or `null` if the node is off or the program fails. */
  async run(name: string, words: readonly string[]): Promise<string | null> {
    try {
      const { container } = await getContainerRuntimeClient();
      const { exitCode, stdout } = await container.exec(this.container(name), [...words]);
      return exitCode === 0 ? stdout : null;
    } catch {
      return null;
    }
  }

  /** Returns the PID of the web server on a node, or `null` if no server is running or the container is paused. */
  async serverOf(name: string): Promise<string | null> {
    try {
      const { State } = await this.container(name).inspect();
      if (!State.Running || State.Paused) return null;
      const { Titles, Processes } = (await this.container(name).top()) as { Titles: string[]; Processes: string[][] };
      const master = Processes.find((fields) => fields.some((field) => field.startsWith('nginx: master')));
      return master?.[Titles.indexOf('PID')] ?? null;
    } catch {
      return null;
    }
  }

  /** Saves each node's log and `nyxctl status` output in `directory`. */
  async describe(directory: string): Promise<void> {
    for (const name of this.nodes) {
      const log = await this.container(name).logs({ stdout: true, stderr: true, timestamps: true });
      writeFileSync(join(directory, `${name}.log`), log);
      const status = await this.run(name, ['nyxctl', 'status']);
      writeFileSync(join(directory, `${name}.status`), status ?? 'no response\n');
    }
  }

  /** Returns the name of the node that serves the page at the service address, or `null` if the request fails. */
  async page(): Promise<string | null> {
    try {
      const answer = await fetch(SERVICE, {
        signal: AbortSignal.timeout(PAGE_TIMEOUT_MS),
        headers: { connection: 'close' },
      });
      return /served by (\S+)/.exec(await answer.text())?.[1] ?? null;
    } catch {
      return null;
    }
  }

  /** Returns the cluster status from the first node that responds. */
  async status(): Promise<StatusView | null> {
    for (const name of this.nodes) {
      const text = await this.run(name, ['nyxctl', 'status', '--json']);
      if (text !== null) return JSON.parse(text) as StatusView;
    }
    return null;
  }
}
