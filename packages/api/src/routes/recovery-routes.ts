/** `recovery`: shows what is known about absent nodes, and lets an operator confirm that they are powered off. */
import { Type } from 'typebox';
import { ChangeQuery, COMMAND_RESPONSES, carryOutCommand, requireKnownNode } from '../server/command-route.ts';
import type { RoutePlugin } from '../server/route-options.ts';

export const recoveryRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/recovery',
    {
      schema: {
        operationId: 'getRecovery',
        summary: 'What is awaited of absent nodes, what is known of them, and what it risks to go on without them',
        description: 'Each absent node is looked for on the network, which takes 3 s at most.',
        tags: ['nodes'],
        response: { 200: Type.Ref('Recovery') },
      },
    },
    async () => service.recovery(),
  );

  app.post(
    '/recovery',
    {
      schema: {
        operationId: 'recover',
        summary: 'Go on without absent nodes that a person has seen to be off',
        description:
          'They count as isolated: what they ran is started elsewhere. `confirm` names them. Refused while one of them ' +
          'answers on any network. It also works where the node that is asked does nothing but wait for them.',
        tags: ['nodes'],
        querystring: ChangeQuery,
        body: Type.Object(
          { confirm: Type.Array(Type.String(), { minItems: 1, description: 'The names of the nodes that are off.' }) },
          { additionalProperties: false },
        ),
        response: COMMAND_RESPONSES,
      },
    },
    async ({ body, query }, reply) => {
      for (const name of body.confirm) requireKnownNode(service, name);
      return carryOutCommand(service, { type: 'recover', confirm: body.confirm }, query, reply);
    },
  );
};
