/** Findings about the witness, and about the watchdogs with which two nodes fence themselves. */

import { floatingAddresses, isLoopback } from '@nyx/config';
import { isSoftdog } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import type { HostFacts } from './facts.ts';
import type { Examined, FindingKind } from './finding-kind.ts';
import { type OutageCost, outageCost } from './outage-cost.ts';

const moveWitness = (): string =>
  t`Run the witness on a third machine that shares no hardware, hypervisor or power supply with a node.`;

const witnessAddresses = ({ hosts }: Examined): readonly string[] =>
  hosts.flatMap(({ facts }) => facts.witness?.addresses ?? []);

const floatingIn = ({ configuration }: Examined) => (configuration ? floatingAddresses(configuration) : []);

const witnessFails: FindingKind = {
  severity: 'fault',
  look: ({ hosts }) =>
    hosts.flatMap(({ node, facts: { witness } }) => {
      if (!witness?.error) return [];
      const { message, remedy } = witness.error;
      return [{ nodes: [node], message: t`${node} cannot use the witness: ${message}`, remedy }];
    }),
};

const witnessOnNode: FindingKind = {
  severity: 'warning',
  look(examined) {
    const fixed = witnessAddresses(examined).filter(
      (address) => !isLoopback(address) && !floatingIn(examined).some((floating) => floating.address === address),
    );
    return (examined.configuration?.nodes ?? []).flatMap(({ name, links }) => {
      const facts = examined.hosts.find(({ node }) => node === name)?.facts;
      const shared =
        [...links, ...(facts?.addresses ?? [])].find((address) => fixed.includes(address)) ??
        facts?.witness?.addresses.find(isLoopback);
      const message = t`the witness runs on ${name} (${shared ?? ''}): if that host fails, its peer cannot continue`;
      return shared ? [{ nodes: [name], message, remedy: moveWitness() }] : [];
    });
  },
};

const witnessOnFloatingAddress: FindingKind = {
  severity: 'warning',
  look: (examined) =>
    floatingIn(examined)
      .filter(({ address }) => witnessAddresses(examined).includes(address))
      .map(({ resource, address }) => ({
        nodes: [],
        message: t`the witness is at ${address}, the floating address of ${resource}: it fails together with the active node`,
        remedy: moveWitness(),
      })),
};

const witnessDisarmed: FindingKind = {
  severity: 'warning',
  look({ configuration }) {
    const message = t`the witness is disarmed: services do not fail over from the node with the casting vote`;
    const remedy = t`When the planned work is done, run: [[nyxctl witness arm]]`;
    return configuration?.witness?.isDisarmed ? [{ nodes: [], message, remedy }] : [];
  },
};

/** One warning for all hosts whose watchdog has the same weakness. */
const weakWatchdog = (
  applies: (facts: HostFacts) => boolean,
  message: (nodes: string) => string,
  remedy: () => string,
): FindingKind => ({
  severity: 'warning',
  look({ hosts }) {
    const nodes = hosts.filter(({ facts }) => facts.witness?.watchdog && applies(facts)).map(({ node }) => node);
    return nodes.length === 0 ? [] : [{ nodes, message: message(listed(nodes)), remedy: remedy() }];
  },
});

/** Returns the cost of a network outage if it has this outcome, and otherwise nothing. */
export function outageCosts(
  { configuration, events }: Examined,
  outcome: OutageCost['outcome'],
): readonly OutageCost[] {
  const cost = configuration && events && outageCost(configuration, events);
  return cost?.outcome === outcome ? [cost] : [];
}

const costlyOutage = (outcome: OutageCost['outcome'], severity: FindingKind['severity']): FindingKind => ({
  severity,
  look: (examined) => outageCosts(examined, outcome).map(({ message, remedy }) => ({ nodes: [], message, remedy })),
});

export const WITNESS_FINDINGS = {
  'witness-fails': witnessFails,
  'witness-disarmed': witnessDisarmed,
  'witness-on-node': witnessOnNode,
  'witness-on-floating-address': witnessOnFloatingAddress,
  'watchdog-too-short': costlyOutage('reset', 'warning'),
  'stop-time-unmeasured': costlyOutage('unknown', 'hint'),
  'watchdog-is-softdog': weakWatchdog(
    ({ witness }) => isSoftdog(witness?.watchdog?.driver ?? null),
    (nodes) =>
      t`the watchdog of ${nodes} is softdog, which needs a running kernel: if the kernel stalls and then resumes, a service may run on two nodes`,
    () =>
      t`Load the driver of a hardware watchdog, such as iTCO_wdt, sp5100_tco or ipmi_watchdog, and set watchdog.device.`,
  ),
  'watchdog-in-vm': weakWatchdog(
    ({ isVirtualMachine }) => isVirtualMachine,
    (nodes) =>
      t`the watchdog of ${nodes} is in a virtual machine, and stops while the machine is paused: after a pause, a service may run on two nodes`,
    () =>
      t`Prefer fencing through the hypervisor to watchdog.self-fencing. Otherwise, disarm the witness before you pause, snapshot or migrate a node.`,
  ),
} as const satisfies Readonly<Record<string, FindingKind>>;
