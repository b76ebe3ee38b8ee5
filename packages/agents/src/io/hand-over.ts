/**
 * Runs an operation with a built-in agent, and falls back to the OCF script if the host is in a state that the built-in
 * agent does not handle. OCF actions are idempotent, so the script can continue from wherever the built-in agent
 * stopped.
 */
import { handOverParameters } from '../core/implementation.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { inSteps } from './operation-steps.ts';
import { afterEarlierSteps } from './program-class.ts';

/**
 * Returns an agent class that tries `builtin`, then `script`, within one timeout. After a fallback the result is the
 * script's, with the reason for the fallback attached.
 */
export const withHandOver = (
  builtin: ResourceAgentClass,
  script: ResourceAgentClass,
  surroundings: AgentProcessContext,
): ResourceAgentClass => ({
  run: (request) =>
    inSteps(request, surroundings, async (steps) => {
      const attempt = await steps.run(builtin);
      const { handedOver } = attempt;
      if (handedOver === undefined) return attempt;
      const outcome = {
        ...afterEarlierSteps(request, await steps.run(script, handOverParameters(request))),
        handedOver,
      };
      if (outcome.exitCode === OCF_EXIT.success || outcome.exitReason === '') return outcome;
      // One slow file call explains no error that the script has had the time to report.
      if (attempt.isHostSlow && outcome.status === 'done') return outcome;
      // Put the built-in agent's reason for falling back before the OCF script's exit reason, which is often less
      // precise ("[findif] failed").
      return { ...outcome, exitReason: `${handedOver}; ${outcome.exitReason}` };
    }),
});
