/**
 * A lab with a running cluster and a client that monitors its service. The demo, the benchmarks and the tests build on
 * this class.
 */
import type { JournalEntry, StatusView } from '@nyx/contract';
import { NyxError } from '@nyx/foundation';
import { type BringUpOptions, bringUp } from './bring-up.ts';
import { readTakeover, type Takeover } from './clients/takeover.ts';
import { type Outage, WatchSession } from './clients/watch-session.ts';
import { waitFor } from './deadline.ts';
import type { Lab } from './lab-client.ts';
import type { LabDirectory } from './lab-directory.ts';
import type { CommandResult } from './system-command.ts';
import { machinesOf } from './topology.ts';

/** The timeouts are generous so that a busy machine does not cause failures. */
const BOOTSTRAP_DEADLINE_MS = 180_000;
const TAKEOVER_DEADLINE_MS = 60_000;
const REJOIN_DEADLINE_MS = 180_000;
const STEADY_MS = 1_000;
/** How long after the first HTTP response the failover may take to appear in the event log. */
const JOURNAL_DEADLINE_MS = 10_000;

/** The web server resource. The node that runs it counts as the active node. */
export const PAGE_RESOURCE = 'res_nginx';

export interface MeasuredTakeover {
  readonly takeover: Takeover;
  readonly outage: Outage;
}

export class ClusterSession {
  readonly lab: Lab;
  readonly watch: WatchSession;
  readonly nodes: readonly string[];

  /** Wraps a lab that is already running. `watch` monitors the service in that lab. */
  constructor(lab: Lab, watch: WatchSession, nodes: readonly string[]) {
    this.lab = lab;
    this.watch = watch;
    this.nodes = nodes;
  }

  /** Starts a lab and begins monitoring the service. Cleans up on failure. */
  static async begin(directory: LabDirectory, options: BringUpOptions): Promise<ClusterSession> {
    const lab = await bringUp(directory, options);
    try {
      const nodes = machinesOf(options.nodes).filter(({ kind }) => kind === 'node');
      return new ClusterSession(
        lab,
        await WatchSession.begin(lab),
        nodes.map(({ name }) => name),
      );
    } catch (error) {
      await lab.down();
      throw error;
    }
  }

  async end(): Promise<void> {
    await this.watch.end();
    await this.lab.down();
  }

  /** Returns the cluster status from each node that responds, in node order. */
  async statuses(): Promise<readonly StatusView[]> {
    const answers = await Promise.allSettled(this.nodes.map((node) => this.lab.api(node).status()));
    return answers.filter((answer) => answer.status === 'fulfilled').map(({ value }) => value);
  }

  /**
   * Returns the most authoritative status: the DC's, else a cluster member's, else any node's. Null if no node
   * responds.
   */
  async status(): Promise<StatusView | null> {
    const views = await this.statuses();
    const rank = ['dc', 'member', 'joining', 'refused', 'down'];
    return (
      views.toSorted((one, other) => rank.indexOf(one.manager.state) - rank.indexOf(other.manager.state))[0] ?? null
    );
  }

  /**
   * Returns the first status that satisfies `holds`, once its online and standby nodes accept requests. `what` describes
   * the condition in the timeout error.
   */
  async untilStatus(what: string, deadlineMs: number, holds: (status: StatusView) => boolean): Promise<StatusView> {
    let last: StatusView | null = null;
    const status = await waitFor(
      what,
      deadlineMs,
      async () => {
        last = await this.status();
        return last !== null && holds(last) ? last : null;
      },
      () => (last === null ? 'no node responds' : describeStatus(last)),
    );
    const peers = this.nodes.filter((node) => node !== status.seenBy && hasJoined(status, node));
    await Promise.all(peers.map((node) => this.#untilListening(node, deadlineMs)));
    return status;
  }

  /** A node can join before its API is listening. Waits until the API responds, or the node is gone again. */
  #untilListening(node: string, deadlineMs: number): Promise<unknown> {
    const isGone = async (): Promise<boolean> => !hasJoined(await this.status(), node);
    return waitFor<unknown>(`the API of ${node}`, deadlineMs, () => this.lab.api(node).status().catch(isGone));
  }

  /** Resolves once every node is online and responds, the service is running and the client gets steady responses. */
  async untilServing(deadlineMs = BOOTSTRAP_DEADLINE_MS): Promise<StatusView> {
    const status = await this.untilStatus('all nodes online and the service running', deadlineMs, isServing);
    // A watch takes a tenth of a core, so sessions that measure no outage end theirs early.
    const watch = this.watch.isEnded ? await WatchSession.begin(this.lab) : this.watch;
    try {
      await watch.untilSteady(STEADY_MS, deadlineMs);
    } finally {
      if (watch !== this.watch) await watch.end();
    }
    return status;
  }

  /** Returns the node that runs the service. */
  async activeNode(): Promise<string> {
    const node = nodeOf(await this.status(), PAGE_RESOURCE);
    if (node === null) throw new NyxError('NYX_LAB_DEADLINE', `${PAGE_RESOURCE} is not running on any node`);
    return node;
  }

  /** Returns the events after `seq`, from the first node that responds. */
  async eventsAfter(seq: number): Promise<readonly JournalEntry[]> {
    for (const node of this.nodes) {
      const answer = await this.lab
        .api(node)
        .events(seq)
        .catch(() => null);
      if (answer) return answer.events;
    }
    return [];
  }

  /** Runs `nyxctl` on a node. */
  nyxctl(node: string, ...words: readonly string[]): Promise<CommandResult> {
    return this.lab.exec(node, ['nyxctl', ...words]);
  }

  /** Cuts the power of the active `node` and measures the failover, until another node responds steadily. */
  async measureTakeover(node: string): Promise<MeasuredTakeover> {
    const before = (await this.status())?.lastEvent ?? 0;
    const { atMs } = await this.lab.kill(node);
    const page = await waitFor('an HTTP response from another node', TAKEOVER_DEADLINE_MS, () => {
      const other = this.nodes.find((each) => each !== node && this.watch.firstPage(each, atMs));
      return other === undefined ? null : this.watch.firstPage(other, atMs);
    });
    await this.watch.untilSteady(STEADY_MS, TAKEOVER_DEADLINE_MS);
    const outage = this.watch.outage(atMs, Date.now());
    const takeover = await waitFor('the failover in the event log', JOURNAL_DEADLINE_MS, async () =>
      readTakeover(await this.eventsAfter(before), node, atMs, page),
    );
    return { takeover, outage };
  }

  /** Boots the node if it is off, and waits until it has rejoined and the cluster is idle. */
  async bringBack(node: string): Promise<void> {
    if ((await this.lab.machine(node)).power === 'off') await this.lab.start(node);
    await this.untilServing(REJOIN_DEADLINE_MS);
  }
}

const hasJoined = (status: StatusView | null, node: string): boolean =>
  status?.nodes.some(({ name, state }) => name === node && (state === 'online' || state === 'standby')) ?? false;

/** Returns the node on which the resource is started, or `null`. */
export function nodeOf(status: StatusView | null, resource: string): string | null {
  const found = status?.resources.find(({ id }) => id === resource);
  return found?.state === 'started' ? found.node : null;
}

/** True if the cluster is quorate and idle, every node is online, and every resource is started. */
export function isServing(status: StatusView): boolean {
  return (
    status.settled &&
    status.quorum.quorate &&
    status.nodes.every(({ state }) => state === 'online') &&
    status.resources.length > 0 &&
    status.resources.every(({ state }) => state === 'started')
  );
}

function describeStatus(status: StatusView): string {
  const nodes = status.nodes.map(({ name, state, pending }) => `${name} ${state}${pending ? ` (${pending})` : ''}`);
  const resources = status.resources.map(({ id, state, node }) => `${id} ${state}${node ? ` on ${node}` : ''}`);
  const problems = status.verdict.problems.map(({ summary }) => summary);
  const settled = status.settled ? 'settled' : 'not settled';
  const details = [...nodes, ...resources, ...problems].join(', ');
  return `status from ${status.seenBy} (${status.manager.state}, ${settled}): ${details}`;
}
