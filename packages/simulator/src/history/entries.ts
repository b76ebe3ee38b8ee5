/**
 * The log that the history checker judges, and its findings. The simulator and the lab both write this log. It says
 * what the agents did and what happened to the nodes, and nothing about the plans that caused it.
 */

/** Selects instances. `null` stands for every resource, or for every node. */
export interface InstanceSelector {
  readonly resource: string | null;
  readonly node: string | null;
}

/** `resource` is the ID of a primitive. An instance of a unique clone has its number appended, as in `web:1`. */
interface Place {
  readonly node: string;
  readonly resource: string;
}

export type HistoryEvent =
  /** The YAML text of the configuration from now on. */
  | { readonly type: 'configuration'; readonly document: string }
  /** An agent begins. `operation` is its argument, and `notification` has the form `pre-start` or `post-stop`. */
  | (Place & { readonly type: 'begin'; readonly operation: string; readonly notification?: string })
  /** An agent ends with an OCF exit code, or with `null` if it timed out or was killed. A monitor needs no `begin`. */
  | (Place & { readonly type: 'end'; readonly operation: string; readonly exitCode: number | null })
  /** A resource dies. The cluster does not know that until a monitor reports it. */
  | (Place & { readonly type: 'crash' })
  /** A node loses power. */
  | { readonly type: 'node-lost'; readonly node: string }
  /**
   * A node loses or regains quorum. A node that has lost at the witness, is fabric-fenced, or is absent while another
   * node shuts down counts as inquorate too, because it also keeps running while the other nodes no longer wait for it.
   */
  | { readonly type: 'quorum'; readonly node: string; readonly isQuorate: boolean }
  /** No manager runs on any node. The replicated state is written with a delay, so its latest changes may be lost. */
  | { readonly type: 'managers-lost' }
  /** The complete list of the instances that are unmanaged, in maintenance mode, or whose agent cannot be launched. */
  | { readonly type: 'unmanaged'; readonly instances: readonly InstanceSelector[] }
  /** Every lost node is fenced, and no operation is in flight or planned. */
  | { readonly type: 'settled' };

export type HistoryEntry = HistoryEvent & { readonly atMs: number };

/** The properties that the history checker enforces, by the name of the rule. */
export const HISTORY_RULES = {
  'start-order': 'a resource starts or is promoted only while its prerequisites are up',
  'stop-order': 'a prerequisite stops or is demoted only after its dependents',
  overlap: 'operations that are ordered or serialized never overlap',
  requirement: 'no resource keeps running without its prerequisite',
  restart: 'a dependent restarts after its prerequisite was started or promoted again',
  colocation: 'mandatory colocations hold once the cluster has settled',
  'missing-notification': 'every successful operation gets its post-notification',
  'false-notification': 'a canceled operation gets no post-notification',
} as const;

export interface HistoryProblem {
  readonly rule: keyof typeof HISTORY_RULES;
  readonly message: string;
}

export type HistoryFinding = HistoryProblem & { readonly atMs: number };

/** Returns one line of text for an entry, without its time. */
export function describeEntry(entry: HistoryEvent): string {
  switch (entry.type) {
    case 'configuration':
      return 'the configuration changes';
    case 'begin':
      return `${entry.node}: ${entry.notification ?? entry.operation} ${entry.resource} begins`;
    case 'end':
      return `${entry.node}: ${entry.operation} ${entry.resource} ends with ${entry.exitCode ?? 'no exit code'}`;
    case 'crash':
      return `${entry.node}: ${entry.resource} crashes`;
    case 'node-lost':
      return `${entry.node} is lost`;
    case 'managers-lost':
      return 'no manager is running';
    case 'quorum':
      return `${entry.node} is ${entry.isQuorate ? 'quorate' : 'inquorate'}`;
    case 'unmanaged': {
      const names = entry.instances.map(({ resource, node }) => `${resource ?? 'all'} on ${node ?? 'all nodes'}`);
      return `unmanaged: ${names.join(', ') || 'nothing'}`;
    }
    case 'settled':
      return 'the cluster has settled';
  }
}
