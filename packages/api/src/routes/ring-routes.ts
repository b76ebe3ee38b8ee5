/** Routes under `ring`: the status of the local ring process (the membership layer), and operations on it. */
import { ringReading } from '@nyx/contract';
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const ringRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/ring',
    {
      schema: {
        operationId: 'getRing',
        summary:
          "Get the status of this node's ring process (membership layer): members, links, quorum, groups and statistics",
        tags: ['ring'],
        response: { 200: Type.Ref('RingView') },
      },
    },
    async () => ringReading(await service.ring.status()),
  );

  app.post(
    '/ring/rotate-key',
    {
      schema: {
        operationId: 'rotateKey',
        summary: 'Replace the cluster key on all nodes without downtime',
        description: 'All nodes must be online. Responds once every node has discarded the old key.',
        tags: ['ring'],
        response: { 200: Type.Ref('RingReport') },
      },
    },
    async () => service.ring.rotateKey(),
  );

  app.post(
    '/ring/reload',
    {
      schema: {
        operationId: 'reloadFiles',
        summary: "Make this node's ring process reload the cluster keys, node list and links from disk",
        description: 'Refused if the configuration file also changes settings that require a restart.',
        tags: ['ring'],
        response: { 200: Type.Ref('RingReport') },
      },
    },
    async () => service.ring.reload(),
  );

  app.put(
    '/ring/expected-votes',
    {
      schema: {
        operationId: 'expectVotes',
        summary: 'Set the expected votes of the quorum',
        description: 'The new expected votes take effect once every current member has written them to disk.',
        tags: ['ring'],
        body: Type.Object({ votes: Type.Integer({ minimum: 1 }) }, { additionalProperties: false }),
        response: {
          200: Type.Ref('ExpectedVotes', { description: 'The new expected votes are in effect.' }),
          202: Type.Ref('ExpectedVotes', {
            description: 'A member has not written the new expected votes to disk yet.',
          }),
        },
      },
    },
    async ({ body }, reply) => {
      const answer = await service.ring.expectVotes(body.votes);
      reply.code(answer.committed ? 200 : 202);
      return answer;
    },
  );
};
