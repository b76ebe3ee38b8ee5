/** `status/trends` and `ring/trends`: samples from the last hour, kept in memory since the API started. */

import { Type } from 'typebox';
import type { ClusterSample } from '../http/schemas.ts';
import { Listing } from '../http/schemas.ts';
import type { RoutePlugin } from '../server/route-options.ts';
import { LinkTrends, SAMPLE_EVERY_MS, withSample } from '../server/trends.ts';

export const trendRoutes: RoutePlugin = async (app, { service }) => {
  const trends = new LinkTrends();
  let samples: ClusterSample[] = [];
  const sampling = setInterval(() => {
    const { links, ...counts } = service.sample();
    trends.take(links);
    samples = withSample(samples, counts);
  }, SAMPLE_EVERY_MS).unref();
  app.addHook('onClose', async () => clearInterval(sampling));
  app.get(
    '/status/trends',
    {
      schema: {
        operationId: 'getClusterTrends',
        summary: 'Get cluster statistics for the last hour',
        description: 'One sample every ten seconds, oldest first.',
        tags: ['status'],
        response: { 200: Listing('samples', Type.Ref('ClusterSample')) },
      },
    },
    async () => ({ samples }),
  );
  app.get(
    '/ring/trends',
    {
      schema: {
        operationId: 'getLinkTrends',
        summary: "Get the round-trip times of this node's links for the last hour",
        tags: ['ring'],
        response: { 200: Listing('links', Type.Ref('LinkTrend')) },
      },
    },
    async () => ({ links: trends.all() }),
  );
};
