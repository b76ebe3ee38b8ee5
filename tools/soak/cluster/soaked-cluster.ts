/** The lab of the long run: the actions that its steps share, and the checks that follow every step. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { StatusView } from '@nyx/contract';
import { checkHistory, type HistoryEntry } from '@nyx/simulator/history';
import { bringUp } from '../../lab/bring-up.ts';
import { nodesConfiguration } from '../../lab/cluster-files.ts';
import { isServing, nodeOf, PAGE_RESOURCE } from '../../lab/cluster-session.ts';
import type { MachineStatus } from '../../lab/contract.ts';
import { signalProcess } from '../../lab/controller/processes.ts';
import { waitFor } from '../../lab/deadline.ts';
import type { Lab } from '../../lab/lab-client.ts';
import type { LabDirectory } from '../../lab/lab-directory.ts';
import { LoggingAgent } from '../../lab/logging-agent.ts';
import { CLIENT_NAME, SERVICE_ADDRESS } from '../../lab/topology.ts';
import { LabWitness } from '../../lab/witness.ts';
import {
  CLUSTER,
  documentOf,
  HISTORY_DOCUMENT,
  LOG_NAME,
  LOGGED,
  markOf,
  NODE_SERVICE,
  NODES,
  type Variant,
  WITNESS_SETTINGS,
} from './configuration.ts';
import { findDuplicates } from './exclusivity.ts';
import { type DaemonKind, daemonsOf } from './usage.ts';

const DEADLINE_MS = 300_000;
const LOOK_EVERY_MS = 2_000;
/** Gives each logged operation a duration, so that a fault can interrupt it and an overlap shows in the log. */
const OPERATION_SECONDS = 0.2;
/** The lab disconnects a node before it kills its processes, so agents can still log for a moment. No boot is as fast. */
const LAST_WORDS_MS = 1_000;
const SECRET = 'soak';

export class SoakedCluster {
  readonly lab: Lab;
  readonly witness: LabWitness;
  readonly agent: LoggingAgent;
  /** Every power loss, reset and shutdown of a node so far. */
  readonly powerLosses: { readonly node: string; readonly atMs: number }[] = [];
  /** The configurations that the cluster has acknowledged, oldest first. */
  readonly revisions: { readonly version: number; readonly variant: Variant }[] = [];
  #secret: string | null = null;
  readonly #reported = new Set<string>();

  private constructor(lab: Lab, witness: LabWitness) {
    this.lab = lab;
    this.witness = witness;
    this.agent = new LoggingAgent(lab, LOG_NAME);
  }

  /** Starts the lab, and resolves when the service runs. `installed` is the result of `layOutInstalled`. */
  static async begin(directory: LabDirectory, installed: string): Promise<SoakedCluster> {
    const configuration = nodesConfiguration(CLUSTER);
    const lab = await bringUp(directory, { ...CLUSTER, installed, configuration, service: NODE_SERVICE, owned: true });
    const cluster = new SoakedCluster(lab, await LabWitness.begin(lab));
    for (const resource of Object.values(LOGGED))
      for (const operation of ['start', 'stop', 'promote', 'demote'])
        for (const node of NODES) cluster.agent.delay({ operation, resource, node }, OPERATION_SECONDS);
    cluster.agent.record({ atMs: Date.now(), type: 'configuration', document: HISTORY_DOCUMENT });
    await cluster.until('both nodes', NODES, ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    await cluster.apply(NODES[0], { serial: 0, arpCount: 3, hasExtra: false });
    await cluster.recover();
    return cluster;
  }

  /** Runs `nyxctl` on a node, and rejects if it fails. */
  async nyxctl(node: string, line: string, input = ''): Promise<void> {
    const { status, stdout, stderr } = await this.lab.exec(
      node,
      ['timeout', '600', 'nyxctl', ...line.split(' ')],
      input,
    );
    if (status !== 0) throw new Error(`nyxctl ${line} exited with ${status} on ${node}: ${stdout}${stderr}`);
  }

  /** Runs a command that changes the cluster, and waits until the cluster has settled. */
  command(node: string, line: string, input = ''): Promise<void> {
    return this.nyxctl(node, `${line} --timeout ${DEADLINE_MS}ms`, input);
  }

  async apply(node: string, variant: Variant): Promise<void> {
    await this.command(node, 'config apply - --yes', documentOf(variant, this.witness.section(WITNESS_SETTINGS)));
    await this.acknowledge(node, variant);
  }

  /** Notes that `variant` is now the configuration, which no later fault may undo. */
  async acknowledge(node: string, variant: Variant): Promise<void> {
    this.revisions.push({ version: (await this.lab.api(node).configuration()).version, variant });
  }

  async setSecret(node: string, value: string): Promise<void> {
    this.#secret = null;
    await this.nyxctl(node, `secret set ${SECRET}`, value);
    this.#secret = value;
  }

  /** Kills a daemon with SIGKILL, and waits until its successor runs or the node has lost power. */
  async killDaemon(node: string, kind: DaemonKind): Promise<void> {
    const find = async () =>
      daemonsOf(await this.machines()).find((each) => each.machine === node && each.kind === kind);
    const daemon = await this.#waitFor(`the ${kind} of ${node}`, find);
    const losses = this.powerLosses.length;
    signalProcess(daemon, 'SIGKILL');
    const isReplaced = async () => ((await find()) ?? daemon).pid !== daemon.pid || this.powerLosses.length > losses;
    await this.#waitFor(`a new ${kind} on ${node}`, isReplaced);
  }

  /** Returns the lab's machines, and logs the power losses since the previous call. */
  async machines(): Promise<readonly MachineStatus[]> {
    const { machines } = await this.lab.status();
    for (const { name: node, offAtMs: atMs } of machines) {
      if (atMs === null || this.powerLosses.some((each) => each.node === node && each.atMs === atMs)) continue;
      this.powerLosses.push({ node, atMs });
      const isLastWord = (entry: HistoryEntry) =>
        'operation' in entry && entry.node === node && entry.atMs < atMs + LAST_WORDS_MS;
      const lastMs = this.agent.entries().findLast(isLastWord)?.atMs ?? 0;
      this.agent.record({ atMs: Math.max(atMs, lastMs), type: 'node-lost', node });
    }
    return machines;
  }

  /** Waits until the status of each of `nodes` satisfies `holds`, and returns the first. */
  async until(
    what: string,
    nodes: readonly string[],
    holds: (status: StatusView) => boolean,
    beforeLook: () => Promise<unknown> = () => this.machines(),
  ): Promise<StatusView> {
    let views: readonly (StatusView | null)[] = [];
    const look = async () => {
      await beforeLook();
      views = await Promise.all(nodes.map((node) => this.statusOf(node)));
      return views.every((view) => view !== null && holds(view)) && views[0];
    };
    const describe = () => JSON.stringify(views.map((view) => view && [view.verdict, view.witness?.reason]));
    return this.#waitFor(what, look, describe);
  }

  statusOf(node: string): Promise<StatusView | null> {
    return this.lab
      .api(node)
      .status()
      .catch(() => null);
  }

  /** Waits until `node` runs the whole service, whatever the state of its peer. */
  async untilServedBy(node: string): Promise<void> {
    const last = this.agent.idOf(LOGGED.last);
    await this.until(`the service on ${node}`, [node], (status) => status.settled && nodeOf(status, last) === node);
  }

  /**
   * Ends all faults and powers the nodes on, which is the only help that the cluster gets. Returns the active node once
   * both nodes report a running service and a ready witness.
   */
  async recover(): Promise<string> {
    this.agent.removeFaults();
    await this.lab.heal();
    await this.lab.request({ command: 'fencing', works: true });
    await this.witness.partitionFrom([]);
    await this.witness.server.start();
    const powerOn = async (): Promise<void> => {
      // The cluster can power a node on or off at the same moment.
      for (const { name: node, power, paused } of await this.machines())
        if (power === 'off' || paused)
          await this.lab.request({ command: paused ? 'resume' : 'start', node }).catch(() => {});
    };
    const isHealthy = (status: StatusView): boolean =>
      isServing(status) &&
      status.witness?.state === 'ready' &&
      status.resources.every(({ instances }) => instances === null || instances.length === NODES.length);
    // Just after a fault, the status can still be that from before it. So the event log must stand still between two looks.
    const seen = new Map<string, number>();
    const isSteady = (status: StatusView): boolean => {
      const before = seen.get(status.seenBy);
      seen.set(status.seenBy, status.lastEvent);
      return before === status.lastEvent && isHealthy(status);
    };
    const status = await this.until('the cluster to recover', NODES, isSteady, powerOn);
    for (const node of NODES) this.agent.record({ atMs: Date.now(), type: 'quorum', node, isQuorate: true });
    return nodeOf(status, PAGE_RESOURCE) ?? '';
  }

  /** Judges a cluster that has recovered on `active`. Returns the violations that no earlier call has returned. */
  async violations(active: string): Promise<readonly string[]> {
    this.agent.record({ atMs: Date.now(), type: 'settled' });
    const entries = this.agent.entries();
    const inHistory = [...checkHistory(entries), ...findDuplicates(entries, LOGGED.data)]
      .map(({ atMs, message }) => `${new Date(atMs).toISOString()}: ${message}`)
      .filter((text) => !this.#reported.has(text));
    for (const text of inHistory) this.#reported.add(text);
    const lost = await Promise.all(NODES.map((node) => this.#lostChanges(node)));
    return [...inHistory, ...lost.flat(), ...(await this.#clientProblems(active))];
  }

  async #lostChanges(node: string): Promise<readonly string[]> {
    const lost: string[] = [];
    const { version, document } = await this.lab.api(node).configuration();
    const expected = this.revisions.at(-1);
    if (expected && version <= expected.version && !document.includes(markOf(expected.variant)))
      lost.push(`${node} has lost version ${expected.version} of the configuration, and has version ${version}`);
    const file = join(this.lab.directory.diskOf(node), 'etc-nyx/secrets', SECRET);
    const hasSecret = () => this.#secret === null || readFileSync(file, 'utf8').trim() === this.#secret;
    await this.#waitFor(`the latest secret on ${node}`, hasSecret).catch((error) => lost.push(String(error)));
    return lost;
  }

  /** The client also connects to the remote API of each node, so that the listeners have work. */
  async #clientProblems(active: string): Promise<readonly string[]> {
    const urls = [`http://${SERVICE_ADDRESS}/`, ...NODES.map((node) => `https://${node}:2224/api/v1/status`)];
    const { stdout } = await this.lab.exec(CLIENT_NAME, [
      'curl',
      '--silent',
      '--insecure',
      '--max-time',
      '60',
      ...urls,
    ]);
    const [page] = stdout.split('\n');
    return page === `Nyx: served by ${active}`
      ? []
      : [`the status says that ${active} serves, but the client got: ${page}`];
  }

  #waitFor<Result>(
    what: string,
    look: () => Promise<Result | null | undefined | false> | Result | false,
    describe = () => '',
  ): Promise<Result> {
    return waitFor(what, DEADLINE_MS, look, describe, LOOK_EVERY_MS);
  }
}
