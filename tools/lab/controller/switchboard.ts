/**
 * The lab's virtual switch: one bridge per network, one port per machine interface, and the fault rules. This code runs
 * in the switch's network namespace.
 */

import { requireCommand, runCommand } from '../system-command.ts';
import { bridgeOf, type Machine, NETWORKS, type NetworkName } from '../topology.ts';
import { type Fault, ruleSetOf, timedCutRuleSet } from './faults.ts';

const inBatch = (lines: readonly string[]): Promise<string> =>
  requireCommand('ip', ['-batch', '-'], `${lines.join('\n')}\n`);

export async function makeBridges(): Promise<void> {
  await inBatch([
    'link set lo up',
    ...NETWORKS.flatMap((network) => [
      `link add ${bridgeOf(network)} type bridge forward_delay 0 stp_state 0 mcast_snooping 0`,
      `link set ${bridgeOf(network)} up`,
    ]),
  ]);
}

/** Connects each interface of the machine to the switch with a veth pair. `pid` is the machine's init. */
export async function plugIn(machine: Machine, pid: number): Promise<void> {
  await inBatch(
    machine.interfaces.flatMap(({ port, name, mac, network }) => [
      `link add ${port} type veth peer name ${name} address ${mac} netns ${pid}`,
      `link set ${port} master ${bridgeOf(network)} up`,
    ]),
  );
}

/** Takes down all switch ports of the machine at once, so that no further frames from it get through. */
export async function portsDown(machine: Machine): Promise<void> {
  // Ignore errors: a port that disappeared with its machine passes no traffic either.
  await runCommand(
    'ip',
    ['-force', '-batch', '-'],
    machine.interfaces.map(({ port }) => `link set ${port} down\n`).join(''),
  );
}

/** Deletes the machine's veth pairs. Succeeds if they are already gone. */
export async function unplug(machine: Machine): Promise<void> {
  await runCommand(
    'ip',
    ['-force', '-batch', '-'],
    machine.interfaces.map(({ port }) => `link del ${port}\n`).join(''),
  );
}

/** Returns the names of the switch ports that are up. */
export async function portsUp(): Promise<ReadonlySet<string>> {
  const links: unknown = JSON.parse(
    (await requireCommand('ip', ['-json', 'link', 'show', 'up', 'type', 'veth'])) || '[]',
  );
  if (!Array.isArray(links)) return new Set();
  return new Set(links.map((link: { ifname?: unknown }) => String(link.ifname)));
}

export async function applyFaults(faults: readonly Fault[], machines: readonly Machine[]): Promise<void> {
  await requireCommand('nft', ['-f', '-'], ruleSetOf(faults, machines));
}

/** Disconnects the machine from `networks`. The kernel ends the cut after `durationMs`. */
export async function cutFor(machine: Machine, networks: readonly NetworkName[], durationMs: number): Promise<void> {
  await requireCommand('nft', ['-f', '-'], timedCutRuleSet(machine, networks, durationMs));
}
