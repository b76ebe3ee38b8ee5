/**
 * Lets the kernel overrule the failed stop of an IP address, whether its OCF script or the built-in agent ran.
 *
 * Both agents look for the address and then delete it, and fail if it disappears in between. The kernel removes an
 * address together with its interface, and without `promote_secondaries` also with the first address of its subnet.
 * The stop has then reached its goal, and must not get the node fenced.
 */
import { isIP } from 'node:net';
import type { OperationRequest } from '../contract.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { type GroupProcesses, verifyWithCgroup } from './cgroup-verification.ts';
import { HostCommands } from './host-commands.ts';
import { inSteps } from './operation-steps.ts';

const ADDRESS_PARAMETERS: Readonly<Record<string, string>> = {
  'ocf:heartbeat:IPaddr2': 'ip',
  'ocf:heartbeat:IPaddr': 'ip',
  'ocf:heartbeat:IPv6addr': 'ipv6addr',
};

/** Returns the address that the resource adds in this network namespace, or `null` if that is not certain. */
function addressOf({ agent, parameters }: OperationRequest): string | null {
  const name = ADDRESS_PARAMETERS[agent];
  const isComputed = !/^(?:|false|no|off|0)$/i.test(parameters.unique_clone_address ?? '');
  if (name === undefined || isComputed || parameters.network_namespace) return null;
  const [address = ''] = (parameters[name] ?? '').split('/', 1);
  return isIP(address) === 0 ? null : address;
}

/** True only if the kernel confirms that no interface has the address, including those that are down. */
const isGone = (address: string, commands: HostCommands): Promise<boolean> =>
  commands.call('ip', '-oneline', 'address', 'show', 'to', address).then(
    ({ exitCode, stdout }) => exitCode === 0 && stdout.trim() === '',
    () => false,
  );

/** Wraps the OCF agent class. All other operations pass through unchanged. */
export const verifyingAddresses = (
  agentClass: ResourceAgentClass,
  { groups, surroundings }: { readonly groups: GroupProcesses; readonly surroundings: AgentProcessContext },
): ResourceAgentClass => ({
  run(request) {
    const address = request.action === 'stop' ? addressOf(request) : null;
    if (address === null) return agentClass.run(request);
    return inSteps(request, surroundings, async (steps) => {
      const outcome = await steps.run(agentClass);
      if (outcome.status !== 'done' || outcome.exitCode === OCF_EXIT.success) return outcome;
      if (!(await isGone(address, new HostCommands({ timeoutMs: steps.remainingMs() }, surroundings)))) return outcome;
      // An announcement that still runs would direct the neighbors to this host.
      return verifyWithCgroup(request, { ...outcome, exitCode: OCF_EXIT.success }, groups, surroundings.clock);
    });
  },
});
