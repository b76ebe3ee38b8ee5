/** What the answers of one fence device come to. A target that nobody could ask about counts against the device: nothing has shown that it works. */
import type { TestReport } from '@nyx/crm/contract';
import type { HostFacts } from './facts.ts';

interface AskingHost {
  readonly node: string;
  readonly facts: Pick<HostFacts, 'devices'>;
}

export function deviceReport(device: string, targets: readonly string[], hosts: readonly AskingHost[]): TestReport {
  const attempts = targets.flatMap((target) => {
    const made = hosts.flatMap(({ node, facts }) =>
      facts.devices
        .filter((answer) => answer.device === device && answer.target === target)
        .map(({ trouble, durationMs }) =>
          trouble === ''
            ? { works: true, message: `${node} was told the power of ${target} in ${Math.round(durationMs)} ms` }
            : { works: false, message: `${node} was not told the power of ${target}: ${trouble}` },
        ),
    );
    return made.length > 0 ? made : [{ works: false, message: `no other node could ask for the power of ${target}` }];
  });
  return { works: attempts.every(({ works }) => works), attempts };
}
