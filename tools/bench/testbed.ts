/**
 * The benchmark's testbed: one lab in which the products run in turn, each on freshly installed nodes and measured by
 * the same client.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { bringUp, writeNodeDisks } from '../lab/bring-up.ts';
import { readTakeover } from '../lab/clients/takeover.ts';
import { WatchSession } from '../lab/clients/watch-session.ts';
import { waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { startLabBmcs } from '../lab/servers/bmc.ts';
import { machinesOf } from '../lab/topology.ts';
import type { Contender, EventName, Running } from './contender.ts';
import { accountOf, outageTimesOf, type TimePart } from './time-account.ts';

const NODES = 2;
const SERVICE_FILE = '/srv/service';
/**
 * The service command of each lab node. It does nothing until the start script of a benchmarked product has been
 * written to the node's disk.
 */
const SERVICE = `sh -c 'if [ -e ${SERVICE_FILE} ]; then exec sh ${SERVICE_FILE}; fi; exec sleep infinity'`;
const OUTAGE_DEADLINE_MS = 180_000;
const JOURNAL_DEADLINE_MS = 20_000;
const STEADY_MS = 1_000;
/** How long a link stays cut: longer than the token or heartbeat timeout of every product. */
const LINK_CUT_MS = 5_000;

export interface Measurement {
  readonly httpOutageMs: number;
  readonly pingOutageMs: number;
  /** The phases of a Nyx failover. Empty for other events and products. */
  readonly parts: readonly TimePart[];
  /** A description of the safety check that failed, or null. */
  readonly fault: string | null;
}

/** Response times of the normal and the slow fence device, for any request. */
export interface PowerDevices {
  readonly usualMs: number;
  readonly slowMs: number;
}

export const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export class Testbed {
  readonly #lab: Lab;
  readonly #devices: PowerDevices;
  readonly #nodes = machinesOf(NODES)
    .filter(({ kind }) => kind === 'node')
    .map(({ name }) => name);

  private constructor(lab: Lab, devices: PowerDevices) {
    this.#lab = lab;
    this.#devices = devices;
  }

  static async begin(directory: LabDirectory, devices: PowerDevices, hasBmcs: boolean): Promise<Testbed> {
    const options = {
      nodes: NODES,
      fencingTakesSeconds: 0,
      owned: true,
      service: SERVICE,
      installed: await layOutInstalled(),
    };
    const lab = await bringUp(directory, options);
    if (hasBmcs) await startLabBmcs(lab, NODES);
    return new Testbed(lab, devices);
  }

  /**
   * Installs one benchmarked product on fresh nodes and measures each of `events`. Reports each measurement through the
   * callback as soon as it is taken.
   */
  async turn(
    contender: Contender,
    events: readonly EventName[],
    onMeasurement: (event: EventName, measurement: Measurement) => void,
  ): Promise<void> {
    await this.#createCluster(contender);
    const watch = await WatchSession.begin(this.#lab);
    const running: Running = { lab: this.#lab, watch, nodes: this.#nodes };
    try {
      for (const [index, event] of events.entries()) {
        await contender.settle(running);
        await watch.untilSteady(STEADY_MS, OUTAGE_DEADLINE_MS);
        const node = watch.pages.at(-1)?.node ?? '';
        onMeasurement(event, await this.#measure(contender, running, event, node));
        if (index < events.length - 1) await this.#restore(contender, running, event, node);
      }
    } finally {
      await watch.end();
      await this.#lab.heal();
      // A cluster that kept running would take CPU time from a turn in the guests.
      await Promise.all(this.#nodes.map(this.#lab.kill));
    }
  }

  async #createCluster({ service, configuration }: Contender): Promise<void> {
    await this.#powerAnswersAfter(this.#devices.usualMs);
    await Promise.all(this.#nodes.map(this.#lab.kill));
    const options = { nodes: NODES, fencingTakesSeconds: 0 };
    const { directory } = this.#lab;
    writeNodeDisks(directory, configuration === undefined ? options : { ...options, configuration });
    for (const node of this.#nodes) {
      const file = join(directory.diskOf(node), SERVICE_FILE);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, `exec ${service.map(quoted).join(' ')}\n`);
    }
    await Promise.all(this.#nodes.map(this.#lab.start));
  }

  #powerAnswersAfter = (afterMs: number) => this.#lab.request({ command: 'power-answers', afterMs });

  async #measure(contender: Contender, running: Running, event: EventName, node: string): Promise<Measurement> {
    const { watch } = running;
    const session = event.startsWith('failover') ? contender.session?.(running) : undefined;
    const before = (await session?.status())?.lastEvent ?? 0;
    if (event === 'failover-slow-device') await this.#powerAnswersAfter(this.#devices.slowMs);
    const atMs = await this.#strike(contender, running, event, node);
    const moves = event === 'switchover' || event.startsWith('failover');
    const other = this.#nodes.find((each) => each !== node) ?? '';
    if (moves) {
      await waitFor(`an HTTP response from ${other}`, OUTAGE_DEADLINE_MS, () => watch.firstPage(other, atMs));
    } else {
      // Wait before measuring, because an outage caused by these events may begin only after a delay.
      await pause(event === 'link-cut' ? LINK_CUT_MS : STEADY_MS);
    }
    await watch.untilSteady(STEADY_MS, OUTAGE_DEADLINE_MS);
    const outage = watch.outage(atMs, Date.now());
    if (!session) return { ...outage, parts: [], fault: null };
    const page = watch.firstPage(other, atMs);
    if (!page) throw new Error(`the first HTTP response from ${other} is no longer in the client's history`);
    const { entries, takeover } = await waitFor('the failover in the event log', JOURNAL_DEADLINE_MS, async () => {
      const logged = await session.eventsAfter(before);
      const read = readTakeover(logged, node, atMs, page);
      return read && { entries: logged, takeover: read };
    });
    const times = outageTimesOf(watch.pages, node, atMs);
    return { ...outage, parts: times ? accountOf(entries, times) : [], fault: takeover.fault };
  }

  /** Triggers the event on `node`, which runs the service. Returns a timestamp before or during the outage. */
  async #strike(contender: Contender, running: Running, event: EventName, node: string): Promise<number> {
    switch (event) {
      case 'link-cut': {
        const cut = { node, peer: null, networks: ['link-0'], percent: 100, oneWay: false } as const;
        return (await this.#lab.request({ command: 'fault', ...cut })).atMs;
      }
      case 'nginx-killed': {
        // Kill the nginx workers too, because they would keep serving without their parent process.
        const kill = 'first=$(cat /run/nginx.pid) && date +%s%3N && kill -KILL "$first" $(pgrep -P "$first")';
        const { status, stdout, stderr } = await this.#lab.exec(node, ['sh', '-c', kill]);
        if (status !== 0) throw new Error(`could not kill nginx on ${node}: ${stderr}`);
        return Number(stdout);
      }
      case 'switchover': {
        const atMs = Date.now();
        await contender.moveOff(running, node);
        return atMs;
      }
      case 'failover':
      case 'failover-slow-device':
        return (await this.#lab.kill(node)).atMs;
    }
  }

  async #restore(contender: Contender, running: Running, event: EventName, node: string): Promise<void> {
    if (event === 'link-cut') await this.#lab.heal();
    if (event.startsWith('failover')) {
      await this.#powerAnswersAfter(this.#devices.usualMs);
      if ((await this.#lab.machine(node)).power === 'off') await this.#lab.start(node);
    }
    await contender.restore(running, event, node);
  }
}
