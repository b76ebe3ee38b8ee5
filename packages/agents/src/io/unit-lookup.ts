/**
 * Lets an agent class depend on the state of the systemd unit that has its agent's name.
 *
 * The query to systemd is part of the operation, so it counts toward the timeout and can be canceled. If systemd does
 * not respond, the operation fails, because an init script knows nothing about a unit that may be running.
 */
import type { OperationRequest } from '../contract.ts';
import type { UnitState } from '../core/unit-state.ts';
import { type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { inSteps, type OperationSteps } from './operation-steps.ts';
import { failedOutcome, unitOf } from './systemd-class.ts';
import { isSystemdHost, SystemdUnits } from './systemd-units.ts';

/** Returns the class whose operations are `body`. Its `unit` is `null` if the host does not run systemd. */
export const afterUnitLookup = (
  surroundings: AgentProcessContext,
  body: (request: OperationRequest, unit: UnitState | null, steps: OperationSteps) => Promise<RunOutcome>,
): ResourceAgentClass => ({
  run: (request) =>
    inSteps(request, surroundings, async (steps) => {
      let unit: UnitState | null = null;
      const commands = new HostCommands({ timeoutMs: request.timeoutMs }, surroundings);
      const lookUp = async (): Promise<RunOutcome> => {
        if (await isSystemdHost()) unit = await new SystemdUnits(commands).stateOf(unitOf(request.agent));
        return withoutRun('done', '');
      };
      const lookup = await steps.run({
        run: () => ({
          outcome: lookUp().catch((error: unknown) => failedOutcome(request, error)),
          cancel: () => commands.cancel(),
        }),
      });
      return lookup.status === 'done' ? body(request, unit, steps) : lookup;
    }),
});
