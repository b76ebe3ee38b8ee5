/** Tests whether this host can launch agents: write an operation record, read programs from disk, and fork. */

import { errorMessage, t, within } from '@nyx/foundation';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { type ResourceAgentClass, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands, Interrupted } from './host-commands.ts';
import type { OperationRecords, RunRecord } from './operation-records.ts';
import { describeEnd } from './program-class.ts';

/** The timeout only ends a process that is stuck. The caller decides sooner that the test has failed. */
const TEST = {
  operationId: 'launch-test',
  resource: 'launch test',
  agent: 'sh',
  action: 'monitor',
  timeoutMs: 120_000,
} as const;

/** A failover runs several agents at once, so the last free page of `/run` is not enough. */
const RECORD_COUNT = 8;

/** Resolves to the reason why the host cannot launch agents, or to `null`. Never rejects. */
export async function testLaunch(records: OperationRecords, surroundings: AgentProcessContext): Promise<string | null> {
  const written: RunRecord[] = [];
  try {
    while (written.length < RECORD_COUNT) written.push(records.begin(TEST));
    for (const record of written.splice(0)) records.end(record);
    // An agent is a script with pipelines and nested commands, so it needs several processes at once.
    const { exitCode } = await new HostCommands(TEST, surroundings).call('sh', '-c', ': | : | : | : | : | : | : | :');
    return exitCode === 0 ? null : t`a shell could not create a process`;
  } catch (error) {
    for (const record of written) records.end(record);
    if (!(error instanceof Interrupted)) return errorMessage(error);
    return error.end.kind === 'not-started' ? error.end.reason : describeEnd(error.end, TEST).exitReason;
  }
}

/** How long a failed monitor waits for the test. A recovery must not wait for a hung disk. */
const DOUBT_MS = 2000;

/**
 * Returns an agent class whose failed monitors end as `not-launched` if the host fails the launch test too. A script that
 * cannot fork or read its tools exits with an arbitrary code, which says nothing about its resource.
 */
export const doubtingSickHosts = (
  scripts: ResourceAgentClass,
  test: () => Promise<string | null>,
): ResourceAgentClass => ({
  run(request) {
    const run = scripts.run(request);
    if (request.action !== 'monitor') return run;
    const plausible = [OCF_EXIT.success, OCF_EXIT.runningPromoted, ...(request.expectedExitCodes ?? [])];
    const outcome = run.outcome.then(async (ended) => {
      const hasFailed = ended.status === 'error' || (ended.status === 'done' && !plausible.includes(ended.exitCode));
      const error = hasFailed ? await within(test(), DOUBT_MS) : null;
      return error === null ? ended : withoutRun('not-launched', error);
    });
    return { outcome, cancel: () => run.cancel() };
  },
});
