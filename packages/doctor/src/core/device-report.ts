/**
 * Evaluates the power status replies of one fence device. The test fails if no node could query one of the targets,
 * because the device is then unproven.
 */

import type { DeviceTest, TestReport } from '@nyx/contract';
import { t } from '@nyx/foundation';
import type { HostFacts } from './facts.ts';

interface AskingHost {
  readonly node: string;
  readonly facts: Pick<HostFacts, 'devices'>;
}

type DeviceAnswer = HostFacts['devices'][number];

/**
 * True if the device reports a target as off although that target is among the `hosts` that responded. The device must
 * then be querying some other machine.
 */
export const isFalselyOff = ({ power, target }: DeviceAnswer, hosts: readonly AskingHost[]): boolean =>
  power === 'off' && hosts.some(({ node }) => node === target);

function attemptOf(node: string, answer: DeviceAnswer, hosts: readonly AskingHost[]): TestReport['attempts'][number] {
  const { target, failure, power, durationMs } = answer;
  if (failure !== '')
    return { works: false, message: t`${node} could not get the power status of ${target}: ${failure}` };
  const summary = t`${node} got the power status of ${target} in ${Math.round(durationMs)} ms`;
  if (isFalselyOff(answer, hosts)) {
    return {
      works: false,
      message: t`${summary}: the device reports "off", although ${target} is running. Check whether the device's address or plug belongs to another machine.`,
    };
  }
  return { works: true, message: power === undefined ? summary : t`${summary}: ${power}` };
}

const attemptsAbout = (device: string, target: string, hosts: readonly AskingHost[]) =>
  hosts.flatMap(({ node, facts }) =>
    facts.devices
      .filter((answer) => answer.device === device && answer.target === target)
      .map((answer) => ({ answer, attempt: attemptOf(node, answer, hosts) })),
  );

export function deviceReport(device: string, targets: readonly string[], hosts: readonly AskingHost[]): TestReport {
  const attempts = targets.flatMap((target) => {
    const made = attemptsAbout(device, target, hosts).map(({ attempt }) => attempt);
    return made.length > 0
      ? made
      : [{ works: false, message: t`no other node was available to query the power status of ${target}` }];
  });
  return { works: attempts.every(({ works }) => works), attempts };
}

/** Returns the test result in the form that the cluster records, or `null` if the device was not queried at all. */
export function deviceTest(
  device: string,
  targets: readonly string[],
  hosts: readonly AskingHost[],
): DeviceTest | null {
  const asked = targets.flatMap((target) => {
    const made = attemptsAbout(device, target, hosts);
    const failure = made.find(({ attempt }) => !attempt.works)?.attempt.message;
    return made.length === 0 ? [] : [{ target, failure, isOff: made.some(({ answer }) => answer.power === 'off') }];
  });
  if (asked.length === 0) return null;
  const failed = asked.filter(({ failure }) => failure !== undefined);
  return {
    device,
    failedFor: failed.map(({ target }) => target),
    onFor: asked.filter(({ failure, isOff }) => failure === undefined && !isOff).map(({ target }) => target),
    reason: failed[0]?.failure ?? '',
  };
}
