/**
 * Evaluates the power status replies of one fence device, and names the usual fixes. The test fails if no node could query
 * one of the targets, because the device is then unproven.
 */

import { IPMI_AGENTS } from '@nyx/agents/contract';
import type { ClusterConfiguration } from '@nyx/config';
import type { DeviceTest, TestReport } from '@nyx/contract';
import { hostsEntryCommand, joinSentences, t, withPeriod } from '@nyx/foundation';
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

/** A BMC refuses a login within this time, even if the node is overloaded. A query that fails later got no answer. */
const REFUSAL_MAX_MS = 10_000;

/** True if the device took longer to reply than all other steps of a failover take together. */
export const isSlow = ({ durationMs }: DeviceAnswer): boolean => durationMs > 5000;

/**
 * Returns the usual fix for a device that failed or was slow, or `null` if there is none. `fence_ipmilan` reports every refused
 * login in the same words, so only the duration tells a refusal from a BMC that did not answer.
 */
export function usualFix(answer: DeviceAnswer, configuration: ClusterConfiguration | null): string | null {
  const { device, agent, failure } = answer;
  if (failure === '' && !isSlow(answer)) return null;
  // The agent has not run, for example because a secret is missing.
  if (answer.durationMs === 0) return null;
  // The failure already names the lookup, and the agent has never reached the device.
  if (answer.dnsNames?.some(({ address }) => address === null)) return null;
  if (agent === 'fence_virsh' && failure !== '')
    return t`If the guest names on the hypervisor differ from the node names, map them with the fence device's \`plugs\` setting.`;
  if (!IPMI_AGENTS.test(agent)) return null;
  const suites = t`Try \`nyxctl fence-device set ${device} cipher=17\` (SHA-256), and cipher=3 (the older SHA-1) only if the BMC refuses 17. Both encrypt the session.`;
  const cipher = configuration?.fencing.devices.find(({ id }) => id === device)?.parameters.cipher;
  // Without the parameter, ipmitool asks the BMC for its suites, so they are not why it refuses the login.
  if (failure !== '' && answer.durationMs < REFUSAL_MAX_MS)
    return joinSentences([
      t`Check the route to the BMC, and ip, username, password and lanplus=1.`,
      cipher === undefined ? null : t`If they are right, check that the BMC accepts cipher suite ${String(cipher)}.`,
    ]);
  return joinSentences([
    failure === ''
      ? null
      : t`Check that the node can reach the BMC on UDP port 623, and that IPMI over LAN is enabled.`,
    ...(cipher !== undefined
      ? [
          t`If the BMC needs more than 2 s for a request, run \`nyxctl fence-device set ${device} ipmitool_timeout=10\`.`,
        ]
      : [
          t`Without the parameter cipher, ipmitool waits 14 s in each call for a BMC that does not list its cipher suites.`,
          suites,
        ]),
  ]);
}

function attemptOf(node: string, answer: DeviceAnswer, hosts: readonly AskingHost[]): TestReport['attempts'][number] {
  const { agent, target, failure, power, durationMs } = answer;
  if (answer.lacksStatus) {
    const message =
      failure === ''
        ? t`${node} checked the device for ${target} in ${Math.round(durationMs)} ms. ${agent} reports no power status`
        : t`${node} could not check the device for ${target}: ${failure}`;
    return { works: failure === '', message };
  }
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

const dnsWarnings = (node: string, { dnsNames = [] }: DeviceAnswer): readonly string[] =>
  dnsNames.map(
    ({ name, address }) =>
      t`Warning: ${node} needs a name server to resolve ${name}, so it cannot fence while DNS is down. Add the name to /etc/hosts: [[${node}# ${hostsEntryCommand(name, address)}]]`,
  );

const attemptsAbout = (device: string, target: string, hosts: readonly AskingHost[]) =>
  hosts.flatMap(({ node, facts }) =>
    facts.devices
      .filter((answer) => answer.device === device && answer.target === target)
      .map((answer) => ({ node, answer, attempt: attemptOf(node, answer, hosts) })),
  );

/** Returns the test result for the operator, with the usual fix for each reply that failed or was slow. */
export function deviceReport(
  device: string,
  targets: readonly string[],
  hosts: readonly AskingHost[],
  configuration: ClusterConfiguration | null,
): TestReport {
  const attempts = targets.flatMap((target) => {
    const made = attemptsAbout(device, target, hosts).map(({ node, answer, attempt }) => {
      const advice = [usualFix(answer, configuration) ?? [], dnsWarnings(node, answer)].flat();
      return advice.length === 0
        ? attempt
        : { ...attempt, message: joinSentences([withPeriod(attempt.message), ...advice]) };
    });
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
