/**
 * Routes under `agents`, `fence-devices` and `alerts`: list agents and alert recipients, and test devices and alerts.
 */
import { NyxError } from '@nyx/foundation';
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

const params = Type.Object({ id: Type.String() });

/**
 * The maximum number of pending agent queries per caller. Queries run one at a time, and count even after the caller
 * disconnects.
 */
const OPEN_MAX = 8;

export const agentRoutes: RoutePlugin = async (app, { equipment }) => {
  const open = new Set<{ readonly caller: string }>();
  const withinShare = <Answer>(caller: string, ask: () => Promise<Answer>): Promise<Answer> => {
    if ([...open].filter((each) => each.caller === caller).length >= OPEN_MAX) {
      const detail = 'This caller has too many queries about installed agents in progress.';
      throw new NyxError('NYX_CLUSTER_TOO_MANY_QUERIES', detail, { data: { retryAfterS: 5 } });
    }
    const question = { caller };
    open.add(question);
    return ask().finally(() => open.delete(question));
  };

  app.get(
    '/agents',
    {
      schema: {
        operationId: 'listAgents',
        summary: 'List the resource agents and fence agents installed on this node',
        tags: ['configuration'],
        response: { 200: Type.Ref('InstalledAgents') },
      },
    },
    async ({ caller }) => withinShare(caller, () => equipment.agents()),
  );

  app.get(
    '/agents/:id',
    {
      schema: {
        operationId: 'describeAgent',
        summary: 'Get the parameters of an agent',
        tags: ['configuration'],
        params,
        response: { 200: Type.Ref('AgentManual') },
      },
    },
    async (request) => withinShare(request.caller, () => equipment.manualOf(request.params.id)),
  );
};

export const testRoutes: RoutePlugin = async (app, { equipment }) => {
  app.post(
    '/fence-devices/:id/test',
    {
      schema: {
        operationId: 'testFenceDevice',
        summary: 'Test a fence device from every node that would use it',
        description: 'Queries the power status of the nodes that the device can fence. No node is powered off.',
        tags: ['status'],
        params,
        response: { 200: Type.Ref('TestReport') },
      },
    },
    async (request) => equipment.testDevice(request.params.id),
  );

  app.get(
    '/alerts',
    {
      schema: {
        operationId: 'listAlerts',
        summary: 'List the alert recipients',
        tags: ['events'],
        response: { 200: Type.Array(Type.Ref('AlertRecipientSummary')) },
      },
    },
    async () => equipment.receivers(),
  );

  app.post(
    '/alerts/:id/test',
    {
      schema: {
        operationId: 'testAlert',
        summary: 'Send one test message from this node to an alert recipient',
        tags: ['events'],
        params,
        response: { 200: Type.Ref('TestReport') },
      },
    },
    async (request) => equipment.testAlert(request.params.id, request.caller),
  );
};
