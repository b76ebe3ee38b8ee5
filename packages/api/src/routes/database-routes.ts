/** The routes that choose the primary of a replicated database, and replace its other copy. */

import { Type } from 'typebox';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  executeCommand,
  requireKnownNode,
  requireResource,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const Params = Type.Object({ id: Type.String({ description: 'The id of the database.' }) });
const Node = Type.String({ description: 'The node whose copy is meant.' });

export const databaseRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/databases/:id/promote',
    {
      schema: {
        operationId: 'promoteDatabase',
        summary: 'Make a copy of a database the primary that the cluster cannot promote by itself',
        description:
          'Can lose acknowledged writes. The other copy then stays disconnected until it is rebuilt. ' +
          'Refused for a current replica, to which the database can be moved.',
        tags: ['resources'],
        params: Params,
        querystring: ChangeQuery,
        body: Type.Object(
          {
            node: Node,
            acceptDataLoss: Type.Optional(
              Type.Boolean({ description: 'Proceed even if the other copy may have writes that this one lacks.' }),
            ),
          },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { id }, body: { node, acceptDataLoss = false }, query }, reply) => {
      requireResource(service, id);
      requireKnownNode(service, node);
      return executeCommand(service, { type: 'promote-database', resource: id, node, acceptDataLoss }, query, reply);
    },
  );

  app.post(
    '/databases/:id/rebuild',
    {
      schema: {
        operationId: 'rebuildDatabase',
        summary: "Replace a copy of a database with the primary's data",
        description:
          'The node keeps its former files in another directory. The reply does not wait for the copy: `databases` in ' +
          'the status shows its progress and its result.',
        tags: ['resources'],
        params: Params,
        querystring: ChangeQuery,
        body: Type.Object({ node: Node }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params: { id }, body: { node }, query }, reply) => {
      requireResource(service, id);
      requireKnownNode(service, node);
      return executeCommand(service, { type: 'rebuild-database', resource: id, node }, query, reply);
    },
  );
};
