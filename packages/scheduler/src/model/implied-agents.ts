/**
 * The agents of resources that the configuration implies: connections to guests, and the parts of bundles.
 */
import type { ResourceAgent } from './resource.ts';

export const CONNECTION_AGENT: ResourceAgent = { class: 'ocf', provider: 'pacemaker', type: 'remote' };
export const ADDRESS_AGENT: ResourceAgent = { class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' };

/** The agent that runs containers of that technology. */
export const containerAgent = (technology: string): ResourceAgent => ({
  class: 'ocf',
  provider: 'heartbeat',
  type: technology,
});

/** How often a resource of one of these agents is monitored. */
export const impliedMonitorMs = (agent: ResourceAgent): number =>
  isSameAgent(agent, CONNECTION_AGENT) ? 30_000 : 60_000;

/** All of them. */
export const IMPLIED_AGENTS: readonly ResourceAgent[] = [
  CONNECTION_AGENT,
  ADDRESS_AGENT,
  containerAgent('docker'),
  containerAgent('podman'),
];

export const isSameAgent = (left: ResourceAgent, right: ResourceAgent): boolean =>
  left.class === right.class && left.provider === right.provider && left.type === right.type;
