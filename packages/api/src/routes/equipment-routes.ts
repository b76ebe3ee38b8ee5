/**
 * Routes under `agents`, `fence-devices` and `alerts`: list agents and alert recipients, and test devices and alerts.
 */

import { Type } from 'typebox';
import { limitPerCaller } from '../server/caller-limit.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const params = Type.Object({ id: Type.String() });

/**
 * The maximum number of pending agent queries per caller. Queries run one at a time, and count even after the caller
 * disconnects.
 */
const OPEN_MAX = 8;

export const agentRoutes: RoutePlugin = async (app, { equipment }) => {
  const withinShare = limitPerCaller(OPEN_MAX, 'This caller has too many queries about installed agents in progress.');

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
