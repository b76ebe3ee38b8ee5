/** What is measured, and what happens to it: the same of Nyx and of those beside it. */
import type { ClusterSession } from '../lab/cluster-session.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { WatchSession } from '../lab/watch-session.ts';

/** In the order in which they happen to a cluster: what costs it a node comes last. */
export const EVENTS = ['link-cut', 'nginx-killed', 'switchover', 'failover', 'failover-slow-device'] as const;
export type EventName = (typeof EVENTS)[number];

export type System = 'nyx' | 'keepalived' | 'pacemaker';

/** A cluster that runs in the lab, and the client that watches its service. */
export interface Running {
  readonly lab: Lab;
  readonly watch: WatchSession;
  readonly nodes: readonly string[];
}

export interface Contender {
  /** What `--only` and the JSON line call it. */
  readonly name: string;
  readonly system: System;
  /** What it can be measured by. */
  readonly events: readonly EventName[];
  /** The command that each node's init keeps running. */
  readonly service: readonly string[];
  /** The text of /etc/nyx/nyx.yaml, where it reads one. */
  readonly configuration?: string;
  /** Resolves once all nodes belong to the cluster, the service runs and nothing is left to do. */
  settle(running: Running): Promise<void>;
  /** Asks the cluster to move the service off a node that lives. */
  moveOff(running: Running, node: string): Promise<void>;
  /** Undoes what `event` has left behind on `node`, apart from its power and the network. */
  mend(running: Running, event: EventName, node: string): Promise<void>;
  /** Where the cluster has a journal that tells every step: how to read that. */
  session?(running: Running): ClusterSession;
}
