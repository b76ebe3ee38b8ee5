/** Lets `nyxctl adopt` on any node run its steps on this host. Only root on a node can join the process group. */
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterConfiguration } from '@nyx/config';
import { HANDOVER_LOCK, HostStepRequest, HostStepResult, type NodeProblem } from '@nyx/contract';
import { defaultRemedy, type Log, printable, t } from '@nyx/foundation';
import type { RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { OBSERVER_PRIORITY } from '../ring-priority.ts';
import { HostSteps } from './host-steps.ts';

const ANSWER_LIMIT_MS = 300_000;
const CHECK_EVERY_MS = 2000;
/** A managing node sends alerts, so a running command has this long for its remaining steps before they are a problem. */
const ROUTINE_MS = 90_000;
const PRIORITY_LIMIT_MS = 60_000;
const PRIORITY_POLL_MS = 200;

interface HandoverManager {
  configuration(): ClusterConfiguration | null;
  reportProblems(source: string, problems: readonly NodeProblem[]): void;
}

const unfinishedHandover = (isObserving: boolean): NodeProblem => ({
  code: 'NYX_CLUSTER_HANDOVER_UNFINISHED',
  message: isObserving
    ? t`a handover has not finished, so the resources may have no cluster manager`
    : t`Nyx manages the resources, but a handover or its rollback has not finished`,
  remedy: defaultRemedy('NYX_CLUSTER_HANDOVER_UNFINISHED'),
  nodes: [],
  isCritical: isObserving,
});

const isCommandRunning = async (ring: RingClient): Promise<boolean> =>
  (await ring.status()).groups.some(({ group, members }) => group === HANDOVER_LOCK && members.length > 0);

/** Returns the function that updates the problem of an unfinished handover. */
function progressReporter(ring: RingClient, stateDirectory: string, manager: HandoverManager): () => Promise<void> {
  let reported: 'none' | 'observing' | 'managing' = 'none';
  let quietUntilMs = 0;
  return async () => {
    const configuration = manager.configuration();
    if (configuration === null) return;
    const isUnfinished = await new HostSteps(stateDirectory, configuration).isUnfinished();
    let phase: typeof reported = !isUnfinished ? 'none' : configuration.observing ? 'observing' : 'managing';
    if (phase !== 'managing') quietUntilMs = performance.now() + ROUTINE_MS;
    else if (reported !== 'managing' && performance.now() < quietUntilMs && (await isCommandRunning(ring)))
      phase = 'none';
    if (phase !== reported)
      manager.reportProblems('handover', phase === 'none' ? [] : [unfinishedHandover(phase === 'observing')]);
    reported = phase;
  };
}

/** The ring process reacts to the record of the handover. A host that denies real-time priority can still manage. */
async function untilPriorityRaised(ring: RingClient): Promise<void> {
  const deadlineMs = performance.now() + PRIORITY_LIMIT_MS;
  while (isDeepStrictEqual((await ring.status()).realtime, OBSERVER_PRIORITY)) {
    if (performance.now() > deadlineMs) throw new Error('nyxd has not raised its priority');
    await delay(PRIORITY_POLL_MS);
  }
}

/** Returns the function that runs a step on all hosts. The status shows a problem until a handover has finished. */
export async function shareHostSteps(ring: RingClient, stateDirectory: string, manager: HandoverManager, log: Log) {
  const reportProgress = progressReporter(ring, stateDirectory, manager);
  // After an error the last report stays. Checks do not overlap, because each would block a thread on a hung disk.
  const checkAgain = (): void => void timer.refresh();
  const timer = setTimeout(() => reportProgress().then(checkAgain, checkAgain), CHECK_EVERY_MS).unref();

  async function perform({ step, volumes }: HostStepRequest, requestingNode: number): Promise<HostStepResult> {
    try {
      const configuration = manager.configuration();
      if (configuration === null) throw new Error('the node does not have the cluster state yet');
      const steps = new HostSteps(stateDirectory, configuration);
      if (step === 'inspect') return { error: null, state: await steps.inspect(volumes) };
      log.log('info', 'running a step of nyxctl adopt', { step, requestingNode });
      await steps.perform(step);
      if (step === 'begin') await untilPriorityRaised(ring);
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
    respond(request, node) {
      last = last.then(() => perform(request, node));
      return last;
    },
    log,
  });
  return (request: HostStepRequest) => survey.ask(request, ANSWER_LIMIT_MS);
}
