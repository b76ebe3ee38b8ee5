/** Nyx as a contender: the lab's own cluster, with each timing profile, and with the agents' scripts where others are built in. */
import { clusterConfiguration } from '../lab/cluster-files.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { type Contender, EVENTS, type Running } from './contender.ts';

const SETTLE_DEADLINE_MS = 300_000;

const sessionOf = ({ lab, watch, nodes }: Running): ClusterSession => new ClusterSession(lab, watch, nodes);

/** The REST API of a node that answers, which is cheaper than a command that starts on the nodes. */
async function anyApi(running: Running) {
  const status = await sessionOf(running).status();
  return running.lab.api(status?.seenBy ?? running.nodes[0] ?? '');
}

export const nyxWith = (name: string, configuration: string): Contender => ({
  name,
  system: 'nyx',
  events: EVENTS,
  service: ['nyxd'],
  configuration,
  settle: async (running) => void (await sessionOf(running).untilServing(SETTLE_DEADLINE_MS)),
  moveOff: async (running, node) => void (await (await anyApi(running)).standby([node], false, null)),
  async mend(running, event, node) {
    if (event === 'switchover') await (await anyApi(running)).unstandby([node], null);
  },
  session: sessionOf,
});

export const NYX: readonly Contender[] = [false, true].flatMap((scripts) =>
  (['default', 'fast'] as const).map((timing) =>
    nyxWith(
      `nyx-${timing}${scripts ? '-scripts' : ''}`,
      clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0, timing, scripts }),
    ),
  ),
);
