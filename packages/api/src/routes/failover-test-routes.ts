/** Failover tests, whose result the observing client reports, and measurements of fence devices. */
import { Type } from 'typebox';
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

  app.post(
    '/nodes/:name/fence-measurement',
    {
      schema: {
        operationId: 'measureFencing',
        summary: 'Measure a fence device by powering a node in standby off and on again',
        description:
          '`device` is the first device of a fencing level. Refused if the node may be running a resource, if the other ' +
          'nodes could not continue without it, or if the request is sent to that node.',
        tags: ['nodes'],
        params: NodeParams,
        querystring: ChangeQuery,
        body: Type.Object({ device: Type.String() }, { additionalProperties: false }),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ params, body, query }, reply) => {
      requireKnownNode(service, params.name);
      return executeCommand(service, { type: 'measure-fencing', node: params.name, device: body.device }, query, reply);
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
