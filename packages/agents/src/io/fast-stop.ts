/**
 * Shortens the stop of a file system that a process keeps busy although it was sent SIGTERM, as an interactive shell does.
 *
 * The Filesystem script sends SIGKILL only after half its timeout. With `fast_stop` it does so after 3 s, but it also gives
 * up after 6 s, which would get the node fenced. So a fast attempt comes first, and the configured stop follows if needed.
 */
import { beginsWithFastStop } from '../core/filesystem-parameters.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { inSteps } from './operation-steps.ts';

/** Wraps the class of the OCF scripts. Other operations pass through unchanged. */
export const withFastStop = (script: ResourceAgentClass, surroundings: AgentProcessContext): ResourceAgentClass => ({
  run(request) {
    if (!beginsWithFastStop(request)) return script.run(request);
    return inSteps(request, surroundings, async (steps) => {
      const attempt = await steps.run(script, { ...request.parameters, fast_stop: 'true' });
      return attempt.status === 'done' && attempt.exitCode === OCF_EXIT.genericError ? steps.run(script) : attempt;
    });
  },
});
