/**
 * Benchmark setups for Nyx: the lab's default cluster with each timing profile, once with built-in agents and once with
 * the OCF scripts, and the same with `fence_ipmilan`.
 */
import { clusterConfiguration } from '../lab/cluster-files.ts';
import { ClusterSession } from '../lab/cluster-session.ts';
import { type Contender, EVENTS, type Running } from './contender.ts';

const SETTLE_DEADLINE_MS = 300_000;

const sessionOf = ({ lab, watch, nodes }: Running): ClusterSession => new ClusterSession(lab, watch, nodes);

/** Returns a REST client for a responding node. This adds less load than starting `nyxctl` on a node. */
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
  async restore(running, event, node) {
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

/** Only a failover uses the fence device, so the other events are not repeated. */
export const NYX_IPMI: readonly Contender[] = [false, true].map((scripts) => ({
  ...nyxWith(
    scripts ? 'nyx-scripts-ipmi' : 'nyx-ipmi',
    clusterConfiguration({ nodes: 2, fencingTakesSeconds: 0, scripts, ipmi: true }),
  ),
  events: ['failover'],
}));
