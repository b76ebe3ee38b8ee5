/** The faults and operator commands of the long run. Each step begins with a healthy cluster. */
import { setTimeout as pause } from 'node:timers/promises';
import { PAGE_RESOURCE } from '../../lab/cluster-session.ts';
import type { SeededNumbers } from '../../lab/seeded-numbers.ts';
import type { NetworkName } from '../../lab/topology.ts';
import { LOGGED, NODES, SERVICE } from './configuration.ts';
import type { SoakedCluster } from './soaked-cluster.ts';

export interface Scene {
  readonly cluster: SoakedCluster;
  readonly random: SeededNumbers;
  /** The number of the step. */
  readonly serial: number;
  readonly active: string;
  readonly idle: string;
  /** The node that a fault strikes, which can be either of the above, and its peer. */
  readonly victim: string;
  readonly peer: string;
  /** The node on which the operator types. */
  readonly terminal: string;
}

export interface Step {
  readonly name: string;
  /** The nodes that may lose power. The power loss of any other node is a needless fencing or reset. */
  readonly endangers?: 'victim' | 'idle' | 'both';
  /** True if the step restarts the witness server. */
  readonly restartsWitness?: true;
  /** Whether the service must keep running: always, or unless the victim runs it. */
  readonly keepsService?: 'always' | 'on-peer';
  /** Need not undo its faults, but must undo its commands. */
  run(scene: Scene): Promise<unknown>;
}

const LINKS = ['link-0', 'link-1'] as const;
/** Longer than the nodes need to lose contact and to ask the witness. */
const PARTITION_MS = [15_000, 40_000] as const;

const cut = ({ cluster }: Scene, node: string, networks: readonly NetworkName[], percent = 100) =>
  cluster.lab.request({ command: 'fault', node, peer: null, networks, percent, oneWay: false });

/** Cuts both links. The history checker needs to know that `loser` no longer takes part in the peer's operations. */
function partition(scene: Scene, loser: string): Promise<unknown> {
  scene.cluster.agent.record({ atMs: Date.now(), type: 'quorum', node: loser, isQuorate: false });
  return cut(scene, loser, LINKS);
}

async function cutPower({ cluster, victim, peer }: Scene): Promise<void> {
  await cluster.lab.kill(victim);
  await untilReplaced(cluster, victim, peer);
}

/** Waits until `peer` has noticed that `victim` is gone, and runs the service. */
async function untilReplaced(cluster: SoakedCluster, victim: string, peer: string): Promise<void> {
  const sinceMs = Date.now();
  await cluster.until(
    `${peer} to notice the loss`,
    [peer],
    ({ nodes }) =>
      nodes.some(({ name, state }) => name === victim && state !== 'online') ||
      // A fenced node can be back between two looks.
      cluster.powerLosses.some(({ atMs }) => atMs > sinceMs),
  );
  await cluster.untilServedBy(peer);
}

/** Begins to move the service, and returns at a random moment of the move. */
async function beginMove({ cluster, random, terminal, idle }: Scene): Promise<void> {
  await cluster.nyxctl(terminal, `move ${SERVICE} ${idle} --no-wait`);
  await pause(random.below(2_500));
}

function reconfigure({ cluster, random, serial, terminal }: Scene): Promise<void> {
  return cluster.apply(terminal, { serial, arpCount: random.between(3, 4), hasExtra: random.below(2) === 0 });
}

/** Waits until the cluster has seen a failure and recovered from it, and clears the fail count. */
async function cleanUpFailure({ cluster, terminal }: Scene): Promise<void> {
  await cluster.until('the failure to be noticed', [terminal], ({ failures }) => failures.length > 0);
  await cluster.recover();
  await cluster.command(terminal, 'cleanup');
}

/** Returns a step's function that runs the commands one after the other. */
const commands =
  (linesOf: (scene: Scene) => readonly string[]) =>
  async (scene: Scene): Promise<void> => {
    for (const line of linesOf(scene)) await scene.cluster.command(scene.terminal, line);
  };

const COMMANDS: readonly Step[] = [
  {
    name: 'standby',
    keepsService: 'on-peer',
    run: commands(({ victim }) => [`standby ${victim}`, `unstandby ${victim}`]),
  },
  {
    name: 'move',
    async run({ cluster, terminal, idle }) {
      await cluster.command(terminal, `move ${SERVICE} ${idle}`);
      await cluster.untilServedBy(idle);
    },
  },
  {
    name: 'stop and start',
    run: commands(({ cluster, random }) => {
      const resource = [SERVICE, 'res_ip', cluster.agent.idOf(LOGGED.data)][random.below(3)];
      return [`stop ${resource}`, `start ${resource}`];
    }),
  },
  { name: 'restart', run: commands(() => ['restart res_filesystem']) },
  { name: 'cleanup', keepsService: 'always', run: commands(() => ['cleanup']) },
  { name: 'maintenance', keepsService: 'always', run: commands(() => ['maintenance on', 'maintenance off']) },
  { name: 'configuration change', run: reconfigure },
  {
    name: 'rollback',
    async run(scene) {
      const { cluster, random, terminal } = scene;
      const earlier = cluster.revisions.slice(-5, -1);
      const revision = earlier[random.below(earlier.length)];
      if (!revision) return reconfigure(scene);
      await cluster.command(terminal, `config rollback ${revision.version} --yes`);
      await cluster.acknowledge(terminal, revision.variant);
    },
  },
  {
    name: 'secret set',
    keepsService: 'always',
    run: ({ cluster, terminal, serial }) => cluster.setSecret(terminal, `value-${serial}`),
  },
  {
    name: 'queries',
    keepsService: 'always',
    async run({ cluster, terminal }) {
      for (const line of ['events', `why ${PAGE_RESOURCE}`, 'config history']) await cluster.nyxctl(terminal, line);
    },
  },
  {
    name: 'cluster stop and start',
    endangers: 'victim',
    async run({ cluster, victim, peer }) {
      await cluster.command(peer, 'cluster stop --all --yes');
      await cluster.lab.stop(victim);
      await cluster.lab.start(victim);
      await cluster.command(peer, 'cluster start --all');
    },
  },
  {
    name: 'shutdown, and changes meanwhile',
    endangers: 'victim',
    keepsService: 'on-peer',
    async run({ cluster, victim, peer, serial }) {
      await cluster.lab.stop(victim);
      await untilReplaced(cluster, victim, peer);
      await cluster.setSecret(peer, `value-${serial}`);
      const current = cluster.revisions.at(-1)?.variant;
      if (current) await cluster.apply(peer, { ...current, serial });
    },
  },
  {
    name: 'daemon restart',
    keepsService: 'always',
    async run({ cluster, victim }) {
      await cluster.nyxctl(victim, 'announce-restart --within 60s');
      await cluster.killDaemon(victim, 'ring');
    },
  },
];

const PROCESS_FAULTS: readonly Step[] = [
  {
    name: 'manager crash',
    keepsService: 'always',
    run: ({ cluster, victim }) => cluster.killDaemon(victim, 'manager'),
  },
  {
    name: 'manager crash during a move',
    async run(scene) {
      await beginMove(scene);
      await scene.cluster.killDaemon(scene.victim, 'manager');
    },
  },
  {
    name: 'daemon crash',
    endangers: 'victim',
    keepsService: 'on-peer',
    run: ({ cluster, victim }) => cluster.killDaemon(victim, 'ring'),
  },
  {
    name: 'nginx crash',
    async run(scene) {
      await scene.cluster.lab.exec(scene.active, ['pkill', '-KILL', '-x', 'nginx']);
      await cleanUpFailure(scene);
    },
  },
  {
    name: 'crash of the promoted instance',
    async run(scene) {
      await scene.cluster.agent.crash(LOGGED.data, scene.active);
      await cleanUpFailure(scene);
    },
  },
  {
    name: 'failed start during a move',
    async run(scene) {
      scene.cluster.agent.fail({ operation: 'start', resource: LOGGED.last, node: scene.idle }, 'once');
      await beginMove(scene);
      await cleanUpFailure(scene);
    },
  },
];

const HOST_FAULTS: readonly Step[] = [
  { name: 'power cut', endangers: 'victim', keepsService: 'on-peer', run: cutPower },
  {
    name: 'power cut during a move',
    endangers: 'victim',
    run: (scene) => beginMove(scene).then(() => cutPower(scene)),
  },
  {
    name: 'power cut after a change',
    endangers: 'victim',
    run: (scene) => reconfigure(scene).then(() => cutPower(scene)),
  },
  {
    name: 'power cut without fence devices',
    endangers: 'victim',
    keepsService: 'on-peer',
    run: (scene) => scene.cluster.lab.request({ command: 'fencing', works: false }).then(() => cutPower(scene)),
  },
  {
    name: 'power cut of both nodes',
    endangers: 'both',
    async run({ cluster }) {
      await Promise.all(NODES.map((node) => cluster.lab.kill(node)));
      cluster.agent.record({ atMs: Date.now(), type: 'managers-lost' });
    },
  },
  {
    name: 'hung host',
    endangers: 'victim',
    keepsService: 'on-peer',
    async run({ cluster, victim, peer }) {
      cluster.agent.record({ atMs: Date.now(), type: 'quorum', node: victim, isQuorate: false });
      await cluster.lab.request({ command: 'pause', node: victim });
      await untilReplaced(cluster, victim, peer);
    },
  },
];

const NETWORK_FAULTS: readonly Step[] = [
  {
    name: 'one link cut',
    keepsService: 'always',
    run: (scene) => cut(scene, scene.victim, [LINKS[scene.random.below(2)] ?? 'link-0']).then(() => pause(15_000)),
  },
  {
    name: 'packet loss',
    keepsService: 'always',
    run: (scene) => cut(scene, scene.victim, LINKS, 10).then(() => pause(15_000)),
  },
  {
    name: 'both links cut',
    endangers: 'idle',
    keepsService: 'always',
    run: (scene) => partition(scene, scene.idle).then(() => pause(scene.random.between(...PARTITION_MS))),
  },
  {
    name: 'links and witness cut',
    endangers: 'victim',
    keepsService: 'on-peer',
    async run(scene) {
      await Promise.all([scene.cluster.witness.partitionFrom([scene.victim]), partition(scene, scene.victim)]);
      await untilReplaced(scene.cluster, scene.victim, scene.peer);
    },
  },
  {
    name: 'witness unreachable',
    keepsService: 'always',
    async run({ cluster, random, victim }) {
      await cluster.witness.partitionFrom(random.below(2) === 0 ? [victim] : NODES);
      await cluster.until('a degraded witness', [victim], ({ witness }) => witness?.state === 'degraded');
    },
  },
  {
    name: 'witness crash',
    restartsWitness: true,
    keepsService: 'always',
    async run({ cluster }) {
      await cluster.witness.server.kill();
      await cluster.until('a degraded witness', NODES, ({ witness }) => witness?.state === 'degraded');
    },
  },
];

export const STEPS: readonly Step[] = [...COMMANDS, ...PROCESS_FAULTS, ...HOST_FAULTS, ...NETWORK_FAULTS];

/** Returns the nodes that may lose power in the step. */
export function endangeredBy({ endangers }: Step, scene: Pick<Scene, 'victim' | 'idle'>): readonly string[] {
  if (endangers === undefined) return [];
  return endangers === 'both' ? NODES : [scene[endangers]];
}
