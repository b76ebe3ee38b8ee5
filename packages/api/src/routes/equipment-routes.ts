/**
 * Routes under `agents`, `secrets`, `fence-devices` and `alerts`: list agents and alert recipients, store secrets, and
 * test devices and alerts.
 */

import { StoredSecret } from '@nyx/contract';
import { shared } from '@nyx/foundation';
import { Type } from 'typebox';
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

export const secretRoutes: RoutePlugin = async (app, { equipment }) => {
  app.put(
    '/secrets/:name',
    {
      config: { keepsBody: true },
      schema: {
        operationId: 'addSecret',
        summary: 'Store a secret on all online nodes',
        description: 'Never replaces a secret. The configuration refers to it as `{ secret: NAME }`.',
        tags: ['configuration'],
        params: Type.Object({ name: Type.String({ pattern: '^[A-Za-z_][A-Za-z0-9_.-]*$', maxLength: 128 }) }),
        // No agent can receive a NUL, and Node.js would quote the value in its error.
        body: Type.Object(
          { value: Type.String({ minLength: 1, maxLength: 8192, pattern: '^[^\\x00]*$' }) },
          { additionalProperties: false },
        ),
        response: { 200: StoredSecret },
      },
    },
    async ({ params, body }) => equipment.storeSecret(params.name, body.value),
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
