/** Connects the registry's read-only keys to a running ring. */
import type { MonotonicClock } from '@nyx/foundation';
import type { RingStatus } from '../contract.ts';
import type { LinkedNode } from '../core/links/links-io.ts';
import { runtimeTree, statisticsTree } from '../core/registry/read-only-keys.ts';
import type { ReadOnlySources } from '../core/registry/registry-core.ts';
import type { RingOptions } from './ring-options.ts';

interface CurrentSetup {
  readonly options: RingOptions;
  readonly nodes: readonly LinkedNode[];
  readonly port: number;
  readonly clock: MonotonicClock;
}

/** Returns the tree under `config.`. Each setting is named explicitly, because the options contain the cluster keys. */
function configurationTree({ options, nodes, port }: CurrentSetup): object {
  const { votes, ...quorum } = options.quorum;
  return {
    cluster: options.cluster,
    nodes: new Map(nodes.map(({ name, id, addresses }) => [name, { id, links: addresses, votes: votes?.[name] ?? 1 }])),
    ports: { ring: port },
    linkPolicy: options.linkPolicy ?? 'passive',
    transport: options.multicast ? 'multicast' : 'unicast',
    multicast: options.multicast,
    timing: options.timing,
    quorum,
    watchdog: { selfFencing: options.selfFencing ?? false },
  };
}

export function registrySources(setup: () => CurrentSetup, status: () => RingStatus): ReadOnlySources {
  const { clock } = setup();
  const startMs = clock.nowMs();
  return {
    config: () => configurationTree(setup()),
    runtime: () => runtimeTree(status().membership),
    stats: () => statisticsTree(status(), Math.round(clock.nowMs() - startMs)),
  };
}
