/** The route that merges a resource's agent logs from all nodes. */
import { mergeLogParts, ResourceLogListing, ResourceLogQuery } from '@nyx/contract';
import { t } from '@nyx/foundation';
import { Type } from 'typebox';
import { limitPerCaller } from '../server/caller-limit.ts';
import { requireKnownNode, requireResource } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const logRoutes: RoutePlugin = async (app, { service, askResourceLogs }) => {
  const limited = limitPerCaller(2, t`Two queries of agent logs are already running for this caller.`);
  app.get(
    '/resources/:id/logs',
    {
      schema: {
        operationId: 'getResourceLog',
        summary: 'Get the agent log of a resource, group or clone from all nodes',
        description: 'Waits up to 10 seconds for the other nodes, and names those that did not answer.',
        tags: ['resources'],
        params: Type.Object({ id: Type.String() }),
        querystring: ResourceLogQuery,
        response: { 200: ResourceLogListing },
      },
    },
    async ({ caller, params, query }) => {
      requireResource(service, params.id);
      if (query.node !== undefined) requireKnownNode(service, query.node);
      const { nodes, resources } = service.status();
      const primitives = resources.filter(({ id, group }) => [id, group].includes(params.id)).map(({ id }) => id);
      const answers = await limited(caller, async () => askResourceLogs?.({ ...query, primitives }));
      const asked = nodes.filter(({ name }) => name === (query.node ?? name));
      return {
        ...mergeLogParts([...(answers?.values() ?? [])], query),
        missingNodes: asked.filter(({ id }) => !answers?.has(id)).map(({ name }) => name),
      };
    },
  );
};
