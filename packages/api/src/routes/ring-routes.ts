/** Routes under `ring`: the status of the local ring process (the membership layer), and operations on it. */
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const ringRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/ring',
    {
      schema: {
        operationId: 'getRing',
        summary: 'The ring as the answering node has it: members, links, quorum, groups, statistics',
        tags: ['ring'],
        response: { 200: Type.Ref('RingView') },
      },
    },
    async () => service.ring.status(),
  );

  app.post(
    '/ring/rotate-key',
    {
      schema: {
        operationId: 'rotateKey',
        summary: 'Replace the cluster key on all nodes while everything runs',
        description: 'All nodes must be there. Answers once every node has forgotten the former key.',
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
        summary: "Take over changed keys, nodes and links from the answering node's files",
        description: 'Refused where its configuration file differs in more than that.',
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
        description: 'In force once they are on the disk of every present member.',
        tags: ['ring'],
        body: Type.Object({ votes: Type.Integer({ minimum: 1 }) }, { additionalProperties: false }),
        response: {
          200: Type.Ref('ExpectedVotes', { description: 'They are in force.' }),
          202: Type.Ref('ExpectedVotes', { description: 'A member has not written them to its disk yet.' }),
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
