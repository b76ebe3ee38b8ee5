/** Tests whether this host can launch agents: write an operation record, read programs from disk, and fork. */

import { errorMessage, t } from '@nyx/foundation';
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
    // An agent is a script, which needs a second process for its first command.
    const { exitCode } = await new HostCommands(TEST, surroundings).call('sh', '-c', '(exit 0) && exit 0');
    return exitCode === 0 ? null : t`a shell could not create a process`;
  } catch (error) {
    for (const record of written) records.end(record);
    if (!(error instanceof Interrupted)) return errorMessage(error);
    return error.end.kind === 'not-started' ? error.end.reason : describeEnd(error.end, TEST).exitReason;
  }
}
