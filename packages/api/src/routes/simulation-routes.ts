/** `simulate` and `plan`: dry runs. They change nothing, so read scope is enough. */
import { CommandPlan, PlannedCommand, type Simulation, SimulationRequest } from '@nyx/crm/contract';
import { Type } from 'typebox';
import type { RoutePlugin } from '../server/route-options.ts';

/** Large enough for hundreds of assumptions. */
const REQUEST_BYTES_MAX = 256 * 1024;

export const simulationRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/simulate',
    {
      bodyLimit: REQUEST_BYTES_MAX,
      config: { scope: 'read' },
      schema: {
        operationId: 'simulate',
        summary: 'What would happen if nodes, operations, tickets or attributes were otherwise',
        description:
          'Plans from the cluster as this node knows it, with what is assumed. With `run` the plans are carried out on ' +
          'paper until nothing is left to do. Changes nothing; a token that may read is enough.',
        tags: ['simulation'],
        body: SimulationRequest,
        response: { 200: Type.Unsafe<Simulation>(Type.Ref('Simulation')) },
      },
    },
    async ({ body, caller }) => service.simulate(body, caller),
  );

  app.post(
    '/plan',
    {
      config: { scope: 'read' },
      schema: {
        operationId: 'planCommand',
        summary: 'What a start, stop, restart, maintenance or recovery would lead to',
        description:
          'The command is carried out on a copy of the state, and refused where the members would refuse it. Of a restart, what ' +
          'stops is told. At the end of a maintenance everything is taken to be as it was left.',
        tags: ['simulation'],
        body: PlannedCommand,
        response: { 200: Type.Unsafe<CommandPlan>(CommandPlan) },
      },
    },
    async ({ body, caller }) => service.planCommand(body, caller),
  );
};
