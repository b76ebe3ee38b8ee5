/** `doctor`: having the hosts look at themselves and at each other. */
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const doctorRoutes: RoutePlugin = async (app, { doctor }) => {
  app.post(
    '/doctor',
    {
      // It changes nothing, and is not for readers: who asked without a pause would keep fence devices from answering when it counts.
      schema: {
        operationId: 'examineHosts',
        summary: 'What would go wrong on the hosts of the cluster, and what to type',
        description:
          'Every member looks at its host and at the others, and asks the fence devices whether they work; that takes half a minute ' +
          'at most. A node that does not answer is a finding.',
        tags: ['status'],
        response: { 200: Type.Ref('Examination') },
      },
    },
    async () => doctor.examine(),
  );
};
