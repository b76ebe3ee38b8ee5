/** Routes under `agents`, `fence-devices` and `alerts`: list agents and alert recipients, and test devices and alerts. */

import { shared } from '@nyx/foundation';
import { Type } from 'typebox';
import { Listing } from '../http/schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const params = Type.Object({ id: Type.String() });

/** Listing the agents runs `systemctl`. */
const AGENTS_VALID_MS = 2000;

export const agentRoutes: RoutePlugin = async (app, { equipment }) => {
  const agents = shared(AGENTS_VALID_MS, () => equipment.agents());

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
    async () => agents(),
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
    async (request) => equipment.manualOf(request.params.id),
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
        response: { 200: Listing('alerts', Type.Ref('AlertRecipientSummary')) },
      },
    },
    async () => ({ alerts: equipment.receivers() }),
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
