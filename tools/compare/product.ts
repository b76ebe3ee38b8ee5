/** What a scenario needs from a cluster manager that runs on two lab nodes. */
import type { BringUpOptions } from '../lab/bring-up.ts';
import type { Lab } from '../lab/lab-client.ts';
import type { Naming, Shape } from './shape.ts';

export type Command =
  | { readonly verb: 'stop' | 'start'; readonly resource: string }
  | { readonly verb: 'move'; readonly resource: string; readonly node: string; readonly isPromotable: boolean }
  | { readonly verb: 'standby' | 'unstandby'; readonly node: string }
  | { readonly verb: 'maintenance'; readonly isOn: boolean }
  | { readonly verb: 'cleanup' };

export interface Observation {
  /** The nodes that are members, including those in standby. */
  readonly members: readonly string[];
  /** True if no operation or fencing is planned or in flight. */
  readonly isIdle: boolean;
}

/** Each method talks to the cluster through `node`, and returns as soon as the cluster has accepted the request. */
export interface Product {
  readonly name: 'Nyx' | 'Pacemaker';
  /** The lab options for a cluster with fencing and the logging agent, but without resources. */
  readonly labOptions: Pick<BringUpOptions, 'service' | 'configuration' | 'installed'>;
  /** Replaces all resources and constraints. */
  configure(lab: Lab, node: string, shape: Shape, idOf: Naming): Promise<void>;
  submit(lab: Lab, node: string, command: Command): Promise<void>;
  /** Returns null if the node does not respond. */
  observe(lab: Lab, node: string): Promise<Observation | null>;
}

/** Returns the lab's `service` option that runs a shell script with arguments. */
export const serviceOf = (script: string, ...words: readonly string[]): string =>
  ['sh', '-c', script, 'sh', ...words].map((word) => `'${word.replaceAll("'", `'\\''`)}'`).join(' ');
