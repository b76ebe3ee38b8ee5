/** `POST doctor`: runs diagnostic checks on all hosts. */
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

export const doctorRoutes: RoutePlugin = async (app, { doctor }) => {
  app.post(
    '/doctor',
    {
      // Needs an administrator although it changes nothing: repeated calls could keep a fence device too busy to fence.
      schema: {
        operationId: 'examineHosts',
        summary: 'Check all hosts for problems and suggest fixes',
        description:
          'Every member checks its own host and its connections to the others, and tests the fence devices. Takes at most 30 seconds. ' +
          'A node that does not respond is reported as a finding.',
        tags: ['status'],
        response: { 200: Type.Ref('Examination') },
      },
    },
    async () => doctor.examine(),
  );
};
