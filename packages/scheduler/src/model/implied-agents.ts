/** The agents of implicit resources: guest node connections, and the containers and IP addresses of bundles. */
import type { ResourceAgent } from './resource.ts';

export const CONNECTION_AGENT: ResourceAgent = { class: 'ocf', provider: 'pacemaker', type: 'remote' };
export const ADDRESS_AGENT: ResourceAgent = { class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' };

/** Returns the agent for a container technology (`docker` or `podman`). */
export const containerAgent = (technology: string): ResourceAgent => ({
  class: 'ocf',
  provider: 'heartbeat',
  type: technology,
});

/** Returns the monitor interval of an implicit resource with the given agent. */
export const impliedMonitorMs = (agent: ResourceAgent): number =>
  isSameAgent(agent, CONNECTION_AGENT) ? 30_000 : 60_000;

/** All agents that implicit resources can use. */
export const IMPLIED_AGENTS: readonly ResourceAgent[] = [
  CONNECTION_AGENT,
  ADDRESS_AGENT,
  containerAgent('docker'),
  containerAgent('podman'),
];

export const isSameAgent = (left: ResourceAgent, right: ResourceAgent): boolean =>
  left.class === right.class && left.provider === right.provider && left.type === right.type;
