/** Brings a fenced machine back, and checks that Nyx powers on only the machines that it has powered off. */
import { eventsSince } from './disk-checks.ts';
import { DEADLINE_MS, report } from './findings.ts';
import { until } from './machine.ts';
import type { Guest } from './user-mode/guest.ts';

/** Powers on `machine`, as an operator would. */
export async function powerOnByHand(machine: Guest): Promise<void> {
  report('the machine stays off until the operator powers it on', !machine.isRunning);
  await machine.plugIn();
}

/**
 * Waits until a machine that Nyx has powered off has booted again. Nyx leaves it off if it was already powered on
 * after a recent fault, and the operator then powers it on.
 */
export async function rebootedAfterFencing(machine: Guest, survivor: Guest): Promise<void> {
  const { code, message } = await until('Nyx decides whether to power the machine on', DEADLINE_MS, async () => {
    const last = (await eventsSince(survivor, 0)).findLast(
      ({ kind, node }) =>
        node === machine.name && ['fencing-succeeded', 'powered-on', 'power-on-failed'].includes(kind),
    );
    return last && last.kind !== 'fencing-succeeded' ? last : null;
  });
  if (code === 'power-on-withheld') return powerOnByHand(machine);
  report('Nyx powers the fenced machine on again', code === 'powered-on', message);
  await machine.booted();
}
