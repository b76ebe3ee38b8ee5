/** What the answers of one fence device come to. A target that nobody could ask about counts against the device: nothing has shown that it works. */
import type { TestReport } from '@nyx/crm/contract';
import type { HostFacts } from './facts.ts';

interface AskingHost {
  readonly node: string;
  readonly facts: Pick<HostFacts, 'devices'>;
}

/** `isRunning`: the target has answered the same question, so a device that calls it off tells of something else. */
function attemptOf(
  node: string,
  { target, trouble, power, durationMs }: HostFacts['devices'][number],
  isRunning: boolean,
): TestReport['attempts'][number] {
  if (trouble !== '') return { works: false, message: `${node} was not told the power of ${target}: ${trouble}` };
  const told = `${node} was told the power of ${target} in ${Math.round(durationMs)} ms`;
  if (power === 'off' && isRunning) {
    return {
      works: false,
      message: `${told}: it is off, although ${target} answers. Is the address or plug that of another machine?`,
    };
  }
  return { works: true, message: power === undefined ? told : `${told}: it is ${power}` };
}

export function deviceReport(device: string, targets: readonly string[], hosts: readonly AskingHost[]): TestReport {
  const attempts = targets.flatMap((target) => {
    const made = hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter((answer) => answer.device === device && answer.target === target)
        .map((answer) =>
          attemptOf(
            node,
            answer,
            hosts.some((host) => host.node === target),
          ),
        ),
    );
    return made.length > 0 ? made : [{ works: false, message: `no other node could ask for the power of ${target}` }];
  });
  return { works: attempts.every(({ works }) => works), attempts };
}
