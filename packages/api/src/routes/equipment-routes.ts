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
      const detail = 'Several questions of this caller about agents wait for their answers already.';
      throw new NyxError('NYX_CLUSTER_ADVISOR_BUSY', detail, { data: { retryAfterS: 5 } });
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
        summary: 'The resource agents and fence agents of the answering node',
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
        summary: 'The parameters of an agent',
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
        summary: 'Send a test message to a receiver of alerts, once and from the answering node',
        tags: ['events'],
        params,
        response: { 200: Type.Ref('TestReport') },
      },
    },
    async (request) => equipment.testAlert(request.params.id, request.caller),
  );
};
