/** Failover tests: one route starts a test, and the client that observed it reports the result through the other. */
import { FailoverTestReport } from '../http/schemas.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand, requireKnownNode } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';
import { NodeParams } from './node-routes.ts';

export const failoverTestRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/nodes/:name/failover-test',
    {
      schema: {
        operationId: 'startFailoverTest',
        summary: 'Test failover by powering a node off and on again',
        description:
          "The node's resources are interrupted without warning. Refused if a service would have no node left to run on, " +
          'or if the request is sent to the target node.',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'test-failover', node: params.name }, query, reply);
    },
  );

  app.put(
    '/nodes/:name/failover-test/result',
    {
      schema: {
        operationId: 'reportFailoverTest',
        summary: 'Record the result of a failover test',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: FailoverTestReport,
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'report-failover-test', ...body, node: params.name }, query, reply);
    },
  );
};
