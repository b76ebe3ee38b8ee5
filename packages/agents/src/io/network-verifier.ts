/**
 * Lets the kernel overrule the failed stop of an IP address or a route, whether an OCF script or the built-in agent ran.
 *
 * These agents fail if the kernel is faster than they are. It removes addresses and routes together with their
 * interface, and without `promote_secondaries` also with the first address of their subnet. The stop has then reached
 * its goal, and must not get the node fenced.
 */
import type { OperationRequest } from '../contract.ts';
import { managedAddress } from '../core/managed-address.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import type { ResourceAgentClass } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { type GroupProcesses, verifyWithCgroup } from './cgroup-verification.ts';
import { HostCommands } from './host-commands.ts';
import { inSteps } from './operation-steps.ts';

type AgentParameters = OperationRequest['parameters'];
/** The arguments with which `ip` lists what a resource has added, or `null` if its parameters leave that uncertain. */
type Listing = readonly string[] | null;

function addressListing(request: OperationRequest): Listing {
  const managed = managedAddress(request);
  if (managed === null) return null;
  const { address, namespace } = managed;
  return [...(namespace === null ? [] : ['-netns', namespace]), 'address', 'show', 'to', address];
}

function routeListing({ destination = '', family, device, gateway }: AgentParameters): Listing {
  if (destination === '') return null;
  const isIpv6 = family === 'ip6' || `${destination}${gateway ?? ''}`.includes(':');
  const way = [...(device ? ['dev', device] : []), ...(gateway ? ['via', gateway] : [])];
  return [isIpv6 ? '-6' : '-4', 'route', 'show', 'table', 'all', 'exact', destination, ...way];
}

const listingOf = (request: OperationRequest): Listing =>
  request.agent === 'ocf:heartbeat:Route' ? routeListing(request.parameters) : addressListing(request);

/** True only if the kernel lists nothing, or does not have the interface. */
const isGone = (listing: readonly string[], commands: HostCommands): Promise<boolean> =>
  commands.call('ip', '-oneline', ...listing).then(
    ({ exitCode, stdout, stderr }) =>
      exitCode === 0 ? stdout.trim() === '' : /^Cannot find device/.test(new TextDecoder().decode(stderr)),
    () => false,
  );

/** Wraps the OCF agent class. All other operations pass through unchanged. */
export const verifyingNetwork = (
  agentClass: ResourceAgentClass,
  { groups, surroundings }: { readonly groups: GroupProcesses; readonly surroundings: AgentProcessContext },
): ResourceAgentClass => ({
  run(request) {
    const listing = request.action === 'stop' && listingOf(request);
    if (!listing) return agentClass.run(request);
    return inSteps(request, surroundings, async (steps) => {
      const outcome = await steps.run(agentClass);
      if (outcome.status !== 'done' || outcome.exitCode === OCF_EXIT.success) return outcome;
      if (!(await isGone(listing, new HostCommands({ timeoutMs: steps.remainingMs() }, surroundings)))) return outcome;
      // An announcement that still runs would direct the neighbors to this host.
      return verifyWithCgroup(request, { ...outcome, exitCode: OCF_EXIT.success }, groups, surroundings.clock);
    });
  },
});
