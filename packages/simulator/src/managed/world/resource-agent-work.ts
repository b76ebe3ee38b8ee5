/** Performs a simulated manager's requests to the resource agents of its host. */
import type { ResourceAgentWork } from '@nyx/crm/core';
import type { EventQueue } from '../../world/event-queue.ts';
import type { HostAgents } from './host-agents.ts';
import type { ManagedHost } from './managed-host.ts';
import type { ManagerProcess } from './manager-process.ts';

/** How long it takes to read metadata or a secret. */
const READ_MS = 5;

interface Surroundings {
  readonly host: ManagedHost;
  readonly agents: HostAgents;
  readonly manager: ManagerProcess;
  readonly queue: EventQueue;
}

export function runResourceAgent(work: ResourceAgentWork, { host, agents, manager, queue }: Surroundings): void {
  const answer = (input: Parameters<ManagerProcess['take']>[0]): void =>
    queue.after(READ_MS, () => manager.take(input));
  switch (work.type) {
    case 'execute':
    case 'resume': {
      const { operationId } = work.operation;
      return agents[work.type](work.operation, (ending) =>
        manager.take({ type: 'operation-ended', operationId, detection: agents.detection, ...ending }),
      );
    }
    case 'schedule':
      return agents.schedule(work.operation);
    case 'cancel':
      return agents.cancel(work.operationId);
    case 'cancel-recurring':
      return agents.cancelRecurring(work.resource, work.operation, work.intervalMs);
    case 'cancel-all-recurring':
      return agents.cancelAllRecurring();
    case 'check-launch': {
      const { operation } = work;
      const { status = 'done', exitReason = '' } = host.launchError(operation) ?? {};
      return answer({ type: 'launch-checked', resource: operation.resource, status, exitReason });
    }
    case 'test-launch':
      return answer({ type: 'launch-tested', error: host.canLaunch ? null : 'no space is left in /run' });
    case 'find-exited': {
      const resources = work.resources.filter((each) => agents.detection !== null && !agents.active.has(each));
      return answer({ type: 'exited-found', resources });
    }
    case 'check-secrets': {
      const missing = work.secrets.find(({ secret }) => host.missingSecrets.has(secret));
      const unreadable = missing ? { ...missing, reason: 'the file does not exist' } : null;
      return answer({ type: 'secrets-checked', commandId: work.commandId, unreadable });
    }
    case 'describe':
      return answer({
        type: 'described',
        agents: Object.fromEntries(work.agents.map((agent) => [agent, { agent, operations: [] }])),
      });
  }
}
