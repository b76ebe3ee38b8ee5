/** Lets `nyxctl adopt` on any node run its steps on this host. Only root on a node can join the process group. */
import type { ClusterConfiguration } from '@nyx/config';
import { type HostStep, HostStepRequest, HostStepResult, type NodeProblem } from '@nyx/contract';
import { defaultRemedy, type Log, printable, t } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { HostSteps } from './host-steps.ts';

const ANSWER_LIMIT_MS = 300_000;
const CHECK_EVERY_MS = 2000;

interface HandoverManager {
  configuration(): ClusterConfiguration | null;
  reportProblems(source: string, problems: readonly NodeProblem[]): void;
}

const unfinishedHandover = (): NodeProblem => ({
  code: 'NYX_CLUSTER_HANDOVER_UNFINISHED',
  message: t`a handover has not finished, so the resources may have no cluster manager`,
  remedy: defaultRemedy('NYX_CLUSTER_HANDOVER_UNFINISHED'),
  nodes: [],
  isCritical: true,
});

/** Returns the function that runs a step on all hosts. The status shows a problem until a handover has finished. */
export async function shareHostSteps(ring: RingClient, stateDirectory: string, manager: HandoverManager, log: Log) {
  let isReported = false;
  async function reportProgress(): Promise<void> {
    const configuration = manager.configuration();
    const isUnfinished =
      configuration?.observing !== undefined && (await new HostSteps(stateDirectory, configuration).hasBegun());
    if (isUnfinished !== isReported) manager.reportProblems('handover', isUnfinished ? [unfinishedHandover()] : []);
    isReported = isUnfinished;
  }
  setInterval(() => void reportProgress(), CHECK_EVERY_MS).unref();

  async function perform(step: HostStep, requestingNode: number): Promise<HostStepResult> {
    try {
      const configuration = manager.configuration();
      if (configuration === null) throw new Error('the node does not have the cluster state yet');
      const steps = new HostSteps(stateDirectory, configuration);
      if (step === 'inspect') return { error: null, state: await steps.inspect() };
      log.log('info', 'running a step of nyxctl adopt', { step, requestingNode });
      await steps.perform(step);
      await reportProgress();
      return { error: null, state: null };
    } catch (cause) {
      const error = printable((cause as Error).message.trim().replaceAll('\n', ': '));
      log.log('warn', 'a step of nyxctl adopt failed', { step, requestingNode, reason: error });
      return { error, state: null };
    }
  }
  // The last step of a command that was killed may still be running.
  let last: Promise<HostStepResult> = Promise.resolve({ error: null, state: null });
  const survey = new GroupSurvey(await ring.join('nyx.handover'), {
    command: 'nyxctl adopt',
    question: HostStepRequest,
    answer: HostStepResult,
    respond({ step }, node) {
      last = last.then(() => perform(step, node));
      return last;
    },
    log,
  });
  return (step: HostStep) => survey.ask({ step }, ANSWER_LIMIT_MS);
}
