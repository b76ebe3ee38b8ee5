/**
 * The interface that the benchmark uses for Nyx and for the products it is compared with, and the events it measures.
 */

import type { WatchSession } from '../lab/clients/watch-session.ts';
import type { ClusterSession } from '../lab/cluster-session.ts';
import type { Lab } from '../lab/lab-client.ts';

/** The events in the order they are run. Events that power off a node come last. */
export const EVENTS = ['link-cut', 'nginx-killed', 'switchover', 'failover', 'failover-slow-device'] as const;
export type EventName = (typeof EVENTS)[number];

export type System = 'nyx' | 'keepalived' | 'pacemaker';

/** A cluster running in the lab, and the client that monitors its service. */
export interface Running {
  readonly lab: Lab;
  readonly watch: WatchSession;
  readonly nodes: readonly string[];
}

/**
 * What a product runs on. `ipmi`: lab nodes, fenced by `fence_ipmilan` through simulated BMCs. `drbd`: the same fencing and a
 * DRBD volume, in user-mode Linux guests. `ideal`: lab nodes, fenced by the lab's own agent, a short shell script.
 */
export const STACKS = ['ipmi', 'drbd', 'ideal'] as const;
export type Stack = (typeof STACKS)[number];

/** Returns the stack that the last word of a contender's name selects. */
export const stackOf = (name: string): Stack => STACKS.find((stack) => name.endsWith(`-${stack}`)) ?? 'ideal';

/** One product in one configuration: a row of the results. */
export interface Entrant {
  /** The name used in `--only` and in the JSON output. */
  readonly name: string;
  readonly system: System;
  /** The events that apply to this product. */
  readonly events: readonly EventName[];
}

/** An entrant that runs on the lab's nodes. */
export interface Contender extends Entrant {
  /** The command that init keeps running on each node. */
  readonly service: readonly string[];
  /** The contents of /etc/nyx/nyx.yaml, if the product reads that file. */
  readonly configuration?: string;
  /** Resolves once all nodes have joined, the service is running and the cluster is idle. */
  settle(running: Running): Promise<void>;
  /** Asks the cluster to move the service away from a healthy node. */
  moveOff(running: Running, node: string): Promise<void>;
  /** Reverts the effects of `event` on `node`. The caller restores power and the network. */
  restore(running: Running, event: EventName, node: string): Promise<void>;
  /** Returns a session for reading the event log, if the product has one. */
  session?(running: Running): ClusterSession;
}

export const runsInLab = (entrant: Entrant): entrant is Contender => 'service' in entrant;
