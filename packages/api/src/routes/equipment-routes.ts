/** `agents`, `fence-devices`, `alerts`: what the cluster works with, and trying it before it is needed. */
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

const params = Type.Object({ id: Type.String() });

export const agentRoutes: RoutePlugin = async (app, { equipment }) => {
  app.get(
    '/agents',
    {
      schema: {
        operationId: 'listAgents',
        summary: 'The resource agents and fence agents of the answering node',
        tags: ['configuration'],
        response: { 200: Type.Ref('InstalledAgents') },
      },
    },
    async () => equipment.agents(),
  );

  app.get(
    '/agents/:id',
    {
      schema: {
        operationId: 'describeAgent',
        summary: 'The parameters of an agent',
        tags: ['configuration'],
        params,
        response: { 200: Type.Ref('AgentManual') },
      },
    },
    async (request) => equipment.manualOf(request.params.id),
  );
};

export const testRoutes: RoutePlugin = async (app, { equipment }) => {
  app.post(
    '/fence-devices/:id/test',
    {
      schema: {
        operationId: 'testFenceDevice',
        summary: 'Ask a fence device now, from every node that would use it',
        description: 'It is asked for the power of its targets. Nothing is switched.',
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
        summary: 'The receivers of alerts',
        tags: ['events'],
        response: { 200: Type.Array(Type.Ref('ReceiverSummary')) },
      },
    },
    async () => equipment.receivers(),
  );

  app.post(
    '/alerts/:id/test',
    {
      schema: {
        operationId: 'testAlert',
        summary: 'Send a test message to a receiver of alerts, once and from the answering node',
        tags: ['events'],
        params,
        response: { 200: Type.Ref('TestReport') },
      },
    },
    async (request) => equipment.testAlert(request.params.id, request.caller),
  );
};
