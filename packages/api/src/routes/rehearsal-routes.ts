/** Failover tests: one route starts a test, and the client that observed it reports the result through the other. */
import { FailoverTestReport } from '../schemas.ts';
import { ChangeQuery, COMMAND_RESPONSES, carryOutCommand, requireKnownNode } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';
import { NodeParams } from './node-routes.ts';

export const failoverTestRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/nodes/:name/failover-test',
    {
      schema: {
        operationId: 'startFailoverTest',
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
    '/nodes/:name/failover-test/result',
    {
      schema: {
        operationId: 'reportFailoverTest',
        summary: 'Remember what came of a rehearsal',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: FailoverTestReport,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      // The command is replicated to nodes that may run an older version, so it keeps its original field names.
      const { downtimeMs, rejoined, ...rest } = body;
      const result = { ...rest, node: params.name, awayMs: downtimeMs, isBack: rejoined };
      return carryOutCommand(service, { type: 'report-rehearsal', ...result }, query, reply);
    },
  );
};
