/** The health checks of services, for load balancers. They are public, so every negative answer looks the same. */
import { Type } from 'typebox';
import { HEALTH_CHECK_METHODS } from '../access/public-routes.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const id = Type.String({ description: 'A resource, group or clone.' });
const role = Type.Enum(['promoted', 'unpromoted']);
const Query = Type.Object(
  {
    unmonitored: Type.Optional(
      Type.Literal('last-known', {
        description: 'Use the last known state while no monitor runs, as in maintenance mode.',
      }),
    ),
  },
  { additionalProperties: false },
);
const ROUTES = [
  {
    url: '/healthz/:id',
    operationId: 'getServiceHealth',
    summary: 'Check that a service runs on this node',
    params: Type.Object({ id }),
  },
  {
    url: '/healthz/:id/:role',
    operationId: 'getRoleHealth',
    summary: 'Check that a clone has a role on this node',
    params: Type.Object({ id, role }),
  },
];
const response = {
  200: Type.Ref('Health'),
  503: Type.Object({ status: Type.Literal('unavailable') }, { description: 'Send no clients to this node.' }),
};

export const healthRoutes: RoutePlugin = async (app, { service }) => {
  for (const { url, ...schema } of ROUTES) {
    for (const method of HEALTH_CHECK_METHODS) {
      app.route({
        method,
        url,
        schema: {
          ...schema,
          description: 'HEAD and OPTIONS return the same status.',
          tags: ['operation'],
          hide: method !== 'GET',
          querystring: Query,
          response,
        },
        async handler({ params, query }, reply) {
          const isServing = service.isServing({ ...params, acceptsUnmonitored: query.unmonitored !== undefined });
          reply.code(isServing ? 200 : 503).header('cache-control', 'no-store');
          return { status: isServing ? 'ok' : 'unavailable' };
        },
      });
    }
  }
};
