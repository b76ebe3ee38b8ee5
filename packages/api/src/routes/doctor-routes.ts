/** `POST doctor`: runs diagnostic checks on all hosts. */
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const doctorRoutes: RoutePlugin = async (app, { doctor }) => {
  app.post(
    '/doctor',
    {
      // Requires admin scope although it changes nothing: repeated calls could keep a fence device too busy to fence.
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
