/** Routes at the well-known root paths: the health check, metrics and the OpenAPI document. */
import { NodeState, ResourceState } from '@nyx/contract';
import { shared } from '@nyx/foundation';
import { Type } from 'typebox';
import { CALLER_PATH, type Caller } from '../http/messages.ts';
import { EventCounts, formatMetrics } from '../server/metrics.ts';
import type { RoutePlugin } from '../server/route-options.ts';

/** Reading the volumes runs `drbdsetup`. */
const VOLUMES_VALID_MS = 1000;

const literals = (union: { anyOf: readonly { const: string }[] }): readonly string[] =>
  union.anyOf.map((member) => member.const);

export const rootRoutes: RoutePlugin = async (app, { service, certificate, volumes }) => {
  const recentVolumes = shared(VOLUMES_VALID_MS, volumes);
  const counts = new EventCounts();
  app.addHook(
    'onClose',
    service.onEvent((entry) => counts.count(entry.kind)),
  );
  const states = { node: literals(NodeState), resource: literals(ResourceState) };

  app.get(
    '/healthz',
    {
      schema: {
        operationId: 'getHealth',
        summary: 'Check that the resource manager responds',
        tags: ['operation'],
        response: { 200: Type.Ref('Health') },
      },
    },
    async () => ({ status: 'ok' as const }),
  );

  app.get(
    '/metrics',
    {
      schema: {
        operationId: 'getMetrics',
        summary: 'Get metrics in the Prometheus text format',
        tags: ['operation'],
        response: { 200: Type.String() },
      },
    },
    async (_request, reply) => {
      reply.type('text/plain; version=0.0.4; charset=utf-8').serializer((text: unknown) => String(text));
      const [{ startsAt, expiresAt }, replicated] = await Promise.all([certificate(), recentVolumes()]);
      return formatMetrics({
        status: service.status(),
        monitoring: service.monitoring(),
        volumes: replicated,
        counts,
        certificateStarts: startsAt,
        certificateExpires: expiresAt,
        states,
      });
    },
  );

  app.get(
    CALLER_PATH,
    { schema: { hide: true } },
    async ({ caller, principal }): Promise<Caller> => ({ name: caller, isAdmin: principal?.role === 'administrator' }),
  );

  let description: string | null = null;
  app.get('/openapi.json', { schema: { hide: true } }, async (_request, reply) => {
    reply.type('application/json; charset=utf-8');
    // The OpenAPI document is large, so it is built on the first request and cached.
    description ??= JSON.stringify(app.swagger());
    return description;
  });
};
