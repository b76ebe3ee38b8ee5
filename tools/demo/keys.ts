/**
 * The interactive part of the demo. Each key acts on the cluster, shows the equivalent command, and explains in one
 * sentence where the service runs afterward.
 */
import type { StatusView } from '@nyx/contract';
import { isNyxError } from '@nyx/foundation';
import { type ClusterSession, isServing, PAGE_RESOURCE } from '../lab/cluster-session.ts';
import { explainPlacement, newestEvent, operate, seconds, showFailover, showRejoin, standby } from './scenario.ts';
import type { Stage } from './stage.ts';

const KEYS_FOOTER = 'k kill the active node   l cut a link   n kill nginx   s standby   q quit';
const CHANGE_DEADLINE_MS = 60_000;
const STEADY_MS = 500;
const CTRL_C = '\x03';

/** Handles key presses until `q`. Keys pressed while an action is running are ignored. */
export async function serveKeys(session: ClusterSession, stage: Stage, keyboard: NodeJS.ReadStream): Promise<void> {
  const desk = new KeyActions(session, stage);
  stage.title('your turn: press a key');
  stage.footer(KEYS_FOOTER);
  keyboard.setRawMode(true);
  keyboard.resume();
  let busy = false;
  await new Promise<void>((resolve) => {
    keyboard.on('end', resolve);
    keyboard.on('data', (chunk: Buffer) => {
      const key = chunk.toString('latin1');
      if (key === 'q' || key === CTRL_C) return resolve();
      const act = desk.actionOf(key);
      if (busy || !act) return;
      busy = true;
      stage.footer('working ...   q quit');
      act()
        .catch((error: unknown) => stage.event(isNyxError(error) ? error.message : String(error)))
        .finally(() => {
          busy = false;
          stage.title('your turn: press a key');
          stage.footer(KEYS_FOOTER);
        });
    });
  });
  keyboard.setRawMode(false);
  keyboard.pause();
}

/** Returns the web server's fail count, summed over all nodes. */
function failuresOf(status: StatusView | null): number {
  const counts = status?.resources.find(({ id }) => id === PAGE_RESOURCE)?.failCounts ?? {};
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

class KeyActions {
  readonly #session: ClusterSession;
  readonly #stage: Stage;
  #linkIsCut = false;

  constructor(session: ClusterSession, stage: Stage) {
    this.#session = session;
    this.#stage = stage;
  }

  actionOf(key: string): (() => Promise<void>) | null {
    switch (key) {
      case 'k':
        return () => this.#killActiveNode();
      case 'l':
        return () => (this.#linkIsCut ? this.#healLinks() : this.#cutLink());
      case 'n':
        return () => this.#killWebServer();
      case 's':
        return () => this.#toggleStandby();
      default:
        return null;
    }
  }

  async #killActiveNode(): Promise<void> {
    const active = await this.#session.activeNode();
    const status = await this.#session.status();
    if (!status?.nodes.some(({ name, state }) => name !== active && state === 'online')) {
      this.#stage.event('No other node is available to take over. Press s to end standby first.');
      return;
    }
    await showFailover(this.#session, this.#stage, active);
    await showRejoin(this.#session, this.#stage, active);
  }

  async #cutLink(): Promise<void> {
    const [node = '', peer = ''] = this.#session.nodes;
    this.#stage.title('cutting one of the two cluster links');
    this.#stage.command(`pnpm lab cut ${node}:${peer} --link 0`);
    const startMs = Date.now();
    await this.#session.lab.request({
      command: 'fault',
      node,
      peer,
      networks: ['link-0'],
      percent: 100,
      oneWay: false,
    });
    this.#linkIsCut = true;
    await this.#untilLinks('down');
    this.#stage.result(
      `detected after ${Date.now() - startMs} ms; longest gap between HTTP responses: ${this.#gap(startMs)} ms`,
    );
    this.#stage.event('The nodes still communicate over the other link, so the service does not move.');
  }

  async #healLinks(): Promise<void> {
    this.#stage.title('restoring the link');
    this.#stage.command('pnpm lab heal');
    await this.#session.lab.heal();
    this.#linkIsCut = false;
    await this.#untilLinks('up');
    this.#stage.result('both cluster links are up again');
  }

  #untilLinks(state: 'up' | 'down') {
    return this.#session.untilStatus(`link 0 to be reported as ${state}`, CHANGE_DEADLINE_MS, (status) =>
      status.nodes.some(({ links }) => links.some((link) => link.link === 0 && link.state === state)),
    );
  }

  async #killWebServer(): Promise<void> {
    const active = await this.#session.activeNode();
    this.#stage.title('killing nginx');
    this.#stage.command(`pnpm lab exec ${active} -- pkill -9 nginx`);
    const startMs = Date.now();
    const since = await newestEvent(this.#session);
    const before = failuresOf(await this.#session.status());
    await this.#session.lab.exec(active, ['pkill', '-9', 'nginx']);
    const status = await this.#session.untilStatus(
      'the cluster to recover nginx',
      CHANGE_DEADLINE_MS,
      (each) => each.settled && failuresOf(each) > before && each.resources.every(({ state }) => state === 'started'),
    );
    await this.#session.watch.untilSteady(STEADY_MS, CHANGE_DEADLINE_MS);
    const where = status.resources.find(({ id }) => id === PAGE_RESOURCE)?.node;
    const how = where === active ? 'restarted on the same node' : `moved to ${where}`;
    this.#stage.result(`nginx ${how}; HTTP downtime ${seconds(this.#gap(startMs))}; fail count ${failuresOf(status)}`);
    this.#stage.event(await explainPlacement(this.#session, since));
  }

  async #toggleStandby(): Promise<void> {
    const since = await newestEvent(this.#session);
    const status = await this.#session.status();
    const onStandby = status?.nodes.some(({ standby: isOnStandby }) => isOnStandby) ?? false;
    const active = await this.#session.activeNode();
    if (onStandby) {
      this.#stage.title('ending standby');
      this.#stage.command('nyxctl unstandby --all');
      await operate(this.#session, active, 'unstandby', '--all');
      await this.#session.untilStatus(
        'all nodes to be online and the cluster to be idle',
        CHANGE_DEADLINE_MS,
        isServing,
      );
    } else if (!status?.nodes.some(({ name, state }) => name !== active && state === 'online')) {
      this.#stage.event('No other node is available to take over.');
    } else {
      this.#stage.title('moving the service with standby');
      await standby(this.#session, this.#stage, active);
    }
    this.#stage.event(await explainPlacement(this.#session, since));
  }

  #gap(sinceMs: number): number {
    return this.#session.watch.outage(sinceMs, Date.now()).httpOutageMs;
  }
}
