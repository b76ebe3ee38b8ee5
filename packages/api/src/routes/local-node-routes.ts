/** Routes that act on the local node: leave the cluster and announce a restart. */
import { RESTART_WITHIN_MAX_MS, RESTART_WITHIN_MIN_MS } from '@nyx/contract';
import { Type } from 'typebox';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand, optionalBody, StopServices } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const localNodeRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/daemon/stop',
    {
      schema: {
        operationId: 'stopDaemon',
        summary: 'Move all resources off this node and leave the cluster',
        description:
          'Afterwards nyxd exits on this node. The peers know that it left and do not fence it. Refused if a service ' +
          'would have no node left to run on, unless `stopServices` is true.',
        tags: ['this node'],
        querystring: ChangeQuery,
        body: optionalBody(Type.Object({ stopServices: StopServices }, { additionalProperties: false })),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) =>
      executeCommand(service, { type: 'leave', stopServices: body?.stopServices ?? false }, query, reply),
  );

  app.post(
    '/announce-restart',
    {
      schema: {
        operationId: 'announceRestart',
        summary: 'Notify the peers that nyxd is about to restart on this node',
        description:
          'Resources keep running during the restart. If this node becomes unreachable within `withinMs`, its peers postpone ' +
          'fencing it until that time is over. Until then there is no failover, even if the host dies. Without fencing, the node must shut down gracefully instead; see `mustShutDown`.',
        tags: ['this node'],
        querystring: ChangeQuery,
        body: Type.Object(
          { withinMs: Type.Integer({ minimum: RESTART_WITHIN_MIN_MS, maximum: RESTART_WITHIN_MAX_MS }) },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) =>
      executeCommand(service, { type: 'announce-restart', withinMs: body.withinMs }, query, reply),
  );
};
