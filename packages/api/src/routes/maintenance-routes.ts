/** `POST maintenance`: turns maintenance mode on or off. */
import { Type } from 'typebox';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  executeCommand,
  requireKnownNode,
  requireResource,
} from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const Names = Type.Optional(Type.Array(Type.String(), { maxItems: 1000 }));

export const maintenanceRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/maintenance',
    {
      schema: {
        operationId: 'setMaintenance',
        summary: 'Turn maintenance mode on or off for the cluster, nodes or resources',
        description:
          'Resources in maintenance mode are not started, stopped, monitored or recovered, and are probed again when it ends. ' +
          'Without nodes or resources, `on: true` applies to the whole cluster and `on: false` ends all maintenance.',
        tags: ['resources'],
        querystring: ChangeQuery,
        body: Type.Object({ on: Type.Boolean(), nodes: Names, resources: Names }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body: { on: begins, nodes = [], resources = [] }, query }, reply) => {
      for (const name of nodes) requireKnownNode(service, name);
      for (const id of resources) requireResource(service, id);
      return executeCommand(service, { type: 'maintenance', begins, nodes, resources }, query, reply);
    },
  );
};
