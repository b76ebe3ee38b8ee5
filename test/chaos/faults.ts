/**
 * The faults that the chaos test injects into containers, chosen from a seed. Each fault also defines how to undo it.
 */
import type { SeededNumbers } from '../../tools/lab/seeded-numbers.ts';
import type { ContainerCluster, NetworkName } from './container-cluster.ts';

export interface Fault {
  readonly kind: string;
  readonly words: string;
  /** How long the fault lasts before it is undone. */
  readonly forMs: number;
  inject(): Promise<unknown>;
  undo(): Promise<unknown>;
}

const LASTS_MS = [100, 15_000] as const;

/** Chooses the next fault. The caller must later power on any node that the fault or the cluster has powered off. */
export function drawFault(random: SeededNumbers, cluster: ContainerCluster): Fault {
  const name = cluster.nodes[random.below(cluster.nodes.length)] ?? '';
  const container = cluster.container(name);
  const forMs = random.between(...LASTS_MS);
  const lasting = `for ${forMs} ms`;
  const nothing = async (): Promise<void> => {};
  const unplugged = (kind: string, networks: readonly NetworkName[]): Fault => ({
    ...{ kind, forMs, words: `${name} is disconnected from ${networks.join(' and ')} ${lasting}` },
    inject: () => Promise.all(networks.map((network) => cluster.unplug(name, network))),
    undo: () => Promise.all(networks.map((network) => cluster.plug(name, network))),
  });
  const program = (kind: string, words: readonly string[]): Fault => ({
    ...{ kind, forMs, words: `on ${name}: ${words.join(' ')}` },
    inject: () => cluster.run(name, words),
    undo: nothing,
  });
  const faults: readonly Fault[] = [
    { kind: 'killed', forMs, words: `${name} is killed`, inject: () => container.kill(), undo: nothing },
    {
      kind: 'stopped',
      forMs,
      words: `${name} is shut down gracefully`,
      inject: () => container.stop({ t: 60 }),
      undo: nothing,
    },
    {
      kind: 'restarted',
      forMs,
      words: `${name} is killed and restarted immediately`,
      inject: () => container.restart({ t: 0 }),
      undo: nothing,
    },
    {
      ...{ kind: 'paused', forMs, words: `${name} is paused ${lasting}` },
      inject: () => container.pause(),
      // Unpausing fails if the node was fenced in the meantime, because killing a container ends its pause.
      undo: () => container.unpause().catch(() => {}),
    },
    unplugged('one link', [random.below(2) === 0 ? 'link-0' : 'link-1']),
    unplugged('both links', ['link-0', 'link-1']),
    unplugged('service network', ['service']),
    {
      ...{ kind: 'web server', forMs, words: 'the web server is killed' },
      inject: () => Promise.all(cluster.nodes.map((each) => cluster.run(each, ['pkill', '-KILL', 'nginx']))),
      undo: nothing,
    },
    program('manager', ['pkill', '-KILL', '-f', 'nyx-manager']),
  ];
  return faults[random.below(faults.length)] as Fault;
}
