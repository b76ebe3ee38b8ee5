/** Reads from a status where each resource is, and chooses the color of each state that the manager reports. */
import type {
  HealthSeverity,
  InstanceStatus,
  NodeStatus,
  ResourceStatus,
  ServiceStatus,
  StatusView,
} from '@nyx/contract';

export type Tone = 'good' | 'warn' | 'bad' | 'none';

export const TONE_OF_SEVERITY: Readonly<Record<HealthSeverity, Tone>> = {
  ok: 'good',
  warning: 'warn',
  critical: 'bad',
  unknown: 'bad',
};

/** Only `healthy` is green. Other states that need no attention, such as a stopped spare, are gray. */
export const toneOfHealth = ({ state, severity }: Pick<ServiceStatus, 'state' | 'severity'>): Tone =>
  severity === 'ok' && state !== 'healthy' ? 'none' : TONE_OF_SEVERITY[severity];

export const TONE_OF_NODE: Readonly<Record<NodeStatus['state'], Tone>> = {
  online: 'good',
  standby: 'warn',
  joining: 'warn',
  lost: 'bad',
  fencing: 'bad',
  fenced: 'bad',
  left: 'none',
  'never-seen': 'none',
};

export const TONE_OF_RESOURCE: Readonly<Record<ResourceStatus['state'], Tone>> = {
  started: 'good',
  stopped: 'none',
  starting: 'warn',
  stopping: 'warn',
  failed: 'bad',
  blocked: 'bad',
  maintenance: 'warn',
  unknown: 'bad',
};

/** True if maintenance mode is set on exactly this node, or on the whole cluster if `node` is null. */
export const hasMaintenance = ({ overrides }: StatusView, node: string | null): boolean =>
  overrides.some((each) => each.kind === 'maintenance' && each.resource === null && each.node === node);

/** The state of a resource on one node. */
export interface ResourcePresence {
  /** Null if the resource is on no node. */
  readonly node: string | null;
  readonly state: ResourceStatus['state'];
  /** In the states `unknown` and `maintenance`, the role in which the resource was last seen. */
  readonly role: InstanceStatus['role'];
}

/**
 * Returns one entry for each node on which the resource is active or was last seen, or else one entry without a node.
 * An instance of a clone has its own state, whatever happens to the instances on other nodes.
 */
export function presencesOf(status: StatusView, resource: ResourceStatus): readonly ResourcePresence[] {
  const { instances, lastSeen, activeOn, state } = resource;
  const found = status.nodes.flatMap(({ name: node, state: nodeState }): ResourcePresence[] => {
    const active = instances?.filter((each) => each.node === node) ?? [];
    const here = [...active, ...lastSeen.filter((each) => each.node === node)];
    const { role = 'Started' } = here.find((each) => each.role === 'Promoted') ?? here[0] ?? {};
    if (active.length > 0) return [{ node, role, state: active.some(({ failed }) => failed) ? 'failed' : 'started' }];
    if (here.length === 0) return resource.node === node || activeOn.includes(node) ? [{ node, role, state }] : [];
    const isPaused = state === 'maintenance' || hasMaintenance(status, node);
    return [{ node, role, state: isPaused && TONE_OF_NODE[nodeState] !== 'bad' ? 'maintenance' : 'unknown' }];
  });
  return found.length > 0 ? found : [{ node: null, role: 'Started', state }];
}

/** Returns the fail count of a resource on one node, or on all nodes if `node` is null. */
export const failCountOn = ({ failCounts }: ResourceStatus, node: string | null): number =>
  Object.entries(failCounts).reduce((sum, [name, count]) => (node === null || name === node ? sum + count : sum), 0);
