/** `recovery`: shows what is known about absent nodes, and lets an operator confirm that they are powered off. */
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  executeCommand,
  requireKnownNode,
  requireResource,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const recoveryRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/recovery',
    {
      schema: {
        operationId: 'getRecovery',
        summary: 'Show the absent nodes that the cluster is waiting for, and the risk of continuing without them',
        description: 'Checks whether each absent node responds on the network, which takes at most 3 s.',
        tags: ['nodes'],
        response: { 200: Type.Ref('Recovery') },
      },
    },
    async (request) => forReader(request, () => service.recovery()),
  );

  app.post(
    '/recovery',
    {
      schema: {
        operationId: 'recover',
        summary: 'Confirm that absent nodes are powered off, and continue without them',
        description:
          'The nodes in `confirm` are treated as fenced, and their resources start elsewhere. Refused while one of them ' +
          'responds on any network. Also accepted while the local node is still waiting for them to join. If ' +
          '`GET recovery` has `needsRoot`, it is accepted only on the local socket.',
        tags: ['nodes'],
        querystring: ChangeQuery,
        body: Type.Object(
          {
            confirm: Type.Array(Type.String(), {
              minItems: 1,
              description: 'The nodes that you confirm are powered off. They are treated as fenced.',
            }),
          },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async (request, reply) => {
      const { body, query } = request;
      for (const name of body.confirm) requireKnownNode(service, name);
      return executeCommand(service, { type: 'recover', confirm: body.confirm }, query, reply);
    },
  );
};

export const dataRecoveryRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/recovery/local-data',
    {
      schema: {
        operationId: 'useLocalData',
        summary: "Continue with this node's DRBD data, and give up the newer writes of absent nodes",
        description:
          'Can lose acknowledged writes. The peer must be fenced or have left, be named in `confirm`, and not respond. ' +
          'Refused if a local disk is `Inconsistent` or missing. Can be repeated after an interruption.',
        tags: ['nodes'],
        querystring: ChangeQuery,
        body: Type.Object(
          {
            resources: Type.Array(Type.String(), { minItems: 1, description: 'The ids of the DRBD volumes.' }),
            confirm: Type.Array(Type.String(), { description: 'The nodes that you confirm are powered off now.' }),
          },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      for (const name of body.confirm) requireKnownNode(service, name);
      for (const id of body.resources) requireResource(service, id);
      return executeCommand(service, { type: 'use-local-data', ...body }, query, reply);
    },
  );
};
