/** `POST maintenance`: turns maintenance mode on or off. */
import { Type } from 'typebox';
import {
  ChangeQuery,
  COMMAND_RESPONSES,
  carryOutCommand,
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
        summary: 'Leave the cluster, nodes or resources alone, or end that',
        description:
          'Nothing of them is started, stopped, watched or repaired meanwhile, and everything is looked at anew at the end. ' +
          'Where no node and no resource is named: the cluster, or the end of every maintenance.',
        tags: ['resources'],
        querystring: ChangeQuery,
        body: Type.Object({ on: Type.Boolean(), nodes: Names, resources: Names }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body: { on: begins, nodes = [], resources = [] }, query }, reply) => {
      for (const name of nodes) requireKnownNode(service, name);
      for (const id of resources) requireResource(service, id);
      return carryOutCommand(service, { type: 'maintenance', begins, nodes, resources }, query, reply);
    },
  );
};
