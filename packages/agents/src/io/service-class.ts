/**
 * Resource agents of class `service`: the systemd unit of that name if the host has one, otherwise the init script.
 *
 * The query to systemd is part of the operation, so it counts toward the timeout and can be canceled. If systemd does
 * not respond, the operation fails, because the init script knows nothing about a unit that may be running.
 */
import type { OperationRun, ResourceAgentClass, RunOutcome } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { failedOutcome, unitOf } from './systemd-class.ts';
import { isSystemdHost, SystemdUnits } from './systemd-units.ts';

type Classes = Readonly<Record<'systemd' | 'lsb', ResourceAgentClass>>;

export const serviceClass = (classes: Classes, surroundings: AgentProcessContext): ResourceAgentClass => ({
  run(request) {
    const { clock } = surroundings;
    const startedMs = clock.nowMs();
    const commands = new HostCommands({ timeoutMs: request.timeoutMs }, surroundings);
    let running: Pick<OperationRun, 'cancel'> = commands;
    let isCancelled = false;
    const execute = async (): Promise<RunOutcome> => {
      const [state] = (await isSystemdHost()) ? await new SystemdUnits(commands).show(unitOf(request.agent)) : [];
      const agentClass = classes[state === undefined || state.loadState === 'not-found' ? 'lsb' : 'systemd'];
      const timeoutMs = Math.max(1, Math.round(request.timeoutMs - (clock.nowMs() - startedMs)));
      const run = agentClass.run({ ...request, timeoutMs });
      running = run;
      if (isCancelled) run.cancel();
      return run.outcome;
    };
    return {
      outcome: execute()
        .catch((error: unknown) => failedOutcome(request, error))
        .then((outcome) => ({ ...outcome, durationMs: clock.nowMs() - startedMs })),
      cancel() {
        isCancelled = true;
        running.cancel();
      },
    };
  },
});
