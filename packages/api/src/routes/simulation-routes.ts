/** `simulate` and `plan`: dry runs. They change nothing. */
import { CommandPlan, CommandRefusals, PlannedCommand, type Simulation, SimulationRequest } from '@nyx/contract';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import type { RoutePlugin } from '../server/route-options.ts';
import { staleNodeError } from '../server/stale-node.ts';

/** The size limit of a simulation request, large enough for hundreds of assumptions. */
const REQUEST_BYTES_MAX = 256 * 1024;

export const simulationRoutes: RoutePlugin = async (app, { service }) => {
  app.post(
    '/simulate',
    {
      bodyLimit: REQUEST_BYTES_MAX,
      schema: {
        operationId: 'simulate',
        summary: 'Simulate changes to nodes, operations or attributes',
        description:
          "Predicts from this node's view of the cluster with the assumed changes. With `run`, simulates the resulting " +
          'plans until no actions are left. Changes nothing.',
        tags: ['simulation'],
        body: SimulationRequest,
        response: { 200: Type.Unsafe<Simulation>(Type.Ref('Simulation')) },
      },
    },
    async ({ body, caller, headers }) => forReader({ headers }, () => service.simulate(body, caller)),
  );

  app.post(
    '/plan',
    {
      schema: {
        operationId: 'planCommand',
        summary: 'Preview the effect of a command on a resource or node',
        description:
          'Applies the command to a copy of the cluster state, and fails if the real command would be refused. For a restart, only the ' +
          'stops are listed. For the end of maintenance, resources are assumed to be in their last known state.',
        tags: ['simulation'],
        body: PlannedCommand,
        response: { 200: Type.Unsafe<CommandPlan>(CommandPlan) },
      },
    },
    async ({ body, caller, headers }) => forReader({ headers }, () => service.planCommand(body, caller)),
  );

  app.post(
    '/plan/refusals',
    {
      schema: {
        operationId: 'checkCommands',
        summary: 'Check which commands would be refused',
        description: "Checks each command on its own against the cluster state. The caller's role is not considered.",
        tags: ['simulation'],
        body: Type.Object({ commands: Type.Array(PlannedCommand, { maxItems: 16 }) }, { additionalProperties: false }),
        response: { 200: Type.Object({ refusals: CommandRefusals }) },
      },
    },
    async (request) => {
      const { commands } = request.body;
      const refusals = await forReader(request, () => service.checkCommands(commands, request.caller));
      const error =
        commands.some(({ type }) => type === 'recover') &&
        (await staleNodeError(request, service, 'POST /api/v1/recovery'));
      if (!error) return { refusals };
      const { code, message, remedy } = error;
      return {
        refusals: refusals.map((each, index) =>
          commands[index]?.type === 'recover' ? { code, message, remedy } : each,
        ),
      };
    },
  );
};
