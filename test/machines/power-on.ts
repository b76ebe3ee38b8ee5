/** Brings a fenced machine back, and checks that Nyx powers on only the machines that it has powered off. */
import { BMC_PASSWORD, BMC_USER, eventsSince } from './disk-checks.ts';
import { DEADLINE_MS, report } from './findings.ts';
import { until } from './machine.ts';
import type { VirtualMachine } from './virtual-machine.ts';

/** Powers on `machine` through its BMC, as an operator would, by running ipmitool on `from`. */
export async function powerOnViaBmc(machine: VirtualMachine, from: VirtualMachine): Promise<void> {
  report('the machine stays off until the operator powers it on', !machine.isRunning);
  const bmc = machine.name === 'nyx-primary' ? '10.0.9.1' : '10.0.9.2';
  await from.must(`ipmitool -I lanplus -H ${bmc} -U ${BMC_USER} -P ${BMC_PASSWORD} chassis power on`);
  await machine.booted();
}

/**
 * Waits until a machine that Nyx has powered off has booted again. Nyx leaves it off if it was already powered on
 * after a recent fault, and the operator then powers it on.
 */
export async function rebootedAfterFencing(machine: VirtualMachine, survivor: VirtualMachine): Promise<void> {
  const { code, message } = await until('Nyx decides whether to power the machine on', DEADLINE_MS, async () => {
    const last = (await eventsSince(survivor, 0)).findLast(
      ({ kind, node }) =>
        node === machine.name && ['fencing-succeeded', 'powered-on', 'power-on-failed'].includes(kind),
    );
    return last && last.kind !== 'fencing-succeeded' ? last : null;
  });
  if (code === 'power-on-withheld') return powerOnViaBmc(machine, survivor);
  report('Nyx powers the fenced machine on again', code === 'powered-on', message);
  await machine.booted();
}
