/**
 * Keeps the start and stop of an IP address from changing the rest of the host's network, whether an OCF script or the
 * built-in agent runs.
 *
 * The scripts bring up an interface that an administrator has taken down. It then lacks the host's own address and routes,
 * so the service looks healthy although routed clients get no answer. They also find an address only through the host's
 * routes, and report a successful stop if those are gone.
 */
import { errorMessage, listed, listedInFull, t } from '@nyx/foundation';
import { isUp, routes } from '../builtin/network-place.ts';
import type { OperationRequest } from '../contract.ts';
import {
  type HostAddress,
  type HostInterface,
  interfacesFor,
  type ManagedAddress,
  managedAddress,
  ownAddresses,
  readInterfaces,
} from '../core/managed-address.ts';
import { OCF_EXIT } from '../core/ocf-exit-code.ts';
import { oneLine, printableOutput } from '../core/printable-text.ts';
import { networksWith } from '../core/route-tables.ts';
import { type ResourceAgentClass, type RunOutcome, withoutRun } from './agent-class.ts';
import type { AgentProcessContext } from './agent-process.ts';
import { HostCommands } from './host-commands.ts';
import { inSteps } from './operation-steps.ts';

/** The network that has a resource's address. The methods share the operation's timeout, and never reject. */
class AddressNetwork {
  readonly #managed: ManagedAddress;
  readonly #commands: HostCommands;

  constructor(managed: ManagedAddress, { timeoutMs }: OperationRequest, surroundings: AgentProcessContext) {
    this.#managed = managed;
    this.#commands = new HostCommands({ timeoutMs }, surroundings);
  }

  /** Returns `null` if `ip` fails. */
  interfaces(...filter: readonly string[]): Promise<readonly HostInterface[] | null> {
    return this.#run('ip', '-json', 'address', 'show', ...filter)
      .then(readInterfaces)
      .catch(() => null);
  }

  /** Returns `null` if `ip` fails. */
  async ownAddresses(): Promise<readonly HostAddress[] | null> {
    const interfaces = await this.interfaces('to', this.#managed.address);
    return interfaces && ownAddresses(this.#managed, interfaces);
  }

  /** Returns the error, or `null`. */
  remove({ address, prefixLength, interfaceName }: HostAddress): Promise<string | null> {
    return errorOf(this.#run('ip', 'address', 'delete', `${address}/${prefixLength}`, 'dev', interfaceName));
  }

  /** Returns the error, or `null`. The setting stays on, because another stop on the interface may rely on it. */
  promoteSecondaries(interfaceName: string): Promise<string | null> {
    const script = 'cd /proc/sys/net/ipv4/conf; grep -qx 1 "all/$0" "$1/$0" || echo 1 >"$1/$0"';
    return errorOf(this.#run('sh', '-ec', script, 'promote_secondaries', interfaceName));
  }

  async #run(file: string, ...args: readonly string[]): Promise<string> {
    const { namespace } = this.#managed;
    const { exitCode, stdout, stderr } = await (namespace === null
      ? this.#commands.call(file, ...args)
      : this.#commands.call('ip', 'netns', 'exec', namespace, file, ...args));
    if (exitCode !== 0) throw new Error(oneLine(printableOutput(new TextDecoder().decode(stderr))));
    return stdout;
  }
}

const errorOf = (attempt: Promise<unknown>): Promise<string | null> => attempt.then(() => null, errorMessage);

/** Decides the normal case without a process, which would delay every failover. */
const hasUsableInterface = ({ address, interfaceName, namespace }: ManagedAddress): boolean =>
  namespace === null &&
  (interfaceName === null
    ? networksWith(routes(address.includes(':')), address, null).length > 0
    : isUp(interfaceName));

/** Returns why the address must not start on this host, or `null`. */
function startRefusal({ address, interfaceName }: ManagedAddress, interfaces: readonly HostInterface[]): string | null {
  const candidates =
    interfaceName === null
      ? interfacesFor(address, interfaces)
      : interfaces.filter(({ name }) => name === interfaceName);
  if (candidates.some((each) => each.isUp)) return null;
  const [down] = candidates;
  if (down) return t`the interface ${down.name} is administratively down, and Nyx does not bring it up`;
  // `ifdown` deletes a VLAN, bond or bridge. The script would call that a configuration error.
  return interfaceName === null ? null : t`this host has no interface ${interfaceName}`;
}

async function start(
  managed: ManagedAddress,
  network: AddressNetwork,
  runAgent: () => Promise<RunOutcome>,
): Promise<RunOutcome> {
  // A host that cannot list its interfaces gives the agent the same error, which is then classified as usual.
  const interfaces = await network.interfaces();
  if (interfaces === null) return runAgent();
  const refusal = startRefusal(managed, interfaces);
  if (refusal !== null) return withoutRun('done', refusal);
  const outcome = await runAgent();
  // `ifdown` also removes the host's addresses, so nothing shows which interface the agent would have chosen.
  const down = interfaces.flatMap((each) => (each.isUp ? [] : each.name));
  const lacksNetwork = managed.interfaceName === null && interfacesFor(managed.address, interfaces).length === 0;
  if (outcome.status !== 'done' || outcome.exitCode === OCF_EXIT.success || !lacksNetwork || down.length === 0)
    return outcome;
  const exitReason = t`no network on this host contains ${managed.address}, and these interfaces are administratively down: ${listedInFull(down)}`;
  return { ...outcome, exitReason };
}

/** Makes the kernel keep the other addresses in the subnets of `own`. Returns a warning if that fails, or else `null`. */
async function protectOthers(own: readonly HostAddress[], network: AddressNetwork): Promise<string | null> {
  const failed: string[] = [];
  for (const { isPrimary, interfaceName } of own)
    if (isPrimary && (await network.promoteSecondaries(interfaceName)) !== null) failed.push(interfaceName);
  return failed.length === 0
    ? null
    : t`promote_secondaries could not be enabled on ${listed(failed)}, so any other address in the subnet was removed too`;
}

/** Removes what the agent has left. Returns why the address may still be there, or `null`. */
async function removeLeftovers(network: AddressNetwork, left: readonly HostAddress[]): Promise<string | null> {
  for (const own of left) {
    const error = await network.remove(own);
    // The kernel may have been faster.
    if (error !== null && (await network.ownAddresses())?.length !== 0)
      return t`the address ${own.address} could not be removed from ${own.interfaceName}: ${error}`;
  }
  return null;
}

async function stop(
  { isShared }: ManagedAddress,
  network: AddressNetwork,
  runAgent: () => Promise<RunOutcome>,
): Promise<RunOutcome> {
  const before = await network.ownAddresses();
  const warning = await protectOthers(before ?? [], network);
  const outcome = await runAgent();
  if (outcome.status !== 'done' || isShared) return outcome;
  // If the kernel cannot be asked now, an address that it had before counts as still there.
  const error = await removeLeftovers(network, (await network.ownAddresses()) ?? before ?? []);
  if (error !== null) return { ...outcome, exitCode: OCF_EXIT.genericError, exitReason: error };
  return warning !== null && outcome.exitCode === OCF_EXIT.success ? { ...outcome, exitReason: warning } : outcome;
}

/** No stop follows a probe that finds nothing, so the address would return with its interface while it runs elsewhere. */
async function probe(
  { isShared }: ManagedAddress,
  network: AddressNetwork,
  runAgent: () => Promise<RunOutcome>,
): Promise<RunOutcome> {
  const outcome = await runAgent();
  if (outcome.status !== 'done' || outcome.exitCode !== OCF_EXIT.notRunning || isShared) return outcome;
  const [left] = (await network.ownAddresses()) ?? [];
  if (!left) return outcome;
  const exitReason = t`the agent reports "not running", but ${left.interfaceName} still has the address ${left.address}`;
  return { ...outcome, exitCode: OCF_EXIT.genericError, exitReason };
}

function guardOf({ action, intervalMs, isInherited }: OperationRequest, managed: ManagedAddress): typeof stop | null {
  if (action === 'stop') return stop;
  const guard = action === 'start' ? start : action === 'monitor' && intervalMs === 0 ? probe : null;
  return guard === null || isInherited || hasUsableInterface(managed) ? null : guard;
}

/**
 * Wraps the OCF agent class. The start of an address fails if its interface is missing or administratively down. Its stop
 * removes that address and no other, and its probe fails if only the routes are gone. All other operations pass through
 * unchanged.
 */
export const guardingAddresses = (
  agentClass: ResourceAgentClass,
  surroundings: AgentProcessContext,
): ResourceAgentClass => ({
  run(request) {
    const managed = managedAddress(request);
    const guard = managed && guardOf(request, managed);
    if (!managed || !guard) return agentClass.run(request);
    const network = new AddressNetwork(managed, request, surroundings);
    return inSteps(request, surroundings, (steps) => guard(managed, network, () => steps.run(agentClass)));
  },
});
