/** The route with which `nyxctl replicate` learns the devices, ports and node IDs that the other host expects. */
import { DrbdLayouts } from '@nyx/contract';
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const drbdRoutes: RoutePlugin = async (app, { service, askDrbdLayouts }) => {
  app.get(
    '/drbd/layouts',
    {
      schema: {
        operationId: 'listDrbdLayouts',
        summary: "List the devices, ports and node IDs in each host's DRBD files",
        description: 'Waits up to 20 seconds for the other nodes, and omits those that did not answer.',
        tags: ['nodes'],
        response: {
          200: Type.Object({ nodes: Type.Array(Type.Object({ node: Type.String(), ...DrbdLayouts.properties })) }),
        },
      },
    },
    async () => {
      const answers = await askDrbdLayouts?.();
      return {
        nodes: service.status().nodes.flatMap(({ id, name: node }) => {
          const answer = answers?.get(id);
          return answer ? [{ node, ...answer }] : [];
        }),
      };
    },
  );
};
