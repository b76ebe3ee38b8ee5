/** Rehearsals of a failover: one begins, and whoever watched it says what came of it. */
import { RehearsalReport } from '../schemas.ts';
import { ChangeQuery, COMMAND_RESPONSES, carryOutCommand, requireKnownNode } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';
import { NodeParams } from './node-routes.ts';

export const rehearsalRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/nodes/:name/rehearse',
    {
      schema: {
        operationId: 'rehearse',
        summary: 'Switch a node off and on again, to see that others take over',
        description:
          'What runs there ends without warning. Refused where anything would run nowhere, and by the node itself.',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, query }, reply) => {
      requireKnownNode(service, params.name);
      return carryOutCommand(service, { type: 'rehearse', node: params.name }, query, reply);
    },
  );

  app.put(
    '/nodes/:name/rehearsal',
    {
      schema: {
        operationId: 'reportRehearsal',
        summary: 'Remember what came of a rehearsal',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: RehearsalReport,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      return carryOutCommand(service, { type: 'report-rehearsal', node: params.name, ...body }, query, reply);
    },
  );
};
