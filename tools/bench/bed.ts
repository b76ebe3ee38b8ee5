/** One lab in which the contenders take turns: each finds nodes as a fresh installation leaves them, and the same client watches. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { bringUp, writeNodeDisks } from '../lab/bring-up.ts';
import { waitFor } from '../lab/deadline.ts';
import { layOutInstalled } from '../lab/installed-form.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { LabDirectory } from '../lab/lab-directory.ts';
import { readTakeover } from '../lab/takeover.ts';
import { machinesOf } from '../lab/topology.ts';
import { WatchSession } from '../lab/watch-session.ts';
import type { Contender, EventName, Running } from './contender.ts';
import { accountOf, outageTimesOf, type TimePart } from './time-account.ts';

const NODES = 2;
const SERVICE_FILE = '/srv/service';
/** Nothing runs on the nodes until a contender has its turn. */
const SERVICE = `sh -c 'if [ -e ${SERVICE_FILE} ]; then exec sh ${SERVICE_FILE}; fi; exec sleep infinity'`;
const OUTAGE_DEADLINE_MS = 180_000;
const JOURNAL_DEADLINE_MS = 20_000;
const STEADY_MS = 1_000;
/** Longer than any token or heartbeat needs to be missed. */
const LINK_CUT_MS = 5_000;

export interface Measurement {
  readonly httpOutageMs: number;
  readonly pingOutageMs: number;
  /** What a failover of Nyx was spent on; empty of everything else. */
  readonly parts: readonly TimePart[];
  /** What was not as it must be, or null. */
  readonly fault: string | null;
}

/** What power control needs for an answer, whatever it is asked. */
export interface PowerDevices {
  readonly usualMs: number;
  readonly slowMs: number;
}

const quoted = (word: string): string => `'${word.replaceAll("'", `'\\''`)}'`;

export class Bed {
  readonly #lab: Lab;
  readonly #devices: PowerDevices;
  readonly #nodes = machinesOf(NODES)
    .filter(({ kind }) => kind === 'node')
    .map(({ name }) => name);

  private constructor(lab: Lab, devices: PowerDevices) {
    this.#lab = lab;
    this.#devices = devices;
  }

  static async begin(directory: LabDirectory, devices: PowerDevices): Promise<Bed> {
    const options = {
      nodes: NODES,
      fencingTakesSeconds: 0,
      owned: true,
      service: SERVICE,
      installed: await layOutInstalled(),
    };
    return new Bed(await bringUp(directory, options), devices);
  }

  /** Founds the contender's cluster on fresh nodes and measures it by each of `events`; `tell` hears each figure as it comes. */
  async turn(
    contender: Contender,
    events: readonly EventName[],
    tell: (event: EventName, measurement: Measurement) => void,
  ): Promise<void> {
    await this.#found(contender);
    const watch = await WatchSession.begin(this.#lab);
    const running: Running = { lab: this.#lab, watch, nodes: this.#nodes };
    try {
      for (const [index, event] of events.entries()) {
        await contender.settle(running);
        await watch.untilSteady(STEADY_MS, OUTAGE_DEADLINE_MS);
        const node = watch.pages.at(-1)?.node ?? '';
        tell(event, await this.#measure(contender, running, event, node));
        if (index < events.length - 1) await this.#mend(contender, running, event, node);
      }
    } finally {
      await watch.end();
      await this.#lab.heal();
    }
  }

  async #found({ service, configuration }: Contender): Promise<void> {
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
      await waitFor(`a page from ${other}`, OUTAGE_DEADLINE_MS, () => watch.firstPage(other, atMs));
    } else {
      // Only what comes after these tells whether the service has suffered.
      await pause(event === 'link-cut' ? LINK_CUT_MS : STEADY_MS);
    }
    await watch.untilSteady(STEADY_MS, OUTAGE_DEADLINE_MS);
    const outage = watch.outage(atMs, Date.now());
    if (!session) return { ...outage, parts: [], fault: null };
    const page = watch.firstPage(other, atMs);
    if (!page) throw new Error(`the client has forgotten the first page of ${other}`);
    const { entries, takeover } = await waitFor('the journal of the takeover', JOURNAL_DEADLINE_MS, async () => {
      const told = await session.eventsAfter(before);
      const read = readTakeover(told, node, atMs, page);
      return read && { entries: told, takeover: read };
    });
    const times = outageTimesOf(watch.pages, node, atMs);
    return { ...outage, parts: times ? accountOf(entries, times) : [], fault: takeover.fault };
  }

  /** Lets the event happen to the `node` with the service; resolves with a time that lies in the outage, or before it. */
  async #strike(contender: Contender, running: Running, event: EventName, node: string): Promise<number> {
    switch (event) {
      case 'link-cut': {
        const cut = { node, peer: null, networks: ['link-0'], percent: 100, oneWay: false } as const;
        return (await this.#lab.request({ command: 'fault', ...cut })).atMs;
      }
      case 'nginx-killed': {
        // The workers would serve on without the first process.
        const kill = 'first=$(cat /run/nginx.pid) && date +%s%3N && kill -KILL "$first" $(pgrep -P "$first")';
        const { status, stdout, stderr } = await this.#lab.exec(node, ['sh', '-c', kill]);
        if (status !== 0) throw new Error(`nginx was not killed on ${node}: ${stderr}`);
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

  async #mend(contender: Contender, running: Running, event: EventName, node: string): Promise<void> {
    if (event === 'link-cut') await this.#lab.heal();
    if (event.startsWith('failover')) {
      await this.#powerAnswersAfter(this.#devices.usualMs);
      if ((await this.#lab.machine(node)).power === 'off') await this.#lab.start(node);
    }
    await contender.mend(running, event, node);
  }
}
